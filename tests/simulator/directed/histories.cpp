// Scenarios about what of a history survives when most who had it have died: what some still hold may stand
// where others have delivered something else (PROTOCOL 7b, 8).
#include "simulator/directed/scenarios.hpp"

namespace hauberk::simulator::directed {
namespace {

/// Who has less is told that it needs a full state transfer.
void nothing_is_lost(stage& s, position_t most) {
  for (machine_index i = 0; i < s.count(); ++i) {
    if (s.at(i).is_running() && s.delivered(i) < most)
      throw violation("reform", s.at(i).name() + " has lost what others had");
  }
}

/// It dies, and has nothing but its state file and this state.
void come_back_with(stage& s, machine_index which, const recovered_position& has) {
  s.crash(which);
  s.at(which).lose_history();
  s.restart(which, has);
}

/// Returns the state that all have after that.
recovered_position write_some(stage& s, machine_index which, std::size_t count) {
  s.broadcast_some(which, count);
  s.settle();
  return s.at(which).state();
}

}  // namespace

// A leads, and is cut off with something that nobody else has. B goes on with the arbitrators. X, away until
// then, gets B's broadcasts in the next epoch, and dies before it has anything of that one. What A kept must
// not pass for what X's application has.
void tail_from_two_epochs_ago(stage& s) {
  const machine_index a = 0, x = 1, b = 2;
  const std::vector<machine_index> rest{3, 4};
  s.form(3);
  start_mode how;
  how.is_arbitrator = true;
  for (const machine_index i : rest) s.at(i).start(how);
  s.expect([&] { return s.weight(3, a) == 1 && s.weight(4, a) == 1 && s.leads(a); });
  s.wait(s.suspect() / 2);
  s.at(b).set_appetite(1, 60s);
  s.split({a}, {x, b, 3, 4});
  s.split({x}, {b, 3, 4});
  const position_t shared = s.status(a).log_end;
  s.broadcast_some(a, 60);
  s.expect([&] { return s.leads(b); });
  s.broadcast_some(b, 60, 4000);
  s.expect([&] { return s.status(3).committed >= shared + 60 && s.status(4).committed >= shared + 60; });
  s.crash(b);
  s.release({x}, rest);
  s.release(rest, {x});
  s.expect([&] { return s.delivered(x) > shared + 5; });
  if (s.status(x).held == s.status(x).log_end || s.weight(a, 3) != 1) throw missed();
  s.crash(x);
  for (const machine_index i : rest) s.crash(i);
  s.arrive();
  s.group().heal();
  for (const machine_index i : {x, b}) s.start(i);
  how.has_state_file = true;
  for (const machine_index i : rest) s.at(i).start(how);
  s.settle();
}

// C dies. A leads, and is cut off with something that nobody else has; the others go on in a later epoch.
// Then C is given a copy of their state beside its old file, and all but A die. That C has as much as A, and
// a file of the same epoch, does not mean that A has what C has.
void newer_state_beside_an_old_file(stage& s) {
  const machine_index a = 0, c = 1;
  const std::vector<machine_index> rest{2, 3, 4};
  s.form(5);
  s.expect([&] { return s.leads(a); });
  s.crash(c, true);
  s.split({a}, rest);
  s.broadcast_some(a, 40 + s.chance().below(40));
  s.expect([&] { return s.leader() >= 2 && s.leader() < 5; });
  s.broadcast_some(s.leader(), 10 + s.chance().below(20));
  s.wait(50ms);
  const recovered_position has = s.at(2).state();
  s.crash(4);
  s.wait_below(s.suspect());
  s.restart(c, has);
  s.wait_below(s.suspect());
  if (s.weight(a, 2) != 1) throw missed();
  for (const machine_index i : {2U, 3U}) s.crash(i);
  s.arrive();
  s.group().heal();
  for (const machine_index i : rest) s.start(i);
  s.settle();
  nothing_is_lost(s, has.position);
}

// B outweighs A and goes on without it. Both die, and B's application has lost what A's has kept. B needs
// nobody else to begin again, but A may only be late.
void heavy_one_comes_back_with_less(stage& s) {
  const machine_index a = 0, b = 1;
  s.bootstrap(a);
  s.start(b, 3);
  s.expect([&] { return s.weight(b, a) == 3 && s.weight(b, b) == 3; });
  s.broadcast_some(s.chance().below(2), 10 + s.chance().below(10));
  s.wait(50ms);
  const recovered_position has = s.at(a).state();
  s.split({a}, {b});
  s.expect([&] { return s.at(b).core()->current_view()->members.size() == 1; });
  s.crash(a);
  s.crash(b);
  s.restart(a, has);
  s.wait_below(s.suspect());
  s.restart(b, {has.history, has.position - 1 - s.chance().below(8)});
  s.wait_below(s.suspect() * 3);
  s.arrive();
  s.group().heal();
  const auto has_it_on_file = [&] { return s.at(b).state().position >= has.position; };
  s.demand([&] { return !s.at(b).is_running() || has_it_on_file(); },
           "who has lost something founds nothing beside who has it");
  if (!s.at(b).is_running()) s.restart(b, has);
  s.settle();
  nothing_is_lost(s, has.position);
}

// C has most, and is back but out of reach. However long that lasts, the others have to wait.
void member_with_most_is_out_of_reach(stage& s) {
  s.form(3);
  const std::vector<machine_index> who = shuffled(s), rest{who[0], who[1]};
  const recovered_position old = write_some(s, 0, 3), newest = write_some(s, 0, 5);
  for (const machine_index i : who) s.crash(i);
  s.split({who[2]}, rest);
  s.restart(who[2], newest);
  for (const machine_index i : rest) come_back_with(s, i, old);
  s.arrive();
  s.wait(s.group().settings().inactive_timeout * 3);
  s.settle();
  nothing_is_lost(s, newest.position);
}

// The founder dies as it writes its first view, which only its file knows then. It is back without its state,
// and the others are back and out of reach. It waits for them, but not for ever.
void founder_dies_as_it_founds(stage& s) {
  s.form(3);
  const std::vector<machine_index> who = shuffled(s), rest{who[1], who[2]};
  const machine_index f = who[0];
  const recovered_position old = write_some(s, 0, 3), newest = write_some(s, 0, 5);
  for (const machine_index i : who) s.crash(i);
  for (const machine_index i : who) come_back_with(s, i, i == f ? newest : old);
  s.at(f).crash_at_write([] { return true; });
  s.expect([&] { return !s.at(f).is_running(); });
  if (s.at(f).file().newest()->history == old.history) throw missed();  // the write was torn
  s.split({f}, rest);
  for (const machine_index i : rest) come_back_with(s, i, old);
  come_back_with(s, f, {});
  s.arrive();
  s.demand([&] { return s.status(f).primary; }, "a founder needs nobody else");
  s.settle();
}

// B outweighs A, removes it, and goes on from less than A has. Then it loses that, too, and takes a copy of
// A's state, which may end before or behind all that B had come to.
void founder_goes_back_to_a_branch(stage& s) {
  const machine_index a = 0, b = 1;
  s.bootstrap(a);
  s.start(b, 3);
  s.expect([&] { return s.weight(b, a) == 3 && s.status(b).primary; });
  const recovered_position old = write_some(s, a, 3), newest = write_some(s, a, 5);
  s.split({a}, {b});
  s.expect([&] { return s.at(b).core()->current_view()->members.size() == 1; });
  come_back_with(s, b, old);
  s.expect([&] { return s.status(b).primary; });
  s.broadcast_some(b, s.chance().below(10));
  s.crash(b);
  s.group().heal();
  come_back_with(s, b, {});
  s.expect([&] { return !s.at(b).is_running(); });
  s.restart(b, newest);
  s.expect([&] { return s.status(b).primary; });
  if (s.at(b).core()->current_view()->forks.back() != newest) throw missed();
  s.arrive();
  s.settle();
}

// The group has gone on from less than it had, and has come further since. Then A is back with a backup from
// the branch that was left, whose position is higher than B's.
void backup_from_a_branch_that_was_left(stage& s) {
  s.form(2);
  const std::vector<machine_index> who = shuffled(s);
  const recovered_position old = write_some(s, 0, 3), backup = write_some(s, 0, 20);
  for (const machine_index i : who) s.crash(i);
  for (const machine_index i : who) come_back_with(s, i, old);
  s.settle();
  const recovered_position kept = write_some(s, 0, 3);
  (void)write_some(s, 0, 20);
  if (kept.history == old.history || kept.position >= backup.position) throw missed();
  for (const machine_index i : who) s.crash(i);
  come_back_with(s, who[0], backup);
  come_back_with(s, who[1], kept);
  s.arrive();
  s.settle();
}

// Only A has weight. It begins to follow an observer that was forced, which dies at once. So A has a state of
// a history that its file does not know. The other observer knows the old view, in which only A could found.
void nobody_can_found(stage& s) {
  const machine_index a = 0, forced = 1, observer = 2;
  s.bootstrap(a);
  for (const machine_index i : {forced, observer}) s.start(i, 0);
  s.settle();
  s.split({forced}, {a, observer});
  s.expect([&] { return !s.status(forced).primary; });
  if (s.at(forced).force()) throw missed();
  s.release({a, forced}, {a, forced});
  s.expect([&] { return s.status(a).history == s.status(forced).history; });
  s.crash(forced, true);
  s.expect([&] { return s.status(a).as == replica::role::joiner; });
  if (s.at(a).file().newest()->history != s.status(observer).history) throw missed();
  s.arrive();
  s.wait(s.suspect() * 5);
  s.start(forced);
  s.settle();
}

// A founds with a view that only it had, and that names B and C. That does not mean that they are in.
void founder_with_a_pending_view_holds_back(stage& s) {
  const machine_index a = 0, newcomer = 3;
  const std::vector<machine_index> rest{1, 2};
  s.form(3);
  s.start(newcomer);
  s.expect([&] { return s.leads(a) && newest_number(s, a) > decided_number(s, a); });
  s.hold({a}, {1, 2, newcomer});
  const uuid old = s.status(a).history;
  for (const machine_index i : {rest[0], rest[1], newcomer}) s.crash(i);
  s.group().heal();
  for (const machine_index i : rest) s.start(i);
  s.expect([&] { return s.status(a).history != old; });
  s.split({a}, rest);
  s.arrive();
  s.wait(s.suspect());
  if (s.broadcast(a)) throw violation("reform", "a founder takes broadcasts before the others are in");
  s.settle();
}

// A leads, and is removed with a tail that nobody else got. It is the first to deliver again, as a joiner. No
// founder has committed that tail.
void removed_one_is_first_to_deliver(stage& s) {
  const machine_index a = 0, observer = 3;
  const std::vector<machine_index> rest{1, 2};
  s.form(3);
  s.start(observer, 0);
  s.settle();
  s.expect([&] { return s.leads(a); });
  for (machine_index i = 0; i < s.count(); ++i) s.at(i).set_appetite(1, 60s);
  s.broadcast_some(a, 2);
  s.wait(50ms);
  s.split({a, observer}, rest);
  s.broadcast_some(observer, 20);
  s.wait(50ms);
  s.crash(observer);
  s.expect([&] { return s.weight(a, rest[0]) < 0 && s.weight(a, rest[1]) < 0; });
  // The start of their epoch, which would cut that tail, is lost.
  for (const machine_index i : rest) s.group().wires().reset(a, i);
  s.group().heal();
  s.expect([&] { return s.status(a).as == replica::role::joiner; });
  s.split({a}, rest);
  s.at(a).set_appetite(0, 0us);
  s.wait(50ms);
  if (s.delivered(a) <= s.delivered(rest[0])) throw missed();
  s.arrive();
  s.settle();
}

}  // namespace hauberk::simulator::directed
