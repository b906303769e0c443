// Turns the messages of MariaDB servers into a binary log that `mariadb-binlog` can show.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <ostream>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "hauberk/types.hpp"

namespace hauberk::tool {

class binlog_writer {
 public:
  explicit binlog_writer(std::ostream& to);

  /// Each becomes a transaction whose Xid is its position. A message without events is passed over. One that
  /// is not `is_committed` has a comment that says so, and ends with ROLLBACK.
  void add(position_t at, std::span<const std::byte> payload, bool is_committed);
  /// Adds the committed streams whose last part has not come.
  void finish();

 private:
  /// The parts of a streamed transaction are written as one: a later one may roll back to a savepoint.
  struct parts {
    std::string events;
    position_t last = 0;
  };

  void put_transaction(position_t at, std::string_view events, bool is_committed);
  void put_event(std::uint8_t type, const std::string& body);
  void put_query(const std::string& text);
  void put_format();

  std::ostream& to_;
  std::map<std::pair<std::string, std::uint64_t>, parts> streams_;
};

}  // namespace hauberk::tool
