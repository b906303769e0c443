// The process of a server. Its threads are fibers of the simulator's one thread, and the seed decides which
// runs when. process.cpp defines wsrep/os/threads.hpp with them.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "base/random.hpp"
#include "simulator/world.hpp"

namespace hauberk::simulator::provider {

class server;
struct fiber;

/// Ends the run with a `violation`, also from a fiber: the provider would catch an exception.
[[noreturn]] void fail(const std::string& oracle, const std::string& text);

/// How unfair the system is to threads.
struct scheduling {
  duration wake_max{};                   ///< until a thread that was woken runs
  std::uint64_t permille_preempted = 0;  ///< of the times that one takes a lock
  duration preempted_max{};
};

class process {
 public:
  process(server& its_home, world& time, base::random its_chance, const scheduling& how);
  process(const process&) = delete;
  process& operator=(const process&) = delete;
  ~process();

  /// Whose thread runs now.
  [[nodiscard]] static process& current();

  server& home;
  base::random chance;

  void start_thread(std::function<void()> work);
  /// Wakes all threads that are blocked on it.
  void wake(const void* key);
  void pause() { is_paused_ = true; }
  void resume();
  /// Its threads stop where they are. Nothing is unwound, so what they own is never freed.
  void kill();
  [[nodiscard]] bool is_alive() const { return is_alive_; }
  [[nodiscard]] time_point now() const { return time_.now(); }

  // From its own threads.

  void block(const void* key, time_point until = base::never);
  void sleep(duration span) { block(nullptr, now() + span); }
  void sleep_below(duration most) { sleep(chance.below(most)); }
  /// False: the time is over.
  template <typename Predicate>
  bool wait(const void* key, Predicate is_so, time_point until = base::never) {
    while (!is_so()) {
      if (now() >= until) return false;
      block(key, until);
    }
    return true;
  }
  void preempt_perhaps();
  /// Stops this thread for good, and calls `then` outside of it.
  [[noreturn]] void stop_with(std::function<void()> then);

 private:
  void run_at(time_point when, fiber& one);
  void run(fiber& one);

  world& time_;
  const scheduling how_;
  std::vector<std::unique_ptr<fiber>> fibers_;  // those that have ended are used again
  std::vector<fiber*> overdue_;                 // while it is paused
  std::function<void()> last_act_;
  bool is_alive_ = true, is_paused_ = false;
};

}  // namespace hauberk::simulator::provider
