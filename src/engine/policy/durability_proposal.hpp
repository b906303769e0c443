// Switches durable commits on in a group that runs in memory without having asked for that, as groups of
// earlier releases do. Each member says in its link report whether it is ready, which an earlier release
// never does. The leader proposes the change once all are, and no member is away. For the strand only.
#pragma once

#include <set>
#include <string>

#include "engine/calls/changes.hpp"
#include "engine/status/matrix.hpp"
#include "engine/strand.hpp"

namespace hauberk::engine {

class durability_proposal : engine_part {
 public:
  durability_proposal(strand& strand, changes& changes) : engine_part(strand), changes_(changes) {}

  /// With what the state file says of the group.
  void begin(const replica::record& known);
  /// A view of this node is delivered.
  void note_members(const replica::view& now);
  /// In each run that keeps house. `is_able`: this node's options and files allow durable commits.
  void ask(matrix& reports, bool is_able);
  /// For this node's link report.
  [[nodiscard]] bool is_wanted_here() const { return is_wanted_here_; }
  [[nodiscard]] base::time_point next_deadline() const { return due_ > strand_.now ? due_ : base::never; }

 private:
  [[nodiscard]] bool is_wanted_by_others(const replica::view& now, const link_knowledge& reports) const;
  void propose(const replica::view& now);

  changes& changes_;

  std::set<std::string> absent_;  // former members that are not evicted
  bool was_durable_ = false;      // while this node ran, so an operator has switched it off
  bool is_wanted_here_ = false;
  base::time_point due_ = base::never;  // set while this node leads and all members are ready
};

}  // namespace hauberk::engine
