// A leader of a durable group is cut off, and has written ahead what the next one replaces.
#include <algorithm>

#include "simulator/nodes/administrator.hpp"
#include "simulator/nodes/engine_probe.hpp"

namespace hauberk::simulator::nodes {
namespace {

bool leads(const node* one) {
  const replica::replica* its = replica_of(*one);
  return its != nullptr && its->current().as == replica::role::leader;
}

}  // namespace

// The power fails while the next leader's padding is on its way to the disks, or later.
void administrator::lose_power_around_election() {
  group_.time.say("", "-- the operator begins to lose the power around an election --");
  done_.clear();
  group_.spares_schema = true;
  level();
  const auto found = std::ranges::find_if(group_.nodes, leads);
  if (found == group_.nodes.end() || group_.nodes.size() < 3) return;
  node& deposed = **found;
  std::vector<node*> others = group_.nodes;
  std::erase(others, &deposed);
  write_for(300ms);
  for (node* one : others) {
    group_.wires.block(deposed, *one);
    group_.wires.block(*one, deposed);
  }
  write_at({&deposed}, 500ms);
  for (int waited_ms = 0; waited_ms < 10000 && std::ranges::none_of(others, leads); ++waited_ms)
    group_.run_for(1ms);
  const bool is_soon = chance_.percent(60);
  is_soon ? group_.run_for(chance_.below(pick<duration>(chance_, {2ms, 20ms, 200ms}))) : write_at(others, 1s);
  for (node* one : group_.nodes) chance_.percent(80) ? one->cut_power() : one->kill();
  group_.wires.heal();

  const bool is_forced = !deposed.is_arbitrator && chance_.percent(30);
  if (is_forced) group_.book.excuse_loss();
  start(deposed, {.forces = is_forced});
  if (!is_forced) start(*others.at(chance_.below(others.size())));
  group_.run_until([&] { return deposed.serves(); }, chance_.below(duration(20s)));
  if (chance_.percent(50)) write_at({&deposed}, 500ms);
  bring_up(is_forced ? force::allowed : force::needless);
  judge(is_forced, true);
}

}  // namespace hauberk::simulator::nodes
