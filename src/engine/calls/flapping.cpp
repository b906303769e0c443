#include "engine/calls/flapping.hpp"

namespace hauberk::engine {

std::vector<replica::member> flapping::hear(base::time_point now, const replica::view& what) {
  std::vector<replica::member> too_often;
  if (losses_max_ == 0) return too_often;
  for (const replica::member& lost : what.lost) {
    std::vector<base::time_point>& times = losses_[lost.name];
    times.push_back(now);
    std::erase_if(times, [&](base::time_point at) { return at <= now - period; });
    if (times.size() < losses_max_) continue;
    too_often.push_back(lost);
    losses_.erase(lost.name);
  }
  std::erase_if(losses_, [&](const auto& one) { return one.second.back() <= now - period; });
  return too_often;
}

}  // namespace hauberk::engine
