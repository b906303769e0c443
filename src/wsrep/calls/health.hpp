// The state that a server shows to load balancers, as `wsrep_local_state` and over HTTP.
#pragma once

#include "wsrep/node/node.hpp"
#include "wsrep/os/http_port.hpp"

namespace hauberk::wsrep {

/// `in`: null outside a group.
[[nodiscard]] local_state state_of(const node& of, const group* in, const metrics& measured);
/// `wsrep_local_state_comment`.
[[nodiscard]] const char* words_of(const node& of, local_state state);
[[nodiscard]] os::http_answer health_of(const node& of);

}  // namespace hauberk::wsrep
