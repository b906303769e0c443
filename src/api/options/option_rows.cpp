// Who a node is, its timing and its flow: the rows of the table and what each accepts.
#include <algorithm>
#include <array>
#include <utility>

#include "api/options/option_setters.hpp"
#include "api/options/server_profile.hpp"
#include "base/limits.hpp"
#include "base/names.hpp"
#include "base/options.hpp"
#include "base/utf8.hpp"

namespace hauberk::options {
namespace {

using namespace std::chrono_literals;
namespace grammar = base::options;

constexpr std::uint64_t send_window_min = 64U << 10U;
constexpr std::string_view addresses =
    "host or host:port, comma separated, IPv6 in brackets; ssl:// or tcp:// may come first";

verdict set_name(std::string& to, const std::string& text) {
  if (text.empty() || text.size() > base::limits::name_bytes_max) return not_allowed();
  to = text;
  return doubtful(base::as_utf8(text) == text ? "" : "the name is not UTF-8: save the file as UTF-8");
}

// `config::parse` has looked at it before all other options.
verdict check_profile(draft&, const std::string& text) {
  const std::string small = grammar::lower(text);
  return small == "program" || small == server_profile ? good() : not_allowed();
}

verdict set_listen(draft& to, const std::string& text) {
  std::vector<std::string> listen = grammar::split_list(text);
  if (listen.empty()) return not_allowed();
  bool on_ssl = false;
  for (std::string& one : listen) {
    const auto address = grammar::parse_address(one);
    if (!address) return not_allowed();
    on_ssl = on_ssl || address->scheme == "ssl";
    // The port may come from base_port, which can stand later in the text: `config::parse` adds it.
    const bool any = address->host.empty() || address->host == "*";
    const std::string host = any ? "::" : address->host;
    one = address->port ? grammar::join_address(host, *address->port)
                        : (host.find(':') == std::string::npos ? host : '[' + host + ']');
  }
  to.listen = std::move(listen);
  to.listens_on_ssl = on_ssl;
  return good();
}

verdict set_peers(draft& to, const std::string& text) {
  std::vector<std::string> peers = grammar::split_list(text), hosts;
  for (std::string& one : peers) {
    const auto address = grammar::parse_address(one);
    if (!address || address->host.empty() || address->host == "*" || address->port == std::uint16_t{0})
      return not_allowed();
    hosts.push_back(address->host.substr(0, address->host.find('%')));
    one = address->port
              ? grammar::join_address(address->host, *address->port)
              : (address->host.find(':') == std::string::npos ? address->host : '[' + address->host + ']');
  }
  to.peers = std::move(peers);
  return doubtful(doubts_about(hosts));
}

verdict set_host(std::string& to, const std::string& text) {
  const bool bare_v6 = std::count(text.begin(), text.end(), ':') > 1 && !text.starts_with('[');
  const auto address = grammar::parse_address(bare_v6 ? '[' + text + ']' : text);
  if (!text.empty() && (!address || address->port || !address->scheme.empty())) return not_allowed();
  to = address ? address->host : "";
  return good();
}

verdict set_node_address(draft& to, const std::string& written) {
  const bool bare_v6 = std::ranges::count(written, ':') > 1 && written.find_first_of("[/") == written.npos;
  const std::string text = bare_v6 ? '[' + written + ']' : written;
  const auto address = grammar::parse_address(text);
  if (!text.empty() && (!address || address->host.empty() || address->host == "*")) return not_allowed();
  to.node_address = text;
  return good();
}

verdict set_base_port(draft& to, const std::string& text) {
  const auto port = grammar::parse_number(text);
  if (!port || *port < 1 || *port > 65535) return not_allowed();
  to.base_port = text;
  return good();
}

// Other files are made from it: with `.old` behind, `lists.` before and more.
verdict set_state_file(draft& to, const std::string& text) {
  constexpr std::size_t bytes_max = 200;
  const bool is_plain = !text.empty() && text != "." && text != ".." && text.size() <= bytes_max &&
                        text.find('/') == std::string::npos;
  if (!is_plain) return not_allowed();
  to.state_file = text;
  return good();
}

// Lines for Galera may name its own file, with a folder.
verdict set_history_name(draft& to, const std::string& text) {
  const bool is_plain =
      text != "." && text != ".." && text.size() <= 200 && text.find('/') == std::string::npos;
  if (!is_plain) return no_effect("expected the name of a file, without a folder: use gcache.dir for that");
  if (text.empty()) return good();
  to.history_name = text;
  return good();
}

verdict set_history_memory(draft& to, const std::string& text) {
  constexpr std::uint64_t least = 256U << 10U;
  const auto read = grammar::parse_size(text);
  if (!read || *read > size_max) return no_effect("it is not a size");
  if (*read != 0) to.history_memory = std::max(*read, least);
  return good();
}

verdict set_spool_size(draft& to, const std::string& text) {
  const auto read = grammar::parse_size(text);
  if (text != "auto" && (!read || *read > size_max)) return not_allowed();
  to.spool_bytes = read ? std::optional<std::uint64_t>(*read) : std::nullopt;
  return good();
}

verdict set_segment(draft&, const std::string& text) {
  const auto read = grammar::parse_number(text);
  if (!read || *read > 255) return not_allowed();
  return *read == 0 ? good() : no_effect("only a MariaDB server uses it, to choose its donor");
}

// `force` starts a history even where the state file says that others may be ahead.
verdict set_bootstrap(draft& to, const std::string& text) {
  to.bootstrap_forced = text == "force";
  const auto read = grammar::parse_boolean(to.bootstrap_forced ? "yes" : text);
  if (!read) return not_allowed();
  to.bootstrap = *read;
  return good();
}

// The provider for MariaDB reads it. For a program it is safe to pass over: who wants more than there is
// finds out by a node that waits, not by two histories.
verdict set_ignore_sb(draft& to, const std::string& text) {
  const auto read = grammar::parse_boolean(text);
  if (!read) return not_allowed();
  return *read && !to.is_server ? no_effect("no effect: half of a group never goes on by itself") : good();
}

/// For an option that the provider for MariaDB reads.
verdict check_boolean(draft&, const std::string& text) {
  return grammar::parse_boolean(text) ? good() : not_allowed();
}

verdict refuse_split_brain(draft&, const std::string& text) {
  if (grammar::parse_boolean(text) == false) return good();
  return refused(
      "without a quorum two halves of the group would go on separately, and their histories could never be "
      "merged: remove this option");
}

verdict set_send_window(draft& to, const std::string& text) {
  const auto read = grammar::parse_size(text);
  if (!read || *read == 0 || *read > size_max) return not_allowed();
  if (*read < send_window_min &&
      grammar::parse_number(text)) {  // Galera's default is 4, and for a WAN people write 512
    to.send_window.reset();
    return no_effect(
        "a number of packets, as in Galera, is ignored: here it is a size, such as 16M, and the default "
        "applies");
  }
  to.send_window = std::max(*read, send_window_min);
  return *read < send_window_min ? no_effect("raised to 64K") : good();
}

// A plain number counts entries, as in Galera.
verdict set_backlog(draft& to, const std::string& text) {
  const auto read = grammar::parse_size(text);
  if (!read || *read == 0) return not_allowed();
  const bool is_entries = grammar::parse_number(text).has_value();
  (is_entries ? to.replication.backlog_entries_max : to.replication.backlog_bytes_max) = *read;
  return good();
}

verdict set_flow_policy(draft& to, const std::string& text) {
  const std::string small = grammar::lower(text);
  const auto at = std::ranges::find(replica::flow_policy_names, small);
  if (at == replica::flow_policy_names.end()) return not_allowed();
  to.replication.policy = static_cast<replica::flow_policy>(at - replica::flow_policy_names.begin());
  return good();
}

bool is_duration(const std::string& text) { return grammar::parse_duration(text).has_value(); }

}  // namespace

std::string doubts_about(const std::vector<std::string>& names) {
  constexpr std::size_t shown_max = 8;
  std::string words;
  std::size_t bad = 0;
  for (const std::string& one : names) {
    const std::string_view flaw = base::flaw_of_name(one);
    if (flaw.empty() || ++bad > shown_max) continue;
    words +=
        (bad == 1 ? "'" : "; '") + one.substr(0, base::limits::name_bytes_max) + "' " + std::string(flaw);
  }
  return bad > shown_max ? words + "; and " + std::to_string(bad - shown_max) + " more" : words;
}

std::vector<row> node_rows() {
  return {
      {"node.name", "this member's name; its certificate must have it. Default: the host name", "",
       "1 to 255 bytes", [](draft& v, auto& t) { return set_name(v.name, t); }},
      {"group.name", "the same at all nodes of a group; others are refused", "", "1 to 255 bytes",
       [](draft& v, auto& t) { return set_name(v.group, t); }},
      {profile_key, "mariadb: the defaults of the provider for MariaDB, which sets it", "program",
       "program or mariadb", check_profile},
      {"gmcast.listen_addr", "address that this node listens on. Default: all addresses, with base_port", "",
       addresses, set_listen},
      {"gmcast.peers", "members that this node connects to first; they tell it of the others", "", addresses,
       set_peers, change_kind::node},
      {"base_host", "this node's host name or address for other members, without a port", "",
       "a host name or address", [](draft& v, auto& t) { return set_host(v.base_host, t); }},
      {"base_port", "port for addresses that have none", "4567", "a port, 1 to 65535", set_base_port},
      {"node.address", "address that other members connect to. Default: the host that they see", "",
       "host or host:port", set_node_address},
      {"gmcast.segment", "a MariaDB server prefers a donor of its own segment; no other effect", "0",
       "0 to 255", set_segment},
      {"gmcast.isolate", "1 closes all links and the port; 0 opens them again", "0", "0 or 1",
       boolean_at([](draft& v) { return &v.isolated; }), change_kind::isolation},
      {"pc.bootstrap", "begins a new group. While running: makes this node and those it reaches the group",
       "no", "yes, no, true, false, on, off, 1, 0, or force", set_bootstrap, change_kind::bootstrap},
      {"pc.recovery", "after a crash of all nodes the group re-forms by itself", "yes", yes_or_no,
       boolean_at([](draft& v) { return &v.replication.recovers; })},
      {"pc.weight", "this member's share in every quorum; 0: an observer, without a vote", "1", "0 to 255",
       size_at(0, 255, [](draft& v) { return &v.weight; }), change_kind::weight},
      {"pc.arbitrator", "this member has a vote and no data", "no", yes_or_no,
       boolean_at([](draft& v) { return &v.arbitrator; })},
      {"pc.wait_prim", "joining blocks until this node is in a group with a quorum", "yes", yes_or_no,
       boolean_at([](draft& v) { return &v.wait_prim; })},
      {"pc.wait_prim_timeout", "how long pc.wait_prim blocks at most", "PT30S",
       "a duration of 1ms to 24h, such as PT30S",
       duration_at(1ms, 24h, [](draft& v) { return &v.wait_prim_timeout; })},
      {"pc.ignore_sb", "at a MariaDB server: half of a cluster goes on, and commits can be lost", "no",
       yes_or_no, set_ignore_sb, change_kind::node},
      {"pc.ignore_quorum", "refused: no part of a group goes on without a quorum", "no", "no",
       refuse_split_brain},
      {"node.state_dir", "folder of the state file. Without it a restarted node is a new one", "", "a folder",
       text_at([](draft& v) { return &v.state_dir; })},
      {"node.state_file", "name of the state file; revocation lists are kept beside it", "hauberk.state",
       "the name of a file, without a folder, of at most 200 bytes", set_state_file},
  };
}

std::vector<row> timing_and_flow_rows() {
  return {
      {"evs.keepalive_period", "time between two heartbeats", "PT0.1S", some_time,
       duration_at(1ms, 1h, [](draft& v) { return &v.replication.keepalive_period; }), change_kind::group},
      {"evs.suspect_timeout", "after this silence a member is suspected, and is no longer primary itself",
       "PT1S", some_time, duration_at(1ms, 1h, [](draft& v) { return &v.replication.suspect_timeout; }),
       change_kind::group},
      {"evs.inactive_timeout", "after this silence a member is removed", "PT5S", some_time,
       duration_at(1ms, 1h, [](draft& v) { return &v.replication.inactive_timeout; }), change_kind::node},
      {"evs.auto_evict", "evicts a member that was lost this many times within an hour; 0: never", "0",
       "0 to 1000", size_at(0, 1000, [](draft& v) { return &v.losses_max; }), change_kind::node},
      {"evs.delay_margin", "no effect yet", "PT1S", some_time, checked_only(is_duration)},
      {"gmcast.peer_timeout",
       "limit for opening a connection; then the log names a joining node's missing links", "PT3S", some_time,
       duration_at(1ms, 1h, [](draft& v) { return &v.sockets.dial_timeout; }), change_kind::node},
      {"gmcast.time_wait", "longest pause between two attempts to connect to an address", "PT1S", some_time,
       duration_at(1ms, 1h, [](draft& v) { return &v.meshing.retry_max; }), change_kind::node},
      {"evs.send_window", "this node's broadcasts that may be on their way; a larger payload is sent alone",
       "16M", "a size above 0, such as 16M", set_send_window, change_kind::node},
      {"gcs.fc_limit", "how far this node's application may be behind before gcs.fc_policy acts", "64M",
       "a size above 0, such as 64M, or a number of messages", set_backlog, change_kind::node},
      {"gcs.fc_policy", "what happens when an application is too far behind", "throttle",
       "throttle, demote or evict", set_flow_policy, change_kind::group},
      {"gcs.batch_delay", "under load, how long messages may gather for members that only listen; 0: never",
       "PT0S", "a duration of 0 to 50ms, such as 5ms",
       duration_at(0ms, 50ms, [](draft& v) { return &v.replication.batch_delay; }), change_kind::node},
      {"cert.optimistic_pa", "at a MariaDB server: no applies a transaction after all that its sender had",
       "yes", yes_or_no, check_boolean, change_kind::node},
      {"gcache.size", "size of the history that is kept for members that were away", "128M",
       "a size from 256K on, such as 128M",
       size_at(256U << 10U, size_max, [](draft& v) { return &v.replication.window_bytes; })},
      {"gcache.dir", "folder of the history file. Default: node.state_dir. Empty: only in memory", "",
       "a folder", text_at([](draft& v) { return &v.history_dir; })},
      {"gcache.name", "name of the history file", "hauberk.history", "the name of a file, without a folder",
       set_history_name},
      {"gcache.mem_size", "part of the history that is also in memory; flow control uses this size", "128M",
       "0 for the default, or a size from 256K on", set_history_memory},
      {"gcache.spool_size", "disk space beyond gcache.size for a slow application or a joiner; 0: none",
       "auto", "a size such as 20G, or auto for half of the volume's free space", set_spool_size},
      {"gcs.max_packet_size", "larger payloads are sent in pieces of this size", "1M", "a size from 1K to 4M",
       size_at(1U << 10U, base::limits::frame_payload_bytes_max,
               [](draft& v) { return &v.replication.chunk_bytes; }),
       change_kind::node},
      {"repl.max_ws_size", "largest payload. A MariaDB server: largest that it sends", "2147483647",
       "a size of 1 to 2147483647 bytes",
       size_at(1, base::limits::payload_bytes_max, [](draft& v) { return &v.replication.payload_bytes_max; }),
       change_kind::node},
      {"io.threads", "threads that encrypt in parallel under load. Default: one a peer, fewer than cores", "",
       "1 to 256", size_at(1, 256, [](draft& v) { return &v.sockets.io_threads; })},
  };
}

}  // namespace hauberk::options
