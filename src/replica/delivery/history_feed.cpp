#include "replica/delivery/history_feed.hpp"

#include <algorithm>
#include "replica/ordering/announcement.hpp"
#include "replica/write_ahead.hpp"

namespace hauberk::replica {

std::optional<past> history_feed::next(position_t after, std::optional<position_t> upto) {
  taken_ = after;
  const position_t most = upto.value_or(my_.progress.applied());
  const position_t first = std::max(after + 1, my_.log.start());
  if (first > most || (my_.identity.arbitrator && my_.file.id.is_nil())) return std::nullopt;
  past made{make_order(my_, first, std::min(most, first + record_entries_max - 1)), {}};
  made.what.epoch = 0;
  std::size_t bytes = 0;
  const position_t last = made.last();
  position_t next = first;
  for (; next <= last; ++next) {
    const entry& e = my_.log.at(next);
    if (e.what != kind::message) continue;
    if (!made.payloads.empty() && bytes + e.payload.size() > record_bytes_max) break;
    bytes += e.payload.size();
    made.payloads.push_back(e.payload);
  }
  return next > last ? made : made.until(next - 1);
}

// AHEAD 4. Two entries of one epoch at one position are the same, and so is all that precedes them.
file_comparison history_feed::compare(const file_state& file) const {
  const position_t named = file.shared_with(*my_.views.committed), applied = my_.progress.applied();
  if (file.first == 0 || named < file.first) return {.after = 0, .upto = writable()};
  const position_t certain = file.certain_of(named);
  const bool has_gap = named + 1 < my_.log.start();
  if (has_gap) return {.agreed = certain, .after = named, .upto = applied};

  const position_t both_have = std::min(named, my_.progress.held());
  const epoch_t here = my_.log.epoch_at(both_have);
  // A group that was begun from an application's state knows no epoch for that position.
  const bool is_unknown = both_have == named && (here == 0 || file.last_epoch == 0);
  const bool agrees =
      certain == named || (named == file.end.position && (here == file.last_epoch || is_unknown));
  const bool is_end_kept = named < file.end.position && keeps_end_of(file, named);
  if (agrees) return {std::max(both_have, certain), named, writable(), is_end_kept};

  // Only committed entries may replace others: this log may be that of a leader who has been deposed.
  if (applied < named) return {.agreed = certain, .after = named, .upto = applied};
  return {certain, std::max(certain, my_.log.start() - 1), applied, is_end_kept};
}

// AHEAD 1. An epoch begins with a no-op, so these messages are of the same epoch as the committed entry.
position_t history_feed::writable() const {
  position_t upto = my_.progress.applied();
  const view& now = *my_.views.committed;
  if (upto == my_.progress.held() || !lets_write_ahead(now) || !now.keepers.names(my_.identity.name))
    return upto;
  const position_t most = std::min(my_.progress.held(), upto + tail_entries_max);
  while (upto < most && my_.log.at(upto + 1).what == kind::message) ++upto;
  return upto;
}

// A member that is forced keeps what it holds, and gives it the name of its new history.
bool history_feed::keeps_end_of(const file_state& file, position_t shared) const {
  const position_t end = file.end.position;
  if (!my_.log.holds(shared + 1) || end > my_.progress.applied()) return false;
  const auto next_view = my_.log.views().upper_bound(shared);
  return next_view != my_.log.views().end() && next_view->first > end &&
         my_.log.epoch_at(end) == file.last_epoch;
}

}  // namespace hauberk::replica
