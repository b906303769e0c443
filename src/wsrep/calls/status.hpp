// The provider's part of `SHOW STATUS LIKE 'wsrep%'`, with the names and values that the tools of database
// people know, and the same state for load balancers. It waits for no disk, and for no call into the server.
#pragma once

#include "wsrep/node/node.hpp"
#include "wsrep/os/http_port.hpp"

namespace hauberk::wsrep {

/// For the server: an array that ends with one without a name, until it is taken back.
[[nodiscard]] abi::stat* give_status(const node& of);
void take_back_status(abi::stat* all) noexcept;

[[nodiscard]] os::http_answer health_of(const node& of);

}  // namespace hauberk::wsrep
