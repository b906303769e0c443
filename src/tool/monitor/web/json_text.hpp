// A snapshot as JSON, for the page and for scripts. Keys may be added, but never changed.
#pragma once

#include <string>

#include "tool/monitor/model/snapshot.hpp"

namespace hauberk::tool::monitor {

[[nodiscard]] std::string json_of(const snapshot& from, std::int64_t now_ms);

}  // namespace hauberk::tool::monitor
