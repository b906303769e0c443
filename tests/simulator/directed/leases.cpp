// Scenarios about what a member may believe or answer while others go on without it: leases, fences, windows
// (PROTOCOL 3, 4, 9).
#include "simulator/directed/scenarios.hpp"

namespace hauberk::simulator::directed {
namespace {

duration time_to_remove(stage& s) { return s.group().settings().inactive_timeout + s.suspect() * 3; }

/// Everybody broadcasts for a while, as fast as the send windows allow.
void load(stage& s, duration span, std::size_t bytes) {
  for (duration passed{}; passed < span; passed += 2ms) {
    for (machine_index i = 0; i < s.count(); ++i) (void)s.broadcast(i, bytes);
    s.wait(2ms);
  }
}

/// C is slower than what A sends goes on to be, dies and returns, until it counts.
void come_back_slow(stage& s) {
  s.form(3);
  const auto go_on = [&] {
    s.broadcast(0, 2000);
    s.wait(20ms);
  };
  s.crash(2);
  for (int i = 0; i < 40; ++i) go_on();
  s.start(2);
  s.at(2).set_appetite(1, 40ms);
  s.expect([&] { return s.weight(2, 0) == 0; });
  s.arrive();
  for (const time_point end = s.group().time().now() + 20s; s.weight(2, 0) != 1; go_on()) {
    if (s.group().time().now() > end) throw violation("progress", "who is slow never counts again");
  }
}

void form_at_once(stage& s) {
  s.bootstrap(0);
  for (machine_index i = 1; i < s.count(); ++i) s.start(i);
  for (machine_index i = 0; i < s.count(); ++i)
    s.expect([&] { return s.weight(i, 0) == 1 && s.status(i).primary; });
  s.wait(s.suspect() / 2);
}

void ask_to_lead(stage& s, machine_index by, machine_index heir) {
  if (!s.at(by).is_running() || !s.at(heir).is_running()) return;
  const auto view = s.at(by).core()->current_view();
  if (const replica::member* it = view ? view->find_process(s.at(heir).who()->id) : nullptr)
    s.at(by).ask(replica::lead_change{it->seat});
}

}  // namespace

// The old leader is then the only sender for longer than a busy one usually needs to take over.
void leadership_is_transferred(stage& s) {
  form_at_once(s);
  s.expect([&] { return s.leads(0); });
  const auto heir = static_cast<machine_index>(1 + s.chance().below(s.count() - 1));
  const machine_index by = shuffled(s).front();
  load(s, 20ms, 100);
  ask_to_lead(s, by, heir);
  s.arrive();
  load(s, 20ms, 100);
  s.demand([&] { return s.leads(heir) && s.at(by).who()->changes.empty(); }, "the named member leads",
           s.suspect());
  for (int i = 0; i < 100; ++i) {
    s.broadcast(0, 8000);
    s.wait(250ms);
  }
  s.demand([&] { return s.leads(heir); }, "the named member keeps the lead", 1ms);
  s.settle();
}

// Several members ask at once, while links stall and one member dies. Each request gets an answer.
void transfers_meet_faults(stage& s) {
  form_at_once(s);
  s.arrive();
  const std::uint64_t dies_in = s.chance().below(12);
  for (std::uint64_t round = 0; round < 8; ++round) {
    const std::vector<machine_index> some = shuffled(s);
    ask_to_lead(s, shuffled(s).front(), some[0]);
    if (s.chance().percent(40)) ask_to_lead(s, shuffled(s).front(), some[1]);
    load(s, s.chance().below(10ms), 100);
    const machine_index victim = s.chance().percent(50) || s.leader() == s.count() ? some[0] : s.leader();
    if (round == dies_in) s.crash(victim, s.chance().percent(50));
    s.hold({victim}, {some[1], some[2]}, s.chance().percent(50));
    for (const machine_index one : some)
      if (s.at(one).is_running()) s.at(one).fence();
    const auto before = s.status(some[2]).epoch + s.status(some[1]).epoch;
    const auto is_restless = [&] { return s.status(some[2]).epoch + s.status(some[1]).epoch > before + 60; };
    if (s.until(is_restless, s.chance().below(s.suspect() * 2)))
      throw violation("progress", "the lead never rests");
    s.release({victim}, some);
  }
  s.settle();
  for (machine_index i = 0; i < s.count(); ++i)
    s.demand([&] { return !s.at(i).is_running() || s.at(i).who()->changes.empty(); },
             "a transfer is answered");
}

// A is in the old view, X and Y are with it, but know the next one, where Z outweighs them all; L, M and Z
// then remove A without asking X or Y.
void echo_from_a_later_view(stage& s) {
  s.form(5);  // L M X Y A
  s.expect([&] { return s.leads(0); });
  s.start(5, 3);
  s.expect([&] { return s.weight_in_log(5, 0) == 3; });
  const position_t at = s.status(0).log_end;
  s.hold({0}, {4});
  s.expect([&] { return s.status(2).held >= at && s.status(3).held >= at && s.weight(5, 0) == 3; }, 1s);
  if (s.weight_in_log(5, 4) == 3) throw missed();
  s.split({0, 1, 5}, {2, 3, 4});
  s.arrive();
  s.wait(time_to_remove(s));
  s.settle();
}

// M hears the leader again, and is primary by its echo, at the very time when the leader gives it up: the
// news that it hears takes a while. B has heard nothing of M, and would hold the removal at once.
void return_meets_removal(stage& s) {
  s.form(3);
  s.expect([&] { return s.leads(0); });
  s.group().wires().set_delay(2, 0, s.suspect() / 5);
  s.wait(s.suspect() / 2 + s.chance().below(s.suspect() / 5));
  s.split({2}, {1});
  s.hold({0}, {2});
  s.arrive();
  s.wait(s.group().settings().inactive_timeout - s.chance().below(s.suspect() / 2));
  s.release({0}, {2});
  s.wait(s.suspect() * 2);
  s.settle();
}

// The leader is about to leave and has handed over; D does not know, and asks it for a fence when the next
// one has committed already.
void fence_under_handover(stage& s) {
  s.form(5);
  s.expect([&] { return s.leads(0); });
  for (const machine_index i : std::vector<machine_index>{1, 2, 3}) {
    s.group().wires().set_delay(i, 0, s.suspect() / 16);
  }
  s.wait_below(s.suspect());
  s.hold({1, 2, 3}, {4});
  s.at(0).leave();
  s.expect([&] { return s.leads(1) || s.leads(2) || s.leads(3); }, 1s);
  const machine_index next = s.leader();
  const position_t before = s.delivered(next);
  (void)s.broadcast(next);
  s.expect([&] { return s.delivered(next) > before + 1; }, s.suspect() / 8);
  s.arrive();
  s.at(4).fence();
  s.wait(s.suspect() / 2);
  s.settle();
}

// What the others say does not reach the leader; what it says reaches them. It must go, and they must see it.
void leader_is_deaf(stage& s) {
  s.form(3);
  s.expect([&] { return s.leads(0); });
  s.hold({1, 2}, {0});
  s.arrive();
  s.demand([&] { return s.leader() != 0 && s.leader() < 3 && s.status(s.leader()).primary; },
           "nobody leads in place of a leader that hears nothing", s.suspect() * 4);
  s.wait_below(s.suspect() * 2);
  s.settle();
}

namespace {
/// Asks the leader to undo one thing, if there is any: a ban, an observer, somebody who is gone.
bool restore_one(stage& s) {
  const machine_index by = s.leader();
  if (by == s.count() || !s.status(by).primary || !s.at(by).who()->changes.empty()) return true;  // not yet
  const auto view = s.at(by).core()->current_view();
  if (!view->bans.empty()) return s.at(by).ask(replica::permission{view->bans.front().name}), true;
  for (const auto& m : view->members) {
    if (m.weight_wanted == 0) return s.at(by).ask(replica::weight_change{m.seat, 1}), true;
  }
  for (machine_index i = 0; i < s.count(); ++i) {
    if (!s.at(i).is_running()) return s.start(i), true;
  }
  return false;
}
}  // namespace

// Leaders freeze, are cut off, evicted, or lose their weight and hand over, while all ask.
void fence_storm(stage& s) {
  s.form(4);
  s.arrive();
  const time_point end = s.group().time().now() + s.suspect() * 8;
  while (s.group().time().now() < end) {
    const machine_index who = s.chance().below(4);
    machine& home = s.at(who);
    const auto event = s.chance().below(100);
    if (event < 2) (void)restore_one(s);
    if (event == 2 && s.leads(who)) {
      home.ask(replica::weight_change{s.status(who).self, 0});
    } else if (event == 3 && s.status(who).primary && s.leader() < s.count() && s.leader() != who) {
      const machine& leader = s.at(s.leader());
      home.ask(replica::eviction{s.status(leader.index()).self, leader.name(), "it is its turn"});
    } else if (event == 0 && home.is_running() && s.leader() == who && !s.at((who + 1) % 4).is_paused()) {
      home.pause();
      s.wait_below(s.suspect() * 2);
      home.resume();
    } else if (event == 1 && s.leads(who)) {
      const machine_index mate = (who + 1) % 4;
      s.split({who, mate}, {(who + 2) % 4, (who + 3) % 4});
      s.wait_below(s.suspect() * 2);
      s.group().heal();
    } else if (home.is_running() && !home.is_paused() && !home.who()->is_leaving) {
      home.fence();
      (void)s.broadcast(who);
    }
    s.wait_below(4ms);
  }
  s.demand([&] { return !restore_one(s); }, "all that was changed in the storm is changed back");
  s.settle();
}

void frozen_with_a_tiny_window(stage& s) {
  s.form(3);
  load(s, 50ms, 2000);
  s.arrive();
  s.at(2).pause();
  load(s, s.chance().percent(50) ? 4900ms : s.chance().below(duration(1s)), 2000);
  s.at(2).resume();
  if (s.chance().percent(50)) (void)s.until([&] { return s.weight(2, 2) == 1 && s.status(2).primary; }, 5s);
  s.crash(1, s.chance().percent(50));
  load(s, 500ms, 2000);
  s.start(1);
  s.settle();
}

// The leader, which makes a quorum alone, may propose no view while one that left is still there. Meanwhile C
// has been silent for so long that it is lost, and B falls quiet with half of the window to hold: one view
// would take B's weight and C, and leave the leader as the only one with weight.
void demotion_meets_removal(stage& s) {
  s.bootstrap(0);
  s.start(1, 4);
  s.expect([&] { return s.weight(1, 1) == 4; });
  s.crash(0);
  s.expect([&] { return s.leader() == 1 && s.at(1).core()->current_view()->members.size() == 1; });
  for (const machine_index i : std::vector<machine_index>{2, 3, 4}) s.start(i);
  const auto is_whole = [&] { return s.weight(2, 1) == 1 && s.weight(3, 1) == 1 && s.weight(4, 1) == 1; };
  s.expect([&] { return is_whole() && s.status(4).primary; });
  // Members are judged in the order of their processes; B comes first.
  const bool is_in_order = s.at(2).process_id() < s.at(3).process_id();
  const machine_index b = is_in_order ? 2 : 3, c = is_in_order ? 3 : 2, leaver = 4;
  s.wait(s.suspect());
  s.crash(c, true);
  s.wait(s.group().settings().inactive_timeout - s.suspect() * 3 / 5);
  s.at(b).pause();
  s.at(leaver).leave();
  s.expect([&] { return s.weight_in_log(leaver, 1) < 0; }, s.suspect() / 4);
  s.hold({1, b}, {leaver});
  load(s, s.suspect() / 10, 4000);
  s.arrive();
  s.wait(s.suspect() * 3 / 2);
  s.at(b).resume();
  s.settle();
}

// C's application lags by a whole window when C loses the quorum. The group goes on to a view that C has no
// room for; without that view it is not primary, and so delivers nothing that would make room. Its broadcasts
// from before come back when it is in again.
void slow_application_is_cut_off(stage& s) {
  s.form(3);
  s.expect([&] { return s.leads(0); });
  const machine_index c = 2;
  s.at(c).set_appetite(1, 60s);
  s.broadcast_some(c, 1 + s.chance().below(4));
  const auto lag = [&] { return s.status(0).log_end - s.status(c).held; };
  // More than half a window and less than one; and more entries than are announced to who does not hold them.
  const position_t most = 1800 + s.chance().below(400);
  for (int turns = 0; turns < 2000 && lag() < most; ++turns) {
    s.broadcast_some(s.chance().below(2), 20);
    s.wait(1ms);
  }
  s.expect([&] { return lag() >= most && s.status(c).held == s.status(c).committed; }, s.suspect() / 2);
  s.split({c}, {0, 1});
  s.expect([&] { return s.weight(c, 0) == 0 && !s.status(c).primary; }, s.suspect() * 3);
  s.arrive();
  s.wait_below(s.suspect());
  s.settle();
}

// A is alone with its weight, and B is in without one when they lose each other. When they meet again A gives
// B its weight, while B still lacks most of the window and A goes on. What B lacks is stable by A's own word,
// and yet must stay: without B nothing commits any more.
void weight_for_one_far_behind(stage& s) {
  s.bootstrap(0);
  s.expect([&] { return s.status(0).primary; });
  s.start(1);
  s.expect([&] { return s.weight_in_log(1, 0) == 0 && s.status(1).held >= s.status(0).log_end; }, 5s);
  s.split({0}, {1});
  s.wait(s.suspect());
  const position_t from = s.status(0).log_end, lag = 80 + s.chance().below(40);
  s.expect([&] { return s.status(0).log_end >= from + lag || !s.broadcast(0, 2000); });
  s.release({0}, {1});
  s.release({1}, {0});
  const auto is_weighted = [&] { return s.weight_in_log(1, 0) == 1; };
  s.expect([&] { return is_weighted() && s.status(1).held < s.status(0).log_end - lag / 8; }, s.suspect());
  s.arrive();
  s.split({0}, {1});
  s.broadcast_some(0, 160, 2000);
  s.wait_below(s.suspect() / 2);
  s.settle();
  if (!s.at(1).is_running()) throw violation("retention", "nobody keeps what n2 lacks, which has weight");
}

// The leader keeps a quarter more than its window for J, which catches up; B never heard from J and keeps no
// more than its own. Had J its weight now, B could lead by its vote, and could never bring it what it lacks.
void weight_beyond_what_is_kept(stage& s) {
  const machine_index leader = 0, b = 1, j = 2;
  s.form(2);
  s.expect([&] { return s.leads(leader); });
  s.start(j);
  s.expect([&] { return s.weight_in_log(j, leader) == 0; });
  s.hold({j}, {b});
  s.expect([&] { return s.status(j).as == replica::role::follower; }, s.suspect() / 4);
  s.hold({leader, b}, {j});
  s.wait(5ms);  // the leader hears where J begins
  s.hold({j}, {leader});
  s.release({leader, b}, {j});
  const position_t view = s.status(leader).log_end;
  s.expect([&] { return s.status(j).held >= view; }, s.suspect() / 4);
  s.hold({leader, b}, {j});
  const std::uint64_t window = s.group().settings().window_bytes;
  const auto is_behind = [&] {
    return s.status(b).log_start > s.status(j).held + 1 && s.status(b).delivered == s.status(leader).log_end;
  };
  for (std::uint64_t sent = 0; sent < window * 5 / 4 && !is_behind(); sent += 2000) {
    (void)s.broadcast(leader, 2000);
    s.wait(1ms);
  }
  if (!is_behind() || s.status(leader).log_start > s.status(j).held + 1) throw missed();
  s.arrive();
  s.release({j}, {leader});
  if (s.until([&] { return s.weight_in_log(j, b) == 1; }, s.suspect() / 4)) {
    s.at(leader).pause();
    s.release({j}, {b});
    s.release({b}, {j});
    (void)s.until([&] { return s.leads(b); }, s.suspect() * 3);
    s.wait(s.suspect());
  }
  s.settle();
  if (!s.at(j).is_running()) throw violation("retention", "nobody keeps what n3 lacks, which has weight");
}

// Two with weight, 2 and 1: the lighter one freezes. The heavier one must wait for it, not demote it.
void lighter_half_freezes(stage& s) {
  s.bootstrap(0);
  s.start(1);
  s.expect([&] { return s.weight(1, 1) == 1; });
  s.start(2, 3);
  s.expect([&] { return s.weight(2, 2) == 3; });
  s.crash(0);
  s.expect([&] { return s.leader() == 2 && s.weight(2, 2) == 3 && s.status(2).primary; });
  s.demand([&] { return s.at(2).core()->current_view()->members.size() == 2; },
           "the dead one is not removed");
  s.arrive();
  s.at(1).pause();
  load(s, s.chance().below(s.group().settings().inactive_timeout), 2000);
  s.at(1).resume();
  s.settle();
}

// B comes in over a link that brings little, when A, which counts alone, has just sent a lot.
// Had B its weight before it has most of that, nothing would be committed for many seconds.
void weight_over_a_thin_link(stage& s) {
  s.bootstrap(0);
  s.wait(200ms);
  s.start(1);
  s.expect([&] { return s.weight(1, 0) == 0; });
  s.broadcast_some(0, 200, 3000);
  s.arrive();
  for (const time_point end = s.group().time().now() + 40s; s.group().time().now() < end; s.wait(100ms)) {
    if (!s.broadcast(0)) continue;
    const position_t at = s.status(0).log_end;
    s.demand([&] { return s.status(0).committed >= at; }, "commits go on while one catches up",
             s.suspect() * 3);
  }
  s.settle();
}

// C's application has a lot to apply when C comes in, and is slow. Once C counts everybody would wait for it:
// so it does not before that is done.
void newcomer_applies_before_it_counts(stage& s) {
  s.form(2);
  for (int i = 0; i < 10; ++i) {
    s.broadcast_some(0, 4, 2000);
    s.wait(5ms);
  }
  s.start(2);
  s.at(2).set_appetite(1, 100ms);
  s.arrive();
  const auto counts = [&] {
    if (s.status(0).is_throttled) throw violation("throttle", "a newcomer's application stops the others");
    return s.weight(2, 0) == 1;
  };
  s.demand(counts, "who has applied enough gets its weight");
  s.settle();
}

// C applies slower than A sends, and comes back from a crash. The others go on without it, and it would be
// further behind all the time: so it counts all the same, and they go at its pace again.
void slow_one_counts_again(stage& s) {
  come_back_slow(s);
  s.settle();
}

// The same, where who is behind for long is evicted: not for what it was behind while nobody waited for it.
void slow_one_has_time_to_catch_up(stage& s) {
  come_back_slow(s);
  s.at(2).set_appetite(0, 0us);
  s.wait(s.group().settings().inactive_timeout);
  s.demand([&] { return s.at(2).is_running() && s.weight(2, 0) == 1; }, "who catches up in time stays", 1s);
}

// The others are far away, and somebody asks for one fence after the other without waiting: more beats are
// under way than the leader takes note of.
void fences_over_a_long_way(stage& s) {
  s.form(3);
  const machine_index who = s.leader();
  s.arrive();
  for (const time_point end = s.group().time().now() + s.suspect() * 2; s.group().time().now() < end;
       s.wait(100us)) {
    s.at(who).fence();
    if (!s.status(who).primary) throw violation("progress", "fences cost the leader its lease");
  }
  s.settle();
}

// A firewall cuts the leader off and refuses dials in its name. To the others that is proof of its death:
// they elect at once, while it still answers fences by its lease.
void fences_while_others_elect(stage& s) {
  s.form(3);
  s.expect([&] { return s.leads(0); });
  s.at(0).fence();
  s.wait(s.suspect() / 100);
  if (s.at(0).core()->lease_on_fences().until == time_point{}) throw missed();
  input dead;
  dead.kind = input::what::refused;
  dead.process = s.at(0).who()->id;
  for (const machine_index i : {1U, 2U}) s.group().wires().reset(0, i);
  s.wait(s.suspect() / 400);
  s.split({0}, {1, 2});
  s.arrive();
  for (const time_point end = s.group().time().now() + s.suspect() / 2; s.group().time().now() < end;) {
    for (const machine_index i : {1U, 2U}) s.at(i).arrive(dead);
    if (s.at(0).is_running()) s.at(0).fence();
    const machine_index next = s.leader();
    if (next != 0 && next < s.count()) s.broadcast(next);
    s.wait(s.suspect() / 500);
  }
  s.release({0}, {1, 2});
  s.release({1, 2}, {0});
  s.settle();
}

}  // namespace hauberk::simulator::directed
