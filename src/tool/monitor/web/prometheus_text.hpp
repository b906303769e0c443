// A snapshot in the text format of Prometheus. A value that is not known has no sample.
#pragma once

#include <string>

#include "tool/monitor/model/snapshot.hpp"

namespace hauberk::tool::monitor {

[[nodiscard]] std::string prometheus_of(const snapshot& from);

}  // namespace hauberk::tool::monitor
