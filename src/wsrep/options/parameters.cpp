#include "wsrep/options/parameters.hpp"

#include <charconv>
#include <chrono>
#include <initializer_list>
#include <string_view>

#include "wsrep/options/live_options.hpp"

namespace hauberk::wsrep {
namespace {

using names = std::initializer_list<const char*>;

// The types are Galera's where our values fit them, so that statements written for it work. Durations are
// seconds there. What only Galera has can be set, as in wsrep_provider_options, and does nothing.
constexpr names fixed_texts = {"allocator.disk_pages_encryption",
                               "base_dir",
                               "base_host",
                               "gcache.dir",
                               "gcache.encryption",
                               "gcache.freeze_purge_at_seqno",
                               "gcache.name",
                               "gcache.spool_size",
                               "gmcast.listen_addr",
                               "gmcast.mcast_addr",
                               "gmcast.version",
                               "group.name",
                               "node.address",
                               "node.name",
                               "node.profile",
                               "node.state_dir",
                               "node.state_file",
                               "socket.recv_buf_size",
                               "socket.send_buf_size",
                               "socket.ssl_password_file"};
constexpr names texts = {"evs.debug_log_mask",
                         "evs.evict",
                         "evs.info_log_mask",
                         "evs.version",
                         "gcomm.thread_prio",
                         "gcs.fc_policy",
                         "gmcast.allowed",
                         "gmcast.group",
                         "gmcast.peer_addr",
                         "gmcast.peers",
                         "ist.recv_addr",
                         "ist.recv_bind",
                         "pc.version",
                         "protonet.backend",
                         "protonet.version",
                         "repl.commit_order",
                         "repl.key_format",
                         "repl.proto_max",
                         "socket.ssl_ca",
                         "socket.ssl_cert",
                         "socket.ssl_cipher",
                         "socket.ssl_compression",
                         "socket.ssl_crl",
                         "socket.ssl_groups",
                         "socket.ssl_identity",
                         "socket.ssl_key",
                         "socket.ssl_max_version",
                         "socket.ssl_min_version",
                         "socket.ssl_profile",
                         "socket.ssl_rekey",
                         "socket.ssl_sigalgs"};
constexpr names fixed_truths = {"pc.arbitrator", "pc.ignore_quorum", "pc.recovery", "pc.wait_prim",
                                "socket.dynamic"};
constexpr names truths = {
    "cert.log_conflicts",  "cert.optimistic_pa",    "debug",         "evs.use_aggregate", "gcache.recover",
    "gcs.fc_master_slave", "gcs.fc_single_primary", "gcs.stateless", "gcs.sync_donor",    "pc.bootstrap",
    "pc.checksum",         "pc.ignore_sb",          "pc.npvo",       "socket.ssl",        "socket.ssl_reload",
    "socket.ssl_watch"};
constexpr names fixed_wholes = {"base_port",        "gcache.mem_size",       "gcache.size",
                                "gmcast.mcast_ttl", "gmcast.segment",        "io.threads",
                                "socket.checksum",  "socket.compression_min"};
constexpr names wholes = {"evs.auto_evict",         "evs.max_install_timeouts",
                          "evs.send_window",        "evs.user_send_window",
                          "gcache.keep_pages_size", "gcache.page_size",
                          "gcs.fc_debug",           "gcs.fc_limit",
                          "gcs.max_packet_size",    "gcs.recv_q_hard_limit",
                          "gcs.vote_policy",        "gmcast.isolate",
                          "handshake.pending_max",  "pc.weight",
                          "repl.max_ws_size"};
constexpr names fixed_reals = {"evs.delay_margin", "pc.wait_prim_timeout"};
constexpr names reals = {
    "evs.causal_keepalive_period", "evs.delayed_keep_period", "evs.inactive_check_period",
    "evs.inactive_timeout",        "evs.install_timeout",     "evs.join_retrans_period",
    "evs.keepalive_period",        "evs.stats_report_period", "evs.suspect_timeout",
    "evs.view_forget_timeout",     "gcs.fc_factor",           "gcs.max_throttle",
    "gcs.recv_q_soft_limit",       "gmcast.peer_timeout",     "gmcast.time_wait",
    "handshake.timeout",           "pc.announce_timeout",     "pc.linger",
    "repl.causal_read_timeout",    "gcs.batch_delay"};

/// 0 where it is none.
std::int64_t whole_of(std::string_view text) {
  std::int64_t number = 0;
  const auto read = std::from_chars(text.data(), text.data() + text.size(), number);
  const std::string_view unit = text.substr(static_cast<std::size_t>(read.ptr - text.data()));
  constexpr std::string_view units = "KMGT";
  const std::size_t which = unit.size() == 1 ? units.find(unit.front()) : units.npos;
  return which == units.npos ? number : number << (10 * (which + 1));
}

}  // namespace

const std::vector<parameter_row>& parameter_rows() {
  static const std::vector<parameter_row> all = [] {
    std::vector<parameter_row> made;
    const auto add = [&](names keys, int flags) {
      for (const char* key : keys) made.push_back({key, flags});
    };
    add(texts, 0);
    add(fixed_texts, abi::is_fixed);
    add(truths, abi::is_truth);
    add(fixed_truths, abi::is_truth | abi::is_fixed);
    add(wholes, abi::is_whole);
    add(fixed_wholes, abi::is_whole | abi::is_fixed);
    add(reals, abi::is_real);
    add(fixed_reals, abi::is_real | abi::is_fixed);
    return made;
  }();
  return all;
}

abi::status tell_parameters(const std::function<std::string(const std::string& key)>& value_of,
                            abi::parameter_call call, void* context) {
  for (const auto& [key, flags] : parameter_rows()) {
    const std::string value = value_of(key);
    abi::parameter one{};
    one.name = key;
    one.flags = flags;
    if ((flags & abi::is_truth) != 0)
      one.truth = is_true(value);
    else if ((flags & abi::is_whole) != 0)
      one.whole = whole_of(value);
    else if ((flags & abi::is_real) != 0)
      one.real = std::chrono::duration<double>(duration_of(value).value_or(std::chrono::seconds(0))).count();
    else
      one.text = value.c_str();
    if (call(&one, context) != abi::ok) return abi::fatal;
  }
  return abi::ok;
}

}  // namespace hauberk::wsrep
