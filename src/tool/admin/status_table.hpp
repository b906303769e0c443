// What a member tells of its group as text: a line for each member, the findings, and whether all is well.
#pragma once

#include <string>

#include "tool/admin/absent_peers.hpp"
#include "tool/client/request.hpp"
#include "tool/monitor/model/snapshot.hpp"

namespace hauberk::tool {

struct status_table {
  std::string text;
  bool is_well = false;  ///< the asked member has a quorum, and no finding is an outage
};

/// `said` is the answer of the asked member, and `group` has those of all.
[[nodiscard]] status_table status_of(answer said, const monitor::snapshot& group, bool as_json,
                                     const absent_peers& absent = {});

}  // namespace hauberk::tool
