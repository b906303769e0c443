// A node that `join` waits for, in an operator's hand: `host::waits` gets a function that makes it the group,
// and that does nothing any more once `join` has returned.
#pragma once

#include <chrono>
#include <memory>
#include <mutex>

#include "api/callbacks.hpp"
#include "engine/engine.hpp"
#include "hauberk/host.hpp"

namespace hauberk {

class waiting_node {
 public:
  waiting_node(const host& hooks, engine::engine& node) : shared_(std::make_shared<shared>()) {
    shared_->node = &node;
    if (hooks.waits) hooks.waits([held = shared_] { return held->force(); });
  }
  waiting_node(const waiting_node&) = delete;
  waiting_node& operator=(const waiting_node&) = delete;
  ~waiting_node() {
    const std::lock_guard hold(shared_->mutex);
    shared_->node = nullptr;
  }

 private:
  struct shared {
    std::mutex mutex;
    engine::engine* node = nullptr;

    result<void> force() {
      if (net::needed_thread::is_this()) return would_deadlock("`force`");
      const std::lock_guard hold(mutex);
      if (node == nullptr) return error(errc::closed, "this node no longer waits for its group");
      return node->force_primary(std::chrono::seconds(10));
    }
  };
  std::shared_ptr<shared> shared_;
};

}  // namespace hauberk
