// Durable groups: the histories that break easier designs (src/replica/durable/README.md).
#include <algorithm>

#include "simulator/directed/scenarios.hpp"

namespace hauberk::simulator::directed {
namespace {

using machine_list = std::vector<machine_index>;

void configure_durable(stage& s) {
  for (machine_index i = 0; i < s.count(); ++i) {
    replica::group_policy policy = s.at(i).protected_by().known();
    policy.text += durable_line;
    s.at(i).configure(policy);
    s.at(i).perfect_history_file();  // no ring wraps, so nobody needs a copy
  }
  s.group().set_disks({2ms, 0});
}

/// Returns the machines, in an order that the seed draws.
machine_list form_durable(stage& s) {
  configure_durable(s);
  s.form(s.count());
  s.expect([&] {
    return s.at(0).core()->current_view()->keepers.now.size() == s.count() &&
           !s.status(0).are_keepers_changing;
  });
  s.broadcast_some(0, 5);
  s.settle();
  return shuffled(s);
}

/// That is machine 1.
void form_with_heavy_arbitrator(stage& s) {
  configure_durable(s);
  s.form(1);
  start_mode heavy;
  heavy.is_arbitrator = true;
  heavy.weight = 3;
  s.at(1).start(heavy);
  s.expect([&] {
    return s.at(0).core()->current_view()->keepers.now.size() == 2 && !s.status(0).are_keepers_changing;
  });
}

void cut_power(stage& s, const machine_list& all) {
  for (const machine_index i : all) s.crash(i, true);
}

void bring_back(stage& s, const machine_list& all) {
  for (const machine_index i : all) s.restart(i, s.at(i).durable());
}

void demand_primary(stage& s, const machine_list& all) {
  const auto is_primary = [&](machine_index i) { return s.status(i).primary; };
  s.demand([&] { return std::ranges::all_of(all, is_primary); }, "a quorum of keepers goes on", 30s);
}

void write(stage& s, machine_index at, std::size_t count) {
  s.broadcast_some(at, count);
  s.demand([&] { return s.at(at).who()->open == 0; }, "a quorum of keepers stores what is broadcast");
}

void remove_by_crash(stage& s, machine_index which, machine_index seen_by) {
  s.crash(which);
  s.expect([&] { return s.at(seen_by).core()->current_view()->find_name(s.at(which).name()) == nullptr; });
  s.wait(s.suspect());
}

/// The first of these that has begun a history which nobody has delivered yet.
machine_index await_founder(stage& s, const machine_list& among) {
  const auto founds = [&](machine_index i) {
    return s.leads(i) && s.status(i).history != s.group().seen().history;
  };
  s.expect([&] { return std::ranges::any_of(among, founds); });
  return *std::ranges::find_if(among, founds);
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
  const machine_index leader = s.leader();
  std::erase(others, leader);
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

}  // namespace hauberk::simulator::directed
