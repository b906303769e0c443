#include "wsrep/stream/half_watch.hpp"

#include <cstdint>
#include <utility>

namespace hauberk::wsrep {
namespace {

weights weights_of(const view& from) {
  weights made;
  for (const member& one : from.members) made[one.name] = one.weight;
  return made;
}

}  // namespace

// It begins with the words that watchers of Galera's logs look for.
void half_watch::warn(const view& from, const std::string& what) const {
  of_.host.log(log_level::warning, "Ignoring possible split-brain (allowed by configuration) from view: " +
                                       std::to_string(from.number) + " on. With pc.ignore_sb " + what);
}

void half_watch::note_force() {
  is_unmarked_ = of_.keep([&](folder_state& data) { return data.split(before_); });
}

void half_watch::take(const view& now, bool is_allowed) {
  constexpr std::uint64_t forced_step = std::uint64_t{1} << 31U;
  const weights members = weights_of(now);
  if (number_ == 0 && is_allowed)
    warn(now,
         "half of the cluster will go on by itself. After a cut of the network both halves do, and the "
         "commits of one are lost. The safe way is a third server, or an arbitrator");
  if (is_allowed && number_ != 0 && now.number >= number_ + forced_step && !has_most(members, before_)) {
    warn(now,
         "half of the cluster goes on without the other half. If that one runs, too, there are two clusters "
         "now");
    note_force();
  }
  of_.keep([&](folder_state& data) { return data.meet(members); });
  is_unmarked_ = of_.folder.with(&folder_state::is_half);
  number_ = now.number;
  before_ = members;
}

bool half_watch::note_commit() {
  return !std::exchange(is_unmarked_, false) || of_.keep(&folder_state::commit_in_half);
}

}  // namespace hauberk::wsrep
