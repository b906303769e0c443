// A limit for log lines that others can cause again and again, so that they do not fill the disk. A few lines
// in each period are written as they come, and the rest is counted.
#pragma once

#include <initializer_list>
#include <string>
#include <utility>

#include "base/log.hpp"
#include "base/time.hpp"

namespace hauberk::engine {

class log_limiter {
 public:
  static constexpr unsigned lines_max = 10;
  static constexpr base::duration period = std::chrono::seconds(10);

  /// `what` follows a number in the line that counts: "links did not come up".
  explicit log_limiter(std::string what) : what_(std::move(what)) {}

  void say(base::time_point now, const base::logger& log, base::level level, const std::string& line,
           std::initializer_list<log_field> fields = {}) {
    if (now - since_ >= period) {
      if (said_ > lines_max) log(base::level::warning, std::to_string(said_ - lines_max) + " more " + what_);
      since_ = now;
      said_ = 0;
    }
    if (++said_ <= lines_max) log(level, line, fields);
  }

 private:
  std::string what_;
  base::time_point since_{};
  unsigned said_ = 0;
};

}  // namespace hauberk::engine
