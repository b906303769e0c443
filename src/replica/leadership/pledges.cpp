// A member pledges to elect nobody else for a twentieth of a suspect timeout (50 ms at most), in the echo of
// a beat that asks for it. The leader relies on that for four fifths of the time, from when it sent the beat.
// In that time nobody has committed anything without it. The pledge counts from a reading of the clock after
// the beat had come. So a pause of either side does no harm; only the clocks have to run at nearly the same
// speed.
#include "replica/leadership/pledges.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

namespace hauberk::replica {

namespace {
constexpr std::size_t asks_kept = 4;

/// For how long a pledge counts.
duration pledge_span(duration suspect_timeout) {
  return std::min<duration>(suspect_timeout / 20, std::chrono::milliseconds(50));
}

duration lease_span(const settings& how) {
  const duration whole = pledge_span(how.suspect_timeout);
  return whole * 4 / 5;
}
}  // namespace

bool pledges::handle(const peer& from, const beat& m) {
  if (m.epoch != my_.epoch()) return false;
  pledged_[from] = std::max(pledged_[from], std::min(m.pledged, asked_));
  if (from.process != my_.leader() || !my_.is_follower() || m.asks_pledge <= given_to(from.process))
    return false;
  to_ = from.process;
  number_ = m.asks_pledge;
  since_ = my_.now;
  is_fresh_ = true;
  return true;
}

bool pledges::is_given_to_another(const uuid& than) const { return to_ != than && my_.now < until(); }

time_point pledges::until() const {
  if (to_.is_nil()) return time_point{};
  return since_ + pledge_span(my_.settings.lease_max());
}

/// The first reading of the clock after the leader's beat had come.
void pledges::date() {
  if (std::exchange(is_fresh_, false)) since_ = my_.now;
}

fence_lease pledges::lease() const {
  const duration span = lease_span(my_.settings);
  if (!my_.is_leader() || epoch_.asks.empty() || my_.now >= epoch_.asks.back().at + span) return {};
  if (!my_.primary.is_primary() || epoch_.is_waived) return {};
  for (auto ask = epoch_.asks.rbegin(); ask != epoch_.asks.rend(); ++ask) {
    std::vector<seat_id> who{my_.self};
    for (const auto& [process, p] : my_.peers) {
      if (pledged_[p] >= ask->number) who.push_back({process, p.seat});
    }
    if (!my_.wins(who, my_.epoch_dead)) continue;
    const position_t at = fence_position();
    return {std::min(ask->at + span, my_.primary.backed_until), ask->at + span / 2,
            at <= my_.progress.released() ? at : 0};
  }
  return {};
}

// In a durable group nobody gets the leader's newest messages before it has released them (DURABLE 14).
position_t pledges::fence_position() const {
  position_t most = my_.progress.released();
  if (!my_.progress.is_durable() || my_.views.newest_at > most || my_.log.epoch_at(most) != my_.epoch())
    return my_.log.end();
  for (const sender& s : my_.senders) {
    if (s.seat != my_.self) most = std::max(most, s.ordered_at);
  }
  return std::min(most, my_.log.end());
}

bool pledges::ask() {
  const duration span = lease_span(my_.settings);
  if (!my_.is_leader() || (!epoch_.asks.empty() && my_.now < epoch_.asks.back().at + span / 4)) return false;
  epoch_.asks.push_back({++asked_, my_.now});
  if (epoch_.asks.size() > asks_kept) epoch_.asks.pop_front();
  return true;
}

/// The number is in every beat as long as the pledge may be useful, since of several beats that wait on a
/// link only the newest is sent.
std::uint64_t pledges::to_ask_for() const {
  const bool is_open =
      my_.is_leader() && !epoch_.asks.empty() && my_.now < epoch_.asks.back().at + lease_span(my_.settings);
  return is_open ? epoch_.asks.back().number : 0;
}

}  // namespace hauberk::replica
