// Puts the members' answers together: which sides there are, where each member stands, and which links are
// up. It remembers members that are gone.
#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "tool/monitor/model/snapshot.hpp"
#include "tool/monitor/model/timeline.hpp"

namespace hauberk::tool::monitor {

class group_model {
 public:
  explicit group_model(expectations expected) : expected_(std::move(expected)) {}

  /// The snapshot has no findings yet.
  [[nodiscard]] snapshot update(std::vector<contact> contacts, std::int64_t now_ms);

 private:
  struct remembered {
    mesh::member_report report;
    std::int64_t seen_ms = 0;
  };
  void remember(const snapshot& now, const std::vector<reading_ptr>& readings);
  void forget(const snapshot& now);

  const expectations expected_;
  std::map<std::string, remembered> known_;
  std::int64_t answered_ms_ = 0;
  timeline timeline_;
};

}  // namespace hauberk::tool::monitor
