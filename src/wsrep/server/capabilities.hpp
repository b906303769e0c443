// What this provider can do, as servers ask for it.
#pragma once

#include <cstdint>

namespace hauberk::wsrep {

/// Several writers, certification, parallel applying, replay, isolated changes, pause, causal reads and
/// marks, incremental sets, and transactions in parts.
inline constexpr std::uint32_t capabilities = 0x807f;

}  // namespace hauberk::wsrep
