// Who waits for the metadata lock of a table, by the server's list of sessions. For a thread that has none.
#pragma once

#include <cstdint>
#include <map>
#include <span>

#include "wsrep/server/ddl_kind.hpp"
#include "wsrep/server/exports.hpp"

namespace hauberk::wsrep {

struct lock_waits {
  std::map<std::uint64_t, table_locks> lockers;  ///< the sessions whose LOCK TABLES does
  bool has_replicated_work = false;              ///< an applier does, or the client whose DDL runs

  /// Of SHOW PROCESSLIST.
  void take_row(std::span<const char* const> row, std::uint64_t session_of_ddl);
};

/// Nobody if the server does not tell.
[[nodiscard]] lock_waits find_lock_waits(const server_exports& names, std::uint64_t session_of_ddl);
[[nodiscard]] bool interrupt_statement(const server_exports& names, std::uint64_t session);

}  // namespace hauberk::wsrep
