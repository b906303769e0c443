#include "tool/setup/reachable_host.hpp"

#include <algorithm>
#include <set>

#include "base/format.hpp"
#include "base/names.hpp"
#include "base/options.hpp"
#include "mesh/address.hpp"
#include "net/transport.hpp"

namespace hauberk::tool {
namespace {

std::string host_in(const std::string& address) {
  return base::options::parse_address(address).value_or(base::options::address()).host;
}

}  // namespace

result<std::string> reachable_host(const config::values& node) {
  const std::string own = host_in(node.address);
  const auto is_local = [](const std::string& peer) { return mesh::is_loopback(host_in(peer)); };
  if (std::ranges::all_of(node.peers, is_local) && mesh::is_loopback(own)) return own;
  if (!own.empty() && !mesh::is_loopback(base::is_ip_address(own) ? own : net::own_address_towards(own)))
    return own;
  std::set<std::string> sources;
  for (const std::string& peer : node.peers) sources.insert(net::own_address_towards(host_in(peer)));
  sources.erase("");
  if (!std::ranges::all_of(node.peers, is_local)) std::erase_if(sources, mesh::is_loopback);
  if (sources.size() == 1) return *sources.begin();
  return error(
      errc::bad_option,
      "Galera needs the address at which the other servers reach this one, and this machine " +
          (sources.empty() ? "finds no route to them" : "has several (" + base::join(sources, ", ") + ")") +
          ": name it with --address");
}

}  // namespace hauberk::tool
