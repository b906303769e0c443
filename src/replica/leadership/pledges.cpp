// A member pledges to elect nobody else for a twentieth of a suspect timeout (50 ms at most), in the echo of
// a beat that asks for it. The leader relies on that for four fifths of the time, from when it sent the beat.
// In that time nobody has committed anything without it. The pledge counts from a reading of the clock after
// the beat had come. So a pause of either side does no harm; only the clocks have to run at nearly the same
// speed.
#include "replica/leadership/pledges.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

#include "base/limits.hpp"
#include "replica/leadership/election.hpp"
#include "replica/liveness/heartbeats.hpp"

namespace hauberk::replica {

duration pledges::span(duration suspect_timeout) {
  return std::min<duration>(suspect_timeout / 20, std::chrono::milliseconds(50));
}

// ---- who elects ----

void pledges::give(const peer& to, std::uint64_t number) {
  if (to_ == to.process && number <= number_) return;
  to_ = to.process;
  number_ = number;
  since_ = my_.now;
  is_fresh_ = true;
  heartbeats_.echo_soon();
}

bool pledges::is_given_to_another(const uuid& than) const { return to_ != than && my_.now < until(); }

time_point pledges::until() const {
  if (to_.is_nil()) return time_point{};
  return since_ + span(my_.settings.lease_max());
}

void pledges::answer_later(const seat_id& seat, const vote_request& asked) {
  if (late_votes_.size() < base::limits::members_max) late_votes_[seat] = asked;
}

void pledges::answer_late_votes() {
  if (late_votes_.empty() || my_.now < until()) return;
  for (const auto& [seat, asked] : std::exchange(late_votes_, {})) {
    peer* p = my_.find_peer(seat.process);
    if (p != nullptr && p->seat == seat.number && my_.is_reachable(*p)) election_.handle(*p, asked);
  }
}

/// The first reading of the clock after the leader's beat had come.
void pledges::date() {
  if (std::exchange(is_fresh_, false)) since_ = my_.now;
}

}  // namespace hauberk::replica
