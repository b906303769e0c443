// Scenarios in which the others go on while a member that they cannot ask holds a read lease (LEASE 1 to 4),
// or is paused together with its clock (LEASE 6).
#include <algorithm>

#include "simulator/directed/durable_steps.hpp"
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

/// The leader has a lease then, and so has the holder.
void await_leases(stage& s, machine_index holder) {
  s.expect([&] { return s.at(0).leased_upto() && s.at(holder).leased_upto(); });
}

/// These are paused and cut off, and the second machine commits meanwhile. To them no time has passed.
void miss_a_commit(stage& s, const machine_list& paused) {
  machine_list others;
  for (machine_index i = 0; i < s.count(); ++i) {
    if (std::ranges::count(paused, i) == 0) others.push_back(i);
  }
  for (const machine_index i : paused) s.at(i).pause_with_clock();
  s.split(paused, others);
  s.expect([&] { return s.leader() != s.count() && !s.at(s.leader()).is_paused(); });
  commit_within(s, s.suspect() * 3, "the others go on");
  for (const machine_index i : paused) s.at(i).resume();
}

void demand_no_answer(stage& s, machine_index at) {
  s.at(at).fence();
  s.arrive();
  s.wait(s.suspect());
  s.demand([&] { return !s.at(at).who()->fences.empty(); }, "no fence is answered without a quorum", 0s);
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

// What leases assume. It also shows that the fault of the next scenarios does harm.
void still_clock_outlasts_a_lease(stage& s) {
  const machine_index holder = form_with_holder(s), paused = s.chance().percent(50) ? holder : 0;
  await_leases(s, holder);
  miss_a_commit(s, {paused});
  const std::optional<position_t> covered = s.at(paused).leased_upto();
  if (covered && *covered < s.delivered(1)) s.arrive();
  s.settle();
}

// It is the holder or the leader, and its option has changed only just before.
void still_clock_at_a_member_that_trusts_none(stage& s) {
  const machine_index holder = form_with_holder(s), paused = s.chance().percent(50) ? holder : 0;
  await_leases(s, holder);
  s.at(paused).tune(replica::lease_policy::never);
  miss_a_commit(s, {paused});
  demand_no_answer(s, paused);
  s.settle();
}

// The leader answers from its lease, as it does in every version.
void still_clock_at_the_leader_of_one_that_trusts_none(stage& s) {
  const machine_index holder = form_with_holder(s);
  s.at(2).tune(replica::lease_policy::never);
  s.at(2).fence();
  s.demand([&] { return s.at(2).who()->fences.empty(); }, "a fence takes one round trip", 10ms);
  await_leases(s, holder);
  miss_a_commit(s, {0, 2});
  demand_no_answer(s, 2);
  s.settle();
}

// Two of five keepers are a quorum of their view, and believe that a third one still backs them.
void still_clocks_miss_a_new_era(stage& s) {
  const machine_list all = form_durable(s);
  const machine_list two{all[0], all[1]}, three{all[2], all[3], all[4]};
  for (const machine_index i : {all[3], all[4]}) remove_by_crash(s, i, all[0]);
  if (s.leader() == all[2]) throw missed();
  for (const machine_index i : two) s.at(i).pause_with_clock();
  s.split(two, three);
  s.crash(all[2], true);
  bring_back(s, three);
  demand_primary(s, three);
  write(s, all[2], 5);
  for (const machine_index i : two) s.at(i).resume();
  s.at(all[0]).tune(replica::lease_policy::never);
  demand_no_answer(s, all[0]);
  s.settle();
}

}  // namespace hauberk::simulator::directed
