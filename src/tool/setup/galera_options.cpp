// Galera does not start with a key that it does not know. So one of ours stays only if a list here names it.
#include "tool/setup/galera_options.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <map>
#include <optional>
#include <string_view>

#include "api/options/galera_keys.hpp"
#include "api/options/option_table.hpp"
#include "base/format.hpp"

namespace hauberk::tool {
namespace {

namespace grammar = base::options;

// The same meaning. Galera knows fewer ways to write sizes, durations and booleans.
constexpr std::array same_texts = std::to_array<std::string_view>(
    {"base_port", "gcache.dir", "gmcast.segment", "pc.weight", "socket.checksum", "socket.ssl_ca",
     "socket.ssl_cert", "socket.ssl_key", "socket.ssl_password_file"});
constexpr std::array same_sizes =
    std::to_array<std::string_view>({"gcache.size", "gcs.max_packet_size", "repl.max_ws_size",
                                     "socket.recv_buf_size", "socket.send_buf_size"});
constexpr std::array same_durations = std::to_array<std::string_view>(
    {"evs.delay_margin", "gmcast.peer_timeout", "gmcast.time_wait", "pc.wait_prim_timeout"});
constexpr std::array same_booleans =
    std::to_array<std::string_view>({"cert.optimistic_pa", "pc.ignore_sb", "pc.recovery", "pc.wait_prim"});

/// With Galera's defaults. Shorter ones would make it drop servers that are only busy.
constexpr auto galera_timeouts = std::to_array<std::pair<std::string_view, std::chrono::seconds>>(
    {{"evs.keepalive_period", std::chrono::seconds(1)},
     {"evs.suspect_timeout", std::chrono::seconds(5)},
     {"evs.inactive_timeout", std::chrono::seconds(15)}});

/// These go into other lines, or into none without any loss.
constexpr std::array placed_elsewhere = std::to_array<std::string_view>(
    {"base_host", "gmcast.listen_addr", "gmcast.peers", "group.name", "node.address", "node.name",
     "node.profile", "pc.arbitrator", "socket.ssl", "socket.ssl_reload"});

/// We accept them, since other builds of Galera have them. That of MariaDB does not.
constexpr std::array of_other_builds = std::to_array<std::string_view>(
    {"allocator.encryption_cache_page_size", "allocator.encryption_cache_size", "evs.consensus_timeout",
     "gcache.debug", "gcache.encryption_cache_page_size", "gcache.encryption_cache_size",
     "gcache.keep_pages_count", "gcache.keep_plaintext_size", "gcs.check_appl_proto",
     "gcs.fc_auto_evict_threshold", "gcs.fc_auto_evict_window", "pc.wait_restored_prim_timeout"});

constexpr auto consequences = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"evs.auto_evict", "Galera would count late packets instead of crashes."},
    {"evs.send_window", "Galera counts packets, not bytes. Its default applies."},
    {"gcache.encryption_key_file", "galera.cache has the newest transactions in clear."},
    {"gcache.mem_size", "Galera would keep that much beside its file."},
    {"gcache.name", "Galera would overwrite Hauberk's history file."},
    {"gcs.fc_limit", "Galera counts transactions, not bytes. Its default applies."},
    {"gcs.fc_policy", "All servers wait for a slow one."},
    {"gmcast.allowed", "Any address may connect. Use a firewall, or wsrep_allowlist."},
    {"node.health_addr", "Nothing answers there. Give the load balancer another check first."},
    {"node.state_dir", "As base_dir it would make Galera look for grastate.dat there."},
    {"pc.bootstrap", "Begin the cluster with galera_new_cluster."},
    {"pc.bootstrap_expect", "Begin the cluster with galera_new_cluster."},
    {"pc.durable",
     "Each server syncs its commits instead. After a crash of all, every server has to come back."},
    {"socket.dynamic", "Galera would accept links without TLS."},
    {"socket.ssl_cipher", "Galera takes only the names of TLS 1.2."},
    {"socket.ssl_compression", "Galera does not compress."},
    {"socket.ssl_crl", "Galera accepts revoked certificates."},
    {"socket.ssl_identity", "Any certificate of the CA can join, under any name."},
});

bool is_in(std::span<const std::string_view> keys, std::string_view key) {
  return std::ranges::find(keys, key) != keys.end();
}

bool is_timeout(std::string_view key) {
  return std::ranges::any_of(galera_timeouts, [&](const auto& one) { return one.first == key; });
}

std::string consequence_of(std::string_view key) {
  for (const auto& [known, words] : consequences)
    if (known == key) return std::string(words);
  return "Galera lacks it, or means something else by it.";
}

std::string ciphers_of_tls_1_2(std::string list) {
  std::ranges::replace(list, ':', ',');
  std::ranges::replace(list, ' ', ',');
  std::vector<std::string> names = grammar::split_list(list);
  std::erase_if(names, [](const std::string& one) { return grammar::lower(one).starts_with("tls_"); });
  return base::join(names, ":");
}

/// Nothing: it is lost. Empty: Galera's default says the same.
std::optional<std::string> value_for_galera(const std::string& key, const std::string& written,
                                            const config& read) {
  if (options::find(key) == nullptr) {
    if (!options::is_galera_key(key) || is_in(of_other_builds, key)) return std::nullopt;
    const auto span = key == "repl.causal_read_timeout" ? grammar::parse_duration(written) : std::nullopt;
    return span ? grammar::text_of(*span) : written;
  }
  const std::string value = *read.get(key);
  if (value.empty() && written.empty()) return value;
  if (is_in(same_texts, key)) return value;
  if (is_in(same_booleans, key)) return grammar::parse_boolean(value) == true ? "true" : "false";
  if (const auto span = grammar::parse_duration(value); span && is_in(same_durations, key))
    return grammar::text_of(*span);
  if (is_in(same_sizes, key)) {
    const auto bytes = grammar::parse_size(value);
    return bytes ? std::to_string(*bytes) : "";
  }
  constexpr std::uint64_t packets_max = 65535;
  const auto count = grammar::parse_number(written);
  if (count && (key == "gcs.fc_limit" || (key == "evs.send_window" && *count <= packets_max))) return written;
  if (key == "gcache.name" && written != value) return written;
  if (key == "socket.ssl_cipher" && !ciphers_of_tls_1_2(written).empty()) return ciphers_of_tls_1_2(written);
  return std::nullopt;
}

/// Galera listens at one address, and by default at all those of IPv4.
void add_listening(const config& read, bool is_ipv6, galera_options& to) {
  const std::vector<std::string>& all = read.inside().listen;
  const grammar::address first = grammar::parse_address(all.front()).value_or(grammar::address());
  const bool is_any = read.inside().has_default_listener || all.size() > 1 || first.host.empty() ||
                      first.host == "*" || first.host == "::";
  if (all.size() > 1)
    to.lost.emplace_back("gmcast.listen_addr", "Galera takes one, so it listens at all addresses.");
  const std::string any = is_ipv6 ? "::" : "0.0.0.0";
  to.kept.emplace_back("gmcast.listen_addr",
                       "tcp://" + grammar::join_address(is_any ? any : first.host, first.port.value_or(0)));
}

}  // namespace

std::string galera_options::line() const {
  return base::join(kept, ";", [](const auto& one) {
    std::string made = one.first + "=";
    for (const char each : one.second) {
      if (each == ';' || each == '=') made += '\\';
      made += each;
    }
    return made;
  });
}

result<galera_options> options_for_galera(const std::vector<grammar::assignment>& given, const config& read,
                                          bool is_ipv6) {
  const config::values& node = read.inside();
  if (node.encrypted && grammar::lower(node.security.key_file).starts_with("pkcs11:"))
    return error(
        errc::bad_option,
        "Galera cannot use a key in a token: give this member a key in a file first (socket.ssl_key)");
  std::map<std::string, std::string> last;
  for (const grammar::assignment& one : given) {
    const options::row* const row = options::find(one.key);
    last[row != nullptr ? std::string(row->key) : one.key] = one.value;
  }
  galera_options made;
  made.kept.emplace_back("socket.ssl", node.encrypted ? "yes" : "no");
  add_listening(read, is_ipv6, made);
  for (const auto& [key, written] : last) {
    if (is_in(placed_elsewhere, key) || is_timeout(key) || key.starts_with("wsrep_")) continue;
    const auto value = value_for_galera(key, written, read);
    if (!value) made.lost.emplace_back(key, consequence_of(key));
    if (value && !value->empty()) made.kept.emplace_back(key, *value);
  }
  // All or none, since they depend on each other.
  if (std::ranges::none_of(last, [](const auto& one) { return is_timeout(one.first); })) return made;
  for (const auto& [key, least] : galera_timeouts) {
    const base::duration ours = grammar::parse_duration(*read.get(key)).value_or(least);
    made.kept.emplace_back(key, grammar::text_of(std::max<base::duration>(ours, least)));
    if (ours < least && last.contains(std::string(key)))
      made.lost.emplace_back(key, "It is raised to Galera's default.");
  }
  return made;
}

}  // namespace hauberk::tool
