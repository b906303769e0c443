// When MariaDB opens its tables, it applies the stored fragments of open transactions again. If that fails,
// as for a table that it may not read, it only logs the error, and later commits the rest of that
// transaction.
#pragma once

#include <cstdint>
#include <map>

#include "hauberk/types.hpp"
#include "wsrep/os/threads.hpp"
#include "wsrep/server/exports.hpp"

namespace hauberk::wsrep {

/// Safe from any thread.
class lost_streams {
 public:
  explicit lost_streams(const server_exports& names);

  /// Before and after the server may do that on this thread: for a view, or at the end of a copy.
  static void begin();
  void collect();
  /// A copy has replaced the tables.
  void clear();

  /// `open_since`: see `wire::Message`. It tells this transaction from one of another server with the same
  /// id.
  [[nodiscard]] bool has(std::uint64_t transaction, position_t open_since) const;

 private:
  static void note_error(unsigned code);

  mutable os::mutex mutex_;
  std::map<std::uint64_t, position_t> begun_at_;
};

}  // namespace hauberk::wsrep
