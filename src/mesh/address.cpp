#include "mesh/address.hpp"

#include <algorithm>

#include "base/limits.hpp"
#include "base/options.hpp"

namespace hauberk::mesh {

std::optional<host_port> split_address(std::string_view text) {
  if (text.size() > base::limits::address_bytes_max) return std::nullopt;
  const auto colon = text.rfind(':');
  if (colon == std::string_view::npos) return std::nullopt;
  std::string_view host = text.substr(0, colon);
  const std::string_view port = text.substr(colon + 1);
  if (!host.empty() && host.front() == '[') {
    if (host.size() < 2 || host.back() != ']') return std::nullopt;
    host = host.substr(1, host.size() - 2);
  } else if (host.find(':') != std::string_view::npos) {
    return std::nullopt;  // a bare IPv6 address: its last group is no port
  }
  const bool printable = std::ranges::all_of(host, [](char c) { return c > ' ' && c < '\x7f' && c != ']'; });
  if (!printable) return std::nullopt;
  const auto number = base::options::parse_number(port);
  if (!number || *number > 65535) return std::nullopt;
  return host_port{std::string(host), static_cast<std::uint16_t>(*number)};
}

bool is_wildcard(std::string_view host) {
  return host.empty() || host == "*" || host == "0.0.0.0" || host == "::";
}

bool is_loopback(std::string_view host) {
  const bool is_number = host.find_first_not_of("0123456789.") == std::string_view::npos;
  return host == "localhost" || host == "::1" || (is_number && host.starts_with("127."));
}

std::string at_host(std::string_view address, std::string_view host) {
  const auto parts = split_address(address);
  if (!parts || parts->port == 0 || is_wildcard(host)) return {};
  std::string whole = base::options::join_address(host, parts->port);
  if (!split_address(whole)) return {};  // the socket's host made it too long or odd
  return whole;
}

std::string reachable_address(std::string_view told, std::string_view remote) {
  const auto parts = split_address(told);
  if (!parts) return {};
  const bool is_elsewhere = !remote.empty() && !is_loopback(remote);
  const bool is_local = is_loopback(parts->host) || parts->host.starts_with("fe80:");
  return at_host(told, is_wildcard(parts->host) || (is_local && is_elsewhere) ? remote : parts->host);
}

}  // namespace hauberk::mesh
