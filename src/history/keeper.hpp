// A history file as a member writes it. With an id it is a keeper of a durable group: then its label says
// what it has promised and which views it has, and stays true whenever the power fails
// (replica/durable/README.md).
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "history/durable_store.hpp"
#include "replica/file_state.hpp"
#include "replica/replica.hpp"

namespace hauberk::history {

/// Whether an application may have had what the file has behind `shared`. An ordinary re-forming drops only
/// entries that were never stored. `delivered`: see `ring::note_delivered`.
[[nodiscard]] bool may_be_acknowledged(const replica::file_state& file, position_t delivered,
                                       const replica::view& by, position_t shared);

/// A keeper's file retains one entry more than its application needs. So it is not empty once its tail is
/// cut, and can still claim.
[[nodiscard]] constexpr position_t first_retained(position_t first_unsaved) {
  return first_unsaved > 1 ? first_unsaved - 1 : 1;
}

/// What a file says about the last entry that its node's application has had (AHEAD 6).
struct state_entry {
  base::epoch_t epoch = 0;         ///< 0 = not known
  bool may_lack_messages = false;  ///< it has a padding there, and the application may have got a tail
};

/// For one thread at a time. After an error of the disk it must not be used any more.
class keeper {
 public:
  /// `note_bytes`: after so many bytes, and after each mark, the label gets a newer stored position.
  keeper(durable_store& in, std::uint64_t note_bytes);

  [[nodiscard]] bool has_id() const { return !label_.id.is_nil(); }
  /// All of it is on the disk after `sync`.
  [[nodiscard]] replica::file_state state() const;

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
  /// Called before entries behind that position are cut that the label knows to be stored.
  using saver = std::function<result<void>(position_t shared)>;
  /// Cuts the file where it differs from `what`, which is committed or of a higher file (AHEAD 4). False: it
  /// differs before that, and has been cut too far for `what`.
  result<bool> match(const replica::past& what, const saver& save);
  /// The same for stored entries of a group whose view is not known: it cuts only a tail, for its padding.
  /// Any other difference is noted in `disputed_from`.
  result<void> drop_tail_for(const replica::past& what, const uuid& before);
  /// See `durable_store::allow_tail`. A file without an id gets no tail.
  result<void> allow_tail(bool is_allowed);
  /// `newest`: the newest epoch in which this node has held anything, by its state file.
  [[nodiscard]] state_entry entry_of(const recovered_position& applied, base::epoch_t newest) const;
  /// See `history::keep`. `by_at`: the position of `by`; 0 = not known.
  result<void> keep(replica::past what, const replica::view& by, position_t by_at);
  /// Does nothing without an id. `stored`: in the history of its last entry.
  result<void> sync(position_t stored);
  /// A cut may take all marks, and entries that are brought from another file set none. The file would then
  /// make no claim until the group writes again. `by` is the view in force, which stands at `by_at`.
  result<void> mark_if_unmarked(const replica::view& by, position_t by_at);

 private:
  result<void> note_dispute(const replica::past& what);
  result<void> begin_anew(const uuid& history);
  result<void> cut(position_t shared, const uuid& history);
  /// The lowest position that has another epoch than in `what`, or before it; 0 = none is seen.
  [[nodiscard]] result<position_t> first_difference(const replica::past& what) const;
  [[nodiscard]] position_t certain() const;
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
