// The history window (PROTOCOL 9, 14).
#include "replica/ordering/trimming.hpp"

#include <algorithm>

namespace hauberk::replica {

// Stable is what every member with weight holds. The window keeps stable entries for members that come back
// or join, up to its size. What is not stable, or not delivered here, is never trimmed. An arbitrator keeps
// what members with weight lack, and one window while a member with data catches up.
void trimming::trim() {
  if (!my_.views.newest || my_.is_joiner()) return;
  position_t all = held_by_all(*my_.views.newest);
  // A pending view may be cut again: whom it removes, or takes the weight of, counts until it commits.
  if (my_.views.newest_at > my_.progress.applied() && my_.views.committed)
    all = std::min(all, held_by_all(*my_.views.committed));
  log_.stabilize_upto(std::min(std::max(all, my_.history.stable_heard), my_.committed()));
  const position_t lacked = held_by_weighted();
  position_t floor = std::min(my_.progress.stable(), my_.progress.delivered());
  if (my_.is_leader()) floor = std::min(floor, lacked);
  log_.retire_upto(floor);
  trim_window(lacked);
}

// A member that got its weight while it lagged still lacks some of what was stable before.
position_t trimming::held_by_weighted() const {
  position_t all = my_.progress.stable();
  const bool is_undecided = my_.views.newest_at > my_.progress.applied() && my_.views.committed &&
                            my_.views.committed->number + 1 == my_.views.newest->number;
  for (const view* in : {my_.views.newest.get(), is_undecided ? my_.views.committed.get() : nullptr}) {
    if (in == nullptr) continue;
    for (const member& m : in->members) {
      const holding* h = my_.find_holding(m.seat);
      if (m.weight > 0 && m.seat != my_.self && h != nullptr) all = std::min(all, my_.surely_held(*h));
    }
  }
  return all;
}

// How much may be in the log before all members with weight hold it: a quarter more while one of them is
// silent, so that there is time to judge it before the senders have to wait.
std::uint64_t trimming::unstable_max() const {
  const auto is_silent_now = [&](const member& m) {
    const peer* p = my_.find_peer(m.seat.process);
    return m.weight > 0 && p != nullptr && my_.now - p->last_frame_at >= my_.settings.keepalive_period / 2;
  };
  const bool is_judged = my_.is_leader() && my_.pinned_bytes() > my_.settings.window_bytes / 8 * 7;
  const bool is_larger = is_judged && std::ranges::any_of(my_.views.newest->members, is_silent_now);
  return my_.settings.window_bytes / 4 * (is_larger ? 5 : 4);
}

// Up to here every weighted member of this view has it.
position_t trimming::held_by_all(const view& in) const {
  position_t all = my_.progress.held();
  const bool has_data = in.has_weighted_data();
  for (const member& m : in.members) {
    const bool is_awaited =
        !has_data && !m.arbitrator && m.weight_wanted > 0;  // else only arbitrators have it
    if ((m.weight == 0 && !is_awaited) || m.seat == my_.self) continue;
    all = std::min(all, my_.held_in(my_.matched(), m.seat));
  }
  return all;
}

void trimming::trim_window(position_t lacked) {
  const bool is_history_kept = !my_.identity.arbitrator || is_data_awaited();
  if (is_history_kept && my_.log.memory() <= my_.settings.window_bytes) return;
  base::sharer shares;
  const position_t pin = pinned_from();
  const std::uint64_t spared = my_.log.large_from(missed_from());
  const std::uint64_t window = my_.settings.window_bytes;
  while (my_.log.start() <= my_.retired) {
    const std::uint64_t kept = window + spared + (my_.log.start() >= pin ? window / 4 : 0);
    if (my_.log.memory() <= (is_history_kept ? kept : 0)) break;
    // A follower may hear late of what others lack, or not at all while links are broken: it keeps no more
    // than two windows of what it could do without beside the one that is lacked (a payload may be larger),
    // unless a pending view may count on it.
    const bool is_lacked = my_.log.start() > lacked;
    const std::uint64_t beside = my_.retired_bytes - my_.log.bytes_at(my_.log.start());
    if (is_lacked && (my_.views.newest_at > my_.progress.applied() || beside <= 2 * window)) break;
    if (is_history_kept && is_view_for_joiners(my_.log.start())) break;
    if ((is_history_kept || !my_.file.id.is_nil() || my_.progress.is_durable()) && waits_for_file()) break;
    shares.drop(log_.trim_front());
  }
}

// In a small window the view that admits a joiner could push out the view that it needs next, again and
// again.
bool trimming::is_view_for_joiners(position_t at) const {
  const bool is_among_last = at + my_.views.newest->members.size() > my_.log.end();
  return is_among_last && my_.log.at(at).what == kind::view && is_data_awaited();
}

// The history file takes entries in batches. A large payload must not push those out that wait for the next.
// Entries also wait while a keeper's file fills a gap, or that of an arbitrator would find the next one.
// In a durable group they wait for the file's id, too: it becomes a keeper only once it has the newest view.
bool trimming::waits_for_file() const {
  const bool is_wanted = my_.file.id.is_nil() && !my_.progress.is_durable()
                             ? feed_.taken() == my_.log.start() - 1
                             : feed_.taken() < my_.log.start();
  return is_wanted && my_.retired_bytes <= my_.settings.window_bytes / 4;
}

// A member that gets its weight may lack a little, and the only other member with these entries may die.
bool trimming::is_data_awaited() const {
  return std::ranges::any_of(my_.views.newest->members,
                             [](const member& m) { return m.catching_up && m.weight_wanted > 0; });
}

// What members lack that catch up, or have just got their weight, stays a little longer. The window is larger
// by a quarter for them, and no more, so a slow one falls behind and is told so (PROTOCOL 14). All members
// keep it, since the donor may die.
position_t trimming::pinned_from() const {
  position_t first = my_.log.end() + 1;
  for (const member& m : my_.views.newest->members) {
    const bool is_owed = m.catching_up || m.weight > 0;
    if (!is_owed || m.seat == my_.self || my_.is_suspected(m.seat)) continue;
    const holding* h = my_.find_holding(m.seat);
    if (h == nullptr) continue;
    const position_t next = my_.surely_held(*h) + 1;
    if (next >= my_.log.start()) first = std::min(first, next);
  }
  return first;
}

// The first entry that any member still lacks, with weight or without, silent or not. As long as it is a
// member it can come for that.
position_t trimming::missed_from() const {
  position_t first = my_.log.end() + 1;
  for (const member& m : my_.views.newest->members) {
    if (m.seat == my_.self || m.arbitrator) continue;
    const holding* h = my_.find_holding(m.seat);
    first = std::min(first, h == nullptr ? my_.log.start() : my_.surely_held(*h) + 1);
  }
  return first;
}

}  // namespace hauberk::replica
