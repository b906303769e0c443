// One round of the monitor, for a command that ends: `status` and `doctor`.
#pragma once

#include <string>
#include <vector>

#include "tool/client/request.hpp"
#include "tool/monitor/model/snapshot.hpp"

namespace hauberk::tool::monitor {

/// `first` is the answer at `asked.address`. The other members that it names are asked, too, and so are
/// `peers`. One that does not answer delays this by some seconds. The snapshot has its findings.
[[nodiscard]] snapshot look_once(const asking& asked, answer first, const std::vector<std::string>& peers,
                                 const expectations& expected);

/// The same from answers that are there already.
[[nodiscard]] snapshot snapshot_of(std::vector<contact> contacts, const expectations& expected,
                                   std::int64_t now_ms);

}  // namespace hauberk::tool::monitor
