// When a server counts as desynced, and when as synced again.
#include <algorithm>

#include "wsrep/node.hpp"

namespace hauberk::wsrep {
namespace {

using namespace std::chrono_literals;

/// A server has nearly caught up if it has applied all that was committed so long ago, or if so few positions
/// have come while it applied the earlier ones.
constexpr auto near_time = 250ms;
constexpr position_t near_positions = 16;

}  // namespace

void node::tell_holders() {
  const std::lock_guard hold(holders_mutex_);
  if (const auto group = out.to())
    static_cast<void>(group->set_desynced(holders() != 0));  // it may have left
}

std::uint64_t node::waiting(const metrics& now) const {
  return queue.size() + now.committed - std::min<position_t>(now.committed, last);
}

void node::note_joined() {
  auto before = local_state::undefined;
  if (!is_leaving && !has_failed) state.compare_exchange_strong(before, local_state::joined);
}

void node::queue_synced(position_t goal, gate::clock::time_point since) {
  task one;
  one.is_alone = true;
  one.run = [this, goal, since](void*, bool&) { look_if_synced(goal, since); };
  queue.push(std::move(one), false);  // whoever reads the stream may be the only applier
}

void node::look_if_synced(position_t goal, gate::clock::time_point since) {
  const auto group = out.to();
  if (!group || has_failed || is_leaving || holders() != 0 || !has_quorum) return;
  if (state == local_state::undefined)
    return;  // the reader has seen the quorum go, and the server is told next
  // A client of this server may still be committing. The wait is short, since this task stops all others.
  const bool is_reached =
      goal != 0 && applied.wait(goal, nullptr, gate::clock::now() + 10ms) == gate::end::passed;
  const metrics measured = group->metrics();
  const position_t lag = measured.committed - std::min(measured.committed, applied.passed());
  const auto now = gate::clock::now();
  if (!is_sound_ || (lag != 0 && !(is_reached && (lag <= near_positions || now < since + near_time)))) {
    counted.queued.add(waiting(measured));
    sync_goal_since_ = now;
    sync_goal_ = std::max<position_t>(measured.committed, 1);
    return queue_next_look();
  }
  state = local_state::synced;
  if (!host.synced()) host.log(log_level::warning, "the server did not accept the report that it is synced");
}

void node::note_read(bool is_sound) {
  if (is_sound_ != is_sound) is_sound_ = is_sound;
  queue_next_look();
}

// The reader and an applier both call this, and whoever comes second finds all conditions met.
void node::queue_next_look() {
  position_t goal = sync_goal_;
  if (goal != 0 && is_sound_ && last >= goal && sync_goal_.compare_exchange_strong(goal, 0))
    queue_synced(goal, sync_goal_since_);
}

}  // namespace hauberk::wsrep
