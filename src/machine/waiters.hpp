// The calls of `service::wait_async`, until their answer. Safe from any thread.
#pragma once

#include <algorithm>
#include <chrono>
#include <functional>
#include <mutex>
#include <optional>
#include <utility>
#include <vector>

#include "hauberk/service.hpp"
#include "machine/surroundings.hpp"

namespace hauberk::machine {

class waiters {
 public:
  using clock = std::chrono::steady_clock;
  /// The answer for those that wait for `what`; nothing if they have to wait on.
  using judge = std::function<std::optional<result<void>>(service::until what)>;

  waiters(const surroundings& around, judge answer_for)
      : around_(around), answer_for_(std::move(answer_for)) {}

  void add(service::until what, service::completion then, clock::time_point deadline) {
    std::unique_lock hold(mutex_);
    const auto answer = answer_for_(what);
    if (!answer) return waiting_.push_back({what, std::move(then), deadline});
    hold.unlock();
    tell(then, *answer);
  }

  /// Call it after a change that `answer_for` sees. Returns the next deadline.
  clock::time_point answer(clock::time_point now) {
    std::vector<std::pair<service::completion, result<void>>> due;
    clock::time_point next = clock::time_point::max();
    std::unique_lock hold(mutex_);
    for (waiter& one : waiting_) {
      auto answer = answer_for_(one.what);
      if (!answer && now >= one.deadline) answer = too_late(one.what);
      if (answer)
        due.emplace_back(std::exchange(one.then, nullptr), std::move(*answer));
      else
        next = std::min(next, one.deadline);
    }
    std::erase_if(waiting_, [](const waiter& one) { return !one.then; });
    hold.unlock();
    for (const auto& [then, answer] : due) tell(then, answer);
    return next;
  }

 private:
  struct waiter {
    service::until what;
    service::completion then;
    clock::time_point deadline;
  };

  static error too_late(service::until what) {
    if (what == service::until::started) return {errc::timed_out, "this member is still starting"};
    if (what == service::until::writable) return {errc::timed_out, "too many commands still wait here"};
    return {errc::timed_out, "the service still runs"};
  }
  void tell(const service::completion& then, const result<void>& answer) const {
    around_.call([&] { then(answer); }, "the function for the end of a wait");
  }

  const surroundings& around_;
  const judge answer_for_;
  std::mutex mutex_;
  std::vector<waiter> waiting_;
};

}  // namespace hauberk::machine
