// After a crash MariaDB commits each prepared transaction that its binary log has. If the redo log has a
// later prepare and lacks an earlier one, the tables then have a hole below their position, which nobody can
// notice.
#pragma once

#include "wsrep/server/server.hpp"

#include <mutex>

namespace hauberk::wsrep {

/// Safe from any thread.
class prepare_order {
 public:
  explicit prepare_order(const server& host) : host_(host) {}

  /// The server has a binary log and does not sync each prepare. So a transaction must not be prepared before
  /// those in front of it are committed. Only once its tables are open.
  [[nodiscard]] bool is_needed();

 private:
  const server& host_;
  std::once_flag has_looked_;
  const volatile unsigned long* flush_setting_ = nullptr;
};

}  // namespace hauberk::wsrep
