#include "simulator/nodes/cluster.hpp"

#include <algorithm>

#include "simulator/nodes/engine_probe.hpp"
#include "simulator/nodes/node.hpp"

namespace hauberk::simulator::nodes {
namespace {

bool is_keeper(const node& one) {
  const replica::keeper_set& keepers = replica_of(one)->current_view()->keepers;
  const replica::file_state file = history_of(one);
  return !keepers.is_changing && file.can_claim() && file.newest().keepers == keepers &&
         std::ranges::find(keepers.now, file.id, &replica::keeper::id) != keepers.now.end();
}

}  // namespace

void cluster::draw(base::random& chance) {
  wires.delay_max = pick<duration>(chance, {200us, 2ms, 20ms});
  wires.jitter = pick<duration>(chance, {0ms, 5ms});
  threads = {pick<duration>(chance, {20us, 200us, 2ms}), pick<std::uint64_t>(chance, {0, 2, 10}),
             pick<duration>(chance, {100us, 2ms, 10ms})};
  options =
      "socket.ssl=no;evs.suspect_timeout=PT0.5S;evs.inactive_timeout=PT1.5S;evs.keepalive_period=PT0.15S;"
      "gmcast.peer_timeout=PT1.5S;gmcast.time_wait=PT0.3S;gcs.max_lag=PT0.6S;gcache.mem_size=256K;"
      "gcache.size=8M";
  options += is_durable ? ";pc.durable=yes" : ";pc.durable=no";
  options += pick(chance, {";gcs.batch_delay=PT0S", ";gcs.batch_delay=PT0.005S"});
  const auto sync_max = pick<duration>(chance, {100us, 1ms, 5ms, 20ms});
  for (node* one : nodes) one->sync_max = sync_max;
}

std::string cluster::addresses() const {
  std::string all;
  for (const node* one : nodes) all += (all.empty() ? "" : ",") + one->address;
  return all;
}

bool cluster::is_whole() const {
  return std::ranges::all_of(nodes, [this](node* one) {
    if (!one->serves() || one->is_told_to_stop()) return false;
    const auto& members = replica_of(*one)->current_view()->members;
    return members.size() == nodes.size() && std::ranges::none_of(members, &replica::member::catching_up) &&
           (!is_durable || is_keeper(*one));
  });
}

std::string cluster::describe() const {
  std::string all;
  for (node* one : nodes) {
    all += "\n    " + one->name +
           (one->serves()  ? " serves"
            : one->is_up() ? " waits"
                           : " has ended") +
           " with " + std::to_string(book.count(one->data())) + " transactions";
    if (const replica::file_state file = history_of(*one); one->serves() && is_durable && !is_keeper(*one))
      all += ", and is no keeper: its file has " + std::to_string(file.first) + " to " +
             std::to_string(file.end.position) +
             (file.can_claim() ? " and view " + std::to_string(file.newest().number) : " and no mark");
    if (one->has_client()) all += ", and a client waits";
    if (!one->complaints.empty()) all += ": " + one->complaints.back();
  }
  return all;
}

void cluster::await_backlogs() {
  for (node* one : nodes) one->await_backlog();
  if (!run_until([this] { return is_level(); }, 60s))
    fail("no_person", "they do not stay level:" + describe());
}

bool cluster::is_level() const {
  return is_whole() && std::ranges::all_of(nodes, [this](node* one) {
           const tables &has = one->data(), &first = nodes.front()->data();
           return one->is_arbitrator ||
                  (!one->has_client() && has.content == first.content && has.alters == first.alters);
         });
}

}  // namespace hauberk::simulator::nodes
