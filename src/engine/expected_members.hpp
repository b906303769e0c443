// pc.bootstrap_expect: whether all named members are there, and no node in reach has a history. Each node
// that waits for a group says what it has in its claim. For the strand only.
#pragma once

#include <optional>
#include <set>
#include <string>

#include "engine/settings.hpp"
#include "engine/strand.hpp"

namespace hauberk::engine {

class expected_members {
 public:
  expected_members(const settings& settings, const strand& strand) : settings_(settings), strand_(strand) {}

  void hear(const uuid& process, const replica::envelope& said);
  /// The name of a node that is in a group, or has been in one; nothing if none was heard.
  [[nodiscard]] const std::optional<std::string>& with_history() const { return with_history_; }
  /// Whom a new group waits for, for people; empty if for nobody.
  [[nodiscard]] std::string missing() const;

 private:
  [[nodiscard]] std::string name_of(const uuid& process) const;

  const settings& settings_;
  const strand& strand_;
  std::set<uuid> undecided_,
      new_;  ///< processes that want to join: before their claim, and with an empty one
  std::optional<std::string> with_history_;
};

}  // namespace hauberk::engine
