// A process on a simulated machine. Its threads are fibers of the simulator's one thread, and the seed
// decides which runs when. thread_calls.cpp gives them to the production code.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "base/random.hpp"
#include "simulator/world.hpp"

namespace hauberk::simulator::nodes {

class machine;
struct fiber;

/// Ends the run with a `violation`, also from a fiber: the production code would catch an exception.
[[noreturn]] void fail(const std::string& oracle, const std::string& text);

/// How unfair the system is to threads.
struct scheduling {
  duration wake_max{};                   ///< until a thread that was woken runs
  std::uint64_t permille_preempted = 0;  ///< of the times that one takes a lock
  duration preempted_max{};
};

class process {
 public:
  process(machine& its_home, world& time, base::random its_chance, const scheduling& how);
  process(const process&) = delete;
  process& operator=(const process&) = delete;
  ~process();

  /// Whose thread runs now; null while the simulator itself does.
  [[nodiscard]] static process* running();
  [[nodiscard]] static process& current() { return *running(); }
  /// While one lives, `running` is null, so calls of the C library are the real ones. It must not block.
  class outside {
   public:
    outside();
    outside(const outside&) = delete;
    outside& operator=(const outside&) = delete;
    ~outside();

   private:
    fiber* const suspended_;
  };

  machine& home;
  base::random chance;

  fiber& start_thread(std::function<void()> work);
  /// Wakes all threads that are blocked on it.
  void wake(const void* key);
  void pause() { is_paused_ = true; }
  void resume();
  /// Its threads stop where they are. Nothing is unwound, so what they own is never freed.
  void kill();
  [[nodiscard]] bool is_alive() const { return is_alive_; }
  [[nodiscard]] time_point now() const { return time_.now(); }

  // From its own threads.

  [[nodiscard]] static fiber& this_thread();
  /// For the destructor of a `thread_local`.
  static void at_end_of_thread(std::function<void()> call);
  void join(const fiber& other);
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
  std::vector<std::unique_ptr<fiber>> fibers_;  // those that have ended stay: events of the world name them
  std::vector<fiber*> living_;
  std::vector<fiber*> overdue_;  // while it is paused
  std::function<void()> last_act_;
  bool is_alive_ = true, is_paused_ = false;
};

}  // namespace hauberk::simulator::nodes
