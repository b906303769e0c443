// A read lease is a part of the leader's own lease, so it ends before another member can be elected. While it
// runs nothing is released that its holder does not hold (LEASE 1 to 5).
#include "replica/leadership/grants.hpp"

#include <algorithm>
#include <utility>

namespace hauberk::replica {

// An order that brings nothing new may be an old one, which came late over a third member (LEASE 2).
void grants::handle(const order& m, position_t end_before) {
  if (my_.log.end() > end_before) take_holders(m.holders);
}

void grants::take_holders(const std::vector<seat_id>& named) {
  if (!all_.empty()) {
    all_.clear();
    list_holders();
  }
  if (holders_.seats != named) holders_.seats = named;
}

void grants::handle(const peer& from, const lease_request& m) {
  const seat_id seat{from.process, from.seat};
  if (!my_.is_leader() || m.epoch != my_.epoch() || !my_.is_in_newest(seat)) return;
  grant& its = all_[seat];
  if (m.stamp <= its.stamp) return;
  its.stamp = m.stamp;
  its.is_asked = m.pledge_us != 0;
  if (!its.is_asked) {
    its.until = {};
    out_.send_to(from.process, lease_grant{my_.epoch(), m.stamp, 0, 0, micros_of(pledges_.round_trip())});
    return list_holders();
  }
  pledges_.lengthen(std::chrono::microseconds(m.pledge_us));
  if (pledges_.ask()) heartbeats_.beat_soon();
}

void grants::consider(bool is_recalling) {
  if (!my_.is_leader() || all_.empty()) return;
  const bool is_steady = !is_recalling && my_.views.newest_at <= my_.progress.released() &&
                         my_.log.epoch_at(my_.progress.released()) == my_.epoch();
  if (is_steady) std::erase_if(all_, [&](const auto& one) { return !my_.is_in_newest(one.first); });
  for (auto& [seat, its] : all_) {
    if (is_steady && its.is_asked) answer(seat, its, pledges_.lease());
    if (is_recalling && my_.now < its.until && !std::exchange(its.is_recalled, true))
      out_.send_to(seat.process, lease_grant{.epoch = my_.epoch(), .stamp = its.stamp});
  }
  if (!holders_.seats.empty()) holders_.named_upto = my_.log.end();
}

// The clock was read after the request had come, so the holder counts from an earlier moment.
void grants::answer(const seat_id& seat, grant& its, const fence_lease& mine) {
  if (mine.until < my_.now + pledges_.span() / 4) return;  // the next pledges are on their way
  its.is_asked = false;
  if (!keeps_up(seat, its)) return;
  its.until = std::max(its.until, mine.until);
  its.is_recalled = false;
  list_holders();
  out_.send_to(seat.process, lease_grant{my_.epoch(), its.stamp, my_.log.end(),
                                         micros_of(mine.until - my_.now), micros_of(pledges_.round_trip())});
}

// A member gets a lease only while it holds in time what is ordered. One that has failed in that as a holder
// waits, since each try would stall the commits again.
bool grants::keeps_up(const seat_id& seat, grant& its) {
  const position_t held = my_.held_here(seat);
  if (held >= its.owes) {
    const bool is_known = its.owed_since != time_point{} || held >= my_.progress.released();
    its.owes = my_.log.end();
    its.owed_since = my_.now;
    return is_known && my_.now >= its.rests_until;
  }
  if (my_.now < its.owed_since + pledges_.span() / 2) return my_.now < its.until;
  if (its.until > its.owed_since) its.rests_until = my_.now + 2 * my_.settings.suspect_timeout;
  return false;
}

void grants::expire() {
  if (my_.now >= first_end_) list_holders();
}

void grants::list_holders() {
  holders_.seats.clear();
  first_end_ = base::never;
  time_point last_end{};
  for (const auto& [seat, its] : all_) {
    if (my_.now >= its.until) continue;
    holders_.seats.push_back(seat);
    first_end_ = std::min(first_end_, its.until);
    last_end = std::max(last_end, its.until);
  }
  pledges_.abstain_until(last_end);
}

}  // namespace hauberk::replica
