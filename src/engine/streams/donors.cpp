#include "engine/streams/donors.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

namespace hauberk::engine {

std::vector<std::string> in_order(std::vector<donor> all, const std::string& joiner,
                                  const std::vector<std::string>& preferred,
                                  const std::set<std::string>& failed) {
  const auto rank = [&](const donor& one) {
    const auto at = std::ranges::find(preferred, one.name) - preferred.begin();
    return std::tuple(failed.contains(one.name), at, one.is_far, one.backlog, one.is_leader,
                      one.name <= joiner, one.name);
  };
  std::ranges::sort(all, {}, rank);
  std::vector<std::string> names;
  for (donor& one : all) names.push_back(std::move(one.name));
  return names;
}

}  // namespace hauberk::engine
