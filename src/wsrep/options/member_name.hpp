// The name of a server in its group. It is wsrep_node_name, whose default is the host name. Several servers
// may have one host name, and a group needs a name for each. So a server that meets a namesake adds a random
// suffix. It keeps its name in a file of the data folder, whatever happens to its address later.
#pragma once

#include <optional>
#include <string>

#include "hauberk/group.hpp"
#include "wsrep/server/server.hpp"

namespace hauberk::wsrep {

/// `settings` with the name that this server has now.
[[nodiscard]] std::string unique_name(std::string settings, const server& from);

/// `group::join` with `unique_name(settings)`, and once more with a new name if that one is taken. `here` is
/// read again for the second try, since `hooks.take_state` may have changed it.
[[nodiscard]] result<group> join_with_unique_name(const std::string& settings, const server& from,
                                                  const std::optional<recovered_position>& here,
                                                  const host& hooks, const history_replay& replay);

}  // namespace hauberk::wsrep
