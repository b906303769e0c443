// Members that are lost again and again. Each loss costs the group the silence before it, and a view. A
// member whose name is lost too often within an hour is evicted, and stays out until somebody allows it
// (`evs.auto_evict`).
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "base/time.hpp"
#include "replica/view.hpp"

namespace hauberk::engine {

class flapping {
 public:
  static constexpr base::duration period = std::chrono::hours(1);

  /// `most` = 0: nobody is ever lost too often.
  explicit flapping(std::size_t most) : losses_max(most) {}

  /// For every view while this node is a member. Returns whom it lost once too often; then counts them anew.
  std::vector<replica::member> hear(base::time_point now, const replica::view& what) {
    std::vector<replica::member> too_often;
    if (losses_max == 0) return too_often;
    for (const replica::member& lost : what.lost) {
      std::vector<base::time_point>& times = losses_[lost.name];
      times.push_back(now);
      std::erase_if(times, [&](base::time_point at) { return at <= now - period; });
      if (times.size() < losses_max) continue;
      too_often.push_back(lost);
      losses_.erase(lost.name);
    }
    std::erase_if(losses_, [&](const auto& one) { return one.second.back() <= now - period; });
    return too_often;
  }

  /// A change is in force from the next loss on. While it was 0 nothing was counted.
  std::size_t losses_max;

 private:
  std::map<std::string, std::vector<base::time_point>> losses_;  // by name, within the period
};

}  // namespace hauberk::engine
