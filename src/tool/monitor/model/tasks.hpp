// The long pieces of work that members report with `group::report_task`. They are no findings: nothing is
// wrong while one runs.
#pragma once

#include <string>
#include <vector>

#include "tool/monitor/model/snapshot.hpp"

namespace hauberk::tool::monitor {

/// A member that does not answer, or reports another text or none, is in neither list.
struct shared_task {
  std::string text;
  std::vector<std::string> running, finished;  ///< members, by name
};

/// Each text once, in the order of the members that report them.
[[nodiscard]] std::vector<shared_task> tasks_of(const snapshot& now);

}  // namespace hauberk::tool::monitor
