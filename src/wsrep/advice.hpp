// The provider takes what Galera takes: no encryption, and certificates with any name. The log says so once,
// with the way to more.
#pragma once

#include "hauberk/group.hpp"
#include "wsrep/server.hpp"

namespace hauberk::wsrep {

/// By what is in force in the group that this server has joined.
void advise_on_security(const server& to, const group& in);

}  // namespace hauberk::wsrep
