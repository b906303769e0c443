#include "api/options/server_profile.hpp"

#include <algorithm>
#include <array>

#include "api/options/option_table.hpp"
#include "base/names.hpp"

namespace hauberk::options {
namespace {

namespace grammar = base::options;

/// What replaces a value that is too low or too high. Empty: such a value stays refused.
struct bounds {
  std::string_view key, low, high;
};
constexpr std::array size_bounds = {
    bounds{"evs.auto_evict", "", "1000"},
    bounds{"gcache.size", "256K", ""},
    bounds{"gcs.fc_limit", "1", ""},
    bounds{"gcs.max_packet_size", "1K", "4M"},
    bounds{"repl.max_ws_size", "", "2147483647"},
    bounds{"socket.recv_buf_size", "", "1G"},
    bounds{"socket.send_buf_size", "", "1G"},
};
constexpr std::array time_bounds = {
    bounds{"evs.inactive_timeout", "", "PT1H"},
    bounds{"evs.keepalive_period", "", "PT20M"},  // a third of the longest suspect timeout
    bounds{"evs.suspect_timeout", "", "PT1H"},
    bounds{"gmcast.peer_timeout", "PT1S", "PT1H"},
    bounds{"gmcast.time_wait", "PT0.1S", "PT1H"},
    bounds{"pc.wait_prim_timeout", "PT30S", "PT24H"},
};

/// Galera also counts in months and years.
std::optional<base::duration> galera_duration(std::string_view text) {
  if (const auto read = grammar::parse_duration(text)) return read;
  const std::size_t unit = text.find_first_not_of("0123456789", 1);
  const bool is_long = text.starts_with('P') && unit != text.npos && unit > 1 && text[1] != '0' &&
                       (text[unit] == 'Y' || text[unit] == 'M');
  return is_long ? std::optional(base::duration::max()) : std::nullopt;
}

template <typename Table, typename Read>
std::optional<std::string> bound_of(const Table& table, Read read, std::string_view key,
                                    std::string_view text) {
  const auto limits = std::ranges::find(table, key, &bounds::key);
  const auto value = read(text);
  if (limits == table.end() || !value) return std::nullopt;
  if (!limits->low.empty() && value < read(limits->low)) return std::string(limits->low);
  if (!limits->high.empty() && value > read(limits->high)) return std::string(limits->high);
  return std::nullopt;
}

std::optional<std::string> galera_boolean(const std::string& text) {
  const std::string word = grammar::lower(text);
  if (word == "y" || word == "yep" || word == "sure") return "yes";
  if (word == "n" || word == "nah" || word == "nope") return "no";
  return std::nullopt;
}

bool is_loopback(const std::string& text) {
  const auto address = grammar::parse_address(text == "::1" ? "[::1]" : text);
  if (!address) return false;
  const std::string& host = address->host;
  return host == "localhost" || host == "::1" || (host.starts_with("127.") && base::is_ip_address(host));
}

}  // namespace

bool has_server_profile(const std::vector<grammar::assignment>& all) {
  bool is_server = false;
  const auto look = [&](const grammar::assignment& one) {
    if (one.key == profile_key) is_server = grammar::lower(one.value) == server_profile;
  };
  for (const auto& one : all) {
    look(one);
    if (one.key != grammar::provider_options) continue;
    if (const auto nested = grammar::parse_provider_options(one)) std::ranges::for_each(*nested, look);
  }
  return is_server;
}

std::optional<std::string> nearest_allowed(std::string_view key, const std::string& value) {
  const row* const option = find(key);
  draft unused;
  if (option == nullptr || option->apply(unused, value).what != verdict::kind::not_allowed)
    return std::nullopt;
  if (option->allowed.starts_with("yes")) return galera_boolean(value);
  if (auto size = bound_of(size_bounds, grammar::parse_size, option->key, value)) return size;
  return bound_of(time_bounds, galera_duration, option->key, value);
}

std::string replacement_note(std::string_view key, std::string_view value, std::string_view used) {
  return "option " + std::string(key) + "=" + std::string(value) + ": " + std::string(used) +
         " is used, the nearest value that is allowed here";
}

// Without wsrep_node_address a server announces its bind-address, which Debian sets to 127.0.0.1. So that
// address alone says nothing about where the other servers are.
bool is_on_one_machine(const std::string& own_address, const std::vector<std::string>& peers) {
  if (peers.empty() && own_address == "127.0.0.1") return false;
  return is_loopback(own_address) && std::ranges::all_of(peers, is_loopback);
}

}  // namespace hauberk::options
