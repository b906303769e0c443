// Log lines and counters for links that ended or did not come up. Strangers cause most of them, so there
// is a limit: they must not fill the disk. For the strand only.
#pragma once

#include <initializer_list>
#include <string>
#include <utility>

#include "base/hourly.hpp"
#include "base/log.hpp"
#include "engine/status/numbers.hpp"
#include "engine/strand.hpp"

namespace hauberk::engine {

/// A few lines in each period are written as they come, and the rest is counted.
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

class link_log : engine_part {
 public:
  link_log(strand& strand, numbers& numbers) : engine_part(strand), numbers_(numbers) {}

  /// A wrong of a peer.
  void say(const std::string& line) {
    peer_lines_.say(strand_.now, settings_.log, base::level::warning, line);
  }
  /// A link that was up has ended.
  void note_end(const link::down& end);
  /// One did not come up; of those that were dialled here the mesh tells.
  void note_refusal(bool is_dialled, const link::down& end);
  /// The next one will, once the node that joins has taken over the group's timeouts.
  void note_other_timing(const link::down& end);

 private:
  void say(log_limiter& limit, base::level level, const std::string& begin, const link::down& end,
           const std::string& times = {});

  numbers& numbers_;
  log_limiter door_lines_{"links did not come up"};
  log_limiter peer_lines_{"lines about faulty peers are left out"};
  base::hourly callers_;
};

}  // namespace hauberk::engine
