#include "wsrep/core/copy_request.hpp"

#include <algorithm>
#include <charconv>

namespace hauberk::wsrep {

std::string method_of(const std::string& request) { return request.substr(0, request.find('\0')); }

bool is_stock_method(const std::string& method) {
  return method == "rsync" || method == "rsync_wan" || method == "mariabackup" || method == "mysqldump";
}

bool is_of_mariabackup(const std::string& request) {
  return method_of(request) != "mysqldump" &&
         (request.starts_with("mariabackup") || request.find("/xtrabackup_sst") != request.npos);
}

std::optional<script_address> script_address::find(const std::string& request) {
  const std::size_t begin = request.find('\0');
  if (begin == request.npos) return std::nullopt;
  std::string text = request.substr(begin + 1);
  text.resize(std::min(text.find('\0'), text.size()));
  script_address address;
  if (const std::size_t at = text.rfind('@'); at != text.npos) {  // as the server cuts it
    address.before = text.substr(0, at + 1);
    text.erase(0, at + 1);
  }
  if (const std::size_t slash = text.find('/'); slash != text.npos) {
    address.rest = text.substr(slash);
    text.resize(slash);
  }
  const std::size_t colon = text.rfind(':');
  if (colon == text.npos || colon == 0) return std::nullopt;
  const auto read = std::from_chars(text.data() + colon + 1, text.data() + text.size(), address.port);
  if (read.ec != std::errc() || read.ptr != text.data() + text.size() || address.port == 0)
    return std::nullopt;
  address.host = text.substr(0, colon);
  if (address.host.size() > 2 && address.host.front() == '[' && address.host.back() == ']')
    address.host = address.host.substr(1, address.host.size() - 2);
  else if (address.host.find(':') != text.npos)  // several ports, or IPv6 without any
    return std::nullopt;
  return address;
}

bool script_address::is_loopback() const {
  return host == "localhost" || host == "::1" || host.starts_with("127.");
}

// The script demands the name `localhost` of an address of its own machine. A name with a colon it cannot be
// told.
void script_address::name_certificate(const std::string& donor_address) {
  const bool is_donors = donor_address == host || donor_address.starts_with(host + ":");
  if (before.empty() && !is_loopback() && !is_donors && host.find(':') == std::string::npos)
    before = host + ":@";
}

std::string on_loopback(const std::string& receive_address) {
  const auto address = script_address::find('\0' + receive_address);
  if (!address) return "127.0.0.1";  // with the script's own port
  return address->is_loopback() ? receive_address : "127.0.0.1:" + std::to_string(address->port);
}

std::string with_port(const std::string& request, const script_address& old, std::uint16_t port,
                      bool is_for_ip6) {
  const char* const host = is_for_ip6 ? "[::ffff:127.0.0.1]:" : "127.0.0.1:";
  return method_of(request) + '\0' + old.before + host + std::to_string(port) + old.rest + '\0';
}

}  // namespace hauberk::wsrep
