// The holder counts a lease from when it sent the request, and relies on four fifths of it (LEASE 3).
#include "replica/leadership/read_lease.hpp"

#include <algorithm>
#include <chrono>
#include <cmath>

#include "replica/leadership/pledges.hpp"

namespace hauberk::replica {

namespace {
using namespace std::chrono_literals;

/// Long enough that a busy machine renews in time. A dead holder stalls the commits for less than this.
constexpr duration pledge_least = 150ms;
/// Fences and commits are counted over about this time: older ones fade.
constexpr duration weighed_over = 2s, weighed_every = 20ms;
constexpr duration probed_every = 200ms;
/// Three in a second. A health check asks less often.
constexpr double fences_least = 6;
}  // namespace

// While entries are on their way a fence waits for them in spite of the lease, which then saves only
// messages. A commit waits for the holder as far as that is slower than a quorum, and a little in any case,
// since the slowest of several now counts. On one network the difference is only noise.
bool is_lease_worth(const lease_use& use, duration to_leader, duration leader_to_quorum) {
  const duration trip = std::max<duration>(to_leader, 1ms);
  const duration slower = std::max(trip - leader_to_quorum - 1ms, duration{});
  return use.fences * std::max(1 - use.busy, 0.125) * trip >= use.commits * (slower + trip / 4);
}

void read_lease::handle(const peer& from, const lease_grant& m) {
  if (from.process != my_.leader() || m.epoch != my_.epoch() || m.stamp > stamp_) return;
  const time_point asked_at{duration(m.stamp)};
  if (m.span_us == 0 && m.stamp > epoch_.given_back) return give_back();
  epoch_.to_leader = std::max(least_of_late(epoch_.to_leader, my_.now - asked_at), duration(1));
  epoch_.leader_to_quorum = std::chrono::microseconds(m.round_trip_us);
  if (m.stamp <= epoch_.given_back || !epoch_.is_asking) return;
  const duration span = std::min<duration>(std::chrono::microseconds(m.span_us), my_.settings.lease_max());
  epoch_.until = std::max(epoch_.until, asked_at + span * 4 / 5);
  epoch_.floor = std::max(epoch_.floor, m.floor);
}

void read_lease::consider() {
  if (my_.settings.read_lease == lease_policy::automatic) measure();
  if (!is_wanted() || !may_hold()) {
    if (epoch_.is_asking || is_probe_due()) give_back();
    return;
  }
  if (my_.now < epoch_.asks_at) return;
  const duration pledge = pledge_for(my_.settings, epoch_.to_leader, pledge_least);
  epoch_.is_asking = true;
  epoch_.asks_at = my_.now + pledge / 5;
  send(pledge);
}

// The leader answers that word, so a member that reads knows its line without holding up any commit.
bool read_lease::is_probe_due() const {
  return my_.settings.read_lease == lease_policy::automatic && use_.fences >= fences_least &&
         my_.now >= time_point(duration(stamp_)) + probed_every && may_hold();
}

// The caller's threads see the end before this word leaves (LEASE 5).
void read_lease::give_back() {
  epoch_.is_asking = false;
  epoch_.until = {};
  send({});
  epoch_.given_back = stamp_;
}

void read_lease::send(duration pledge) {
  stamp_ = std::max(stamp_ + 1, static_cast<std::uint64_t>(my_.now.time_since_epoch().count()));
  if (my_.is_leader_in_reach())
    out_.send_to(my_.leader(), lease_request{my_.epoch(), stamp_, micros_of(pledge)});
}

bool read_lease::may_hold() const {
  const member_delays own = lag_.own();
  return my_.is_matched() && my_.primary.is_primary() && !my_.identity.arbitrator && !flow_.is_behind() &&
         !own.is_lagging && !own.takes_no_clients;
}

bool read_lease::is_wanted() const {
  return my_.settings.read_lease == lease_policy::automatic ? pays_
                                                            : my_.settings.read_lease == lease_policy::on;
}

void read_lease::measure() {
  if (recent_.is_busy) recent_.busy += my_.now - recent_.seen_at;
  recent_.seen_at = my_.now;
  recent_.is_busy = my_.progress.held() > my_.progress.released();
  if (my_.now >= recent_.since + weighed_every) weigh();
}

// A member that has a lease keeps it a little beyond that point, so that it does not waver. Commits wait for
// the leader in any case.
void read_lease::weigh() {
  const std::chrono::duration<double> passed = my_.now - recent_.since;
  const double kept = std::exp(-passed / weighed_over);
  const position_t released = my_.progress.released();
  use_.fences = use_.fences * kept + static_cast<double>(recent_.fences);
  use_.commits = use_.commits * kept + static_cast<double>(released - std::min(recent_.from, released));
  use_.busy = use_.busy * kept + recent_.busy / passed * (1 - kept);
  if (!my_.primary.is_primary()) use_.commits = 0;  // a joiner's position leaps
  recent_ = {.since = my_.now, .seen_at = my_.now, .from = released, .is_busy = recent_.is_busy};
  lease_use counted = use_;
  if (pays_) counted.fences *= 1.5;
  pays_ = counted.fences >= fences_least &&
          (my_.is_leader() || (epoch_.to_leader != duration{} &&
                               is_lease_worth(counted, epoch_.to_leader, epoch_.leader_to_quorum)));
}

time_point read_lease::until() const {
  return my_.now < epoch_.until && my_.is_follower() && my_.primary.is_primary()
             ? std::min(epoch_.until, my_.primary.backed_until)
             : time_point{};
}

position_t read_lease::position() const { return std::max(epoch_.floor, my_.progress.held()); }

}  // namespace hauberk::replica
