// A store that can promise what it has after a power cut (src/replica/durable/README.md).
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "history/store.hpp"

namespace hauberk::history {

/// After a power cut it has all that was synced, and perhaps more of what was appended since: whole records,
/// without a gap. What a synced `cut` or `clear` has dropped never comes back.
class durable_store : public store {
 public:
  static constexpr std::size_t label_bytes_max = 64U << 10U;

  /// In which its last entry was ordered; 0 = not known.
  [[nodiscard]] virtual base::epoch_t last_epoch() const = 0;
  /// Where the epochs of the entries from `first` on begin, which it has. Errors: of the disk; refused:
  /// damaged.
  [[nodiscard]] virtual result<std::vector<replica::boundary>> epochs_from(position_t first) const = 0;
  /// One that it has. Errors: likewise.
  [[nodiscard]] virtual result<replica::past> entry_at(position_t position) const = 0;
  /// Its last entries may be a tail, or stand where a founder has taken one.
  [[nodiscard]] virtual bool may_have_tail() const = 0;
  /// Of a store that has, or has had, a label. It syncs all. Errors: of the disk.
  virtual result<void> allow_tail(bool is_allowed) = 0;
  /// Errors: of the disk. After one it fails for good, since the kernel may have dropped the pages.
  virtual result<void> sync() = 0;
  /// Bytes of its owner, which outlast `cut` and `clear`. Empty in a new store, and if synced entries are
  /// missing when it is opened, and it cannot tell how many.
  [[nodiscard]] virtual const std::string& label() const = 0;
  /// It has had entries up to here, and damage has taken the last of them; 0 = no. It says so each time it is
  /// opened, until a new label is synced.
  [[nodiscard]] virtual position_t lost_upto() const = 0;
  /// Synced by the next `sync`. A power cut before that leaves this label or the last synced one. Errors: of
  /// the disk.
  virtual result<void> relabel(std::string_view bytes) = 0;
  /// The same for a label that may be lost: after damage the one before may be found. It may reach the disk
  /// before the entries do. In return it costs no sync of its own.
  virtual result<void> amend_label(std::string_view bytes) { return relabel(bytes); }
  /// Entries from `first` on are never overwritten: the store grows for them, and `append` fails if the
  /// volume has no room. 0 retains nothing, as in a store that was just opened.
  virtual void retain_from(position_t first) = 0;
};

}  // namespace hauberk::history
