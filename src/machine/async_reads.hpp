// Reads for which no thread of the program waits. One thread of the service does, for all that have gathered.
#pragma once

#include <chrono>
#include <condition_variable>
#include <deque>
#include <functional>
#include <mutex>
#include <thread>

#include "hauberk/result.hpp"
#include "machine/surroundings.hpp"

namespace hauberk::machine {

class async_reads {
 public:
  using clock = std::chrono::steady_clock;
  using reader = std::function<result<void>(const std::function<void()>& look, clock::time_point deadline)>;

  async_reads(const surroundings& around, reader read) : around_(around), read_(std::move(read)) {}

  /// Any thread.
  result<void> add(std::function<void()> look, std::function<void(result<void>)> then,
                   clock::time_point deadline);
  /// Ends those with `why` whose deadline has passed behind earlier ones. Returns the next deadline.
  clock::time_point expire(clock::time_point now, const error& why);
  /// Once `read` fails at once. Returns when all are answered.
  void close();

 private:
  struct wanted {
    std::function<void()> look;
    std::function<void(result<void>)> then;
    clock::time_point deadline;
    result<void> end{};
  };
  void answer(const wanted& one, const result<void>& with) const;
  void work();
  void serve(std::deque<wanted>& batch);

  const surroundings& around_;
  const reader read_;
  std::mutex mutex_;
  std::condition_variable changed_;
  std::deque<wanted> waiting_;
  bool is_closed_ = false;
  std::jthread thread_;
};

/// Turns what `look` throws into an error.
result<void> call_look(const std::function<void()>& look);

}  // namespace hauberk::machine
