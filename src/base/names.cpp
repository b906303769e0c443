#include "base/names.hpp"

#include <arpa/inet.h>

#include <algorithm>
#include <string>

namespace hauberk::base {
namespace {

constexpr std::string_view digits = "0123456789";

/// Numbers between dots, or what people put in their place: 10.0.0.300, 10.0.0.*, 10.0.0.1-9, 192.168.%.
bool looks_like_ipv4(std::string_view text) {
  return std::ranges::count(text, '.') >= 2 && digits.find(text.front()) != digits.npos &&
         text.find_first_not_of("0123456789.*%xX-") == text.npos;
}

}  // namespace

bool is_ip_address(std::string_view text) {
  in6_addr room{};
  return text.find('\0') == text.npos &&
         ::inet_pton(text.find(':') == text.npos ? AF_INET : AF_INET6, std::string(text).c_str(), &room) == 1;
}

std::string_view flaw_of_name(std::string_view name) {
  if (name.empty()) return "is empty";
  if (name.find_first_of(" \t") != name.npos) return "has a space in it: names are separated by commas";
  if (name.find("://") != name.npos) {
    const bool is_ours = name.starts_with("ssl:") || name.starts_with("tcp:") || name.starts_with("gcomm:");
    return is_ours ? "begins with a scheme: write the name alone" : "";
  }
  if (is_ip_address(name)) return "";
  if (looks_like_ipv4(name)) return "is no IP address";
  if (name == "*" || name == "%") return "is nobody's name";
  const auto colons = std::ranges::count(name, ':');
  if (colons == 0) return "";
  if (colons == 1 || name.starts_with('[')) return "has a port or brackets: write the name alone";
  return "is no IP address";
}

}  // namespace hauberk::base
