// MariaDB takes no lock away from LOCK TABLES, not even while that statement still waits for its other ones.
// Its deadlock detector does not know that commits wait for their order, so the server would stand still for
// good. And where it sees the deadlock, it gives up the DDL, which the other servers complete. So such a
// statement is interrupted, which changes no data. A session that has its locks and waits for its turn
// gives up its change instead (`clients::keeps_change`).
#pragma once

#include "wsrep/node/node.hpp"
#include "wsrep/os/threads.hpp"

namespace hauberk::wsrep {

/// For an `os::watch` that lasts one stay in the group.
void watch_table_locks(node& of, os::mailbox<bool>& end);

}  // namespace hauberk::wsrep
