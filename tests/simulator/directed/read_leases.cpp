// Scenarios in which the others go on while a member that they cannot ask holds a read lease (LEASE 1 to 4).
#include "simulator/directed/scenarios.hpp"
#include "simulator/readers.hpp"

namespace hauberk::simulator::directed {
namespace {

/// The first machine leads, and the last one, which is returned, holds a lease.
machine_index form_with_holder(stage& s) {
  const auto holder = static_cast<machine_index>(s.count() - 1);
  s.group().after_each_step([&s] { judge_leases(s.group()); });
  for (machine_index i = 0; i < s.count(); ++i) {
    start_mode how;
    how.is_bootstrap = i == 0;
    how.protocol_max = replica::lease_request::protocol;
    how.read_lease = i == holder ? replica::lease_policy::on : replica::lease_policy::off;
    s.at(i).start(how);
  }
  for (machine_index i = 0; i < s.count(); ++i)
    s.expect([&] { return s.weight(i, 0) == 1 && s.status(i).primary; });
  s.wait(s.suspect() / 2 + s.chance().below(duration(50ms)));
  s.demand([&] { return s.status(holder).has_lease; }, "a member that asks for a lease gets one", 100ms);
  s.expect([&] { return s.leads(0); });
  return holder;
}

seat_id seat_at(stage& s, machine_index which) { return s.status(which).self; }

/// The second machine broadcasts, as soon as it can.
void commit_within(stage& s, duration most, const std::string& promise) {
  const position_t before = s.delivered(1);
  s.expect([&] { return s.broadcast(1); });
  s.demand([&] { return s.delivered(1) > before && s.status(1).in_flight == 0; }, promise, most);
}

}  // namespace

void read_lease_holder_freezes(stage& s) {
  const machine_index holder = form_with_holder(s);
  s.at(holder).pause();
  s.arrive();
  commit_within(s, 150ms, "a frozen holder stalls the commits for less than one pledge");
  s.at(holder).resume();
  s.demand([&] { return s.status(holder).has_lease; }, "it gets a lease again", s.suspect() * 4);
  s.settle();
}

// The others hear of the death at once, so only their pledges keep them from electing.
void read_lease_outlives_its_leader(stage& s) {
  const machine_index holder = form_with_holder(s);
  s.at(holder).pause();
  s.crash(0);
  s.arrive();
  commit_within(s, s.suspect() * 3, "the others go on");
  s.at(holder).resume();
  s.settle();
}

void read_lease_meets_a_handover(stage& s) {
  const machine_index holder = form_with_holder(s);
  s.at(holder).pause();
  s.at(1).ask(replica::lead_change{seat_at(s, 1)});
  s.arrive();
  s.demand([&] { return s.leads(1); }, "the named member leads", s.suspect());
  commit_within(s, s.suspect(), "the successor commits");
  s.at(holder).resume();
  s.settle();
}

void read_lease_meets_a_view(stage& s) {
  const machine_index holder = form_with_holder(s);
  s.at(1).ask(replica::weight_change{seat_at(s, 1), 2});
  s.arrive();
  s.demand([&] { return s.weight(1, 0) == 2; }, "a holder that answers does not hold up a view", 100ms);
  s.demand([&] { return s.status(holder).has_lease; }, "it gets a lease again", s.suspect());
  s.settle();
}

}  // namespace hauberk::simulator::directed
