// The problems and the task that this member shows to operators. They are told to the group again after each
// join. Safe from any thread.
#pragma once

#include <mutex>
#include <string>
#include <string_view>
#include <utility>

#include "hauberk/group.hpp"

namespace hauberk::machine {

class reports {
 public:
  /// Null while this member is in no group.
  void use(group* to) {
    const std::lock_guard hold(mutex_);
    to_ = to;
    tell();
  }
  /// One that the library has found.
  void set_own_problem(const std::string& text) {
    const std::lock_guard hold(mutex_);
    if (std::exchange(own_problem_, text) != text) tell();
  }
  void set_programs_problem(std::string_view text) {
    const std::lock_guard hold(mutex_);
    programs_problem_ = text;
    tell();
  }
  void set_task(std::string_view text, bool is_finished) {
    const std::lock_guard hold(mutex_);
    task_ = text;
    is_task_finished_ = is_finished;
    tell();
  }

 private:
  void tell() {
    if (to_ == nullptr) return;
    const bool has_both = !own_problem_.empty() && !programs_problem_.empty();
    (void)to_->report_problem(own_problem_ + (has_both ? "; " : "") + programs_problem_);
    (void)to_->report_task(task_, is_task_finished_);
  }

  std::mutex mutex_;
  group* to_ = nullptr;
  std::string own_problem_, programs_problem_, task_;
  bool is_task_finished_ = false;
};

}  // namespace hauberk::machine
