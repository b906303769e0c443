// Calls that wait for the outcome of one of our broadcasts, by its ticket. While there is none the strand
// pays one look at a counter for each batch of events.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <mutex>
#include <unordered_map>
#include <utility>
#include <vector>

#include "engine/delivery/delivery.hpp"

namespace hauberk::engine {

class ticket_ends {
 public:
  using listener = std::function<void(const outcome_item&)>;
  struct end {
    outcome_item how;
    listener told;
  };

  ticket_ends() = default;
  ticket_ends(const ticket_ends&) = delete;
  ticket_ends& operator=(const ticket_ends&) = delete;
  /// Those who still wait will never know.
  ~ticket_ends() {
    for (const auto& [ticket, told] : waiting_) told({ticket, replica::outcome::unknown, 0});
  }

  /// To be called before anybody can see that broadcast.
  void add(std::uint64_t ticket, listener told) {
    const std::lock_guard hold(mutex_);
    count_.fetch_add(1, std::memory_order_relaxed);  // seen by whoever sees the broadcast
    waiting_.emplace(ticket, std::move(told));
  }

  /// Takes out whom these events concern: they are to be told once the events can be received.
  [[nodiscard]] std::vector<end> take(const std::vector<item>& events) {
    std::vector<end> made;
    if (count_.load(std::memory_order_relaxed) == 0) return made;
    const std::lock_guard hold(mutex_);
    for (const item& one : events) {
      outcome_item how;
      if (const auto* mine = std::get_if<message_item>(&one))
        how = {mine->ticket, replica::outcome::committed, mine->position};
      else if (const auto* told = std::get_if<outcome_item>(&one))
        how = *told;
      if (how.ticket == 0) continue;
      if (auto found = waiting_.extract(how.ticket)) made.push_back({how, std::move(found.mapped())});
    }
    count_.fetch_sub(made.size(), std::memory_order_relaxed);
    return made;
  }

 private:
  std::atomic<std::size_t> count_{0};
  std::mutex mutex_;
  std::unordered_map<std::uint64_t, listener> waiting_;
};

}  // namespace hauberk::engine
