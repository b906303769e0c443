// MariaDB asks the provider before a read only in a session that has `wsrep_sync_wait`. So while reads have
// to wait, all sessions get that setting, with a mark beside it by which they lose it again. The server then
// spares sessions with `wsrep_dirty_reads`, and transactions that are open.
#pragma once

#include "wsrep/server/exports.hpp"

namespace hauberk::wsrep {

/// Once the server has started. It also covers sessions that begin later. A session that has the setting by
/// itself keeps it, and so does one that sets it meanwhile.
void set_reads_waiting(const server_exports& names, bool are_waiting);

}  // namespace hauberk::wsrep
