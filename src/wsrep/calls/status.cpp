#include "wsrep/calls/status.hpp"

#include <algorithm>
#include <array>
#include <deque>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "base/format.hpp"
#include "wsrep/server/shutdown.hpp"

namespace hauberk::wsrep {
namespace {

/// Leaves out the items whose text is empty.
template <typename Items, typename TextOf>
std::string join_nonempty(const Items& items, std::string_view separator, TextOf text_of) {
  std::vector<std::string> texts;
  for (const auto& item : items)
    if (std::string text = text_of(item); !text.empty()) texts.push_back(std::move(text));
  return base::join(texts, separator);
}

/// As Galera tells its round trips: least, mean, greatest, deviation (s), and how many.
std::string in_seconds(const tally& microseconds) {
  return fmt::format("{:g}/{:g}/{:g}/{:g}/{}", static_cast<double>(microseconds.least()) / 1e6,
                     microseconds.mean() / 1e6, static_cast<double>(microseconds.most()) / 1e6,
                     microseconds.deviation() / 1e6, microseconds.count());
}

/// Each pair of members once, with what protects their link.
std::string text_of(const std::vector<link_row>& links) {
  return join_nonempty(links, "; ", [](const link_row& one) -> std::string {
    if (one.from >= one.to) return {};
    return one.from + " - " + one.to + ": " +
           (one.word == link_row::check::missing ? "missing"
            : one.encrypted                      ? one.version + " " + one.cipher
                                                 : "not encrypted");
  });
}

std::string date_of(std::int64_t second) {
  return second == 0 ? "" : base::utc_text(second, "%Y-%m-%d %H:%M:%S");
}

double metric_of(const group* in, std::string_view name) {
  const auto value = in == nullptr ? result<double>(0.0) : in->metric(name);
  return value ? *value : 0;
}

double share(std::uint64_t part, std::uint64_t of) {
  return of == 0 ? 0 : static_cast<double>(part) / static_cast<double>(of);
}

local_state state_of(const node& of, const group* in, const metrics& measured) {
  const bool steps_back = metric_of(in, "hauberk_stepping_back") != 0;
  return shown_state(of.life(), steps_back, of.waiting(measured));
}

/// `wsrep_local_state_comment`.
const char* words_of(const node& of, local_state state) {
  constexpr std::array names{"Initialized", "Joining: receiving State Transfer", "Donor/Desynced", "Joined",
                             "Synced"};
  return of.life().is_inconsistent() ? "Inconsistent" : names[static_cast<std::size_t>(state)];
}

struct status_list {
  std::deque<std::string> texts;  // which stay where they are
  std::vector<abi::stat> all;

  void add(const char* name, std::string text) {
    all.push_back({.name = name, .type = abi::text, .text = texts.emplace_back(std::move(text)).c_str()});
  }
  void add(const char* name, std::uint64_t value) {
    all.push_back({.name = name, .type = abi::whole, .whole = static_cast<std::int64_t>(value)});
  }
  void add(const char* name, double value) {
    all.push_back({.name = name, .type = abi::real, .real = value});
  }
};

void add_state(status_list& to, const node& of, const group* in, const metrics& measured) {
  const local_state shown = state_of(of, in, measured);
  const std::uint32_t protocol = of.host.protocol();
  to.add("local_state", static_cast<std::uint64_t>(shown));
  to.add("local_state_comment", words_of(of, shown));
  to.add("hauberk_lag_seconds", metric_of(in, "hauberk_lag_seconds"));
  to.add("local_state_uuid", to_string(of.history()));
  to.add("protocol_version", std::uint64_t{protocol});
  to.add("protocol_application", std::uint64_t{protocol});
  to.add("protocol_replicator", std::uint64_t{protocol});
  to.add("last_committed", of.applied.passed());
  to.add("local_cached_downto",
         measured.history_file_start != 0 ? measured.history_file_start : measured.history_start);
}

void add_traffic(status_list& to, const node& of) {
  const counters& counted = of.counted;
  to.add("replicated", counted.replicated.load());
  const std::uint64_t keys = counted.keys, key_bytes = keys * sizeof(touched::path),
                      data_bytes = counted.data_bytes, bytes = counted.replicated_bytes;
  to.add("replicated_bytes", bytes);
  to.add("repl_keys", keys);
  to.add("repl_keys_bytes", key_bytes);
  to.add("repl_data_bytes", data_bytes);
  to.add("repl_other_bytes", bytes - std::min(bytes, key_bytes + data_bytes));
  to.add("received", counted.received.load());
  to.add("received_bytes", counted.received_bytes.load());
  to.add("local_commits", counted.commits.load());
  to.add("local_cert_failures", counted.refused.load());
  to.add("local_replays", counted.replays.load());
  to.add("causal_reads", counted.causal_reads.load());
  to.add("open_transactions", of.running.count());
  to.add("open_connections", counted.open_changes.load());
}

void add_queues(status_list& to, const node& of, const metrics& measured) {
  const counters& counted = of.counted;
  to.add("local_send_queue", of.out.blocked());
  to.add("local_send_queue_max", counted.blocked.most());
  to.add("local_send_queue_min", counted.blocked.least());
  to.add("local_send_queue_avg", counted.blocked.mean());
  const std::uint64_t waiting = of.waiting(measured);
  to.add("local_recv_queue", waiting);
  to.add("local_recv_queue_max", std::max<std::uint64_t>(counted.queued.most(), waiting));
  to.add("local_recv_queue_min", counted.queued.least());
  to.add("local_recv_queue_avg", counted.queued.mean());
  const waits waited = counted.waited.by(measured);
  to.add("flow_control_paused_ns", waited.ns);
  to.add("flow_control_paused", waited.share);
  to.add("flow_control_sent", waited.for_this_server);
  to.add("flow_control_recv", waited.times);
  to.add("flow_control_active", measured.throttled ? "true" : "false");
  const bool is_awaited = !measured.waits_for.empty() && measured.waits_for == measured.node;
  to.add("flow_control_requested", is_awaited ? "true" : "false");
}

void add_parallelism(status_list& to, const counters& counted) {
  const std::uint64_t applied = counted.apply_window.count();
  to.add("cert_deps_distance", counted.distance.mean());
  to.add("cert_interval", counted.interval.mean());
  to.add("apply_oooe", share(counted.began_early, applied));
  to.add("apply_oool", share(counted.ended_early, applied));
  to.add("apply_window", counted.apply_window.mean());
  to.add("apply_waits", counted.apply_waits.load());
  to.add("commit_oooe", 0.0);  // commits are strictly in order
  to.add("commit_oool", 0.0);
  to.add("commit_window", counted.commit_window.mean());
}

void add_group(status_list& to, const node& of, const group* in, const metrics& measured) {
  const auto seen = in == nullptr ? std::nullopt : in->current_view();
  const auto links = in == nullptr ? std::vector<link_row>() : in->links();
  to.add("cert_index_size", of.counted.index_size.load());
  const views::cluster shown = of.ask(&views::shown);
  to.add("incoming_addresses", join_nonempty(shown.in_reach.empty() ? shown.members : shown.in_reach, ",",
                                             [](const auto& one) { return one.incoming; }));
  to.add("cluster_weight", std::uint64_t{shown.weight});
  to.add("desync_count", static_cast<std::uint64_t>(of.life().holders()));
  to.add("evs_delayed", join_nonempty(links, ",", [&](const link_row& one) {
           return one.from == measured.node && one.word == link_row::check::missing ? one.to : std::string();
         }));
  to.add("evs_evict_list", seen ? base::join(seen->banned, ",") : "");
  to.add("evs_repl_latency", in_seconds(of.counted.round_trip.at(os::now())));
  to.add("evs_state", in == nullptr ? "CLOSED" : measured.primary ? "OPERATIONAL" : "GATHER");
  to.add("gcomm_uuid", to_string(of.host.card.server));
  to.add("protocol_gcs", std::uint64_t{seen ? seen->protocol : 0});
  const auto segment = in == nullptr ? result<std::string>("0") : in->get_option("gmcast.segment");
  to.add("gmcast_segment", segment ? *segment : "0");
  const auto count = [&](std::string_view name) { return static_cast<std::uint64_t>(metric_of(in, name)); };
  to.add("hauberk_durable", count("hauberk_durable_changing") != 0 ? "CHANGING"
                            : count("hauberk_durable") != 0        ? "ON"
                                                                   : "OFF");
  to.add("hauberk_cross_segment_bytes", count("hauberk_cross_segment_bytes_total"));
  to.add("hauberk_forwarded_bytes", count("hauberk_forwarded_bytes_total"));
  to.add("hauberk_keepers", count("hauberk_keepers"));
  to.add("hauberk_keepers_present", count("hauberk_keepers_present"));
  to.add("hauberk_leader", measured.leader && measured.primary ? "ON" : "OFF");
  to.add("hauberk_links", text_of(links));
  to.add("hauberk_read_lease", count("hauberk_read_lease") != 0 ? "ON" : "OFF");
  to.add("hauberk_slowest", measured.waits_for);
  to.add("hauberk_spool_bytes", measured.spool_file_bytes);
  to.add("hauberk_certificate_ends", date_of(measured.certificate_ends));
  to.add("hauberk_quorum_ends", date_of(measured.quorum_ends));
}

}  // namespace

// The last one, which nobody reads, knows whose the array is.
abi::stat* give_status(const node& of) {
  const auto group = of.out.to();
  const metrics measured = group ? group->metrics() : metrics();
  auto list = std::make_unique<status_list>();
  add_state(*list, of, group.get(), measured);
  add_traffic(*list, of);
  add_queues(*list, of, measured);
  add_parallelism(*list, of.counted);
  add_group(*list, of, group.get(), measured);
  list->all.push_back({nullptr, abi::text, {reinterpret_cast<const char*>(list.get())}});
  return list.release()->all.data();
}

void take_back_status(abi::stat* all) noexcept {
  if (all == nullptr) return;
  while (all->name != nullptr) ++all;
  delete reinterpret_cast<const status_list*>(all->text);
}

// A server that stops closes its clients' port long before it leaves the group.
os::http_answer health_of(const node& of) {
  if (is_shutting_down(of.host)) return {false, "Stopping\n"};
  const auto group = of.out.to();
  const local_state shown = state_of(of, group.get(), group ? group->metrics() : metrics());
  return {shown == local_state::synced, std::string(words_of(of, shown)) + "\n"};
}

}  // namespace hauberk::wsrep
