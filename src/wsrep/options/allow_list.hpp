// The server's own list of who may connect (its table wsrep_allowlist), asked beside every check of ours.
#pragma once

#include <optional>
#include <string>

#include "hauberk/host.hpp"
#include "wsrep/server/abi.hpp"

namespace hauberk::wsrep {

/// From here on; null: none.
void use_allow_list(abi::allow_list* from) noexcept;

/// For `host::admit`. Waits 0.2 s at most: while the server sets our options, say, it holds a lock that its
/// list needs. Then its last answer about that address counts.
[[nodiscard]] std::optional<std::string> ask_allow_list(const peer& who);

}  // namespace hauberk::wsrep
