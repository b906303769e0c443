// A member pledges to elect nobody else for a twentieth of a suspect timeout (50 ms at most), in the echo of
// a beat that asks for it. The leader relies on that for four fifths of the time, from when it sent the beat.
// In that time nobody has committed anything without it. The pledge counts from a reading of the clock after
// the beat had come. So a pause of either side does no harm; only the clocks have to run at nearly the same
// speed. With read leases the leader asks for longer pledges, as its lines need them.
#include "replica/leadership/pledges.hpp"

#include <algorithm>
#include <chrono>
#include <limits>
#include <utility>

namespace hauberk::replica {

namespace {
constexpr std::size_t asks_kept = 32;

duration usual_span(duration suspect_timeout) {
  return std::min<duration>(suspect_timeout / 20, std::chrono::milliseconds(50));
}
}  // namespace

duration pledge_for(const settings& how, duration round_trip, duration least) {
  return std::min(std::max(8 * round_trip, least), how.suspect_timeout / 2);
}

duration least_of_late(duration so_far, duration measured) {
  return so_far == duration{} ? measured : std::min(measured, so_far + so_far / 16);
}

std::uint32_t micros_of(duration span) {
  return static_cast<std::uint32_t>(std::clamp<duration::rep>(span / std::chrono::microseconds(1), 0,
                                                              std::numeric_limits<std::uint32_t>::max()));
}

bool pledges::handle(const peer& from, const beat& m) {
  if (m.epoch != my_.epoch()) return false;
  if (const std::uint64_t answers = std::min(m.pledged, asked_); answers > pledged_[from]) {
    pledged_[from] = answers;
    measure();
  }
  if (from.process != my_.leader() || !my_.is_follower() || m.asks_pledge <= given_to(from.process))
    return false;
  // An undated pledge passes its length on, since it is dated later.
  const duration asked =
      std::min<duration>(std::chrono::microseconds(m.pledge_us), my_.settings.lease_max() / 2);
  if (!is_fresh_) earlier_until_ = pledged_until();
  span_ = is_fresh_ ? std::max(span_, asked) : asked;
  to_ = from.process;
  number_ = m.asks_pledge;
  since_ = my_.now;
  is_fresh_ = true;
  return true;
}

bool pledges::is_given_to_another(const uuid& than) const {
  return my_.now < abstains_until_ || (to_ != than && my_.now < pledged_until());
}

time_point pledges::until() const { return std::max(abstains_until_, pledged_until()); }

time_point pledges::pledged_until() const {
  if (to_.is_nil()) return time_point{};
  return std::max(earlier_until_, since_ + std::max(span_, usual_span(my_.settings.lease_max())));
}

/// The first reading of the clock after the leader's beat had come.
void pledges::date() {
  if (std::exchange(is_fresh_, false)) since_ = my_.now;
}

// A member that has answered a later question may have missed this one, so the shortest since then counts.
fence_lease pledges::lease() const {
  if (!my_.is_leader() || !my_.primary.is_primary() || is_waived()) return {};
  time_point until = base::never;
  for (auto one = epoch_.asks.rbegin(); one != epoch_.asks.rend(); ++one) {
    const question& ask = *one;
    until = std::min(until, ask.at + lease_span(ask));
    if (my_.now >= until) break;
    if (!is_answered(ask)) continue;
    const position_t at = fence_position();
    return {std::min(until, my_.primary.backed_until), ask.at + lease_span(ask) / 2 - round_trip(),
            at <= my_.progress.released() ? at : 0, at};
  }
  return {};
}

// An heir stands only with the log that was offered, so it cannot win once more is committed.
bool pledges::is_waived() const { return epoch_.offered_upto && my_.committed() <= *epoch_.offered_upto; }

bool pledges::is_answered(const question& ask) const {
  std::vector<seat_id> who{my_.self};
  for (const auto& [process, p] : my_.peers) {
    if (pledged_[p] >= ask.number) who.push_back({process, p.seat});
  }
  return my_.wins(who, my_.epoch_dead);
}

duration pledges::lease_span(const question& ask) const {
  return std::min(ask.span, my_.settings.suspect_timeout / 2) * 4 / 5;
}

void pledges::measure() {
  const bool is_used = is_fitted_ || my_.now < epoch_.wanted_until;
  if (!my_.is_leader() || !is_used) return;
  for (auto one = epoch_.asks.rbegin(); one != epoch_.asks.rend(); ++one) {
    const question& ask = *one;
    if (ask.number <= epoch_.measured) return;
    if (!is_answered(ask)) continue;
    epoch_.measured = ask.number;
    epoch_.round_trip = least_of_late(epoch_.round_trip, my_.now - ask.at);
  }
}

void pledges::lengthen(duration to) {
  if (to < epoch_.wanted && my_.now < epoch_.wanted_until) return;
  epoch_.wanted = to;
  epoch_.wanted_until = my_.now + std::min(to, my_.settings.suspect_timeout);
}

duration pledges::span() const {
  const duration usual = usual_span(my_.settings.suspect_timeout);
  if (my_.now < epoch_.wanted_until)
    return pledge_for(my_.settings, round_trip(), std::max(usual, epoch_.wanted));
  return is_fitted_ ? pledge_for(my_.settings, round_trip(), usual) : usual;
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
  if (!my_.is_leader()) return false;
  const duration next = span();
  const duration pause = next / (next > usual_span(my_.settings.suspect_timeout) ? 8 : 5);
  if (!epoch_.asks.empty() && my_.now < epoch_.asks.back().at + std::min(pause, epoch_.asks.back().span / 5))
    return false;
  epoch_.asks.push_back({++asked_, my_.now, next});
  if (epoch_.asks.size() > asks_kept) epoch_.asks.pop_front();
  return true;
}

/// The number is in every beat as long as the pledge may be useful, since of several beats that wait on a
/// link only the newest is sent.
std::uint64_t pledges::to_ask_for() const {
  const bool is_open = my_.is_leader() && !epoch_.asks.empty() &&
                       my_.now < epoch_.asks.back().at + lease_span(epoch_.asks.back());
  return is_open ? epoch_.asks.back().number : 0;
}

std::uint32_t pledges::length_to_ask_for() const {
  if (to_ask_for() == 0 || epoch_.asks.back().span <= usual_span(my_.settings.suspect_timeout)) return 0;
  return micros_of(epoch_.asks.back().span) + 1;  // never less
}

}  // namespace hauberk::replica
