// Ends the calls whose time is over, and for which no thread of the program waits. The service's own thread
// cannot do that, since it may be taking a copy, or be in a function of the program.
#pragma once

#include <chrono>
#include <condition_variable>
#include <functional>
#include <mutex>
#include <thread>
#include <utility>

#include "machine/surroundings.hpp"

namespace hauberk::machine {

class alarm_thread {
 public:
  using clock = std::chrono::steady_clock;
  static constexpr clock::time_point never = clock::time_point::max();
  /// Ends what is overdue, and returns the next deadline.
  using expirer = std::function<clock::time_point(clock::time_point now)>;

  alarm_thread(const surroundings& around, expirer expire) : around_(around), expire_(std::move(expire)) {}

  /// Any thread, after the call with that deadline has been queued. The first one starts the thread.
  void set(clock::time_point deadline);
  /// Returns once `expire` runs no more.
  void close();

 private:
  void work();

  const surroundings& around_;
  const expirer expire_;
  std::mutex mutex_;
  std::condition_variable changed_;
  clock::time_point next_ = never;
  bool is_closed_ = false;
  std::jthread thread_;
};

}  // namespace hauberk::machine
