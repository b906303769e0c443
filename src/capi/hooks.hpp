// The host's functions as C has them, behind `hauberk::host`; and the two rules for them: they may not call
// us (but for the one that takes a state), and none is called any more once the process ends.
#pragma once

#include <condition_variable>
#include <functional>
#include <memory>
#include <mutex>
#include <stop_token>
#include <string>
#include <vector>

#include "hauberk/group.hpp"
#include "hauberk/hauberk.h"
#include "hauberk/host.hpp"

namespace hauberk::capi {

/// One group's functions, kept by whoever may call them.
class hooks {
 public:
  explicit hooks(const hauberk_host* from);

  /// For `group::join`. What the host left out keeps its default.
  static host as_host(const std::shared_ptr<hooks>& from);

  [[nodiscard]] const void* context() const { return functions_.context; }
  /// See `host::stop`.
  void interrupt() { stop_.request_stop(); }

  /// Nothing unless a join with these functions waits.
  [[nodiscard]] std::function<result<void>()> force();
  /// For `group::join`; empty if the host has none.
  static history_replay as_replay(const std::shared_ptr<hooks>& from);

  /// Runs `work`, which calls a function of the program, by the same two rules.
  void run(const std::function<void()>& work);
  /// `then(context)`, by the same two rules.
  static std::function<void()> word(const std::shared_ptr<hooks>& of, void (*then)(void*), void* context);

  /// From now on nothing is called. False when a function is still at work after a second: an interpreter
  /// that has ended may hold it for ever.
  bool silence();

  /// Throws misuse if this thread is in one of these functions.
  static void refuse_call_from_within();

 private:
  class call;
  result<recovered_position> take_state(stream& from, recovered_position at);
  std::vector<donor_request> choose_donors(const std::vector<std::string>& members);
  void execute(std::function<void()> work);
  /// What decides where the state comes from.
  static void add_start(const std::shared_ptr<hooks>& from, host& to);

  hauberk_host functions_{};
  std::stop_source stop_;
  std::mutex mutex_;
  std::condition_variable idle_;
  int running_ = 0;
  bool is_silent_ = false;
  std::function<result<void>()> force_;
};

/// While one lives, this thread is in a function that the program gave with a call, which may not call
/// Hauberk.
class within_function {
 public:
  within_function();
  within_function(const within_function&) = delete;
  within_function& operator=(const within_function&) = delete;
  ~within_function();
};

/// Fills `into` with `from`, as far as its `struct_size` says, and with zeros. Throws misuse for a size that
/// cannot be, and when the caller wants what this library does not know.
void complete(void* into, std::size_t into_size, const void* from, const char* name);

}  // namespace hauberk::capi
