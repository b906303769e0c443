// What `service::position` and `service::time` answer on a thread that is in `apply` or in a read.
#pragma once

#include <utility>

#include "machine/bookkeeping.hpp"

namespace hauberk::machine {

class moment {
 public:
  explicit moment(const bookkeeping& of) : outer_(std::exchange(current_, &of)) {}
  moment(const moment&) = delete;
  moment& operator=(const moment&) = delete;
  ~moment() { current_ = outer_; }

  /// Null elsewhere.
  [[nodiscard]] static const bookkeeping* current() { return current_; }

 private:
  static inline thread_local const bookkeeping* current_ = nullptr;
  const bookkeeping* const outer_;
};

}  // namespace hauberk::machine
