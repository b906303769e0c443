#include "wsrep/core/half_watch.hpp"

#include <string>
#include <utility>

namespace hauberk::wsrep {

void half_watch::note_force(common& out) {
  out.add(effect::keep{[whole = before_](folder_state& data) { return data.split(whole); }});
  is_unmarked_ = true;
}

void half_watch::take(const view& now, bool is_allowed, common& out) {
  constexpr std::uint64_t forced_step = std::uint64_t{1} << 31U;
  // It begins with the words that watchers of Galera's logs look for.
  const auto warn = [&](const char* what) {
    out.say(log_level::warning, "Ignoring possible split-brain (allowed by configuration) from view: " +
                                    std::to_string(now.number) + " on. With pc.ignore_sb " + what);
  };
  weights members;
  for (const member& one : now.members) members[one.name] = one.weight;
  if (number_ == 0 && is_allowed)
    warn(
        "half of the cluster will go on by itself. After a cut of the network both halves do, and the "
        "commits of one are lost. The safe way is a third server, or an arbitrator");
  if (is_allowed && number_ != 0 && now.number >= number_ + forced_step && !has_most(members, before_)) {
    warn(
        "half of the cluster goes on without the other half. If that one runs, too, there are two clusters "
        "now");
    note_force(out);
  }
  out.add(effect::keep{[members](folder_state& data) { return data.meet(members); }});
  is_unmarked_ = true;
  number_ = now.number;
  before_ = members;
}

bool half_watch::note_commit(common& out) {
  if (!std::exchange(is_unmarked_, false)) return false;
  out.add(effect::keep{[](folder_state& data) { return !data.is_half() || data.commit_in_half(); }});
  return true;
}

}  // namespace hauberk::wsrep
