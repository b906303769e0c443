// `hauberk rotate --leaves`: every member is asked to load its certificate files again, one after the other.
// That is no change of the group's policy, so each one can do it by itself; what the tool adds is that all of
// them are found through any of them, that none begins before each has said that it can, and that one who
// cannot is named.
#pragma once

#include "tool/admin/rotate.hpp"
#include "tool/client/request.hpp"

namespace hauberk::tool {

/// The exit code.
int rotate_leaves(const rotate_request& what, const asking& with);

}  // namespace hauberk::tool
