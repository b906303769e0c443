// What the tool reads of a message of the provider for MariaDB: `Message` in proto/wsrep.proto.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "hauberk/types.hpp"

namespace hauberk::tool {

/// It points into the payload.
struct server_message {
  /// Those of the wsrep interface.
  enum flag : std::uint8_t { ends = 1, rolls_back = 2, isolated = 4, begins = 64 };

  std::string_view events;  ///< of a binary log
  std::string_view server;  ///< with `transaction`, it names a transaction that is sent in parts
  std::uint64_t transaction = 0, flags = 0, lapses = 0;
  std::uint64_t paths = 0;  ///< how many rows and tables it touches
  position_t seen = 0;
  /// Of the positions in this range, `refused` have failed certification.
  position_t told_after = 0, told_upto = 0;
  std::vector<position_t> refused;
  /// Not 0: it asks the group to void all from there on.
  position_t skips_from = 0;
  std::uint64_t skip_view = 0;
  bool creates_table = false;
  bool ends_change = false;  ///< it is the END of non-blocking DDL

  bool needs_votes = false;  ///< it is DDL that its origin runs first
  struct ddl_vote {
    enum kind : std::uint8_t { run, skip, cancel, result, settled };
    position_t change = 0;
    std::uint64_t is = run;
    bool has_failed = false, is_partial = false;
  };
  std::optional<ddl_vote> vote;

  /// Nothing if it is a program's message.
  [[nodiscard]] static std::optional<server_message> of(std::span<const std::byte> payload);
  /// It is no part of a streamed transaction.
  [[nodiscard]] bool is_whole() const { return is_whole(flags); }
  [[nodiscard]] static bool is_whole(std::uint64_t its_flags) {
    return (its_flags & (begins | ends)) == (begins | ends) || (its_flags & isolated) != 0;
  }
  [[nodiscard]] bool changes_schema() const {
    return (flags & isolated) != 0 || creates_table || ends_change;
  }
  /// It is neither a transaction nor a part of one.
  [[nodiscard]] bool is_note() const { return flags == 0 && events.empty(); }
};

/// `encrypts_tables` of `Card`. False for the card of a program.
[[nodiscard]] bool encrypts_tables(std::string_view card);

}  // namespace hauberk::tool
