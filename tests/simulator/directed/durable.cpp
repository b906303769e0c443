// Durable groups: the histories that break easier designs (src/replica/durable/README.md).
#include <algorithm>

#include "simulator/directed/durable_steps.hpp"
#include "simulator/directed/scenarios.hpp"

namespace hauberk::simulator::directed {
namespace {

void start_arbitrator(stage& s, machine_index which, std::uint8_t weight) {
  start_mode how;
  how.is_arbitrator = true;
  how.weight = weight;
  s.at(which).start(how);
}

/// That is machine 1.
void form_with_heavy_arbitrator(stage& s) {
  configure_durable(s);
  s.form(1);
  start_arbitrator(s, 1, 3);
  await_keepers(s, 2);
}

void switch_on(stage& s, machine_index at) {
  const std::uint64_t base = s.at(at).core()->newest_view()->policy.number;
  s.at(at).ask(replica::policy_change{std::string("new") + durable_line, base, false});
}

}  // namespace

// A minority crashes and is removed. Then all lose power, and those that crashed first are part of the
// majority that returns.
void any_majority_of_keepers(stage& s) {
  const machine_list all = form_durable(s);
  const auto half = static_cast<std::ptrdiff_t>(all.size() / 2);
  for (const machine_index i : machine_list(all.begin(), all.begin() + half))
    remove_by_crash(s, i, all.back());
  write(s, all.back(), 10);
  cut_power(s, all);
  s.arrive();
  const machine_list back(all.begin(), all.begin() + half + 1);
  bring_back(s, back);
  demand_primary(s, back);
  s.settle();
}

// Two of five are a quorum of their view. The other three come back elsewhere, and go on.
void shrunken_view_is_not_backed(stage& s) {
  const machine_list all = form_durable(s);
  const machine_list two{all[0], all[1]}, three{all[2], all[3], all[4]};
  for (const machine_index i : three) remove_by_crash(s, i, all[0]);
  s.split(two, three);
  s.arrive();
  bring_back(s, three);
  demand_primary(s, three);
  write(s, three[0], 5);
  for (const machine_index i : two) s.at(i).fence();
  s.wait(s.suspect());
  s.settle();
}

// A founds with B's promise and is cut off. B founds with C, and goes on. Then A is back, with the longer
// file.
void founder_is_cut_off_after_promises(stage& s) {
  const machine_list all = form_durable(s);
  s.broadcast_some(all[0], 20);
  s.wait_below(5ms);
  cut_power(s, all);
  bring_back(s, {all[0], all[1]});
  const machine_index first = await_founder(s, {all[0], all[1]}), second = first == all[0] ? all[1] : all[0];
  s.split({first}, {second, all[2]});
  s.arrive();
  bring_back(s, {all[2]});
  demand_primary(s, {second, all[2]});
  write(s, second, 3);
  if (s.chance().percent(50)) cut_power(s, {s.chance().percent(50) ? second : all[2]});
  s.settle();
}

// Only A's disk has a long tail. B and C go on without it, and write less. Then A and B meet.
void longer_file_of_a_lower_era(stage& s) {
  const machine_list all = form_durable(s);
  s.at(all[1]).hang_history();
  s.at(all[2]).hang_history();
  s.broadcast_some(all[0], 100);
  s.wait(100ms);
  cut_power(s, all);
  bring_back(s, {all[1], all[2]});
  demand_primary(s, {all[1], all[2]});
  write(s, all[1], 3);
  cut_power(s, all);
  s.arrive();
  bring_back(s, {all[0], all[1]});
  demand_primary(s, {all[0], all[1]});
  s.settle();
}

// Two members leave, and their disks hang. They may not be gone before the keepers have changed, so A is no
// quorum by itself, and they still are.
void last_change_of_keepers_is_on_one_disk(stage& s) {
  machine_list all = form_durable(s);
  std::iter_swap(all.begin(), std::ranges::find(all, s.leader()));
  for (const machine_index i : {all[1], all[2]}) {
    s.at(i).hang_history();
    s.at(i).leave();
  }
  s.wait(s.suspect());
  s.broadcast_some(all[0], 3);
  s.wait(s.suspect());
  cut_power(s, all);
  s.arrive();
  s.split({all[0]}, {all[1], all[2]});
  bring_back(s, all);
  demand_primary(s, {all[1], all[2]});
  write(s, all[1], 3);
  s.wait(s.suspect() * 3);
  s.settle();
}

// B is stopped, and then C, whose disk is slow. A is the only keeper before C is gone.
void leavers_wait_for_the_keepers(stage& s) {
  for (machine_index i = 0; i < s.count(); ++i) s.at(i).let_last_member_go_on(true);
  const machine_list all = form_durable(s);
  s.at(all[1]).leave();
  s.expect([&] { return !s.at(all[1]).is_running(); });
  s.wait(s.suspect());
  s.at(all[2]).stall_history(s.suspect() / 2);
  s.at(all[2]).leave();
  s.expect([&] { return !s.at(all[2]).is_running(); });
  s.arrive();
  s.wait(s.suspect());
  demand_primary(s, {all[0]});
  s.settle();
}

// All three leave while A broadcasts, A last. B and C go on without A, and have all that it has delivered.
void last_of_three_leaves_at_once(stage& s) {
  for (machine_index i = 0; i < s.count(); ++i) s.at(i).let_last_member_go_on(false);
  const machine_list all = form_durable(s);
  for (const machine_index leaver : {all[1], all[2], all[0]}) {
    s.broadcast_some(all[0], 5);
    s.at(leaver).leave();
    s.expect([&] { return !s.at(leaver).is_running(); });
  }
  s.arrive();
  bring_back(s, {all[1], all[2]});
  demand_primary(s, {all[1], all[2]});
  s.settle();
}

// A is a quorum by a weight that it got while it ran. It comes back alone, with the weight of its options.
void heavy_keeper_returns_light(stage& s) {
  const machine_list all = form_durable(s);
  s.at(0).ask(replica::weight_change{s.status(0).self, 3});
  s.expect([&] { return s.weight(0, 0) == 3; });
  s.wait(2 * s.suspect());
  cut_power(s, all);
  s.arrive();
  bring_back(s, {0});
  demand_primary(s, {0});
  s.wait(2 * s.suspect());
  write(s, 0, 1);
}

// A is the only keeper, and leaves as soon as B has a vote. B goes on.
void only_keeper_leaves_beside_a_newcomer(stage& s) {
  configure_durable(s);
  s.form(1);
  await_keepers(s, 1);
  s.start(1);
  s.expect([&] { return s.weight(1, 0) == 1; });
  s.at(0).leave();
  s.arrive();
  s.expect([&] { return !s.at(0).is_running(); });
  demand_primary(s, {1});
  s.settle();
}

// B's file takes an id, and then nothing more. Had B become a keeper, A would wait for it for ever after the
// power cut.
void new_keeper_has_nothing_yet(stage& s) {
  configure_durable(s);
  s.form(1);
  s.group().watch([&s](machine_index at, moment what) {
    if (at == 1 && what == moment::label) s.group().time().after(0us, [&s] { s.at(1).hang_history(); });
  });
  s.start(1);
  s.expect([&] { return s.weight(1, 0) == 1 && !s.at(1).kept_history().id.is_nil(); });
  s.wait(s.suspect());
  s.group().watch({});
  cut_power(s, {0, 1});
  s.arrive();
  bring_back(s, {0, 1});
  s.settle();
}

// The arbitrator is a quorum of members and of keepers by itself. The only member with data comes back with
// less than the arbitrator's log has.
void arbitrator_outweighs_the_data(stage& s) {
  form_with_heavy_arbitrator(s);
  const recovered_position saved = s.at(0).state();
  write(s, 0, 5);
  s.wait(s.suspect());
  s.crash(0);
  s.expect([&] { return s.leads(1); });
  s.arrive();
  s.restart(0, saved);
  s.settle();
}

// A's broadcasts are committed in memory, and so is a view without A. It hears of that, and ends. Then the
// others lose both.
void removed_before_it_is_stored(stage& s) {
  const machine_list all = form_durable(s), others{all[1], all[2]};
  for (const machine_index i : others) s.at(i).hang_history();
  s.broadcast_some(all[0], 5);
  s.wait(50ms);
  s.split({all[0]}, others);
  s.expect([&] { return s.weight(all[0], all[1]) < 0 && s.weight(all[0], all[2]) < 0; });
  const seat_id seat = s.status(all[0]).self;
  s.group().heal();
  s.expect([&] { return s.status(all[0]).self != seat; });
  s.arrive();
  s.at(all[0]).leave();
  s.wait(s.suspect());
  cut_power(s, all);
  bring_back(s, others);
  demand_primary(s, others);
  s.settle();
}

// Two disks of three hang. The leader orders a quarter of a window, and what was on its way by then.
void leader_waits_for_the_disks(stage& s) {
  constexpr std::size_t size = 32U << 10U;
  const machine_list all = form_durable(s);
  const replica::settings& how = s.group().settings();
  for (const machine_index i : {all[1], all[2]}) s.at(i).stall_history(2s);
  for (std::uint64_t sent = 0; sent < how.window_bytes; sent += size) {
    (void)s.broadcast(all[0], size);
    s.wait(5ms);
  }
  s.arrive();
  const replica::status now = s.status(s.leader());
  s.demand(
      [&] { return (now.log_end - now.released) * size <= how.window_bytes / 4 + how.send_window_bytes; },
      "the leader stops ordering while the disks hang", 0s);
  s.settle();
}

// Three of five keepers are members, and two of these commit a new policy. The third does not hear of it, or
// has it in its history file before its state file. It goes on with the two that were away.
void policy_is_on_too_few_disks(stage& s) {
  machine_list all = form_durable(s);
  for (const machine_index i : {all[3], all[4]}) remove_by_crash(s, i, all[0]);
  std::iter_swap(all.begin(), std::ranges::find(all, s.leader()));
  const auto policy = [&] { return s.at(all[0]).core()->newest_view()->policy; };
  s.at(all[0]).ask(replica::policy_change{std::string("new") + durable_line, policy().number, false});
  s.expect([&] { return policy().step == replica::policy_step::activate; });
  s.chance().percent(30) ? s.hold({all[0], all[1]}, {all[2]}) : s.at(all[2]).stall_disk(10s);
  s.wait(100ms);
  cut_power(s, all);
  s.arrive();
  const machine_list back{all[2], all[3], all[4]};
  bring_back(s, back);
  s.wait(s.suspect() * 5);  // they cannot link if the third has put it in force
}

// Its file would soon overwrite what no other disk has.
void arbitrator_alone_stores_nothing(stage& s) {
  form_with_heavy_arbitrator(s);
  s.at(0).stall_history(s.suspect());
  s.broadcast_some(0, 3);
  s.arrive();
  s.wait(s.suspect() / 2);
  s.demand([&] { return s.at(0).who()->open == 3; }, "a commit waits for a disk with data", 0s);
  s.settle();
}

// No view can let it go, since arbitrators never go on alone.
void last_with_data_leaves_a_heavy_arbitrator(stage& s) {
  form_with_heavy_arbitrator(s);
  write(s, 0, 3);
  s.at(0).leave();
  s.arrive();
  s.demand([&] { return !s.at(0).is_running(); }, "it leaves", s.suspect() * 3);
  bring_back(s, {0});
  s.settle();
}

// The leader does not hear what the others have synced, and they hear it of each other. A fence need not wait
// for its message. It has to for that of a follower, which counts by itself.
void fence_passes_the_leaders_unstored_messages(stage& s) {
  machine_list others = form_durable(s);
  const machine_index leader = s.leader(), gone = others.back() == leader ? others.front() : others.back();
  std::erase(others, leader);
  // While a keeper is away, the leader always hears of a commit before it hears of a sync (AHEAD 8).
  std::erase(others, gone);
  s.crash(gone);
  s.expect([&] { return s.at(leader).core()->current_view()->members.size() == 2; });
  s.wait_below(s.suspect());
  const machine_index sender = s.chance().percent(50) ? leader : others[0];
  const position_t at = s.status(leader).log_end + 1;
  for (machine_index i = 0; i < s.count(); ++i) s.at(i).stall_history(15ms);
  s.at(leader).fence();  // for a lease
  s.broadcast_some(sender, 1);
  s.expect([&] { return s.status(leader).committed == at && s.at(leader).who()->fences.empty(); }, 12ms);
  s.hold(others, {leader});
  s.wait(22ms);
  s.arrive();
  s.at(leader).fence();
  s.demand([&] { return s.at(leader).who()->fences.empty() == (sender == leader); },
           "a fence waits only for what another member may have", 0s);
  s.settle();
}

// Under load one follower of two syncs only once for many commits. It steps in when any other disk hangs.
void spare_keeper_gets_batches(stage& s) {
  const machine_list all = form_durable(s);
  const machine_index leader = s.leader();
  const auto time_of = [&](std::size_t commits) {
    const time_point began = s.group().time().now();
    while (commits-- != 0) write(s, leader, 1);
    return s.group().time().now() - began;
  };
  for (duration passed{}; passed < 1500ms;) passed += time_of(1);
  std::size_t syncs = 0;
  s.group().watch([&](machine_index /*at*/, moment what) { syncs += what == moment::sync ? 1U : 0U; });
  (void)time_of(100);
  s.group().watch({});
  s.arrive();
  s.demand([&] { return syncs < 280; }, "not all three sync each commit", 0s);
  s.at(all[0]).stall_history(3s);
  const duration took = time_of(100);
  s.demand([&] { return took < s.group().settings().batch_delay * 20; }, "commits do not wait for batches",
           0s);
  s.settle();
}

// All write in turns, and each commit takes two syncs. The third keeper steps in when any other disk hangs.
void spare_writer_syncs_later(stage& s) {
  const machine_list all = form_durable(s);
  const auto time_of = [&](std::size_t commits) {
    const time_point began = s.group().time().now();
    while (commits-- != 0) write(s, all[commits % all.size()], 1);
    return s.group().time().now() - began;
  };
  for (duration passed{}; passed < 1500ms;) passed += time_of(3);
  std::size_t syncs = 0;
  s.group().watch([&](machine_index /*at*/, moment what) { syncs += what == moment::sync ? 1U : 0U; });
  (void)time_of(99);
  s.group().watch({});
  s.arrive();
  s.demand([&] { return syncs < 250; }, "not all three sync each commit", 0s);
  s.at(all[0]).stall_history(3s);
  const duration took = time_of(99);
  s.demand([&] { return took < s.group().settings().batch_delay * 20; }, "commits do not wait for batches",
           0s);
  s.settle();
}

// B is restarted before the keepers have changed for its eviction. They cannot change without it.
void needed_keeper_is_to_be_evicted(stage& s) {
  (void)form_durable(s);
  s.at(1).hang_history();
  s.at(0).ask(replica::eviction{s.status(1).self, s.at(1).name(), "it is in the way"});
  s.wait(50ms);
  s.crash(1);
  s.wait(s.suspect());
  s.arrive();
  bring_back(s, {1});
  demand_primary(s, {0});
}

// Each new leader hears its own request first.
void all_evict_themselves(stage& s) {
  const machine_list all = form_durable(s);
  for (const machine_index i : all)
    s.at(i).ask(replica::eviction{s.status(i).self, s.at(i).name(), "it is in the way"});
  s.arrive();
  const auto runs = [&](machine_index i) { return s.at(i).is_running(); };
  s.demand([&] { return std::ranges::count_if(all, runs) == 1; }, "all but the last are evicted");
}

// B has crashed, and C leaves and returns, as for a copy. A is the only keeper meanwhile. Then it is lost.
void dropped_keeper_counts_again(stage& s) {
  const machine_list all = form_durable(s);
  remove_by_crash(s, all[1], all[0]);
  s.at(all[2]).leave();
  s.expect([&] { return !s.at(all[2]).is_running(); });
  write(s, all[0], 5);
  bring_back(s, {all[2]});
  demand_primary(s, {all[2]});
  s.wait(s.suspect() * 2);
  cut_power(s, {all[0]});
  s.arrive();
  bring_back(s, {all[1]});
  demand_primary(s, {all[1], all[2]});
  s.settle();
}

// One is cut off and forced while the others go on. They may have lost their quorum when they hear of it.
void overruled_keepers_know_it(stage& s) {
  const machine_list all = form_durable(s);
  s.split({all[0]}, {all[1], all[2]});
  s.wait(s.suspect() * 3);
  write(s, all[1], 5);
  if (s.at(all[0]).force()) throw missed();
  if (s.chance().percent(70)) s.crash(all[2]);
  s.wait_below(s.suspect() * 15);
  s.arrive();
  s.group().heal();
  s.demand([&] { return !s.at(all[1]).is_running(); }, "who has more than the forced one ends");
  if (const auto& last = s.at(all[1]).farewell(); !last || !last->is_overruled)
    throw violation("force", "a member does not know that it was overruled, and would give up its data");
}

// A and B lose power, and the arbitrator lives on. A is back with less than that had delivered, and cannot
// know it to be stored before the arbitrator is in again.
void arbitrator_joins_before_what_it_had(stage& s) {
  const machine_index a = 0, b = 1, arbitrator = 2;
  configure_durable(s);
  s.form(2);
  start_arbitrator(s, arbitrator, 1);
  await_keepers(s, 3);
  const recovered_position saved = s.at(a).state();
  write(s, a, 5 + s.chance().below(20));
  s.wait(s.suspect());
  const position_t had = s.delivered(arbitrator);
  cut_power(s, {a, b});
  s.restart(a, saved);
  s.expect([&] { return s.leads(a); }, 30s);
  s.expect([&] { return s.status(arbitrator).history == s.status(a).history; });
  if (s.status(arbitrator).log_start > had) throw missed();
  s.arrive();
  s.settle();
}

// A's fence is answered, and its application takes the answer only after A's seat has ended. A second fence
// is open by then, and what A knows to be committed is on no disk but its own.
void fence_outlives_its_seat(stage& s) {
  const machine_list all = form_durable(s), others{all[1], all[2]};
  const machine_index a = all[0];
  s.at(a).set_appetite(1, 60s);
  s.broadcast_some(a, 3);
  s.wait(50ms);
  s.at(a).fence();
  s.wait(50ms);
  for (const machine_index i : others) s.at(i).hang_history();
  s.broadcast_some(others[0], 3);
  s.wait(s.suspect());
  s.at(a).fence();
  s.split({a}, others);
  s.expect([&] { return s.weight(a, others[0]) < 0 && s.weight(a, others[1]) < 0; });
  s.group().heal();
  s.expect([&] { return s.status(a).history.is_nil(); });
  if (s.at(a).who()->fences.size() != 2) throw missed();
  s.at(a).set_appetite(0, 0us);
  s.expect([&] { return s.at(a).who()->fences.size() < 2 && s.status(a).history.is_nil(); }, 100us);
  s.arrive();
  cut_power(s, all);
  bring_back(s, all);
  s.settle();
}

// F fetches from D what is not stored, over a link that stalls. D's seat ends, and with it that part of its
// log. Then the link has room again.
void donor_loses_its_seat(stage& s) {
  machine_list all = form_durable(s);
  std::iter_swap(all.begin(), std::ranges::find(all, s.leader()));
  const machine_index leader = all[0], sender = all[1], d = all[2], f = all[3];
  for (const machine_index i : all) s.at(i).hang_history();
  s.hold({sender}, {f});
  s.at(f).pause();
  s.broadcast_some(sender, 40, 2000);
  s.expect([&] { return s.at(sender).who()->status.in_flight == 0; });
  s.wait(s.suspect() / 2);
  const position_t before = s.status(f).held;
  s.at(f).resume();
  s.hold({leader}, {f});
  s.expect([&] { return s.status(f).held > before; });  // only D can have brought that
  s.hold({d}, {f});
  if (s.status(f).held + 30 > s.status(d).held) throw missed();
  const seat_id seat = s.status(d).self;
  s.split({d}, {leader, sender});
  s.release({leader, sender}, {f});
  s.expect([&] { return s.weight(d, leader) < 0; });
  s.release({d, leader}, {d, leader});
  s.expect([&] { return s.status(d).self != seat; });
  if (s.status(d).log_end > before) throw missed();
  s.arrive();
  s.release({d}, {f});
  s.wait(s.suspect());
  cut_power(s, all);
  bring_back(s, all);
  s.settle();
}

// A's file has the view that admits B, and B never hears of it. B asks A's next history with that seat, and
// finds that view in its log. An arbitrator, whose log begins later, finds only the view that has removed it.
void seat_of_an_earlier_history(stage& s) {
  const machine_index a = 0, b = 1;
  configure_durable(s);
  s.form(1);
  await_keepers(s, 1);
  s.settle();
  const recovered_position saved = s.at(a).state();
  const bool is_arbitrator = s.chance().percent(50);
  is_arbitrator ? start_arbitrator(s, b, 1) : s.restart(b, saved);
  s.expect([&] { return s.weight_in_log(b, a) == 0; });
  s.hold({a}, {b});
  if (is_arbitrator) s.expect([&] { return s.weight_in_log(b, a) < 0; });
  const position_t view_at = s.status(a).log_end;
  s.wait(50ms);
  const seat_id seat = s.status(b).self;
  if (s.status(b).as != replica::role::joiner || seat.number != 1) throw missed();
  cut_power(s, {a});
  s.group().wires().reset(a, b);
  s.restart(a, {saved.history, view_at - 1});
  s.group().watch([&s](machine_index at, moment what) {
    // Behind its promise, so that the first view of its next history is not stored.
    if (at == a && what == moment::label)
      s.group().time().after(0us, [&s] { s.at(a).stall_history(s.suspect() * 2); });
  });
  s.group().heal();
  s.expect([&] { return s.leads(a) && s.weight_in_log(b, a) == 0; });
  s.group().watch({});
  const replica::status now = s.status(a);
  if (s.status(b).self != seat || now.log_start != view_at || now.released >= view_at) throw missed();
  s.arrive();
  s.demand([&] { return s.status(b).self != seat; }, "a seat never comes back");
  s.hold({a}, {b});
  s.wait(50ms);
  s.demand([&] { return !s.at(b).file().decided; }, "it was no member with that seat", 0s);
  s.settle();
}

// B's file hangs, so A is to be the only keeper. Only B knows that the view which says so is committed when
// both crash. A would wait for B's promise to re-form the group in memory, and B for that of A's file.
void only_a_member_without_a_file_knows(stage& s) {
  const machine_index a = 0, b = 1;
  s.group().set_disks({2ms, 0});
  s.form(2);
  s.expect([&] { return s.leads(a); });
  s.at(b).hang_history();
  const auto is_binding = [](const replica::view_ptr& v) { return v && v->keepers.is_binding(); };
  switch_on(s, a);
  s.expect([&] { return is_binding(s.at(a).core()->newest_view()); });
  s.hold({b}, {a});
  s.expect([&] { return is_binding(s.at(b).file().decided); }, s.suspect() / 2);
  if (is_binding(s.at(a).file().decided) || s.at(b).file().decided->keepers.names(s.at(b).name()))
    throw missed();
  cut_power(s, {a, b});
  s.arrive();
  s.group().heal();
  bring_back(s, {a, b});
  demand_primary(s, {a, b});
  s.settle();
}

// Durability is being switched on, so a founder's file serves others while it holds back. A founds with a
// view that only it had, and waits for C. B lacks more than A's window has, and delivers that view from A's
// file.
void founders_tail_is_read_from_its_file(stage& s) {
  const machine_index a = 0;
  const machine_list rest{1, 2};
  s.at(a).perfect_history_file();
  s.bootstrap(a);
  s.expect([&] { return s.status(a).primary; });
  const recovered_position saved = s.at(a).state();
  for (const machine_index i : rest) s.start(i);
  s.settle();
  for (int i = 0; i < 20; ++i) write(s, a, 1, 20000);
  switch_on(s, a);
  s.expect([&] { return s.leads(a) && s.at(a).core()->newest_view()->keepers.is_on(); });
  s.hold({a}, rest);
  const position_t tail = s.status(a).log_end;
  for (const machine_index i : rest) {
    s.crash(i);
    s.at(i).lose_history();
  }
  s.expect([&] { return !s.status(a).is_committing; });
  s.group().heal();
  s.restart(rest[0], saved);
  s.restart(rest[1], s.at(rest[1]).durable());
  s.expect([&] { return s.status(a).history != saved.history; });
  s.hold({a}, {rest[1]});
  s.expect([&] { return s.group().seen().newest() >= tail; });
  if (s.group().seen().history != saved.history || s.delivered(a) >= tail) throw missed();
  s.arrive();
  s.settle();
}

}  // namespace hauberk::simulator::directed
