// What a node's history file has on disk, as far as a durable group relies on it (durable/README.md).
#pragma once

#include <algorithm>
#include <cstdint>
#include <utility>
#include <vector>

#include "replica/view.hpp"
#include "replica/write_ahead.hpp"

namespace hauberk::replica {

/// A view in the file that began a history or changed the keepers, without its members and its policy.
struct file_mark {
  position_t at = 0;
  view_ptr what;

  bool operator==(const file_mark& other) const { return at == other.at && *what == *other.what; }
};

/// The era of a file's newest mark, and its last position. A higher one has all that was stored of a lower
/// one.
using file_rank = std::pair<std::uint64_t, position_t>;

struct file_state {
  static constexpr std::size_t marks_max = 16;

  uuid id;                       ///< nil: it is no keeper, and the rest says nothing
  std::uint64_t promised = 0;    ///< it counts for no lower era
  uuid promised_to;              ///< the process that may begin that era
  position_t stored = 0;         ///< up to here a quorum has the same entries, and perhaps further
  position_t first = 0;          ///< 0 = it is empty
  recovered_position end;        ///< its last entry, named by the history in which that was ordered
  std::vector<file_mark> marks;  ///< the newest last; none lies behind `end`
  file_rank lost{};              ///< the rank that it had before damage, until it has that again
  uuid former_id{};              ///< the one that it has given up for `id`
  file_rank former_rank{};       ///< nothing beyond this was ever counted for that one
  bool may_have_tail = false;    ///< see write_ahead.hpp
  position_t disputed_from = 0;  ///< from here on its application was brought other entries; 0 = it was not
  epoch_t last_epoch = 0;        ///< of its last entry; 0 = not known. Never sent

  [[nodiscard]] bool is_damaged() const { return lost != file_rank{}; }
  /// It can say how new it is, and whose quorum is needed to go on from it.
  [[nodiscard]] bool can_claim() const { return !id.is_nil() && first != 0 && era() != 0; }
  /// It counts in a durable group, so the keepers decide when that goes on.
  [[nodiscard]] bool is_of_keeper() const { return can_claim() && newest().keepers.is_binding(); }
  /// It can say what it has had at most. Damage may have taken all its marks, but not its rank.
  [[nodiscard]] bool knows_its_past() const { return can_claim() || lost.first != 0; }
  /// Of a file that has marks.
  [[nodiscard]] const view& newest() const { return *marks.back().what; }
  [[nodiscard]] std::uint64_t era() const { return marks.empty() ? 0 : newest().keepers.era; }
  [[nodiscard]] file_rank rank() const { return {era(), end.position}; }
  /// Up to where it has the same entries as the history of `by`.
  [[nodiscard]] position_t shared_with(const view& by) const {
    position_t shared = by.shares(end);
    if (marks.empty()) return shared;
    for (const recovered_position& fork : newest().forks)
      shared = std::max(shared, by.shares({fork.history, std::min(fork.position, end.position)}));
    return shared;
  }
  /// A line that shares so much with it by the names of the histories has the same entries up to here. Behind
  /// it one may have a tail, and the other a padding (AHEAD 4).
  [[nodiscard]] position_t certain_of(position_t shared) const {
    position_t certain = shared - std::min(shared, tail_entries_max);
    for (const file_mark& one : marks)
      if (one.at <= shared) certain = std::max(certain, one.at);
    return std::max(certain, std::min(shared, std::max<position_t>(first, 1) - 1));
  }
  /// It may have other entries than these of that epoch, and has no note of that (AHEAD 6).
  [[nodiscard]] bool may_differ_from(position_t from, position_t last, epoch_t epoch) const {
    return may_have_tail && disputed_from == 0 && from <= end.position && last > stored &&
           epoch != last_epoch;
  }
  /// Its newest mark is stored, and the label does not say so yet.
  [[nodiscard]] bool lacks_note(position_t released) const {
    return !marks.empty() && stored < marks.back().at && marks.back().at <= released;
  }
  /// How far it leads on from that state, or nil. What lies behind the noted position may never have been
  /// stored.
  [[nodiscard]] recovered_position stored_beyond(const recovered_position& from) const {
    const bool has_more = can_claim() && !from.history.is_nil() && newest().continues(from) &&
                          first <= from.position + 1 && stored > from.position;
    return has_more ? recovered_position{newest().history_at(stored), stored} : recovered_position{};
  }
  /// It has all between that state and a running group's position, so that a node needs no copy.
  [[nodiscard]] bool leads(const recovered_position& from, const recovered_position& to) const {
    return !to.history.is_nil() && stored_beyond(from).history == to.history && end.position >= to.position;
  }
  /// It may be cut and written for a group in this view.
  [[nodiscard]] bool follows(const view& by) const { return by.keepers.era >= std::max(promised, era()); }

  bool operator==(const file_state&) const = default;
};

/// How a file with an id stands to the log of its node.
struct file_comparison {
  position_t agreed = 0;     ///< it is known to have the log's entries up to here
  position_t after = 0;      ///< it is to get the entries behind this, and to compare those that it has …
  position_t upto = 0;       ///< … up to here, which may lie beyond what is committed
  bool is_end_kept = false;  ///< the group has all that a fork cuts from it, under another name
};

}  // namespace hauberk::replica
