// In a hiccup the server still counts itself as primary, and would answer reads while the others commit. So
// reads wait, as commits do, from at most 2.5 `evs.suspect_timeout` after the last sign of a quorum. The
// group is asked directly, since a backup's lock may hold up the reader of its events.
#pragma once

#include "wsrep/node/node.hpp"
#include "wsrep/os/threads.hpp"

namespace hauberk::wsrep {

/// For an `os::watch` that lasts one stay in the group.
void watch_quorum(node& of, group& in, os::mailbox<bool>& end);

}  // namespace hauberk::wsrep
