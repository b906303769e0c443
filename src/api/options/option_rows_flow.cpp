// The table of options: timeouts, flow control, performance and history.
#include <algorithm>
#include <utility>

#include "api/options/option_setters.hpp"
#include "base/limits.hpp"
#include "base/options.hpp"

namespace hauberk::options {
namespace {

using namespace std::chrono_literals;
namespace grammar = base::options;

constexpr std::uint64_t send_window_min = 64U << 10U;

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

verdict set_read_lease(draft& to, const std::string& text) {
  if (const auto is_on = grammar::parse_boolean(text)) {
    to.replication.read_lease = *is_on ? replica::lease_policy::on : replica::lease_policy::off;
    return good();
  }
  const std::string small = grammar::lower(text);
  if (small != "auto" && small != "never") return not_allowed();
  to.replication.read_lease =
      small == "auto" ? replica::lease_policy::automatic : replica::lease_policy::never;
  return good();
}

/// For an option that the provider for MariaDB reads.
verdict check_boolean(draft&, const std::string& text) {
  return grammar::parse_boolean(text) ? good() : not_allowed();
}

verdict check_nonblocking_ddl(draft& to, const std::string& text) {
  return grammar::lower(text) == "with_binlog" ? good() : check_boolean(to, text);
}

verdict set_compression(draft& to, const std::string& text) {
  std::string name = grammar::lower(text);
  int level = 0;
  if (name.starts_with("zstd:")) {
    const auto read = grammar::parse_number(std::string_view(name).substr(5));
    if (!read || *read < 1 || *read > 19) return not_allowed();
    level = static_cast<int>(*read);
    name = "zstd";
  }
  if (const auto is_on = grammar::parse_boolean(name)) name = *is_on ? "lz4" : "none";
  const auto at = std::ranges::find(algorithm_names, name);
  if (at == algorithm_names.end()) return not_allowed();
  to.compression.how = static_cast<wire::algorithm>(at - algorithm_names.begin());
  to.compression.level = level;
  return good();
}

// Galera's 1 is another CRC, which nobody needs to tell from this one.
verdict set_checksum(draft& to, const std::string& text) {
  if (text != "0" && text != "1" && text != "2") return not_allowed();
  to.compression.has_checksum = text != "0";
  return good();
}

template <typename Where>
setter kernel_buffer_at(Where where) {
  return [set_size = size_at(0, 1U << 30U, where)](draft& to, const std::string& text) {
    return set_size(to, grammar::lower(text) == "auto" ? "0" : text);
  };
}

// Lines for Galera may name its own file, with a folder.
verdict set_history_name(draft& to, const std::string& text) {
  const bool is_plain =
      text != "." && text != ".." && text.size() <= 200 && text.find('/') == std::string::npos;
  if (!is_plain) return no_effect("expected the name of a file, without a folder: use gcache.dir for that");
  if (!text.empty()) to.history_name = text;
  return good();
}

verdict set_history_memory(draft& to, const std::string& text) {
  constexpr std::uint64_t least = 256U << 10U;
  const auto read = grammar::parse_size(text);
  if (!read || *read > size_max) return no_effect("it is not a size");
  if (*read != 0) to.history_memory = std::max(*read, least);
  return good();
}

// Whatever is not off asks for it. The parser decides what comes of that, since it needs a key file.
verdict set_encryption(draft& to, const std::string& text) {
  to.wants_encryption = text.empty() ? std::nullopt : std::optional(grammar::parse_boolean(text) != false);
  return good();
}

verdict set_spool_encryption(draft& to, const std::string& text) {
  to.wants_encrypted_spool = !text.empty() && grammar::parse_boolean(text) != false;
  return to.wants_encrypted_spool ? good() : no_effect("no effect");
}

verdict set_spool_size(draft& to, const std::string& text) {
  const auto read = grammar::parse_size(text);
  if (text != "auto" && (!read || *read > size_max)) return not_allowed();
  to.spool_bytes = read ? std::optional<std::uint64_t>(*read) : std::nullopt;
  return good();
}

}  // namespace

section timeout_options() {
  std::vector<row> all = {
      {.key = "evs.keepalive_period",
       .type = option_type::duration,
       .fallback = "PT0.1S",
       .change = change_kind::group,
       .apply = duration_at(1ms, 1h, [](draft& v) { return &v.replication.keepalive_period; }),
       .manual = "The time between two heartbeats."},
      {.key = "evs.suspect_timeout",
       .type = option_type::duration,
       .fallback = "PT1S",
       .change = change_kind::group,
       .apply = duration_at(1ms, 1h, [](draft& v) { return &v.replication.suspect_timeout; }),
       .manual = "After this much silence, the others suspect a member, and replace it if it is the leader. "
                 "By then the silent member has stopped being primary."},
      {.key = "evs.inactive_timeout",
       .type = option_type::duration,
       .fallback = "PT5S",
       .change = change_kind::node,
       .apply = duration_at(1ms, 1h, [](draft& v) { return &v.replication.inactive_timeout; }),
       .manual = "After this much silence, a member is removed from the group."},
      {.key = "gmcast.peer_timeout",
       .type = option_type::duration,
       .fallback = "PT3S",
       .change = change_kind::node,
       .apply = duration_at(1ms, 1h, [](draft& v) { return &v.sockets.dial_timeout; }),
       .manual = "The time limit for opening a connection. After this time, the log output names any link "
                 "that a joining node still lacks."},
      {.key = "gmcast.time_wait",
       .type = option_type::duration,
       .fallback = "PT1S",
       .change = change_kind::node,
       .apply = duration_at(1ms, 1h, [](draft& v) { return &v.meshing.retry_max; }),
       .manual = "The longest pause between two attempts to connect to an address."},
  };
  return {"Timeouts", std::move(all)};
}

section flow_options() {
  std::vector<row> all = {
      {.key = "evs.send_window",
       .type = option_type::integer,
       .fallback = "16M",
       .allowed = "a size above 0, such as 16M",
       .change = change_kind::node,
       .apply = set_send_window,
       .manual = "The amount of this node's broadcasts that may be [uncommitted](../concepts.md#limits). A "
                 "larger payload is sent on its own. The default shrinks to a quarter of the history in "
                 "memory if that is less. A value that you set must fit into that history."},
      {.key = "gcs.fc_limit",
       .type = option_type::integer,
       .fallback = "64M",
       .allowed = "a size above 0, such as 64M, or a number of messages",
       .change = change_kind::node,
       .apply = set_backlog,
       .manual = "How far this node's application may [fall behind](../membership.md#slow-applications) "
                 "before `gcs.fc_policy` applies."},
      {.key = "gcs.fc_policy",
       .fallback = "throttle",
       .allowed = "throttle, demote or evict",
       .change = change_kind::group,
       .apply = set_flow_policy,
       .manual = "What the group does when an application is too far behind."},
      {.key = "gcs.max_lag",
       .type = option_type::duration,
       .fallback = "PT3S",
       .allowed = "a duration of 0 to 24 hours, such as 3s",
       .change = change_kind::node,
       .apply = duration_at(0ms, 24h, [](draft& v) { return &v.replication.lag_max; }),
       .manual = "How long this node's application may be behind before it [lags](../membership.md#lag). A "
                 "MariaDB server then says Joined. 0 turns that off."},
      {.key = "gcs.max_failover",
       .type = option_type::duration,
       .fallback = "PT5S",
       .allowed = "a duration of 0 to 24 hours, such as 5s",
       .change = change_kind::node,
       .apply = duration_at(0ms, 24h, [](draft& v) { return &v.replication.failover_max; }),
       .manual = "A MariaDB server [slows its writers](../mariadb.md#slow-servers) while all other servers "
                 "would need longer than this for their backlog. 0 turns that off. In other programs it only "
                 "sets `hauberk_failover_slow`."},
      {.key = "gcs.batch_delay",
       .type = option_type::duration,
       .fallback = "PT0S",
       .allowed = "a duration of 0 to 50ms, such as 5ms",
       .change = change_kind::node,
       .apply = duration_at(0ms, 50ms, [](draft& v) { return &v.replication.batch_delay; }),
       .manual = "How long messages for members that only listen may be collected into "
                 "[batches](../membership.md#batches) under load. 0 turns batches off."},
      {.key = "gcs.read_lease",
       .fallback = "never",
       .allowed = "yes, no, auto or never",
       .change = change_kind::node,
       .apply = set_read_lease,
       .manual = "Whether this node asks for a [read lease](../membership.md#read-leases): it then answers "
                 "fences by itself, and commits wait for it. With `auto` it asks while that saves more time "
                 "than it costs. With `never` its fences rely on no clock, even while it leads."},
      {.key = "gcs.max_packet_size",
       .type = option_type::integer,
       .fallback = "1M",
       .allowed = "a size from 1K to 4M",
       .change = change_kind::node,
       .apply = size_at(1U << 10U, base::limits::frame_payload_bytes_max,
                        [](draft& v) { return &v.replication.chunk_bytes; }),
       .manual = "Larger payloads are sent in pieces of this size."},
      {.key = "repl.max_ws_size",
       .type = option_type::integer,
       .fallback = "2147483647",
       .allowed = "a size of 1 to 2147483647 bytes",
       .change = change_kind::node,
       .apply = size_at(1, base::limits::payload_bytes_max,
                        [](draft& v) { return &v.replication.payload_bytes_max; }),
       .manual = "The largest payload that this node sends or receives. Other members refuse to send more, "
                 "and name this node. At a MariaDB server, it limits only what the server sends."},
      {.key = "cert.optimistic_pa",
       .type = option_type::boolean,
       .fallback = "yes",
       .change = change_kind::node,
       .apply = check_boolean,
       .manual = "With `no`, a MariaDB server applies a transaction only after everything that the "
                 "originating server had committed before it."},
      {.key = "repl.nonblocking_ddl",
       .fallback = "no",
       .allowed = "no, yes or with_binlog",
       .change = change_kind::node,
       .apply = check_nonblocking_ddl,
       .manual = "Whether [other tables commit](../schema-changes.md#non-blocking-ddl) during an `ALTER "
                 "TABLE` that a client of this MariaDB server sends."},
      {.key = "io.threads",
       .type = option_type::integer,
       .allowed = "1 to 256",
       .apply = size_at(1, 256, [](draft& v) { return &v.sockets.io_threads; }),
       .manual = "The number of threads that encrypt in parallel under load. The default is one per "
                 "configured peer and at least two, but fewer than there are cores."},
      {.key = "socket.ssl_compression",
       .fallback = "none",
       .allowed = "none, lz4, zstd, zstd:1 to zstd:19, yes (lz4) or no (none)",
       .change = change_kind::group,
       .apply = set_compression,
       .manual = "The compression of payloads, which happens before encryption."},
      {.key = "socket.compression_min",
       .type = option_type::integer,
       .fallback = "512",
       .allowed = "a size up to 1G",
       .apply = size_at(0, 1U << 30U, [](draft& v) { return &v.compression.threshold; }),
       .manual = "Frames below this size are not compressed."},
      {.key = "socket.checksum",
       .type = option_type::integer,
       .fallback = "2",
       .allowed = "0, 1 or 2",
       .apply = set_checksum,
       .manual = "1 and 2 both add a CRC-32C to each frame of a plaintext link. TLS links need none."},
      {.key = "socket.recv_buf_size",
       .fallback = "auto",
       .allowed = "auto, or a size up to 1G",
       .apply = kernel_buffer_at([](draft& v) { return &v.sockets.receive_buffer_bytes; }),
       .manual = "The size of the kernel's receive buffer for each link."},
      {.key = "socket.send_buf_size",
       .fallback = "auto",
       .allowed = "auto, or a size up to 1G",
       .apply = kernel_buffer_at([](draft& v) { return &v.sockets.send_buffer_bytes; }),
       .manual = "The size of the kernel's send buffer for each link."},
  };
  return {"Flow control and performance", std::move(all)};
}

section history_options() {
  std::vector<row> all = {
      {.key = "gcache.size",
       .type = option_type::integer,
       .fallback = "128M",
       .allowed = "a size from 256K on, such as 128M",
       .apply = size_at(256U << 10U, size_max, [](draft& v) { return &v.replication.window_bytes; }),
       .manual = "The size of the [history](../history.md) that this node keeps for members that were away. "
                 "A history file has at least 8M."},
      {.key = "gcache.mem_size",
       .type = option_type::integer,
       .fallback = "128M",
       .allowed = "0 for the default, or a size from 256K on",
       .apply = set_history_memory,
       .manual = "The part of the history that is also kept in memory. Flow control uses this size. It is "
                 "raised to `evs.send_window` if you set that higher."},
      {.key = "gcache.dir",
       .allowed = "a folder",
       .apply = text_at([](draft& v) { return &v.history_dir; }),
       .manual = "The directory of the history file. The default is `node.state_dir`. With an empty value, "
                 "the history is kept only in memory."},
      {.key = "gcache.name",
       .fallback = "hauberk.history",
       .allowed = "the name of a file, without a folder",
       .apply = set_history_name,
       .manual = "The name of the history file. If you set `node.state_file`, the default is `history.` "
                 "followed by that name. A MariaDB server ignores this option."},
      {.key = "gcache.spool_size",
       .fallback = "auto",
       .allowed = "a size such as 20G, or auto for half of the volume's free space",
       .apply = set_spool_size,
       .manual = "The disk space beyond `gcache.size` that the [spool](../history.md#the-spool) may use for "
                 "a slow application or a joiner. 0 turns the spool off."},
      {.key = "gcache.encryption",
       .allowed = yes_or_no,
       .apply = set_encryption,
       .manual = "Whether the history file and the spool are [encrypted](../history.md#encryption). The "
                 "default is `yes` if a key file is set. Without a key file, `yes` is ignored with a "
                 "warning."},
      {.key = "gcache.encryption_key_file",
       .allowed = "a file with at least 16 random bytes: raw, hex or base64",
       .change = change_kind::node,
       .apply = text_at([](draft& v) { return &v.encryption.key_file; }),
       .manual = "The key of the history file. Naming another file while the node runs [changes the "
                 "key](../history.md#change-the-key)."},
      {.key = "gcache.encryption_old_key_file",
       .allowed = "a file with a key",
       .apply = text_at([](draft& v) { return &v.encryption.old_key_file; }),
       .manual = "The former key, to change the key at a start. It is read only if "
                 "`gcache.encryption_key_file` does not open the history file."},
      {.key = "allocator.disk_pages_encryption",
       .allowed = yes_or_no,
       .apply = set_spool_encryption,
       .manual = "The spool follows `gcache.encryption`. If that is off, `yes` is ignored with a warning."},
  };
  return {"History", std::move(all)};
}

}  // namespace hauberk::options
