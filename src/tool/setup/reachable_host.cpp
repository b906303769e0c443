#include "tool/setup/reachable_host.hpp"

#include <netdb.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <memory>
#include <set>

#include "base/format.hpp"
#include "base/names.hpp"
#include "base/options.hpp"
#include "mesh/address.hpp"

namespace hauberk::tool {
namespace {

std::string host_in(const std::string& address) {
  return base::options::parse_address(address).value_or(base::options::address()).host;
}

/// The own address on the route to that host; empty if there is none. To connect a UDP socket sends nothing.
std::string source_towards(const std::string& host) {
  addrinfo wanted{}, *found = nullptr;
  wanted.ai_socktype = SOCK_DGRAM;
  if (::getaddrinfo(host.c_str(), "4567", &wanted, &found) != 0) return {};
  const std::unique_ptr<addrinfo, decltype(&::freeaddrinfo)> all(found, &::freeaddrinfo);
  const int file = ::socket(found->ai_family, SOCK_DGRAM | SOCK_CLOEXEC, 0);
  if (file < 0) return {};
  sockaddr_storage storage{};
  auto* const own = reinterpret_cast<sockaddr*>(&storage);
  socklen_t size = sizeof storage;
  std::array<char, NI_MAXHOST> text{};
  const bool is_known = ::connect(file, found->ai_addr, found->ai_addrlen) == 0 &&
                        ::getsockname(file, own, &size) == 0 &&
                        ::getnameinfo(own, size, text.data(), text.size(), nullptr, 0, NI_NUMERICHOST) == 0;
  ::close(file);
  return is_known ? text.data() : "";
}

}  // namespace

result<std::string> reachable_host(const config::values& node) {
  const std::string own = host_in(node.address);
  const auto is_local = [](const std::string& peer) { return mesh::is_loopback(host_in(peer)); };
  if (std::ranges::all_of(node.peers, is_local) && mesh::is_loopback(own)) return own;
  if (!own.empty() && !mesh::is_loopback(base::is_ip_address(own) ? own : source_towards(own))) return own;
  std::set<std::string> sources;
  for (const std::string& peer : node.peers) sources.insert(source_towards(host_in(peer)));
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
