// After a crash MariaDB commits each prepared transaction that its binary log has. If the redo log has a
// later prepare and lacks an earlier one, the tables then have a hole below their position, which nobody can
// notice.
#pragma once

#include "wsrep/server/server.hpp"

namespace hauberk::wsrep {

/// The server has a binary log and does not sync each prepare. So a transaction must not be prepared before
/// those in front of it are committed. Only once its tables are open.
[[nodiscard]] bool must_prepare_in_order(const server& host);

}  // namespace hauberk::wsrep
