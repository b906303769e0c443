#include "tool/doctor/own_address.hpp"

#include <netdb.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <vector>

#include "base/options.hpp"
#include "tool/client/caller.hpp"

namespace hauberk::tool {
namespace {

/// The bytes of a `sockaddr`.
using place = std::string;

/// IP addresses without a port; none for a name that is not known.
std::vector<place> places_of(const std::string& host) {
  const auto found = resolve(host, 0);
  if (!found) return {};
  std::vector<place> made;
  for (const addrinfo* one = found->get(); one != nullptr; one = one->ai_next)
    made.emplace_back(reinterpret_cast<const char*>(one->ai_addr), one->ai_addrlen);
  return made;
}

/// An address of this machine: a socket can have it, at any free port.
bool is_here(const place& where) {
  const auto* const address = reinterpret_cast<const sockaddr*>(where.data());
  const int file = ::socket(address->sa_family, SOCK_STREAM | SOCK_CLOEXEC, 0);
  if (file < 0) return false;
  const bool is_bound = ::bind(file, address, static_cast<socklen_t>(where.size())) == 0;
  ::close(file);
  return is_bound;
}

}  // namespace

bool is_own_address(const config::values& node, const std::string& peer) {
  return peer == node.address || listens_at(node, peer);
}

std::vector<std::string> endpoints_of(const std::string& address) {
  const auto parts = base::options::parse_address(address);
  if (!parts) return {};
  std::vector<std::string> keys;
  for (const place& where : places_of(parts->host))
    keys.push_back(where + std::to_string(parts->port.value_or(usual_port)));
  return keys;
}

bool listens_at(const config::values& node, const std::string& peer) {
  const auto wanted = base::options::parse_address(peer);
  if (!wanted) return false;
  const std::vector<place> all = places_of(wanted->host);
  const auto is_listened_at = [&](const place& where) {
    return std::ranges::any_of(node.listen, [&](const std::string& each) {
      const auto own = base::options::parse_address(each);
      if (!own || own->port.value_or(usual_port) != wanted->port.value_or(usual_port)) return false;
      if (own->host.empty() || own->host == "0.0.0.0" || own->host == "::") return is_here(where);
      return std::ranges::count(places_of(own->host), where) != 0;
    });
  };
  return !all.empty() && std::ranges::all_of(all, is_listened_at);
}

}  // namespace hauberk::tool
