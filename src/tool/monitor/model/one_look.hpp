// One round of the monitor, for a command that ends: `status` and `doctor`.
#pragma once

#include <cstddef>

#include "api/options/values.hpp"
#include "tool/client/request.hpp"
#include "tool/monitor/model/snapshot.hpp"

namespace hauberk::tool::monitor {

/// `first` is the answer at `asked.address`. The other members that it names are asked, too. The configured
/// peers of `node` are asked only if the group lacks members: one may be waiting to join. One that does not
/// answer delays this by some seconds. `members` and `absent_peers` are as in `expectations`. The snapshot
/// has its findings.
[[nodiscard]] snapshot look_once(const config::values& node, const asking& asked, answer first,
                                 std::size_t members, std::size_t absent_peers);

}  // namespace hauberk::tool::monitor
