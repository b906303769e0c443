#include "wsrep/calls/status.hpp"

#include <algorithm>
#include <utility>

#include "base/format.hpp"
#include "wsrep/calls/health.hpp"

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

}  // namespace

status_list::status_list(const node& of) {
  const auto group = of.out.to();
  const metrics measured = group ? group->metrics() : metrics();
  add_state(of, group.get(), measured);
  add_traffic(of);
  add_queues(of, measured);
  add_parallelism(of.counted);
  add_group(of, group.get(), measured);
  all_.push_back({nullptr, abi::text, {nullptr}});
}

void status_list::add_state(const node& of, const group* in, const metrics& measured) {
  const local_state shown = state_of(of, in, measured);
  const std::uint32_t protocol = of.host.protocol();
  add("local_state", static_cast<std::uint64_t>(shown));
  add("local_state_comment", words_of(of, shown));
  add("hauberk_lag_seconds", metric_of(in, "hauberk_lag_seconds"));
  add("local_state_uuid", to_string(of.history()));
  add("protocol_version", std::uint64_t{protocol});
  add("protocol_application", std::uint64_t{protocol});
  add("protocol_replicator", std::uint64_t{protocol});
  add("last_committed", of.applied.passed());
  add("local_cached_downto",
      measured.history_file_start != 0 ? measured.history_file_start : measured.history_start);
}

void status_list::add_traffic(const node& of) {
  const counters& counted = of.counted;
  add("replicated", counted.replicated.load());
  const std::uint64_t keys = counted.keys, key_bytes = keys * sizeof(touched::path),
                      data_bytes = counted.data_bytes, bytes = counted.replicated_bytes;
  add("replicated_bytes", bytes);
  add("repl_keys", keys);
  add("repl_keys_bytes", key_bytes);
  add("repl_data_bytes", data_bytes);
  add("repl_other_bytes", bytes - std::min(bytes, key_bytes + data_bytes));
  add("received", counted.received.load());
  add("received_bytes", counted.received_bytes.load());
  add("local_commits", counted.commits.load());
  add("local_cert_failures", counted.refused.load());
  add("local_replays", counted.replays.load());
  add("causal_reads", counted.causal_reads.load());
  add("open_transactions", of.running.count());
  add("open_connections", counted.open_changes.load());
}

void status_list::add_queues(const node& of, const metrics& measured) {
  const counters& counted = of.counted;
  add("local_send_queue", of.out.blocked());
  add("local_send_queue_max", counted.blocked.most());
  add("local_send_queue_min", counted.blocked.least());
  add("local_send_queue_avg", counted.blocked.mean());
  const std::uint64_t waiting = of.waiting(measured);
  add("local_recv_queue", waiting);
  add("local_recv_queue_max", std::max<std::uint64_t>(counted.queued.most(), waiting));
  add("local_recv_queue_min", counted.queued.least());
  add("local_recv_queue_avg", counted.queued.mean());
  const waits waited = counted.waited.by(measured);
  add("flow_control_paused_ns", waited.ns);
  add("flow_control_paused", waited.share);
  add("flow_control_sent", waited.for_this_server);
  add("flow_control_recv", waited.times);
  add("flow_control_active", std::string(measured.throttled ? "true" : "false"));
  const bool is_awaited = !measured.waits_for.empty() && measured.waits_for == measured.node;
  add("flow_control_requested", std::string(is_awaited ? "true" : "false"));
}

void status_list::add_parallelism(const counters& counted) {
  const std::uint64_t applied = counted.apply_window.count();
  add("cert_deps_distance", counted.distance.mean());
  add("cert_interval", counted.interval.mean());
  add("apply_oooe", share(counted.began_early, applied));
  add("apply_oool", share(counted.ended_early, applied));
  add("apply_window", counted.apply_window.mean());
  add("apply_waits", counted.apply_waits.load());
  add("commit_oooe", 0.0);  // commits are strictly in order
  add("commit_oool", 0.0);
  add("commit_window", counted.commit_window.mean());
}

void status_list::add_group(const node& of, const group* in, const metrics& measured) {
  const auto seen = in == nullptr ? std::nullopt : in->current_view();
  const auto links = in == nullptr ? std::vector<link_row>() : in->links();
  add("cert_index_size", of.counted.index_size.load());
  const views::cluster shown = of.ask(&views::shown);
  add("incoming_addresses", join_nonempty(shown.in_reach.empty() ? shown.members : shown.in_reach, ",",
                                          [](const auto& one) { return one.incoming; }));
  add("cluster_weight", std::uint64_t{shown.weight});
  add("desync_count", static_cast<std::uint64_t>(of.life().holders()));
  add("evs_delayed", join_nonempty(links, ",", [&](const link_row& one) {
        return one.from == measured.node && one.word == link_row::check::missing ? one.to : std::string();
      }));
  add("evs_evict_list", seen ? base::join(seen->banned, ",") : "");
  add("evs_repl_latency", in_seconds(of.counted.round_trip.at(os::now())));
  add("evs_state", std::string(in == nullptr ? "CLOSED" : measured.primary ? "OPERATIONAL" : "GATHER"));
  add("gcomm_uuid", to_string(of.host.card.server));
  add("protocol_gcs", std::uint64_t{seen ? seen->protocol : 0});
  const auto segment = in == nullptr ? result<std::string>("0") : in->get_option("gmcast.segment");
  add("gmcast_segment", segment ? *segment : "0");
  const auto count = [&](std::string_view name) { return static_cast<std::uint64_t>(metric_of(in, name)); };
  add("hauberk_durable", std::string(count("hauberk_durable_changing") != 0 ? "CHANGING"
                                     : count("hauberk_durable") != 0        ? "ON"
                                                                            : "OFF"));
  add("hauberk_cross_segment_bytes", count("hauberk_cross_segment_bytes_total"));
  add("hauberk_forwarded_bytes", count("hauberk_forwarded_bytes_total"));
  add("hauberk_keepers", count("hauberk_keepers"));
  add("hauberk_keepers_present", count("hauberk_keepers_present"));
  add("hauberk_leader", std::string(measured.leader && measured.primary ? "ON" : "OFF"));
  add("hauberk_links", text_of(links));
  add("hauberk_read_lease", std::string(count("hauberk_read_lease") != 0 ? "ON" : "OFF"));
  add("hauberk_slowest", measured.waits_for);
  add("hauberk_spool_bytes", measured.spool_file_bytes);
  add("hauberk_certificate_ends", date_of(measured.certificate_ends));
  add("hauberk_quorum_ends", date_of(measured.quorum_ends));
}

// The last one, which nobody reads, knows whose the array is.
abi::stat* status_list::give(std::unique_ptr<status_list> one) noexcept {
  status_list* const owner = one.release();
  owner->all_.back().text = reinterpret_cast<const char*>(owner);
  return owner->all_.data();
}

void status_list::take_back(abi::stat* all) noexcept {
  if (all == nullptr) return;
  while (all->name != nullptr) ++all;
  delete reinterpret_cast<const status_list*>(all->text);
}

void status_list::add(const char* name, std::string text) {
  texts_.push_back(std::make_unique<std::string>(std::move(text)));
  abi::stat one{name, abi::text, {}};
  one.text = texts_.back()->c_str();
  all_.push_back(one);
}

void status_list::add(const char* name, std::uint64_t value) {
  abi::stat one{name, abi::whole, {}};
  one.whole = static_cast<std::int64_t>(value);
  all_.push_back(one);
}

void status_list::add(const char* name, double value) {
  abi::stat one{name, abi::real, {}};
  one.real = value;
  all_.push_back(one);
}

}  // namespace hauberk::wsrep
