// Tells the log and the group of the server's state, and looks whether it has caught up.
#include <algorithm>
#include <array>
#include <utility>

#include "wsrep/node/node.hpp"

namespace hauberk::wsrep {
namespace {

using namespace std::chrono_literals;

/// A server has nearly caught up if it has applied all that was committed so long ago, or if so few positions
/// have come while it applied the earlier ones.
constexpr auto near_time = 250ms;
constexpr position_t near_positions = 16;

}  // namespace

// In the form that tools for Galera's logs read.
void node::log_shift(local_state from, local_state to) const {
  constexpr std::array names{"OPEN", "JOINER", "DONOR/DESYNCED", "JOINED", "SYNCED"};
  const position_t at = applied.passed();  // 0 until a copy has been opened
  host.log(log_level::info, std::string("Shifting ") + names.at(static_cast<std::size_t>(from)) + " -> " +
                                names.at(static_cast<std::size_t>(to)) +
                                (at == 0 ? "" : " (TO: " + std::to_string(at) + ")"));
}

void node::tell_holders() {
  const std::lock_guard hold(holders_mutex_);
  if (const auto group = out.to())
    static_cast<void>(group->set_desynced(life.now().holders() != 0));  // it may have left
}

std::uint64_t node::waiting(const metrics& now) const {
  return queue.size() + now.committed - std::min<position_t>(now.committed, last);
}

void node::queue_synced(position_t goal, gate::clock::time_point since) {
  task one;
  one.is_alone = true;
  one.run = [this, goal, since](void*, bool&) { look_if_synced(goal, since); };
  queue.push(std::move(one), false);  // whoever reads the stream may be the only applier
}

void node::look_if_synced(position_t goal, gate::clock::time_point since) {
  const auto group = out.to();
  if (!group || !life.now().may_sync()) return;  // who ends the obstacle asks again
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
  if (life.change(&server_life::sync) && !host.synced())
    host.log(log_level::warning, "the server did not accept the report that it is synced");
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
