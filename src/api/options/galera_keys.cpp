#include "api/options/galera_keys.hpp"

#include <algorithm>
#include <array>

#include "api/options/option_table.hpp"
#include "base/options.hpp"

namespace hauberk::options {
namespace {

// Sorted.
constexpr std::array keys = std::to_array<std::string_view>({
    "allocator.disk_pages_encryption",
    "allocator.encryption_cache_page_size",
    "allocator.encryption_cache_size",
    "base_dir",
    "base_host",
    "base_port",
    "cert.length_check",
    "cert.log_conflicts",
    "cert.max_length",
    "cert.optimistic_pa",
    "debug",
    "evs.auto_evict",
    "evs.causal_keepalive_period",
    "evs.consensus_timeout",
    "evs.debug_log_mask",
    "evs.delay_margin",
    "evs.delayed_keep_period",
    "evs.evict",
    "evs.inactive_check_period",
    "evs.inactive_timeout",
    "evs.info_log_mask",
    "evs.install_timeout",
    "evs.join_retrans_period",
    "evs.keepalive_period",
    "evs.max_install_timeouts",
    "evs.send_window",
    "evs.stats_report_period",
    "evs.suspect_timeout",
    "evs.use_aggregate",
    "evs.user_send_window",
    "evs.version",
    "evs.view_forget_timeout",
    "gcache.debug",
    "gcache.dir",
    "gcache.encryption",
    "gcache.encryption_cache_page_size",
    "gcache.encryption_cache_size",
    "gcache.freeze_purge_at_seqno",
    "gcache.keep_pages_count",
    "gcache.keep_pages_size",
    "gcache.keep_plaintext_size",
    "gcache.mem_size",
    "gcache.name",
    "gcache.page_size",
    "gcache.recover",
    "gcache.size",
    "gcomm.thread_prio",
    "gcs.check_appl_proto",
    "gcs.fc_auto_evict_threshold",
    "gcs.fc_auto_evict_window",
    "gcs.fc_debug",
    "gcs.fc_factor",
    "gcs.fc_limit",
    "gcs.fc_master_slave",
    "gcs.fc_single_primary",
    "gcs.max_packet_size",
    "gcs.max_throttle",
    "gcs.recv_q_hard_limit",
    "gcs.recv_q_soft_limit",
    "gcs.stateless",
    "gcs.sync_donor",
    "gcs.vote_policy",
    "gmcast.group",
    "gmcast.isolate",
    "gmcast.listen_addr",
    "gmcast.mcast_addr",
    "gmcast.mcast_port",
    "gmcast.mcast_ttl",
    "gmcast.mira",
    "gmcast.peer_addr",
    "gmcast.peer_timeout",
    "gmcast.segment",
    "gmcast.time_wait",
    "gmcast.version",
    "ist.recv_addr",
    "ist.recv_bind",
    "pc.announce_timeout",
    "pc.bootstrap",
    "pc.checksum",
    "pc.ignore_quorum",
    "pc.ignore_sb",
    "pc.linger",
    "pc.npvo",
    "pc.recovery",
    "pc.version",
    "pc.wait_prim",
    "pc.wait_prim_timeout",
    "pc.wait_restored_prim_timeout",
    "pc.weight",
    "protonet.backend",
    "protonet.version",
    "repl.causal_read_timeout",
    "repl.commit_order",
    "repl.key_format",
    "repl.max_ws_size",
    "repl.proto_max",
    "socket.checksum",
    "socket.dynamic",
    "socket.non_blocking",
    "socket.recv_buf_size",
    "socket.send_buf_size",
    "socket.ssl",
    "socket.ssl_ca",
    "socket.ssl_cert",
    "socket.ssl_cipher",
    "socket.ssl_compression",
    "socket.ssl_key",
    "socket.ssl_password_file",
    "socket.ssl_reload",
});
static_assert(std::ranges::is_sorted(keys));

constexpr std::array prefixes = std::to_array<std::string_view>(
    {"cert.", "gcache.", "gcs.", "ist.", "repl.", "protonet.", "evs.", "pc.", "gcomm.", "allocator."});

}  // namespace

bool is_galera_key(std::string_view key) { return std::ranges::binary_search(keys, key); }

bool has_galera_prefix(std::string_view key) {
  return std::ranges::any_of(prefixes, [&](std::string_view prefix) { return key.starts_with(prefix); });
}

std::string_view nearest_of_all(std::string_view key) {
  const std::string small = base::options::lower(key);
  // A key that was broken off is near, however long its rest is.
  const auto distance = [&](std::string_view to) {
    return to.starts_with(small) ? std::size_t{1} : base::options::distance(small, to);
  };
  std::string_view best = nearest(small);
  for (const std::string_view one : keys)
    if (distance(one) < distance(best)) best = one;
  return best;
}

}  // namespace hauberk::options
