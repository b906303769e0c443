// A history file as a member writes it. With an id it is a keeper of a durable group: then its label says
// what it has promised and which views it has, and stays true whenever the power fails
// (replica/durable/README.md).
#pragma once

#include <cstdint>
#include <string>

#include "history/durable_store.hpp"
#include "replica/file_state.hpp"
#include "replica/replica.hpp"

namespace hauberk::history {

/// Whether an application may have had what the file has behind `shared`. An ordinary re-forming drops only
/// entries that were never stored. `delivered`: see `ring::note_delivered`.
[[nodiscard]] bool may_be_acknowledged(const replica::file_state& file, position_t delivered,
                                       const replica::view& by, position_t shared);

/// For one thread at a time. After an error of the disk it must not be used any more.
class keeper {
 public:
  /// `note_bytes`: after so many bytes, and after each mark, the label gets a newer stored position.
  keeper(durable_store& in, std::uint64_t note_bytes);

  [[nodiscard]] bool has_id() const { return !label_.id.is_nil(); }
  /// All of it is on the disk after `sync`.
  [[nodiscard]] replica::file_state state() const;

  [[nodiscard]] bool lacks_note(position_t stored) const { return label_.lacks_note(stored); }

  /// Carries out that request, and syncs. `fresh`: the id, if it takes a new one.
  result<void> relabel(const replica::label_file& what, const uuid& fresh);
  /// Drops the id and all entries.
  result<void> forget();

  /// It is of a later era.
  [[nodiscard]] bool is_later_than(const replica::view& by) const {
    return by.keepers.era < (label_.marks.empty() ? label_.promised : label_.era());
  }
  /// Whether `what`, from another file, has the entry that follows its last one. `before`: the history of the
  /// entry before `what` there.
  [[nodiscard]] bool goes_on_with(const replica::past& what, const uuid& before) const;
  /// See `history::settle`. With an id it errs with `superseded` for a view of a lower era than its own.
  result<void> settle(const replica::view& by);
  /// See `history::keep`. `by_at`: the position of `by`; 0 = not known.
  result<void> keep(replica::past what, const replica::view& by, position_t by_at);
  /// Does nothing without an id. `stored`: in the history of its last entry.
  result<void> sync(position_t stored);
  /// A cut may take all marks, and entries that are brought from another file set none. The file would then
  /// make no claim until the group writes again. `by` is the view in force, which stands at `by_at`.
  result<void> mark_if_unmarked(const replica::view& by, position_t by_at);

 private:
  result<void> begin_anew(const uuid& history);
  /// True if that is a new mark.
  bool mark(position_t at, const replica::view& what);
  /// Drops the marks that are not needed any more.
  [[nodiscard]] std::string next_label();
  result<void> sync_label();

  durable_store& in_;
  const std::uint64_t note_bytes_;
  replica::file_state label_;
  bool is_label_stale_ = false;  ///< on the disk it has marks behind the last entry
  std::uint64_t unnoted_bytes_ = 0;
};

}  // namespace hauberk::history
