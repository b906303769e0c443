// A large payload moves to files without names while it is filled, and keeps its address. The kernel can drop
// such memory. Whatever goes wrong, the bytes merely stay where they are.
#pragma once

#include <cstdint>

#include "base/pager.hpp"
#include "engine/settings.hpp"

namespace hauberk::engine {

/// `stretches`: see `buffer::finished_stretches`, of a payload of `total` bytes. It waits for the disk, so it
/// is not for the strand.
void page_out(const settings& how, const base::buffer& stretches, std::uint64_t total);
/// It refers to `how`.
[[nodiscard]] base::pager pager_of(const settings& how);

}  // namespace hauberk::engine
