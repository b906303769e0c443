// All options one by one, as servers from 11 on ask for them: with plugin-wsrep-provider=ON each becomes a
// variable, wsrep_provider_gcache_size and so on.
#pragma once

#include <functional>
#include <string>

#include "wsrep/server/abi.hpp"

namespace hauberk::wsrep {

/// Calls `call` for each option, ours and Galera's, until it answers anything but `ok`. `value_of` says what
/// is in force, as text.
abi::status tell_parameters(const std::function<std::string(const std::string& key)>& value_of,
                            abi::parameter_call call, void* context);

}  // namespace hauberk::wsrep
