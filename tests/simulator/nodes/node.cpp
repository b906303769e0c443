#include "simulator/nodes/node.hpp"

#include "hauberk/group.hpp"
#include "simulator/nodes/engine_probe.hpp"

namespace hauberk::simulator::nodes {

node::node(cluster& its_cluster, bool is_only_arbitrator)
    : machine(its_cluster.time, its_cluster.wires, its_cluster.nodes.size()),
      group(its_cluster),
      name("n" + std::to_string(index + 1)),
      is_arbitrator(is_only_arbitrator) {
  group.nodes.push_back(this);
}

void node::start(const start_order& how) {
  if (is_up()) return;
  say(std::string("starts") +
      (how.forces       ? " by force"
       : how.bootstraps ? " to bootstrap"
                        : "") +
      (how.lacks_position ? " without its position" : "") +
      (how.fails_recovery ? ", and cannot recover it" : ""));
  complaints.clear();
  has_failed_ = is_told_to_stop_ = false;
  stop_ = std::stop_source();
  process& made = start_process(group.threads);
  if (is_arbitrator)
    made.start_thread([this] { arbitrate(); });
  else
    start_program(made, how);
}

void node::terminate() {
  if (!is_up()) return;
  say("gets TERM");
  is_told_to_stop_ = true;
  running_process().start_thread([stop = stop_]() mutable { stop.request_stop(); });
  if (!is_arbitrator) terminate_program();
}

void node::exit(bool is_error) {
  if (is_error && !group.has_mishap)
    fail("no_person", name + " ends with an error: " + (complaints.empty() ? "" : complaints.back()));
  say(is_error ? "ends with an error" : "ends by itself");
  has_failed_ = is_error;
  process::current().stop_with([this] { kill(); });
}

void node::log(log_level level, const std::string& text) {
  say("log: " + text);
  if (level <= log_level::warning) complaints.push_back(text);
  if (level == log_level::error && text.find("may have been acknowledged") != std::string::npos)
    group.book.note_told_loss();
  if (text.starts_with("its durable group gives no copy")) reach(moment::stood_in);
}

void node::reach(moment what) const {
  ++group.counts.at(static_cast<std::size_t>(what));
  time.mix(static_cast<std::uint64_t>(what) + 64 * index);
  time.say(name, moment_names.at(static_cast<std::size_t>(what)));
  if (group.aim) group.aim(what, index);
}

bool node::serves() {
  const replica::replica* const inside = replica_of(*this);
  return inside != nullptr && !is_paused() && inside->current().primary && (is_arbitrator || takes_clients());
}

std::string node::options_of_program(const start_order& how) const {
  std::string all = group.options + ";group.name=" + group.name + ";node.name=" + name +
                    ";node.address=" + address + ";gmcast.peers=" + group.addresses() +
                    ";node.state_dir=" + disk.folder();
  if (group.has_history_apart) all += ";gcache.dir=" + disk.path_of(volume::other_folder);
  if (how.is_restored) all += ";pc.restored=yes";
  if (how.forces) return all + ";pc.bootstrap=force";
  return how.bootstraps ? all + ";pc.bootstrap=yes" : all;
}

// As `hauberk arbitrator` does. Its unit starts it again however it ends.
void node::arbitrate() {
  host hooks;
  hooks.log = [this](log_level level, std::string_view text) { log(level, std::string(text)); };
  hooks.stop = stop_token();
  const std::string more =
      group.is_mariadb ? ";pc.arbitrator=yes;node.profile=mariadb" : ";pc.arbitrator=yes";
  auto seat = hauberk::group::join(config::parse(options_of_program({}) + more).value(), std::nullopt, hooks);
  if (!seat) log(log_level::error, seat.error().text);
  while (seat && !seat->closed() && !hooks.stop.stop_requested()) seat->receive(100ms);
  if (seat) static_cast<void>(seat->leave(10s));
  exit(false);
}

}  // namespace hauberk::simulator::nodes
