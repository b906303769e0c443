// How long an engine lives in a process that forks or ends. A child that was forked has none of its threads,
// and its sockets are the parent's: there it is neither used nor destroyed. And a process that ends takes
// OpenSSL away from under the threads that are left: so they end before.
#pragma once

#include <memory>

#include "engine/engine.hpp"

namespace hauberk {

/// Of what was made in this process, or in one that it was forked from.
class origin {
 public:
  origin() noexcept;
  /// False in a child that was forked since.
  [[nodiscard]] bool is_here() const noexcept;

 private:
  unsigned born_;
};

class held_engine {
 public:
  /// After the engine has started: what ends with the process ends in the order opposite to how it began.
  explicit held_engine(std::unique_ptr<engine::engine> one);
  held_engine(const held_engine&) = delete;
  held_engine& operator=(const held_engine&) = delete;
  /// Ends the engine, or forgets it where `is_here` says no.
  ~held_engine();

  engine::engine& operator*() const noexcept { return *one_; }
  engine::engine* operator->() const noexcept { return one_.get(); }
  /// False in a forked child, and once the end of the process has come to this engine.
  [[nodiscard]] bool is_here() const noexcept;

  /// Of what cannot be destroyed here: it is no leak.
  static void forget(const void* what) noexcept;

 private:
  struct last_act;
  std::unique_ptr<engine::engine> one_;
  std::shared_ptr<last_act> end_;
};

}  // namespace hauberk
