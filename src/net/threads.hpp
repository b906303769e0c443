// Where threads come from: we start them, or the host gives them.
#pragma once

#include <functional>
#include <memory>
#include <thread>

namespace hauberk::net {

struct thread_source {
  std::function<void()> begins{}, ends{};  ///< called on each that we start, first and last
  /// The host's: runs `work` on another thread. Where it is set we start none.
  std::function<void(std::function<void()> work)> execute{};
};

/// While it lives, a group may need this thread to go on: it works for one, or holds one of its locks.
class needed_thread {
 public:
  needed_thread() noexcept;
  needed_thread(const needed_thread&) = delete;
  needed_thread& operator=(const needed_thread&) = delete;
  ~needed_thread();

  [[nodiscard]] static bool is_this() noexcept;
};

/// A thread for one piece of work.
class thread {
 public:
  thread() = default;
  /// One of ours is called `name` in lists of threads: 15 characters at most.
  thread(const thread_source& from, const char* name, std::function<void()> work);
  thread(thread&&) noexcept = default;
  thread& operator=(thread&& other) noexcept;
  ~thread() { join(); }

  /// Waits for the end of the work. What the host has not begun yet never begins: it may have no thread left.
  void join();
  /// Does not wait: the work must refer to nothing that ends before it. Only for a thread of ours on which
  /// the host has nothing to call.
  void leave();

 private:
  struct lent;
  std::thread own_;
  std::shared_ptr<lent> lent_;
};

}  // namespace hauberk::net
