#include "net/allow_list.hpp"

#include <algorithm>
#include <boost/asio/ip/address.hpp>
#include <optional>

#include "base/options.hpp"

namespace hauberk::net {
namespace {

namespace ip = boost::asio::ip;

struct parsed {
  std::array<std::uint8_t, 16> bytes{};
  unsigned bits_max = 128;  ///< that can be written behind it
};

std::optional<parsed> address_of(std::string_view text) {
  boost::system::error_code problem;
  const ip::address read = ip::make_address(text, problem);
  if (problem) return std::nullopt;
  if (read.is_v6()) return parsed{read.to_v6().to_bytes(), 128};
  return parsed{ip::make_address_v6(ip::v4_mapped, read.to_v4()).to_bytes(), 32};
}

}  // namespace

result<allow_list> allow_list::read(const std::vector<std::string>& entries) {
  allow_list made;
  made.entries_ = entries;
  for (const std::string& entry : entries) {
    const std::size_t slash = entry.find('/');
    const auto address = address_of(std::string_view(entry).substr(0, slash));
    if (!address) {
      if (slash != std::string::npos && entry.find("://") == std::string::npos)
        return error(errc::bad_option,
                     "'" + entry + "' is not a network: expected an address before the slash");
      made.names_.push_back(entry);
      continue;
    }
    const auto bits =
        slash == std::string::npos ? address->bits_max : base::options::parse_number(entry.substr(slash + 1));
    if (!bits || *bits > address->bits_max)
      return error(errc::bad_option, "'" + entry + "' is not a network: expected 0 to " +
                                         std::to_string(address->bits_max) + " after the slash");
    made.networks_.push_back({address->bytes, static_cast<unsigned>(*bits) + (128 - address->bits_max)});
  }
  return made;
}

bool allow_list::has(std::string_view host) const {
  const auto address = address_of(host.substr(0, host.find('%')));
  if (!address) return false;
  return std::ranges::any_of(networks_, [&](const network& one) {
    for (unsigned i = 0; i < one.bits; i += 8) {
      const unsigned rest = one.bits - i;
      const unsigned mask = rest >= 8 ? 0xffU : 0xffU << (8 - rest) & 0xffU;
      if (((one.bytes[i / 8] ^ address->bytes[i / 8]) & mask) != 0) return false;
    }
    return true;
  });
}

bool allow_list::may_allow(std::string_view host) const { return empty() || !names_.empty() || has(host); }

bool allow_list::allows(std::string_view host, const std::vector<std::string>& names) const {
  if (empty() || has(host)) return true;
  return std::ranges::any_of(
      names, [&](const std::string& name) { return std::ranges::find(names_, name) != names_.end(); });
}

}  // namespace hauberk::net
