// The small database of the simulated servers, and the oracles that judge what became of each transaction.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "hauberk/types.hpp"

namespace hauberk::simulator::provider {

inline constexpr std::size_t rows_max = 8;
/// From 1.
using transaction_id = std::uint32_t;

struct transaction {
  std::vector<std::size_t> rows;
  std::vector<transaction_id> read;  ///< who had written each of them last
  bool is_ddl = false;               ///< runs alone, is never refused, and is not written with its position
  bool is_acknowledged = false, is_refused = false;
  bool was_seen = false;  ///< committed at a server that was Synced
};

/// What a server's tables have. Copying it is a backup.
struct tables {
  recovered_position at;  ///< as they say themselves; nil: they do not
  std::array<transaction_id, rows_max> writers{};
  std::uint32_t content = 0;  ///< names all that was committed, in its order: see `ledger::commit`
};

/// Each call throws a `violation` where a promise is broken.
class ledger {
 public:
  transaction_id begin(transaction one);
  [[nodiscard]] transaction& operator[](transaction_id id) { return all_.at(id - 1); }

  /// It has to find its rows as its own server had them.
  void commit(const std::string& server, tables& into, transaction_id id);
  /// The server says Synced with these data.
  void show(const std::string& server, const tables& has, const recovered_position& at);
  /// All are Synced with these. `is_durable`: each commit was synced to its disk.
  void close(const tables& last, bool is_durable);

 private:
  struct link {
    std::uint32_t before = 0;
    transaction_id last = 0;
  };
  [[nodiscard]] std::string newest_of(std::uint32_t content) const;

  std::vector<transaction> all_;
  std::vector<link> contents_{link()};
  std::map<std::pair<std::uint32_t, transaction_id>, std::uint32_t> longer_;
  std::map<std::pair<uuid, position_t>, std::uint32_t> shown_;
};

}  // namespace hauberk::simulator::provider
