// What is wrong with a group, and what to do about it.
#pragma once

#include <vector>

#include "tool/monitor/model/snapshot.hpp"

namespace hauberk::tool::monitor {

/// The worst first.
[[nodiscard]] std::vector<finding> findings_of(const snapshot& now);

/// How urgent it is to renew a certificate that expires at `ends`; nothing if there is time.
[[nodiscard]] std::optional<severity> urgency_of(std::int64_t ends, const snapshot& now);

}  // namespace hauberk::tool::monitor
