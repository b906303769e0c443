// A large payload moves to files without names while it is filled, and keeps its address. The kernel can drop
// such memory. Whatever goes wrong, the bytes merely stay where they are.
#pragma once

#include "base/pager.hpp"
#include "engine/settings.hpp"

namespace hauberk::engine {

/// It refers to `how`. A call waits for the disk, so it is not for the strand.
[[nodiscard]] base::pager pager_of(const settings& how);

}  // namespace hauberk::engine
