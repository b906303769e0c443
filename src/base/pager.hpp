// Who fills a large payload lets another one move its finished parts out of memory.
#pragma once

#include <cstdint>
#include <functional>

#include "base/bytes.hpp"

namespace hauberk::base {

/// `stretches`: see `buffer::finished_stretches`, of a payload of `total` bytes. It may wait for a disk.
using pager = std::function<void(const buffer& stretches, std::uint64_t total)>;

}  // namespace hauberk::base
