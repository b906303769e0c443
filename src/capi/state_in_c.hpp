// A state in C behind `state_machine`.
#pragma once

#include <memory>

#include "hauberk/service.h"
#include "hauberk/service.hpp"

namespace hauberk::capi {

/// Copies `from`. Throws `misuse` if a function is missing.
[[nodiscard]] std::unique_ptr<state_machine> state_of(const hauberk_state_machine* from);

}  // namespace hauberk::capi
