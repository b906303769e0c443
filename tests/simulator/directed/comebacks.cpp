// Groups that die at a bad moment: their files then say less, or more, than what was decided.
#include "simulator/directed/durable_steps.hpp"
#include "simulator/directed/scenarios.hpp"

namespace hauberk::simulator::directed {
namespace {

void ask_to_evict(stage& s, machine_index by, machine_index which) {
  s.at(by).ask(replica::eviction{s.status(which).self, s.at(which).name(), "it is in the way"});
}

void await_answers(stage& s, machine_index at) {
  s.expect([&] { return s.at(at).who()->changes.empty(); }, s.suspect());
}

bool has_ban(const replica::view_ptr& in) { return in && !in->bans.empty(); }

}  // namespace

// A alone knows that an eviction is committed, and loses its file. B and C have that view as pending, and are
// only half of the view before it.
void ban_is_decided_in_a_lost_file(stage& s) {
  const machine_index a = 0, b = 1, c = 2, evicted = 3;
  s.form(4);
  s.split({b}, {c});
  ask_to_evict(s, a, evicted);
  s.expect([&] { return has_ban(s.at(b).file().pending) && has_ban(s.at(c).file().pending); }, s.suspect());
  s.hold({a}, {b, c, evicted});
  await_answers(s, a);
  for (machine_index i = 0; i < s.count(); ++i) s.crash(i);
  s.at(a).lose_file();
  s.arrive();
  s.group().heal();
  for (const machine_index i : shuffled(s)) s.restart(i, i == a ? recovered_position{} : s.at(i).durable());
  s.demand([&] { return s.status(b).primary; }, "the group is re-formed", 40s);
  s.demand([&] { return has_ban(s.at(b).core()->current_view()); }, "a ban outlasts the group", 0s);
  s.settle();
}

// The view is stored and its request is answered, while both state files still have it as pending.
void lifted_ban_is_only_in_history_files(stage& s) {
  const machine_list two{0, 1};
  (void)form_durable(s);
  ask_to_evict(s, 0, 2);
  s.expect([&] { return !s.at(2).is_running(); });
  s.settle();
  s.at(0).ask(replica::permission{s.at(2).name()});
  s.expect([&] {
    for (const machine_index i : two) {
      const replica::record* written = s.at(i).write_under_way();
      if (written != nullptr && written->pending) s.at(i).stall_disk(10s);
    }
    return s.at(0).who()->changes.empty();
  });
  cut_power(s, two);
  if (has_ban(s.at(0).file().decided) && has_ban(s.at(1).file().decided)) s.arrive();
  bring_back(s, two);
  demand_primary(s, two);
  s.demand([&] { return !has_ban(s.at(0).core()->current_view()); }, "a lifted ban stays lifted", 0s);
  s.settle();
}

// B's file has no id yet, and gets entries that are committed and never stored. They must not pass for data
// that A's file has lost.
void joiner_files_what_is_never_stored(stage& s) {
  const machine_index a = 0, b = 1;
  configure_durable(s);
  s.form(1);
  await_keepers(s, 1);
  write(s, a, 3);
  const position_t stored = s.delivered(a);
  s.at(a).hang_history();
  s.broadcast_some(a, 8, 3000);
  s.start(b);
  s.at(b).stall_history(60s);
  s.expect([&] { return s.at(b).file().decided && s.at(b).file().decided->find_name(s.at(b).name()); });
  cut_power(s, {a, b});
  const auto filed = s.at(b).history_around(s.at(b).durable());
  if (filed.empty() || filed.back()->last() <= stored) throw missed();
  s.arrive();
  bring_back(s, {b});
  s.wait(s.suspect() * 2);
  bring_back(s, {a});
  demand_primary(s, {a, b});
  s.settle();
}

// A is away while B and an arbitrator store more entries than the arbitrator's ring holds. B's disk damages
// some that its application has not saved.
void only_copy_beside_an_arbitrator_is_damaged(stage& s) {
  const machine_index a = 0, b = 1, arbitrator = 2;
  configure_durable(s);
  s.at(arbitrator).shrink_history_file();
  s.form(2);
  start_mode how;
  how.is_arbitrator = true;
  s.at(arbitrator).start(how);
  await_keepers(s, 3);
  s.settle();
  remove_by_crash(s, a, b);
  s.at(b).stop_saving();
  const recovered_position saved = s.at(b).state();
  for (int i = 0; i < 30; ++i) write(s, b, 1);
  const position_t last = s.delivered(b);
  s.wait(s.suspect());
  cut_power(s, {b, arbitrator});
  s.at(b).damage_history();
  // A real ring loses no more than its newest segment from its end, and the arbitrator's ring is larger.
  if (s.at(b).history_end() < saved.position) throw missed();
  bring_back(s, {a});
  s.restart(b, saved);
  s.at(arbitrator).start(how);
  s.arrive();
  demand_primary(s, {b, arbitrator});  // A may need a copy
  s.demand([&] { return s.delivered(b) > last; }, "it goes on with all that was stored");
}

// A is away. Damage takes all marks from B's file, and the arbitrator's leads on from B's state. The power
// may fail again at any moment of the re-forming.
void only_an_arbitrators_file_has_marks(stage& s) {
  const machine_index a = 0, b = 1, arbitrator = 2;
  configure_durable(s);
  s.form(2);
  start_mode how;
  how.is_arbitrator = true;
  s.at(arbitrator).start(how);
  await_keepers(s, 3);
  s.settle();
  remove_by_crash(s, a, b);
  s.at(b).stop_saving();
  recovered_position saved = s.at(b).state();
  write(s, b, 1 + s.chance().below(30));
  s.wait(s.suspect());
  if (s.chance().percent(25)) saved = s.at(b).state();
  const position_t last = s.delivered(b);
  cut_power(s, {b, arbitrator});
  s.at(b).damage_history_behind(s.chance().below(s.at(b).kept_history().marks.front().at));
  s.arrive();
  for (std::uint64_t cuts = s.chance().below(3);; --cuts) {
    s.restart(b, saved);
    s.at(arbitrator).start(how);
    if (cuts == 0) break;
    s.wait_below(s.suspect() * 5);
    cut_power(s, {b, arbitrator});
  }
  demand_primary(s, {b, arbitrator});
  s.demand([&] { return s.delivered(b) > last; }, "it goes on with all that was stored");
  bring_back(s, {a});
  s.settle();
}

// The founder comes back with nothing, waits for the other in vain, and founds from position 0. It dies as
// soon as that view is on file. Its successor cannot tell how far that history got, and goes on from it.
void founder_dies_with_its_first_view_on_file(stage& s) {
  s.form(2);
  s.broadcast_some(0, 10);
  s.settle();
  for (const machine_index i : {0U, 1U}) s.crash(i);
  bring_back(s, {0, 1});
  const machine_index founder = await_founder(s, {0, 1}), other = 1 - founder;
  for (const machine_index i : {0U, 1U}) s.crash(i);
  s.at(founder).lose_history();
  s.restart(founder, {});
  s.at(founder).crash_at_write([] { return true; });
  s.expect([&] { return !s.at(founder).is_running(); });
  s.arrive();
  bring_back(s, {other});
  s.restart(founder, {});
  demand_primary(s, {founder});
  const auto needs_copy = [&] {
    return s.at(other).farewell() && s.at(other).farewell()->reason == errc::state_transfer_needed;
  };
  s.demand(needs_copy, "a node with more of the old history is told so");
}

}  // namespace hauberk::simulator::directed
