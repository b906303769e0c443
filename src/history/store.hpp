// Where committed entries are kept: a ring on disk, or what the simulator has in its place.
#pragma once

#include "hauberk/result.hpp"
#include "hauberk/types.hpp"
#include "replica/past.hpp"

namespace hauberk::history {

class store {
 public:
  store() = default;
  store(const store&) = delete;
  store& operator=(const store&) = delete;
  virtual ~store() = default;

  /// The first position; 0 = it is empty.
  [[nodiscard]] virtual position_t first() const = 0;
  /// The last one, also when there was no room for it; 0 = none.
  [[nodiscard]] virtual position_t last() const = 0;
  /// In which the last entry stands.
  [[nodiscard]] virtual const uuid& history() const = 0;

  /// Adds `what`, which begins behind the last entry, or anywhere when there is none. One that is larger than
  /// the store empties it. Errors: of the disk; then `clear` it.
  virtual result<void> append(replica::past what) = 0;
  /// What stands behind `upto` is void: the history went on without it. Errors: of the disk, refused
  /// (damaged); then `clear` it.
  virtual result<void> cut(position_t upto) = 0;
  /// Begins anew, in `history`.
  virtual void clear(const uuid& history) = 0;
};

/// Up to where a store whose newest entry is that agrees with the history that `by` is in; 0 = nowhere.
[[nodiscard]] position_t kept_by(const replica::view& by, const recovered_position& newest);
/// A member that catches up may be in a view that is older than `decided`, which its state file has (null: it
/// has none), and than its history file: that says nothing about the rest.
[[nodiscard]] bool is_older(const replica::view& by, const replica::view_ptr& decided);
/// What is known of a group in `history` that has accepted that it goes on from a point. `names`: by which
/// histories that point is known; a forced history begins before its first view, so the entries alone do not
/// tell.
[[nodiscard]] replica::view line_from(const uuid& history, std::vector<recovered_position> names);
/// Drops what the store has of another group, or of a history that went on in another way. `by` is the newest
/// committed view; until this was done nothing may be served. Errors: as `cut`.
result<void> settle(store& in, const replica::view& by);
/// Adds what the log of this node has committed, once that is done. Errors: as `append`.
result<void> keep(store& in, replica::past what, const replica::view& by);

}  // namespace hauberk::history
