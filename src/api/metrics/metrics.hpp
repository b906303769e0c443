// From what the engine counts to what the public face tells.
#pragma once

#include "engine/engine.hpp"
#include "hauberk/metrics.hpp"

namespace hauberk {

/// All but the names.
[[nodiscard]] metrics metrics_of(const engine::snapshot& from);

}  // namespace hauberk
