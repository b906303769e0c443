// Which of this machine's addresses others may know it by, and whether it needs IPv6 for that.
#include <ifaddrs.h>
#include <net/if.h>
#include <netinet/in.h>

#include <algorithm>
#include <memory>
#include <optional>

#include "base/options.hpp"
#include "mesh/address.hpp"
#include "net/listener.hpp"
#include "net/sockets.hpp"

namespace hauberk::net {
namespace {

/// Of networks that are in use; nothing for other kinds, and for addresses that mean nothing elsewhere.
std::optional<asio::ip::address> address_of(const ifaddrs& one) {
  const bool is_used = (one.ifa_flags & IFF_RUNNING) != 0 && (one.ifa_flags & IFF_LOOPBACK) == 0;
  if (!is_used || one.ifa_addr == nullptr) return std::nullopt;
  if (one.ifa_addr->sa_family == AF_INET) {
    const auto* const at = reinterpret_cast<const sockaddr_in*>(one.ifa_addr);
    return asio::ip::make_address_v4(ntohl(at->sin_addr.s_addr));
  }
  if (one.ifa_addr->sa_family != AF_INET6) return std::nullopt;
  asio::ip::address_v6::bytes_type bytes;
  const auto* const at = reinterpret_cast<const sockaddr_in6*>(one.ifa_addr);
  std::copy_n(std::begin(at->sin6_addr.s6_addr), bytes.size(), bytes.begin());
  const asio::ip::address_v6 made(bytes);
  return made.is_link_local() ? std::nullopt : std::optional<asio::ip::address>(made);
}

std::vector<asio::ip::address> addresses_of_machine() {
  std::vector<asio::ip::address> found;
  ifaddrs* first = nullptr;
  if (::getifaddrs(&first) != 0) return found;
  const std::unique_ptr<ifaddrs, decltype(&::freeifaddrs)> all(first, &::freeifaddrs);
  for (const ifaddrs* one = first; one != nullptr; one = one->ifa_next)
    if (const auto at = address_of(*one)) found.push_back(*at);
  std::stable_partition(found.begin(), found.end(), [](const asio::ip::address& one) { return one.is_v4(); });
  return found;
}

}  // namespace

bool needs_ipv6(const std::vector<std::string>& addresses) {
  const auto own = addresses_of_machine();
  if (std::ranges::none_of(own, &asio::ip::address::is_v6)) return false;
  asio::io_context context;
  const auto has_only_ipv6 = [&](const std::string& address) {
    const auto found =
        address.starts_with(':') ? std::vector<tcp::endpoint>() : endpoints_of(context, address);
    const auto is_ipv6 = [](const tcp::endpoint& one) { return one.address().is_v6(); };
    return found && !found->empty() && std::ranges::all_of(*found, is_ipv6);
  };
  return own.front().is_v6() || std::ranges::any_of(addresses, has_only_ipv6);
}

std::string own_address_towards(const std::string& host) {
  asio::io_context context;
  const auto found = endpoints_of(context, base::options::join_address(host, 1));
  const auto own = found && !host.empty() ? source_towards(found->front().address()) : asio::ip::address();
  return own.is_unspecified() ? "" : own.to_string();
}

// No name is looked up for it: that could take long.
std::string own_host(const std::vector<std::string>& peers, std::uint16_t port) {
  asio::ip::address towards;
  for (const std::string& peer : peers) {
    const auto parts = mesh::split_address(peer);
    boost::system::error_code is_name;
    const auto there = parts ? asio::ip::make_address(parts->host, is_name) : asio::ip::address();
    if (is_name || there.is_unspecified()) continue;
    const auto here = source_towards(there);
    if (here == there && parts->port == port) return here.to_string();
    if (towards.is_unspecified()) towards = here;
  }
  if (!towards.is_unspecified()) return towards.to_string();
  const auto all = addresses_of_machine();
  return all.empty() ? "127.0.0.1" : all.front().to_string();
}

}  // namespace hauberk::net
