#include "simulator/nodes/node.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>

#include "hauberk/group.hpp"
#include "simulator/nodes/engine_probe.hpp"

namespace hauberk::simulator::nodes {
namespace {

/// On no node's disk, so the operator never loses it.
std::string key_file(std::uint64_t number) {
  const process::outside real_calls;
  const std::filesystem::path path = std::filesystem::absolute("key" + std::to_string(number));
  if (!exists(path)) {
    std::ofstream(path) << std::string(64, static_cast<char>('0' + number));
    permissions(path, std::filesystem::perms::owner_read | std::filesystem::perms::owner_write);
    // Only a new key turns encryption on, and the simulated clocks are ahead.
    last_write_time(path, last_write_time(path) + std::chrono::years(20));
  }
  return path;
}

}  // namespace

std::string file_options::text() const {
  std::string all = size == nullptr ? "" : std::string(";gcache.size=") + size;
  if (has_other_policy) all += ";gcs.fc_policy=evict";
  if (has_third_policy) all += ";socket.ssl_compression=lz4";
  const std::uint64_t first = key == 0 ? 1 : key;
  if (key != 0) all += ";gcache.encryption=yes";
  if (key != 0 || names_all_keys) all += ";gcache.encryption_key_file=" + key_file(first);
  if (names_all_keys) all += ";gcache.encryption_old_key_file=" + key_file(first % keys + 1);
  return all;
}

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
  // The unit of an arbitrator starts it again at once, and a person still sees why it has ended.
  const bool was_refused = is_arbitrator && !is_told_to_stop_ && has_complained_of("To keep the data, stop");
  complaints.erase(complaints.begin(), complaints.end() - (was_refused ? 1 : 0));
  has_failed_ = is_told_to_stop_ = false;
  stop_ = std::stop_source();
  process& made = start_process(group.threads);
  if (is_arbitrator)
    made.start_thread([this, option = how.option] { arbitrate(option); });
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

bool node::has_complained_of(std::string_view words) const {
  return std::ranges::any_of(complaints,
                             [&](const std::string& line) { return line.find(words) != std::string::npos; });
}

std::string node::history_file() const {
  if (group.is_mariadb) return "hauberk.galera.cache";
  return (group.has_history_apart ? std::string(volume::other_folder) + "/" : "") + "hauberk.history";
}

bool node::serves() {
  const replica::replica* const inside = replica_of(*this);
  return inside != nullptr && !is_paused() && inside->current().primary && (is_arbitrator || takes_clients());
}

std::string node::options_of_program(const start_order& how) const {
  std::string all = group.options + history_options.text() + ";group.name=" + group.name +
                    ";node.name=" + name + ";node.address=" + address + ";node.state_dir=" + disk.folder();
  if (!how.lists_no_peers) all += ";gmcast.peers=" + group.addresses();
  if (group.has_history_apart) all += ";gcache.dir=" + disk.path_of(volume::other_folder);
  if (how.is_restored) all += ";pc.restored=yes";
  all += how.option;
  if (how.forces) return all + ";pc.bootstrap=force";
  return how.bootstraps ? all + ";pc.bootstrap=yes" : all;
}

// As `hauberk arbitrator` does. Its unit starts it again however it ends, which does not help a bad file.
void node::arbitrate(const std::string& option) {
  host hooks;
  hooks.log = [this](log_level level, std::string_view text) { log(level, std::string(text)); };
  hooks.stop = stop_token();
  const std::string more =
      group.is_mariadb ? ";pc.arbitrator=yes;node.profile=mariadb" : ";pc.arbitrator=yes";
  auto seat = hauberk::group::join(config::parse(options_of_program({.option = option}) + more).value(),
                                   std::nullopt, hooks);
  if (!seat) log(log_level::error, seat.error().text);
  const auto is_refusal = [](const std::string& line) {
    return line.find("To keep the data, stop") != line.npos;
  };
  if (seat) std::erase_if(complaints, is_refusal);  // that of its last process is out of date now
  while (seat && !seat->closed() && !hooks.stop.stop_requested()) seat->receive(100ms);
  if (seat) static_cast<void>(seat->leave(10s));
  exit(!seat && seat.error().code == errc::bad_file);
}

}  // namespace hauberk::simulator::nodes
