// The inputs of the engine, and the queue in which they wait. Many threads put, and the strand takes all at
// once.
#pragma once

#include <functional>
#include <mutex>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "net/transport.hpp"

namespace hauberk::engine {

struct link_up {
  net::connection_id id = 0;
  bool dialled = false;
  std::string remote;
  link::up peer;
};
struct link_messages {
  net::connection_id id = 0;
  std::vector<wire::message> batch;
};
struct link_written {
  net::connection_id id = 0;
  std::size_t bulk_bytes = 0;
};

/// What a part of the engine has to do, and nobody else need know.
using task = std::function<void()>;

/// See `strand::post_for_commit`.
struct commit_step {
  task run;
};

using input = std::variant<link_up, link_messages, link_written, task, commit_step>;

class inbox {
 public:
  void put(input one) {
    const std::lock_guard hold(mutex_);
    waiting_.push_back(std::move(one));
  }
  [[nodiscard]] bool empty() {
    const std::lock_guard hold(mutex_);
    return waiting_.empty();
  }
  /// Swaps everything that waits into `into`, whose capacity is kept for the next round.
  void take(std::vector<input>& into) {
    into.clear();
    const std::lock_guard hold(mutex_);
    waiting_.swap(into);
  }

 private:
  std::mutex mutex_;
  std::vector<input> waiting_;
};

}  // namespace hauberk::engine
