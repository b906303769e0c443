// The state of a server: when it counts as desynced, and when as synced again.
#include <algorithm>
#include <array>
#include <utility>

#include "wsrep/node.hpp"

namespace hauberk::wsrep {
namespace {

using namespace std::chrono_literals;

/// A server has nearly caught up if it has applied all that was committed so long ago, or if so few positions
/// have come while it applied the earlier ones.
constexpr auto near_time = 250ms;
constexpr position_t near_positions = 16;

}  // namespace

local_state node::state() const noexcept {
  const bool is_held = holders() != 0;  // first: who lets go changes the state before
  const local_state own = state_;
  return is_held && (own == local_state::joined || own == local_state::synced) ? local_state::donor : own;
}

void node::set_state(local_state next) {
  state_ = next;
  log_state();
}

void node::change_state(local_state from, local_state to) {
  if (state_.compare_exchange_strong(from, to)) log_state();
}

// In the form that tools for Galera's logs read.
void node::log_state() {
  constexpr std::array names{"OPEN", "JOINER", "DONOR/DESYNCED", "JOINED", "SYNCED"};
  std::unique_lock hold(holders_mutex_);
  const local_state now = state();
  const local_state before = std::exchange(logged_state_, now);
  hold.unlock();
  if (now == before) return;
  const position_t at = applied.passed();  // 0 until a copy has been opened
  host.log(log_level::info, std::string("Shifting ") + names.at(static_cast<std::size_t>(before)) + " -> " +
                                names.at(static_cast<std::size_t>(now)) +
                                (at == 0 ? "" : " (TO: " + std::to_string(at) + ")"));
}

void node::tell_holders() {
  log_state();
  const std::lock_guard hold(holders_mutex_);
  if (const auto group = out.to())
    static_cast<void>(group->set_desynced(holders() != 0));  // it may have left
}

std::uint64_t node::waiting(const metrics& now) const {
  return queue.size() + now.committed - std::min<position_t>(now.committed, last);
}

void node::note_joined() {
  if (!is_leaving && !has_failed) change_state(local_state::undefined, local_state::joined);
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
  // The reader has seen the quorum go. It asks again when that is back.
  if (state_ == local_state::undefined || outage.is_on()) return;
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
  set_state(local_state::synced);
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
