// What `service::position` and `service::time` answer on a thread that is in `apply` or in a read.
#pragma once

#include <utility>

#include "machine/bookkeeping.hpp"

namespace hauberk::machine {

class moment {
 public:
  explicit moment(const bookkeeping& of) : outer_(std::exchange(innermost, &of)) {}
  moment(const moment&) = delete;
  moment& operator=(const moment&) = delete;
  ~moment() { innermost = outer_; }

  /// Null elsewhere.
  [[nodiscard]] static const bookkeeping* current() { return innermost; }

 private:
  static inline thread_local const bookkeeping* innermost = nullptr;
  const bookkeeping* const outer_;
};

}  // namespace hauberk::machine
