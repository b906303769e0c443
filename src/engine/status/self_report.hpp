// This node's report for `hauberk monitor`: its numbers, the round trips of its links, and the last changes
// of membership that it has seen. For the strand only.
#pragma once

#include <deque>
#include <string>
#include <utility>

#include "engine/delivery/delivery_spool.hpp"
#include "engine/links/links.hpp"
#include "engine/links/roster.hpp"
#include "engine/status/activity.hpp"
#include "engine/status/numbers.hpp"
#include "engine/strand.hpp"
#include "wire/node_report.hpp"

namespace hauberk::engine {

class self_report : engine_part {
 public:
  self_report(strand& strand, const numbers& numbers, const links& links, const delivery_spool& spool,
              const roster& roster, const activity& activity)
      : engine_part(strand),
        numbers_(numbers),
        links_(links),
        spool_(spool),
        roster_(roster),
        activity_(activity) {}

  /// Remembers the changes of a view that is delivered now.
  void note(const replica::view_event& event);
  /// A problem that the library itself has found, shown while the application reports none. False if it is
  /// known.
  bool note_risk(const std::string& text) { return std::exchange(risk_, text) != text; }
  [[nodiscard]] wire::node_report make() const;

  std::string problem;     ///< see `group::report_problem`
  wire::task_report task;  ///< see `group::report_task`

 private:
  const numbers& numbers_;
  const links& links_;
  const delivery_spool& spool_;
  const roster& roster_;
  const activity& activity_;
  std::deque<wire::membership_change> changes_;
  replica::view_ptr last_view_;  ///< that was noted
  std::string risk_;
};

}  // namespace hauberk::engine
