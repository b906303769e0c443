// Turns the messages of MariaDB servers into a binary log that `mariadb-binlog` can show.
#pragma once

#include <cstddef>
#include <cstdint>
#include <ostream>
#include <span>
#include <string>

#include "hauberk/types.hpp"

namespace hauberk::tool {

class binlog_writer {
 public:
  explicit binlog_writer(std::ostream& to);

  /// Each becomes a transaction whose Xid is its position. A message without events is passed over. One that
  /// is not `is_committed` has a comment that says so, and ends with ROLLBACK.
  void add(position_t at, std::span<const std::byte> payload, bool is_committed);

 private:
  void put_event(std::uint8_t type, const std::string& body);
  void put_query(const std::string& text);
  void put_format();

  std::ostream& to_;
};

}  // namespace hauberk::tool
