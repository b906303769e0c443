// Groups of databases (`identity::needs_copy`) that die while some applications lag: none goes on from older
// data while newer data may be at a machine.
#include <algorithm>

#include "simulator/directed/scenarios.hpp"

namespace hauberk::simulator::directed {
namespace {

using some_machines = std::vector<machine_index>;

start_mode database_with(const recovered_position& has) {
  start_mode how;
  how.needs_copy = true;
  how.recovered = has;
  return how;
}

void start_database(stage& s, machine_index which, const recovered_position& has) {
  s.at(which).start(database_with(has));
}

/// All machines, of which the last one has this weight. Returns a position that all of them have.
recovered_position form_databases(stage& s, std::uint8_t last_weight = 1) {
  start_mode how = database_with({});
  how.is_bootstrap = true;
  s.at(0).start(how);
  s.expect([&] { return s.status(0).primary; });
  for (machine_index i = 1; i < s.count(); ++i) {
    how = database_with(s.at(0).state());
    how.weight = i + 1 == s.count() ? last_weight : std::uint8_t{1};
    s.at(i).start(how);
    s.expect([&] { return s.status(i).primary && s.weight(i, 0) == how.weight; });
  }
  s.wait(s.suspect() / 2);
  return s.at(0).state();
}

/// The position of the last one, which this machine has applied and told its client.
recovered_position acknowledge_some(stage& s, machine_index which) {
  s.broadcast_some(which, 1 + s.chance().below(5));
  s.wait(100ms);
  return s.at(which).state();
}

/// It crashes or leaves, and `witness` learns that it is out.
void depart(stage& s, machine_index which, machine_index witness) {
  s.chance().percent(50) ? s.at(which).leave() : s.crash(which);
  s.expect([&] {
    return !s.at(which).is_running() &&
           s.at(witness).core()->current_view()->find_name(s.at(which).name()) == nullptr;
  });
  s.wait(100ms);
}

void crash_and_restart(stage& s, const some_machines& those, const recovered_position& has) {
  for (const machine_index i : those) s.crash(i);
  for (const machine_index i : those) start_database(s, i, has);
}

void demand_waiting(stage& s, const std::string& why) {
  if (s.until([&] { return s.leader() < s.count(); }, s.group().settings().inactive_timeout * 3))
    throw violation("newest_data", s.at(s.leader()).name() + " re-forms the group, but " + why);
}

/// The group is back with everything up to there. Machines that need a copy get one.
void demand_kept(stage& s, const recovered_position& acknowledged) {
  s.demand([&] { return s.leader() < s.count() && s.status(s.leader()).primary; }, "the group is re-formed",
           40s);
  const position_t kept = s.at(s.leader()).core()->current_view()->shares(acknowledged);
  if (kept < acknowledged.position) {
    throw violation("newest_data", "the group goes on from position " + std::to_string(kept) + ", but " +
                                       std::to_string(acknowledged.position) + " was acknowledged");
  }
  s.wait(s.suspect());
  for (machine_index i = 0; i < s.count(); ++i) {
    const auto& end = s.at(i).farewell();
    if (!s.at(i).is_running() && end && end->reason == errc::state_transfer_needed)
      start_database(s, i, s.at(s.leader()).state());
  }
  s.settle();
}

}  // namespace

// It went one or two views before the others, whose applications had applied nothing of what it acknowledged.
void departed_has_most(stage& s) {
  const recovered_position old = form_databases(s);
  const some_machines who = shuffled(s);
  const recovered_position newest = acknowledge_some(s, who[0]);
  depart(s, who[0], who[4]);
  const bool has_second_gone = s.chance().percent(50);
  if (has_second_gone) depart(s, who[1], who[4]);
  crash_and_restart(s, {who.begin() + (has_second_gone ? 2 : 1), who.end()}, old);
  s.arrive();
  demand_waiting(s, "a member that went before has more");
  start_database(s, who[0], newest);  // that is all that the second one can have
  demand_kept(s, newest);
}

// The others have the last message before its departure; or it is back, and has lost all.
void departed_has_no_more(stage& s) {
  const recovered_position old = form_databases(s);
  const some_machines who = shuffled(s);
  const recovered_position newest = acknowledge_some(s, who[0]);
  depart(s, who[0], who[1]);
  const bool is_wiped = s.chance().percent(50);
  crash_and_restart(s, {who[1], who[2]}, is_wiped ? old : newest);
  s.arrive();
  if (is_wiped) {
    s.at(who[0]).lose_file();
    start_database(s, who[0], {});
  }
  demand_kept(s, is_wiped ? old : newest);
}

// It was cut off and removed, and does not know that.
void departed_lives(stage& s) {
  const recovered_position old = form_databases(s);
  const some_machines who = shuffled(s), rest{who[1], who[2]};
  const recovered_position newest = acknowledge_some(s, who[0]);
  s.split({who[0]}, rest);
  s.expect([&] { return s.weight(who[0], who[1]) < 0 && s.weight(who[0], who[2]) < 0; });
  crash_and_restart(s, rest, old);
  s.arrive();
  demand_waiting(s, "a member that is cut off has more");
  s.group().heal();
  demand_kept(s, newest);
}

// The only member of the last view needs no other for a quorum.
void last_one_had_least(stage& s) {
  const recovered_position old = form_databases(s);
  const some_machines who = shuffled(s);
  const recovered_position newest = acknowledge_some(s, who[0]);
  s.at(who[0]).leave();
  s.expect([&] { return !s.at(who[0]).is_running(); });
  s.at(who[1]).leave();
  s.expect([&] { return !s.at(who[1]).is_running(); });
  crash_and_restart(s, {who[2]}, s.chance().percent(50) ? old : recovered_position{});
  start_database(s, who[1], old);
  s.arrive();
  demand_waiting(s, "a member that left before has more");
  start_database(s, who[0], newest);
  demand_kept(s, newest);
}

// It comes back with or without its file.
void weightless_has_most(stage& s) {
  const recovered_position old = form_databases(s, 0), newest = acknowledge_some(s, 2);
  s.crash(2);
  crash_and_restart(s, {0, 1}, old);
  s.arrive();
  demand_waiting(s, "a member without weight has more");
  if (s.chance().percent(50)) s.at(2).lose_file();
  start_database(s, 2, newest);
  demand_kept(s, newest);
}

// A former member founds the group and is cut off. The others restart with all that it had brought, and no
// view in their files has it.
void outsider_founds_out_of_reach(stage& s) {
  const recovered_position old = form_databases(s);
  const some_machines who = shuffled(s), rest{who[1], who[2]};
  const recovered_position newest = acknowledge_some(s, who[0]);
  depart(s, who[0], who[1]);
  crash_and_restart(s, rest, old);
  start_database(s, who[0], newest);
  s.expect([&] { return s.leads(who[0]); });
  s.split({who[0]}, rest);
  for (const machine_index i : rest) {
    if (s.status(i).as != replica::role::joiner) throw missed();
  }
  crash_and_restart(s, rest, newest);
  s.arrive();
  if (s.until([&] { return s.leads(rest[0]) || s.leads(rest[1]); },
              s.group().settings().inactive_timeout * 3))
    throw violation("single_primary",
                    "a group is re-formed beside the founder that it had promised to follow");
  s.settle();
}

// It founds the group on its log, and dies before its application has applied that.
void living_founder_dies_with_less(stage& s) {
  const recovered_position old = form_databases(s);
  const some_machines who = shuffled(s), rest{who[1], who[2]};
  const recovered_position newest = acknowledge_some(s, who[1]);
  crash_and_restart(s, rest, newest);
  s.expect([&] { return s.status(who[0]).history != old.history; });
  for (const machine_index i : rest) s.crash(i);
  crash_and_restart(s, {who[0]}, old);
  s.arrive();
  demand_waiting(s, "those that had promised to follow have more");
  for (const machine_index i : rest) start_database(s, i, newest);
  demand_kept(s, newest);
}

// Data without a position may be the newest. Data that are of no use are not waited for, and found nothing.
void position_is_not_known(stage& s) {
  const recovered_position old = form_databases(s);
  const some_machines who = shuffled(s);
  const recovered_position newest = acknowledge_some(s, who[0]);
  s.crash(who[0]);
  start_mode how = database_with({});
  how.has_unplaced_state = s.chance().percent(50);
  crash_and_restart(s, {who[1], who[2]}, how.has_unplaced_state ? old : recovered_position{});
  s.at(who[0]).start(how);
  s.arrive();
  demand_waiting(s, "nobody knows where the newest data end");
  crash_and_restart(s, {who[0]}, newest);
  demand_kept(s, newest);
}

// A single server that was killed starts again without its position.
void only_member_has_no_position(stage& s) {
  (void)form_databases(s);
  (void)acknowledge_some(s, 0);
  s.at(1).leave();
  s.expect([&] { return !s.at(1).is_running(); });
  s.crash(0);
  start_mode how = database_with({});
  how.has_unplaced_state = true;
  s.at(0).start(how);
  s.arrive();
  s.demand([&] { return s.status(0).primary; }, "the only member goes on alone");
}

// The operator forces the group without it. That holds after the next crash, too.
void departed_is_given_up(stage& s) {
  const recovered_position old = form_databases(s);
  const some_machines who = shuffled(s), rest{who[1], who[2]};
  (void)acknowledge_some(s, who[0]);
  depart(s, who[0], who[1]);
  crash_and_restart(s, rest, old);
  demand_waiting(s, "a member that went before has more");
  s.arrive();
  if (s.at(rest[0]).force() && s.at(rest[1]).force())
    throw violation("force", "no node that waits can be made the group");
  s.settle();
  const recovered_position forced = s.at(rest[0]).state();
  crash_and_restart(s, rest, forced);
  demand_kept(s, forced);
}

// The group has gone on from less than A had. Then the others fall back behind that fork, and A is back with
// its data from beyond it: as a member, or as one that had left.
void data_beyond_a_fork_count(stage& s) {
  const recovered_position old = form_databases(s);
  const some_machines who = shuffled(s), rest{who[1], who[2]};
  const recovered_position shared = acknowledge_some(s, who[0]), beyond = acknowledge_some(s, who[0]);
  crash_and_restart(s, who, shared);
  demand_kept(s, shared);
  if (s.at(rest[0]).core()->current_view()->continues(beyond)) throw missed();
  if (s.chance().percent(50)) depart(s, who[0], who[1]);
  crash_and_restart(s, rest, old);
  crash_and_restart(s, {who[0]}, beyond);
  s.arrive();
  demand_kept(s, shared);
}

// A founds anew from beyond a fork, and then falls back to a history before that one. It is still the
// group's.
void founder_falls_back_behind_a_fork(stage& s) {
  form_databases(s);
  const some_machines who = shuffled(s);
  const machine_index a = who[0];
  const auto restart_alone = [&](const recovered_position& has) {
    crash_and_restart(s, {a}, has);
    s.expect([&] { return s.status(a).primary; });
    s.wait(100ms);
  };
  const recovered_position others = s.at(who[1]).state();
  for (const machine_index i : {who[1], who[2]}) {
    s.at(i).leave();
    s.expect([&] { return !s.at(i).is_running(); });
  }
  restart_alone(s.at(a).state());
  const recovered_position first = acknowledge_some(s, a);
  restart_alone(first);
  const recovered_position beyond = acknowledge_some(s, a);
  restart_alone(first);
  restart_alone(beyond);
  crash_and_restart(s, {a}, first);
  for (const machine_index i : {who[1], who[2]}) start_database(s, i, others);
  s.arrive();
  demand_kept(s, first);
}

// A former member has a copy of a history that its file does not know, and has most. It dies when the others
// have promised to follow it. Its file would show it if it had founded, so they need not wait for a person.
void founder_is_back_with_a_copy(stage& s) {
  const recovered_position first = form_databases(s);
  const some_machines who = shuffled(s), rest{who[1], who[2]};
  const machine_index f = who[0];
  depart(s, f, who[1]);
  crash_and_restart(s, rest, s.at(rest[0]).state());
  demand_kept(s, first);
  const recovered_position old = s.at(rest[0]).state(), copy = acknowledge_some(s, rest[0]);
  for (const machine_index i : rest) s.crash(i);
  start_database(s, f, copy);
  s.wait(s.suspect() * 2);
  for (const machine_index i : rest) start_database(s, i, old);
  const auto has_promised = [&](machine_index i) {
    const replica::record& file = s.at(i).file();
    return std::ranges::any_of(file.departures, [&](const replica::departure& one) {
      return one.may_have(*file.newest()) == replica::departure::unbounded;
    });
  };
  s.expect([&] { return std::ranges::any_of(rest, has_promised); });
  if (s.leads(f)) throw missed();
  crash_and_restart(s, {f}, copy);
  s.arrive();
  demand_kept(s, copy);
}

}  // namespace hauberk::simulator::directed
