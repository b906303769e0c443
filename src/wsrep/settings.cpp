#include "wsrep/settings.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

#include "hauberk/config.hpp"
#include "wsrep/live_options.hpp"

namespace hauberk::wsrep {

std::string option_line(std::string_view key, std::string_view value) {
  if (value.empty()) return {};
  std::string made = std::string(key) + "=\"";
  for (const char one : value) {
    if (one == '"' || one == '\\') made += '\\';
    made += one;
  }
  return made + "\"\n";
}

namespace {

/// Galera takes any `gcache.size`: one that is below the least here becomes that.
std::string with_least_history(std::string options) {
  constexpr std::string_view key = "gcache.size", least = "256K";
  std::size_t at = 0;  // behind the options that were looked at: a key may stand twice
  for (const auto& [name, value] : split_options(options)) {
    at = options.find('=', options.find(name, at));
    if (at == options.npos) break;
    std::uint64_t size = 0;
    const auto read = std::from_chars(value.data(), value.data() + value.size(), size);
    const std::string_view unit =
        std::string_view(value).substr(static_cast<std::size_t>(read.ptr - value.data()));
    const bool is_less = (unit.empty() && size < 262'144) || ((unit == "K" || unit == "k") && size < 256);
    if (name != key || read.ec != std::errc() || !is_less) continue;
    if (const std::size_t begin = options.find(value, at); begin != options.npos)
      options.replace(begin, value.size(), least);
  }
  return options;
}

}  // namespace

std::string settings_text(const server& from, const cluster_address& to) {
  // As long as a service may take to start: the others may have to come back first, or give copies to others.
  std::string made = option_line("pc.wait_prim_timeout", "PT900S");
  made += option_line("node.state_dir", from.folder);
  made += option_line("node.state_file", "hauberk.gvwstate.dat");  // copying scripts leave it where it is
  made += option_line("gcs.fc_policy", "demote");                  // a slow server delays nobody
  made += option_line("gcs.batch_delay", "PT0.005S");
  // A hiccup removes nobody. With other timeouts the library's default follows these.
  if (from.options.find("evs.suspect_timeout") == std::string::npos &&
      from.options.find("evs.keepalive_period") == std::string::npos)
    made += option_line("evs.inactive_timeout", "PT7.5S");
  if (from.options.find("socket.ssl") == std::string::npos &&
      to.address.find("socket.ssl_cert") == std::string::npos)
    made += option_line("socket.ssl", "no");
  made += option_line("socket.ssl_identity", "ca");  // also for a change to TLS while it runs
  made += option_line("wsrep_cluster_name", to.group);
  made += option_line("wsrep_node_name", from.card.name);
  made += option_line("wsrep_node_address", from.address);
  made += option_line("wsrep_cluster_address", to.address);
  made += option_line("wsrep_provider_options", with_least_history(from.options));
  made += option_line("gcache.name", "hauberk.galera.cache");  // copying scripts leave it where it is
  if (to.founds) made += option_line("pc.bootstrap", "yes");
  return made;
}

std::vector<std::string> split_names(std::string_view text) {
  std::vector<std::string> all;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find(','), text.size());
    std::string_view one = text.substr(0, end);
    while (!one.empty() && one.front() == ' ') one.remove_prefix(1);
    while (!one.empty() && one.back() == ' ') one.remove_suffix(1);
    if (!one.empty()) all.emplace_back(one);
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return all;
}

}  // namespace hauberk::wsrep
