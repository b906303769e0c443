// The cookies of broadcasts that have not ended, by ticket. Every broadcast ends once, so none stays. A
// program without cookies pays one look at a counter for each of its own messages.
#pragma once

#include <atomic>
#include <mutex>
#include <unordered_map>

#include "hauberk/events.hpp"

namespace hauberk {

class cookies {
 public:
  /// To be called before anybody can see that broadcast.
  void add(ticket_t ticket, cookie_t cookie) {
    const std::lock_guard hold(mutex_);
    open_.emplace(ticket, cookie);
    count_.store(open_.size(), std::memory_order_relaxed);  // seen by whoever sees the broadcast
  }

  /// 0 if it has none.
  cookie_t take(ticket_t ticket) {
    if (ticket == 0 || count_.load(std::memory_order_relaxed) == 0) return 0;
    const std::lock_guard hold(mutex_);
    const auto found = open_.extract(ticket);
    count_.store(open_.size(), std::memory_order_relaxed);
    return found.empty() ? 0 : found.mapped();
  }

 private:
  std::atomic<std::size_t> count_{0};
  std::mutex mutex_;
  std::unordered_map<ticket_t, cookie_t> open_;
};

}  // namespace hauberk
