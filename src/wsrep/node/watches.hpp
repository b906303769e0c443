// Each is for an `os::watch` that lasts one stay in the group. Its own file says why it is needed.
#pragma once

#include "wsrep/node/node.hpp"
#include "wsrep/os/threads.hpp"

namespace hauberk::wsrep {

void watch_quorum(node& of, group& in, os::mailbox<bool>& end);
void watch_table_locks(node& of, os::mailbox<bool>& end);
void watch_undo(node& of, os::mailbox<bool>& end);

}  // namespace hauberk::wsrep
