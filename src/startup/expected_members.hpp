// pc.bootstrap_expect: whether all named members are there, and no node in reach has a history. Each node
// that waits for a group says what it has in its claim.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>

#include "startup/facts.hpp"

namespace hauberk::startup {

/// The nodes that have a link with this one now: their processes, by names that are fit for a log.
using linked_peers = std::map<std::string, uuid>;

class expected_members {
 public:
  void hear(const uuid& process, const replica::envelope& said, const linked_peers& links);
  /// The name of a node that is in a group, or has been in one; nothing if none was heard.
  [[nodiscard]] const std::optional<std::string>& with_history() const { return with_history_; }
  /// Whom a new group waits for, for people; empty if for nobody.
  [[nodiscard]] std::string missing(const facts& of, const linked_peers& links) const;

 private:
  std::set<uuid> undecided_;  // processes that want to join, and have not sent their claim
  std::set<uuid> new_;        // those with an empty one
  std::optional<std::string> with_history_;
};

}  // namespace hauberk::startup
