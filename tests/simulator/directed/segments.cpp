// Groups in several segments (src/replica/segments.md). Machine 0 leads and writes, unless a scenario says
// otherwise.
#include <algorithm>
#include <set>

#include "simulator/directed/scenarios.hpp"

namespace hauberk::simulator::directed {
namespace {

constexpr duration line_trip = 80ms;
constexpr duration write_gap = 2ms;
constexpr std::size_t write_bytes = 1000;
constexpr std::uint64_t write_rate = write_bytes * (1s / write_gap);

void lay_out(stage& s, const segment_list& segments) {
  network& wires = s.group().wires();
  wires.set_segments(segments);
  for (machine_index a = 0; a < s.count(); ++a) {
    for (machine_index b = 0; b < s.count(); ++b) {
      if (wires.is_far(a, b)) wires.set_delay(a, b, line_trip / 2);
    }
  }
}

/// The first four are a quorum by themselves.
void form_four_and_three(stage& s) {
  lay_out(s, {0, 0, 0, 0, 1, 1, 1});
  s.form(s.count());
  s.wait(s.suspect());
  s.expect([&] { return s.leads(0); });
}

/// Who takes the payloads of `sender` for the member `to`; that may be `to` itself.
machine_index forwarder(stage& s, machine_index sender, machine_index to) {
  for (const replica::member_status& one : s.at(to).core()->member_statuses()) {
    if (one.seat.process != s.at(sender).process_id() || one.forwarder.is_nil()) continue;
    for (machine_index i = 0; i < s.count(); ++i) {
      if (s.at(i).process_id() == one.forwarder) return i;
    }
  }
  return to;
}

/// Returns for each machine the longest time in which it delivered nothing.
std::vector<duration> write_for(stage& s, duration span, std::size_t bytes = write_bytes) {
  std::vector<duration> longest(s.count()), still(s.count());
  std::vector<position_t> had(s.count());
  for (duration gone{}; gone < span; gone += write_gap) {
    (void)s.broadcast(0, bytes);
    s.wait(write_gap);
    for (machine_index i = 0; i < s.count(); ++i) {
      still[i] = std::exchange(had[i], s.delivered(i)) == s.delivered(i) ? still[i] + write_gap : 0ms;
      longest[i] = std::max(longest[i], still[i]);
    }
  }
  return longest;
}

void demand_still(stage& s, machine_index which, duration seen, duration most) {
  if (seen > most)
    throw violation("liveness",
                    s.at(which).name() + " stands still for " + std::to_string(seen / 1ms) + " ms");
}

void demand_crossed(stage& s, std::uint64_t before, std::uint64_t most) {
  if (const std::uint64_t bytes = s.group().wires().crossed_bytes() - before; bytes > most)
    throw violation("crossing", std::to_string(bytes) + " bytes cross, of at most " + std::to_string(most));
}

void lose_forwarder(stage& s, bool is_frozen) {
  form_four_and_three(s);
  write_for(s, 300ms + s.chance().below(duration(200ms)));
  const machine_index lost = forwarder(s, 0, 4);
  const std::uint64_t before = s.group().wires().crossed_bytes();
  s.arrive();
  is_frozen ? s.at(lost).pause() : s.crash(lost);
  const std::vector<duration> still = write_for(s, 900ms);
  demand_still(s, 0, still[0], 10ms);
  for (machine_index i = 4; i < s.count(); ++i) {
    if (i == lost) continue;
    if (forwarder(s, 0, i) == lost) throw violation("liveness", "a lost forwarder is not replaced");
    demand_still(s, i, still[i], is_frozen ? s.suspect() * 4 / 5 : line_trip + 30ms);
  }
  if (!is_frozen) demand_crossed(s, before, write_rate * 11 / 10);
  s.settle();
}

}  // namespace

void forwarder_is_killed(stage& s) { lose_forwarder(s, false); }

void forwarder_freezes(stage& s) { lose_forwarder(s, true); }

// Its own link with the writer carries beats, but only half of the payloads.
void forwarder_falls_behind(stage& s) {
  form_four_and_three(s);
  const machine_index slow = forwarder(s, 0, 4), other = slow == 4 ? 5 : 4;
  s.group().wires().set_rate(0, slow, write_rate / 2);
  s.arrive();
  write_for(s, 5s);
  s.demand([&] { return s.delivered(other) == s.delivered(0); }, "another member forwards", 200ms);
  s.settle();
}

void forwarders_share_the_senders(stage& s) {
  form_four_and_three(s);
  s.arrive();
  std::vector<int> senders(s.count());
  for (machine_index i = 0; i < 4; ++i) ++senders[forwarder(s, i, 4)];
  if (std::ranges::max(senders) > 2) throw violation("crossing", "one member forwards more than its share");
  s.settle();
}

// The order is there long before the payloads, and nobody asks for them a second time.
void burst_crosses_a_thin_line_once(stage& s) {
  form_four_and_three(s);
  for (machine_index i = 4; i < s.count(); ++i) s.group().wires().set_rate(0, i, 1U << 20U);
  s.arrive();
  const std::size_t count = 1 + s.chance().below(5), bytes = 500'000 / count;
  s.broadcast_some(0, count, bytes);
  s.wait(2s);
  demand_crossed(s, 0, count * bytes);
  s.settle();
}

// The near quorum could write five times as fast as the line carries.
void far_members_set_the_pace(stage& s) {
  form_four_and_three(s);
  for (machine_index i = 4; i < s.count(); ++i) s.group().wires().set_rate(0, i, 2 * write_rate);
  s.arrive();
  const std::uint64_t view = decided_number(s, 0);
  const position_t before = s.delivered(0);
  write_for(s, 3s, 10 * write_bytes);
  s.wait(8s);
  if (decided_number(s, 0) != view)
    throw violation("liveness", "a member behind a full line loses its weight");
  demand_crossed(s, 0, (s.delivered(0) - before) * 11 * write_bytes);
  s.settle();
}

// One chunk of the usual size would take longer than a suspect timeout.
void quorum_needs_a_thin_line(stage& s) {
  lay_out(s, {0, 1});
  s.form(2);
  s.group().wires().set_rate(0, 1, write_rate);
  s.arrive();
  s.broadcast_some(0, 1, 2 * write_rate);
  if (s.until([&] { return !s.status(0).primary; }, 5s))
    throw violation("liveness", "a full line costs the quorum");
  s.settle();
}

// A far writer's payloads need the leader, and no other member of the leader's segment.
void leader_forwards_in_its_segment(stage& s) {
  form_four_and_three(s);
  s.arrive();
  s.at(1 + s.chance().below(3)).pause();
  const machine_index writer = 4 + s.chance().below(3);
  s.broadcast_some(writer, 1, write_bytes);
  s.demand([&] { return s.at(writer).who()->open == 0; }, "it commits in one round trip", line_trip + 10ms);
  demand_crossed(s, 0, write_bytes);
  s.settle();
}

// The forwarder itself only listens, so it would get batches.
void far_writer_waits_for_no_batch(stage& s) {
  form_four_and_three(s);
  const machine_index writer = forwarder(s, 0, 4) == 4 ? 5 : 4;
  write_for(s, 1s);
  s.broadcast_some(writer, 1);
  write_for(s, 200ms);
  s.arrive();
  demand_still(s, writer, write_for(s, 500ms)[writer], s.group().settings().batch_delay / 4);
  s.settle();
}

// The quorum needs one far member. So commits go on for a round trip after the last order.
void listeners_hear_of_commits_in_batches(stage& s) {
  lay_out(s, {0, 0, 0, 1, 1, 1});
  s.form(s.count());
  write_for(s, 2s);
  s.expect([&] { return s.leads(0); });
  s.arrive();
  for (int burst = 0; burst < 5; ++burst) {
    write_for(s, 500ms + s.chance().below(duration(100ms)));
    s.demand([&] { return s.status(1).committed + 3 >= s.status(0).committed; }, "orders bring the commits",
             0s);
    std::set<position_t> heard;
    const auto is_committed = [&] {
      heard.insert(s.status(1).committed);
      return s.at(0).who()->open == 0;
    };
    s.demand(is_committed, "the writes commit");
    if (heard.size() > line_trip / write_gap / 4)
      throw violation("bounds", "a listener hears of each commit");
    s.demand([&] { return s.status(1).committed == s.status(0).committed; },
             "the last commit is told in time", s.group().settings().batch_delay + 5ms);
  }
  s.settle();
}

// A forwarder and the member behind it complete the quorum. The third segment has a thin line.
void large_payload_waits_for_no_thin_line(stage& s) {
  lay_out(s, {0, 1, 1, 2});
  s.form(s.count());
  s.wait(s.suspect());
  s.expect([&] { return s.leads(0); });
  s.group().wires().set_rate(0, 3, write_rate);
  s.arrive();
  s.broadcast_some(0, 1, 2 * write_rate);
  s.demand([&] { return s.at(0).who()->open == 0; }, "it commits without the third segment", 900ms);
  s.settle();
}

void joiner_fetches_in_its_segment(stage& s) {
  form_four_and_three(s);
  const machine_index away = 4 + s.chance().below(3);
  s.crash(away);
  write_for(s, 500ms);
  s.wait(2s);
  const std::uint64_t before = s.group().wires().crossed_bytes();
  s.arrive();
  s.start(away);
  s.demand([&] { return s.weight(away, 0) == 1; }, "the joiner catches up");
  demand_crossed(s, before, 0);
  s.settle();
}

void arbitrator_behind_a_thin_line(stage& s) {
  lay_out(s, {0, 0, 1});
  s.form(2);
  start_mode judge;
  judge.is_arbitrator = true;
  s.at(2).start(judge);
  s.expect([&] { return s.weight(2, 0) == 1 && s.leads(0); });
  for (const machine_index i : {0U, 1U}) s.group().wires().set_rate(i, 2, 2 * write_rate);
  s.wait(s.suspect());
  s.arrive();
  demand_still(s, 0, write_for(s, 1s)[0], 10ms);
  if (s.weight(2, 0) != 1) throw violation("liveness", "an arbitrator that keeps up loses its vote");
  demand_still(s, 0, write_for(s, 1s, 10 * write_bytes)[0], 20ms);
  if (s.weight(2, 0) != 0) throw violation("liveness", "an arbitrator that lags keeps its vote");
  demand_still(s, 0, write_for(s, 8s, 10 * write_bytes)[0], 20ms);
  s.demand([&] { return s.weight(2, 0) == 1; }, "the arbitrator gets its vote back", 30s);
  s.settle();
}

// It writes too little to be busy by its bytes.
void leader_moves_to_a_far_writer(stage& s) {
  form_four_and_three(s);
  s.arrive();
  for (duration gone{}; gone < 25s && !s.leads(4); gone += 2 * line_trip) {
    (void)s.broadcast(4);
    s.wait(2 * line_trip);
  }
  if (!s.leads(4)) throw violation("liveness", "the only writer does not lead");
  s.settle();
}

}  // namespace hauberk::simulator::directed
