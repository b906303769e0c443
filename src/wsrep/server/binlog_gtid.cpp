#include "wsrep/server/binlog_gtid.hpp"

#include <charconv>

namespace hauberk::wsrep {

std::string binlog_gtid::text() const {
  return std::to_string(origin.domain) + "-" + std::to_string(origin.server) + "-" + std::to_string(number);
}

std::optional<binlog_gtid> binlog_gtid::parse(std::string_view text) {
  const char* at = text.data();
  const char* const end = at + text.size();
  const auto read = [&](auto& into) {
    const auto got = std::from_chars(at, end, into);
    at = got.ptr;
    return got.ec == std::errc();
  };
  const auto dash = [&] { return at != end && *at++ == '-'; };
  binlog_gtid made;
  const bool is_whole =
      read(made.origin.domain) && dash() && read(made.origin.server) && dash() && read(made.number);
  return is_whole && at == end ? std::optional(made) : std::nullopt;
}

}  // namespace hauberk::wsrep
