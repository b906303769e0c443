// The frame of a `node_report`.
#pragma once

#include "wire/node_report.hpp"
#include "wire/taker.hpp"

namespace hauberk::wire {

void put(Frame& frame, const node_report& report);
[[nodiscard]] node_report take(taker& with, const NodeReport& from);

}  // namespace hauberk::wire
