#include "wsrep/options/parameters.hpp"

#include <charconv>
#include <chrono>
#include <initializer_list>
#include <map>
#include <string_view>

#include "hauberk/config.hpp"
#include "wsrep/options/live_options.hpp"

namespace hauberk::wsrep {
namespace {

using names = std::initializer_list<const char*>;

// What the library's table of options lacks: Galera's other keys, with Galera's types, so that statements
// written for it work. They can be set, as in wsrep_provider_options, and most do nothing.
constexpr names fixed_texts = {"base_dir"};
constexpr names texts = {"evs.debug_log_mask", "evs.evict",       "evs.info_log_mask", "evs.version",
                         "gcomm.thread_prio",  "gmcast.group",    "gmcast.peer_addr",  "ist.recv_addr",
                         "ist.recv_bind",      "pc.version",      "protonet.backend",  "protonet.version",
                         "repl.commit_order",  "repl.key_format", "repl.proto_max"};
constexpr names truths = {
    "cert.log_conflicts",    "debug",         "evs.use_aggregate", "gcache.recover", "gcs.fc_master_slave",
    "gcs.fc_single_primary", "gcs.stateless", "gcs.sync_donor",    "pc.checksum",    "pc.npvo"};
constexpr names wholes = {"evs.max_install_timeouts", "evs.user_send_window", "gcache.keep_pages_size",
                          "gcache.page_size",         "gcs.fc_debug",         "gcs.recv_q_hard_limit",
                          "gcs.vote_policy"};
constexpr names reals = {
    "evs.causal_keepalive_period", "evs.delayed_keep_period", "evs.inactive_check_period",
    "evs.install_timeout",         "evs.join_retrans_period", "evs.stats_report_period",
    "evs.view_forget_timeout",     "gcs.fc_factor",           "gcs.max_throttle",
    "gcs.recv_q_soft_limit",       "pc.announce_timeout",     "pc.linger",
    "repl.causal_read_timeout"};

int flags_of(const option_info& option) {
  const int fixed = option.is_dynamic ? 0 : abi::is_fixed;
  switch (option.type) {
    case option_type::boolean:
      return fixed | abi::is_truth;
    case option_type::integer:
      return fixed | abi::is_whole;
    case option_type::duration:  // in seconds
      return fixed | abi::is_real;
    case option_type::text:
      break;
  }
  return fixed;
}

/// The `abi::parameter_flag`s of each key. A server may keep pointers to the keys.
const std::map<std::string, int>& all_parameters() {
  static const auto all = [] {
    std::map<std::string, int> flags_by_key;
    for (const option_info& option : config::known_options())
      flags_by_key.emplace(option.key, flags_of(option));
    const auto add = [&](names keys, int flags) {
      for (const char* key : keys) flags_by_key.emplace(key, flags);
    };
    add(texts, 0);
    add(fixed_texts, abi::is_fixed);
    add(truths, abi::is_truth);
    add(wholes, abi::is_whole);
    add(reals, abi::is_real);
    return flags_by_key;
  }();
  return all;
}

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

abi::status tell_parameters(const std::function<std::string(const std::string& key)>& value_of,
                            abi::parameter_call call, void* context) {
  for (const auto& [key, flags] : all_parameters()) {
    const std::string value = value_of(key);
    abi::parameter one{};
    one.name = key.c_str();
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
