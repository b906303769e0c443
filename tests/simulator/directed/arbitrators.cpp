// Scenarios about what an arbitrator has trimmed, which keeps nothing that all have: nobody with weight may
// lack it for good (PROTOCOL 9, 18).
#include "simulator/directed/scenarios.hpp"

namespace hauberk::simulator::directed {
namespace {

constexpr machine_index x = 0, arbitrator = 1, y = 2;

/// X bootstraps, and counts with the arbitrator.
void begin_with_arbitrator(stage& s) {
  s.bootstrap(x);
  start_mode how;
  how.is_arbitrator = true;
  s.at(arbitrator).start(how);
  s.expect([&] { return s.weight(arbitrator, x) == 1 && s.status(arbitrator).primary; });
}

/// The same; then Y comes with this weight.
void form_around_arbitrator(stage& s, std::uint8_t weight) {
  begin_with_arbitrator(s);
  s.start(y, weight);
  s.expect([&] {
    return s.weight(y, y) == weight && s.status(y).primary && s.status(y).held == s.status(x).held;
  });
  s.wait(s.suspect() / 2);
  s.expect([&] { return s.leads(x); });
}

}  // namespace

// X is cut off. Y leads, commits with the arbitrator, and has a view in its log that removes X, when it is
// cut off itself. In that view all have what X lacks; but it never commits, and Y dies.
void arbitrator_keeps_what_is_undecided(stage& s) {
  form_around_arbitrator(s, 1);
  s.split({x}, {arbitrator, y});
  s.expect([&] { return s.leads(y); });
  s.broadcast_some(y, 1 + s.chance().below(5));
  s.expect([&] {
    return s.status(arbitrator).committed == s.status(y).log_end &&
           s.status(y).committed == s.status(y).log_end;
  });
  const position_t at = s.status(y).log_end;
  s.expect([&] { return s.status(y).log_end > at; });
  s.split({y}, {arbitrator});
  s.expect([&] { return !s.leads(y); });
  if (s.status(arbitrator).held != at || s.weight(x, y) != 1) throw missed();
  s.group().wires().reset(y, arbitrator);  // what is under way is lost, and only facts are said again
  s.release({y}, {arbitrator});
  s.release({arbitrator}, {y});
  const auto is_linked = [&] {
    const auto& links = s.at(arbitrator).who()->links;
    const auto to = links.find(s.at(y).process_id());
    return to != links.end() && to->second;
  };
  s.expect([&] { return !is_linked(); });
  s.expect(is_linked);
  s.wait_below(10ms);                                   // Y says what it holds, and what all have
  if (s.status(arbitrator).held != at) throw missed();  // it got the view after all
  s.crash(y, s.chance().percent(30));
  s.arrive();
  s.release({x}, {arbitrator});
  s.release({arbitrator}, {x});
  s.demand([&] { return s.status(x).committed > at; }, "who is a member gets what was committed");
  s.start(y);
  s.settle();
}

// Y gets its weight while it lacks a little. X, which alone has it beside the arbitrator, dies: what its
// application keeps is no entry of the log, so Y can have it of the arbitrator alone.
void arbitrator_keeps_what_a_newcomer_lacks(stage& s) {
  begin_with_arbitrator(s);
  s.start(y);
  s.expect([&] { return s.weight_in_log(y, x) == 0; });
  const position_t admitted = s.status(x).log_end;
  s.expect([&] { return s.status(y).held >= admitted; }, s.suspect() / 2);
  s.hold({x}, {y});
  s.broadcast_some(x, 1 + s.chance().below(5));
  s.expect([&] { return s.weight(y, x) == 1; }, s.suspect() / 4);
  if (s.status(y).held > admitted) throw missed();
  s.arrive();
  s.crash(x, s.chance().percent(30));
  s.wait_below(s.suspect() * 3);
  s.start(x);
  s.settle();
}

// Y gets its weight while it lacks a little, which the arbitrator has trimmed. X freezes, and the arbitrator
// leads by Y's vote. When X is back that one alone can lead in its place.
void arbitrator_hands_over_to_who_has_it(stage& s) {
  form_around_arbitrator(s, 0);
  s.hold({y}, {x});
  const position_t at = s.status(y).held;
  s.at(x).ask(replica::weight_change{s.status(y).self, 1});
  s.expect([&] { return s.status(y).held > at; }, 1s);
  s.hold({x}, {y});
  s.broadcast_some(x, 1 + s.chance().below(20));
  s.expect([&] { return s.status(arbitrator).stable == s.status(x).log_end; }, 1s);
  s.release({y}, {x});
  s.expect([&] { return s.weight(y, x) == 1 && s.weight(y, arbitrator) == 1; }, 1s);
  s.at(x).pause();
  s.group().wires().reset(x, y);
  s.expect([&] { return s.leads(arbitrator); }, s.suspect() * 4);
  s.arrive();
  s.wait_below(s.suspect());
  s.settle();
  s.demand([&] { return !s.leads(arbitrator); }, "an arbitrator hands over to who can lead", s.suspect() * 4);
}

// X is cut off, the others go on, and an operator forces X. The arbitrator goes over to that history, in
// which something else stands at its last position.
void arbitrator_meets_a_forced_history(stage& s) {
  form_around_arbitrator(s, 1);
  s.split({x}, {arbitrator, y});
  s.expect([&] { return s.leads(y) && s.weight(x, y) == -1; });  // nobody keeps anything for it
  s.broadcast_some(y, 5 + s.chance().below(10));
  s.expect([&] { return s.status(arbitrator).committed == s.status(y).log_end; });
  const position_t last = s.status(arbitrator).committed;
  if (s.at(x).force()) throw missed();
  s.expect([&] { return s.status(x).primary; });
  const position_t end = last - s.chance().below(2);  // the view that takes it in comes then
  s.expect([&] { return s.status(x).log_end >= end || !s.broadcast(x); });
  if (s.status(x).log_end != end) throw missed();
  s.arrive();
  s.release({x}, {arbitrator});
  s.release({arbitrator}, {x});
  s.demand([&] { return s.weight(arbitrator, x) == 1; }, "an arbitrator comes in to the forced history");
  s.settle();
}

// Y has most of the weight, commits what X lacks, and dies. Only the arbitrator has that, and it cannot be
// forced.
void arbitrator_is_ahead_of_who_is_forced(stage& s) {
  form_around_arbitrator(s, 3);
  s.split({x}, {arbitrator, y});
  s.expect([&] { return s.leads(y); });
  s.broadcast_some(y, 1 + s.chance().below(5));
  s.expect([&] { return s.status(arbitrator).committed == s.status(y).log_end; });
  if (s.weight_in_log(x, y) != 1) throw missed();
  s.crash(y, s.chance().percent(30));
  s.release({x}, {arbitrator});
  s.release({arbitrator}, {x});
  s.wait(s.suspect() * 2);
  s.arrive();
  s.demand([&] { return !s.at(x).force(); }, "the only member with data can be forced");
  s.demand([&] { return s.status(x).primary && s.status(arbitrator).primary; }, "the arbitrator follows");
  s.settle();
}

// An arbitrator is admitted and hears of it only when the view that did it has left the window.
void arbitrator_comes_late(stage& s) {
  s.bootstrap(x);
  s.expect([&] { return s.status(x).primary; });
  start_mode how;
  how.is_arbitrator = true;
  s.at(arbitrator).start(how);
  s.expect([&] { return s.weight_in_log(arbitrator, x) == 0; });
  const position_t view = s.status(x).log_end;
  s.hold({x}, {arbitrator});
  s.group().wires().reset(x, arbitrator);  // what is under way is lost
  s.expect(
      [&] {
        (void)s.broadcast(x, 2000);
        return s.status(x).log_start > view;
      },
      s.suspect());
  if (s.status(arbitrator).as != replica::role::joiner) throw missed();
  s.arrive();
  s.wait_below(s.suspect());
  s.settle();
}

// Y freezes at full load. X commits with the arbitrator, which keeps nothing that all have, until the window
// is full, and dies as soon as Y is back: what only X and the arbitrator had must get to Y.
void arbitrator_in_a_tiny_window(stage& s) {
  form_around_arbitrator(s, 1);
  s.at(y).pause();
  const duration longest = s.group().settings().inactive_timeout - s.suspect() / 4;  // else it is removed
  const duration frozen = s.chance().percent(50) ? longest : s.chance().below(duration(1s));
  for (duration passed{}; passed < frozen; passed += 2ms) {
    (void)s.broadcast(x, 2000);
    s.wait(2ms);
  }
  s.at(y).resume();
  s.wait_below(10ms);
  const position_t committed = s.delivered(x);
  if (s.delivered(y) >= committed) throw missed();
  s.arrive();
  s.crash(x, s.chance().percent(50));
  s.demand([&] { return s.delivered(y) >= committed; }, "the arbitrator has what the dead one had committed");
  s.start(x);
  s.settle();
}

// An arbitrator lags when there is another view, and another leader. It needs nothing of what it missed: it
// is not sent away for a state that it could not take.
void arbitrator_lags_behind_a_new_leader(stage& s) {
  const machine_index late = 3;
  s.form(3);
  s.expect([&] { return s.leads(0); });
  start_mode how;
  how.is_arbitrator = true;
  s.at(late).start(how);
  s.expect([&] { return s.weight_in_log(late, 0) == 0; });
  s.hold({late}, {0, 1, 2});  // nobody hears that it holds the view that admits it
  s.expect([&] { return s.status(late).held > 0; }, s.suspect() / 2);
  s.hold({0, 1, 2}, {late});
  s.broadcast_some(0, 1 + s.chance().below(5));
  s.at(0).ask(replica::weight_change{s.status(1).self, 2});
  s.expect([&] { return s.weight(1, 1) == 2 && s.weight(1, 2) == 2; }, s.suspect() / 2);
  if (s.weight_in_log(late, 1) != 0) throw missed();
  s.crash(0);
  s.arrive();
  s.wait_below(s.suspect());
  s.group().heal();
  s.demand([&] { return s.status(late).primary && s.weight(late, 1) == 1; },
           "an arbitrator that lags comes in again");
  s.settle();
}

// A alone commits, and D lacks something when an arbitrator is admitted. That one begins later: had it its
// weight before D has that, the two could elect it when A dies, and D could never follow.
void arbitrator_begins_after_what_one_lacks(stage& s) {
  const machine_index a = 0, d = 1, voter = 2;
  s.form(2);
  s.at(a).ask(replica::weight_change{s.status(a).self, 2});
  s.expect([&] { return s.weight(a, a) == 2 && s.weight(a, d) == 2; });
  s.wait(s.suspect() / 2);
  s.expect([&] { return s.leads(a); });
  start_mode how;
  how.is_arbitrator = true;
  s.at(voter).start(how);
  s.wait_below(30ms);
  s.hold({a}, {d});
  s.broadcast_some(a, 3 + s.chance().below(10));
  s.wait(20ms);
  s.expect([&] { return s.weight(voter, a) >= 0 && s.status(voter).held > 0; }, s.suspect() / 2);
  s.wait_below(100ms);
  if (s.status(d).held >= s.status(a).log_end - 2) throw missed();
  s.arrive();
  s.crash(a);
  s.group().heal();
  s.wait_below(s.suspect());
  s.start(a);
  s.settle();
}

// X leaves, and Y, the only other one with data, dies before X is out. No view may leave the arbitrator
// alone: X stays until Y is back and has it all; or goes when Y is removed, and the group ends until X is
// back.
void leaver_alone_has_the_data(stage& s) {
  form_around_arbitrator(s, 1);
  s.broadcast_some(x, 1 + s.chance().below(10));
  s.wait_below(10ms);
  s.at(x).leave();
  s.wait_below(5ms);
  if (s.weight(x, arbitrator) != 1) throw missed();
  s.crash(y, s.chance().percent(50));
  s.arrive();
  s.wait_below(s.group().settings().inactive_timeout * 2);
  s.start(y);
  s.demand([&] { return !s.at(x).is_running(); }, "who leaves gets away", 30s);
  s.wait(s.suspect() * 2);
  if (!s.status(y).primary) s.start(x);
  s.settle();
}

// No application takes anything, so the arbitrator is the first to deliver the view that admits it, and
// passes over what stands before. That view also removes two of five, and at first only two others get it.
void arbitrator_is_first_to_deliver(stage& s) {
  const machine_index leader = 0, late = 2, newcomer = 5;
  s.form(5);
  s.expect([&] { return s.leads(leader); });
  for (machine_index i = 0; i < 5; ++i) s.at(i).set_appetite(1, 60s);
  s.broadcast_some(leader, 3);
  s.wait(50ms);
  s.crash(3, true);
  s.crash(4, true);
  start_mode how;
  how.is_arbitrator = true;
  s.at(newcomer).start(how);
  const std::uint64_t before = newest_number(s, leader);
  s.expect([&] { return newest_number(s, leader) > before; });
  s.hold({leader}, {late});
  if (s.weight_in_log(newcomer, leader) != 0 || s.at(leader).core()->newest_view()->lost.size() != 2)
    throw missed();
  s.wait(s.suspect() / 4);
  s.release({leader}, {late});
  s.expect([&] { return s.at(newcomer).who()->view != nullptr; });
  if (s.delivered(leader) + 1 >= s.delivered(newcomer)) throw missed();
  s.arrive();
  s.settle();
}

}  // namespace hauberk::simulator::directed
