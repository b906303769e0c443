#include "simulator/crossing.hpp"

#include <set>
#include <string>
#include <vector>

namespace hauberk::simulator {
namespace {

/// A new leader, a new view or the end of a rest changes the forwarders, and may spoil a try.
constexpr int crossing_tries = 4;

struct traffic {
  std::uint64_t crossed = 0, forwarded = 0;

  bool operator==(const traffic&) const = default;
};

/// The primary members that have a segment; none if a link between primary members is cut.
std::vector<machine_index> meshed_members(simulation& group) {
  std::vector<machine_index> all;
  for (machine_index i = 0; i < group.count(); ++i) {
    machine& each = group.at(i);
    if (!each.is_running() || each.is_paused() || !each.who()->status.primary) continue;
    for (const machine_index other : all) {
      if (group.wires().is_blocked(i, other) || group.wires().is_blocked(other, i)) return {};
    }
    all.push_back(i);
  }
  return all;
}

/// A policy may have shortened them so much that sound links count as broken now and then.
bool do_timeouts_fit(simulation& group, machine_index member) {
  const weather& air = group.wires().current_weather();
  const duration suspect =
      suspect_timeout_of(group.at(member).protected_by().known().text, group.settings().suspect_timeout);
  return 2 * (group.settings().keepalive_period + air.delay_max + air.jitter) < suspect * 3 / 5;
}

traffic traffic_of(simulation& group, const std::vector<machine_index>& members) {
  traffic sum{group.wires().crossed_bytes()};
  for (const machine_index i : members)
    sum.forwarded += group.at(i).is_running() ? group.at(i).core()->current().forwarded_bytes : 0;
  return sum;
}

void add_probe(traffic& due, const network& wires, machine_index from,
               const std::vector<machine_index>& all) {
  std::set<std::optional<std::uint8_t>> reached;
  for (const machine_index to : all) {
    if (!wires.is_far(from, to)) continue;
    (reached.insert(wires.segment_of(to)).second ? due.crossed : due.forwarded) += workload::probe_bytes;
  }
}

}  // namespace

void judge_crossing(simulation& group, workload& load) {
  const auto wait = [&](duration span) { group.time().run_until(group.time().now() + span); };
  std::string seen;
  for (int tries = 0; tries < crossing_tries; ++tries) {
    wait(group.settings().inactive_timeout * tries);
    const std::vector<machine_index> members = meshed_members(group);
    if (members.empty() || !do_timeouts_fit(group, members.front())) return;
    const traffic before = traffic_of(group, members);
    traffic due;
    for (const machine_index i : members) {
      if (!group.at(i).who()->is_arbitrator && load.probe(i)) add_probe(due, group.wires(), i, members);
    }
    wait(group.settings().suspect_timeout / 2);
    const traffic after = traffic_of(group, members);
    const traffic got{after.crossed - before.crossed, after.forwarded - before.forwarded};
    if (got == due) return;
    seen = std::to_string(got.crossed) + " bytes cross between segments and " +
           std::to_string(got.forwarded) + " are passed on, instead of " + std::to_string(due.crossed) +
           " and " + std::to_string(due.forwarded);
  }
  throw violation("crossing", seen);
}

}  // namespace hauberk::simulator
