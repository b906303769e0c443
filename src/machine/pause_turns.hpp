// The members pause for their snapshots one after the other, in the order in which the log has their wishes.
// Nothing rests on it, so a member that waits too long goes ahead.
#pragma once

#include <algorithm>
#include <chrono>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/limits.hpp"
#include "hauberk/events.hpp"
#include "machine/note.hpp"

namespace hauberk::machine {

class pause_turns {
 public:
  using clock = std::chrono::steady_clock;

  explicit pause_turns(std::string own_name) : name_(std::move(own_name)) {}

  void take(const note& said) {
    std::erase(queue_, said.sender);
    if (said.what == note::kind::pause_wanted && queue_.size() < base::limits::members_max)
      queue_.push_back(said.sender);
  }
  void take_view(const view& now) {
    std::erase_if(queue_, [&](const std::string& name) {
      return std::ranges::count(now.members, name, &member::name) == 0 ||
             std::ranges::count(now.joined, name) != 0;
    });
  }

  /// True: send `pause_wanted`.
  [[nodiscard]] bool ask(clock::time_point now) {
    if (asked_at_) return false;
    asked_at_ = now;
    return true;
  }
  /// `pause`: how long this member's last one took. A state may have doubled since.
  [[nodiscard]] bool is_own_turn(clock::time_point now, clock::duration pause, std::size_t members) const {
    const auto patience = std::chrono::seconds(1) + 2 * static_cast<int>(members) * pause;
    return asked_at_ && ((!queue_.empty() && queue_.front() == name_) || now > *asked_at_ + patience);
  }
  /// True: send `pause_over`.
  [[nodiscard]] bool finish() {
    if (!std::exchange(asked_at_, std::nullopt)) return false;
    std::erase(queue_, name_);
    return true;
  }

 private:
  const std::string name_;
  std::vector<std::string> queue_;
  std::optional<clock::time_point> asked_at_;
};

}  // namespace hauberk::machine
