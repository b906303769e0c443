// The order in which a node asks members for a copy of the state.
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

namespace hauberk::engine {

/// A member that there is a link with.
struct donor {
  std::string name;
  std::uint64_t backlog = 0;  ///< bytes committed that its application has yet to take, by its newest beat
  bool is_far = false;        ///< it is in another segment
  bool is_leader = false;     ///< every commit waits for it, so it is spared
};

/// As `hauberk::donor_request`.
struct state_question {
  std::string member;
  std::string purpose = "state";
  bool is_notice = false;
};

/// What a joiner's application says about its donor.
struct donor_wishes {
  std::vector<std::string> preferred;
  std::set<std::string> failed;
  /// See `host::choose_donors`. Without it each member is asked once in a round.
  std::function<std::vector<state_question>(const std::vector<std::string>&)> choose;
};

/// Those that have `failed` come last; then the host's preference counts, then the segment, then who is most
/// advanced. Names are the same everywhere, so that of equal members joiners with other names begin with
/// other ones.
[[nodiscard]] inline std::vector<std::string> in_order(std::vector<donor> all, const std::string& joiner,
                                                       const std::vector<std::string>& preferred,
                                                       const std::set<std::string>& failed) {
  const auto rank = [&](const donor& one) {
    const auto at = std::ranges::find(preferred, one.name) - preferred.begin();
    return std::tuple(failed.contains(one.name), at, one.is_far, one.backlog, one.is_leader,
                      one.name <= joiner, one.name);
  };
  std::ranges::sort(all, {}, rank);
  std::vector<std::string> names;
  names.reserve(all.size());
  for (donor& one : all) names.push_back(std::move(one.name));
  return names;
}

}  // namespace hauberk::engine
