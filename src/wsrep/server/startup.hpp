// A race in the server's start with wsrep_sst_method=mysqldump or skip. Its main thread starts the first
// applier, and then waits for the state `joiner`. If the first view has already taken the server past that
// state, the main thread waits for ever, and no client can connect. MariaDB 11.8 lists the provider's options
// between the two steps, so there the applier is often first.
#pragma once

#include "wsrep/server/server.hpp"

namespace hauberk::wsrep {

/// For the first applier, before it shows a view. Returns at once for other SST methods, and after the start.
void await_main_thread(const server& host);

}  // namespace hauberk::wsrep
