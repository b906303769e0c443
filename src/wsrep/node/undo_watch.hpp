// InnoDB notes the position of a commit in that transaction's undo tablespace, and loses it when it truncates
// that one (`innodb_undo_log_truncate`). After a crash the tables would name an older position than they
// have, and transactions would be applied twice. A later commit goes to another tablespace, and makes up for
// it. So whenever commits pause, the server writes its position once more, which goes to the system
// tablespace.
#pragma once

#include "wsrep/node/node.hpp"
#include "wsrep/os/threads.hpp"

namespace hauberk::wsrep {

/// For an `os::watch` that lasts one stay in the group.
void watch_undo(node& of, os::mailbox<bool>& end);

}  // namespace hauberk::wsrep
