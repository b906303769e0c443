// Measures the round trips of a network, and describes it.
#pragma once

#include <nlohmann/json.hpp>

#include "line/network.hpp"

namespace hauberk::bench {

/// Takes up to a second. A round trip is that of the fastest UDP echo:
///   {"round_trip_ms": [[…]…], "members": [{"site", "arbitrator", "quorum_round_trip_ms"}…]}
[[nodiscard]] nlohmann::json probe(const network& lines);

}  // namespace hauberk::bench
