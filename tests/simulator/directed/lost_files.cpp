// Groups that died, and some of whose machines come back with nothing on their disks (PROTOCOL 7, 8).
#include "simulator/directed/scenarios.hpp"

namespace hauberk::simulator::directed {
namespace {

bool is_any_primary(stage& s, const std::vector<machine_index>& of) {
  return std::ranges::any_of(of, [&](machine_index i) { return s.status(i).primary; });
}

}  // namespace

// Everybody dies, and fewer than half lose their files, or their whole disks: the others know every view that
// there was, and the group is back without a person.
void few_files_are_lost(stage& s) {
  const std::size_t count = s.count();
  s.form(count);
  s.broadcast_some(s.chance().below(count), 5);
  s.wait_below(50ms);
  std::vector<bool> is_lost(count);
  for (std::size_t lost = 1 + s.chance().below((count - 1) / 2); lost > 0;) {
    const machine_index i = s.chance().below(count);
    if (!is_lost[i]) --lost;
    is_lost[i] = true;
  }
  for (machine_index i = 0; i < count; ++i) s.crash(i, s.chance().percent(30));
  s.arrive();
  for (machine_index i = 0; i < count; ++i) {
    if (is_lost[i]) s.at(i).lose_file();
    s.wait_below(500ms);
    s.restart(i, is_lost[i] ? recovered_position{} : s.at(i).durable());
  }
  s.demand([&] { return s.leader() < count; }, "who knows of every view re-forms the group", 40s);
  s.settle();
}

// A is removed while it is down; B and C go on, and die with their files. A's file is of a group that has
// gone on since: upon that nobody founds anything.
void most_files_are_lost(stage& s) {
  const machine_index a = s.chance().below(3);
  const std::vector<machine_index> rest{(a + 1) % 3, (a + 2) % 3};
  s.form(3);
  s.crash(a);
  s.expect([&] { return s.at(rest[0]).core()->current_view()->members.size() == 2; });
  s.broadcast_some(rest[0], 5);
  s.wait(50ms);
  for (const machine_index i : rest) {
    s.crash(i);
    s.at(i).lose_file();
  }
  s.arrive();
  for (machine_index i = 0; i < 3; ++i) {
    s.wait_below(500ms);
    s.restart(i, i == a || s.chance().percent(50) ? s.at(i).durable() : recovered_position{});
  }
  s.wait(s.group().settings().inactive_timeout * 2);
  if (is_any_primary(s, {0, 1, 2}))
    throw violation("reform", "a group is re-formed by one who does not know how it went on");
}

// The heavier of two members removes the other, which lives on, and then comes back with nothing. It may have
// re-formed the group from less in between, so that the other one has positions beyond a fork.
void founder_has_less_than_one_outside(stage& s) {
  s.start(1, 3);
  s.bootstrap(0);
  s.expect([&] { return s.weight(1, 0) == 3 && s.status(1).primary; });
  s.broadcast_some(0, 10);
  s.settle();
  const position_t newest = s.delivered(0);
  s.split({0}, {1});
  s.expect([&] { return s.at(1).core()->current_view()->members.size() == 1; });
  s.crash(1);
  if (s.chance().percent(50)) {
    s.restart(1, {s.status(0).history, newest - 2});
    s.expect([&] { return s.status(1).primary; });
    s.crash(1);
  }
  s.release({0, 1}, {0, 1});
  s.restart(1, {});
  s.arrive();
  s.demand([&] { return !s.at(1).is_running() || s.status(1).primary; }, "it asks for a copy");
  if (s.at(1).is_running() || !s.at(1).farewell()->text.ends_with("from n1"))
    throw violation("reform", "a group is re-formed from less than a node in reach has");
  s.restart(1, s.at(0).state());
  s.settle();
  if (s.at(1).core()->current_view()->forks.back().position != newest)
    throw violation("reform", "the group does not go on from the copy");
}

// One of three machines is gone for a while. The others wait for it, until the operator says at one of them
// that they shall not: where another has more, that one is the right place.
void forced_while_they_wait(stage& s) {
  s.form(3);
  s.broadcast_some(s.chance().below(3), 5);
  s.wait_below(50ms);
  const machine_index away = s.chance().below(3);
  const std::vector<machine_index> rest{(away + 1) % 3, (away + 2) % 3};
  for (machine_index i = 0; i < 3; ++i) s.crash(i);
  for (const machine_index i : rest) s.restart(i, s.at(i).durable());
  s.wait(s.suspect() * 2);
  s.wait_below(s.suspect() * 5);
  if (is_any_primary(s, rest))
    throw violation("reform", "a group is re-formed without one who may have more");
  s.arrive();
  if (s.at(rest[0]).force() && s.at(rest[1]).force())
    throw violation("force", "no node that waits can be made the group");
  const auto goes_on = [&](machine_index i) {  // or has lost too much for that, and was told
    return s.at(i).is_running() ? s.status(i).primary
                                : s.at(i).farewell()->reason == errc::state_transfer_needed;
  };
  s.demand([&] { return goes_on(rest[0]) && goes_on(rest[1]); }, "both go on together");
  s.wait_below(s.suspect() * 3);
  s.restart(away, s.at(away).durable());
  s.settle();
}

// A group re-forms, and its founder is cut off before the others are in. It lives, and goes on alone; but to
// the others it seems dead, and its name comes back on an empty machine.
void living_founder_is_replaced(stage& s) {
  s.form(3);
  s.broadcast_some(s.chance().below(3), 5);
  s.wait(50ms);
  for (machine_index i = 0; i < 3; ++i) s.crash(i);
  for (machine_index i = 0; i < 3; ++i) s.restart(i, s.at(i).durable());
  s.expect([&] { return s.leader() < 3; });
  const machine_index founder = s.leader(), replacement = 3;
  const std::vector<machine_index> rest{(founder + 1) % 3, (founder + 2) % 3};
  for (const machine_index i : rest) s.group().wires().reset(founder, i);
  s.wait(10ms);  // for both ends to notice
  s.split({founder}, {rest[0], rest[1], replacement});
  for (const machine_index i : rest) {
    if (s.status(i).as != replica::role::joiner) throw missed();
  }
  s.wait_below(s.suspect());
  start_mode how;
  how.copy_of = &s.at(founder);
  how.has_state_file = false;
  s.at(replacement).start(how);
  s.arrive();
  s.expect([&] { return s.status(founder).primary; });
  s.wait(s.group().settings().inactive_timeout * 2);
  if (is_any_primary(s, {rest[0], rest[1], replacement}))
    throw violation("single_primary",
                    "a group is re-formed beside the founder that it had promised to follow");
}

}  // namespace hauberk::simulator::directed
