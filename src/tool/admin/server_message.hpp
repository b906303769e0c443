// A message of the provider for MariaDB, as the tool finds it in a history file.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

#include "proto/wsrep.pb.h"

namespace hauberk::tool {

struct server_message {
  /// Those of the wsrep interface.
  enum flag : std::uint8_t { ends = 1, rolls_back = 2, isolated = 4, begins = 64 };

  std::string_view events;      ///< of a binary log, within the payload
  wsrep::wire::Message fields;  ///< all others

  /// Nothing if it is a program's message.
  [[nodiscard]] static std::optional<server_message> of(std::span<const std::byte> payload);
  /// It is no part of a streamed transaction.
  [[nodiscard]] static bool is_whole(std::uint64_t flags) {
    return (flags & (begins | ends)) == (begins | ends) || (flags & isolated) != 0;
  }
  [[nodiscard]] bool changes_schema() const {
    const bool ends_change = fields.progress().stage() == wsrep::wire::Progress::END;
    return (fields.flags() & isolated) != 0 || fields.creates_table() || ends_change;
  }
  /// It is neither a transaction nor a part of one.
  [[nodiscard]] bool is_note() const { return fields.flags() == 0 && events.empty(); }
};

/// False for the card of a program.
[[nodiscard]] bool encrypts_tables(std::string_view card);

}  // namespace hauberk::tool
