#include "simulator/nodes/provider/lag_watch.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "simulator/nodes/engine_probe.hpp"
#include "simulator/nodes/provider/server.hpp"

namespace hauberk::simulator::nodes {

duration lag_watch::lag_of(position_t applied) const {
  const auto first = committed_.upper_bound(applied);
  return first == committed_.end() ? duration() : around_.time.now() - first->second;
}

// Servers know of each other by heartbeats, and one that has lagged waits before it says Synced again. So
// only what has lasted counts, and no time in which members come, go or are frozen.
void lag_watch::look(bool is_cut) {
  constexpr duration settled = 2 * lag_max + 400ms;
  const time_point now = around_.time.now();
  std::vector<server*> synced;
  bool is_calm = !is_cut;
  for (server& one : around_.servers) {
    if (replica_of(one) == nullptr) continue;
    const replica::status its = replica_of(one)->current();
    is_calm =
        is_calm && !one.is_paused() && its.primary && its.history == history_ && its.view_number == view_;
    if (!its.primary) continue;
    history_ = its.history;
    view_ = its.view_number;
    committed_.try_emplace(its.committed, now);
    if (!one.is_arbitrator && one.database()->is_ready() && one.database()->is_synced())
      synced.push_back(&one);
  }
  // One that has just gone may be the one that others count on.
  const bool has_lost_one = std::exchange(around_.has_lost_synced, false) ||
                            std::ranges::any_of(synced_since_, [&](const auto& was) {
                              return std::ranges::find(synced, was.first, &server::index) == synced.end();
                            });
  if (!is_calm || has_lost_one) {
    committed_.clear();
    synced_since_.clear();
    near_since_.clear();
    return;
  }
  for (server* one : synced) {
    synced_since_.try_emplace(one->index, now);
    near_since_.try_emplace(one->index, now);
    if (lag_of(one->database()->applied()) > duration()) near_since_[one->index] = now;
  }
  const auto has_lasted = [&](const auto& since) { return now >= since.second + settled; };
  const bool is_one_near = std::ranges::any_of(near_since_, has_lasted);
  bool says_one_synced = false;
  for (server* one : synced) {
    if (replica_of(*one)->current().steps_back) {
      one->reach(moment::stepped_back);
      continue;
    }
    says_one_synced = true;
    if (is_one_near && has_lasted(*synced_since_.find(one->index)) &&
        lag_of(one->database()->applied()) > settled)
      fail("synced_is_near", one->name + " says Synced far behind a server that has everything");
  }
  if (!says_one_synced && !synced.empty() && std::ranges::all_of(synced_since_, has_lasted))
    fail("synced_is_near", "no server says Synced, only because they lag");
}

}  // namespace hauberk::simulator::nodes
