// A GTID of MariaDB's binary log.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace hauberk::wsrep {

/// The part of a GTID that all transactions of a cluster have in common.
struct gtid_origin {
  std::uint32_t domain = 0;
  std::uint32_t server = 0;  ///< 0: not known
  bool operator==(const gtid_origin&) const = default;
};

/// Laid out as the server's.
struct binlog_gtid {
  gtid_origin origin;
  std::uint64_t number = 0;

  /// `100-1-57`
  [[nodiscard]] std::string text() const;
  static std::optional<binlog_gtid> parse(std::string_view text);
};

}  // namespace hauberk::wsrep
