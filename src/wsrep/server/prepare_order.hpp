// Keeps the redo log and the binary log of a server alike after a crash.
//
// MariaDB then commits each prepared transaction that its binary log has. If the redo log has a later prepare
// and lacks an earlier one, the tables have a hole below their position, which nobody can notice. If it lacks
// the last ones, those are applied again, and stand in the binary log twice.
#pragma once

#include "wsrep/server/server.hpp"

#include <mutex>

namespace hauberk::wsrep {

/// Safe from any thread.
class prepare_order {
 public:
  explicit prepare_order(const server& host) : host_(host) {}

  /// The server has a binary log and does not sync each prepare. So a transaction must not be prepared before
  /// those in front of it are committed. In a durable group, a server that syncs its binary log at each
  /// commit is made to sync each prepare instead. Before each transaction, once the tables are open.
  [[nodiscard]] bool is_needed(bool is_durable);

 private:
  const server& host_;
  std::once_flag has_looked_;
  unsigned long* flush_setting_ = nullptr;  // innodb_flush_log_at_trx_commit
};

}  // namespace hauberk::wsrep
