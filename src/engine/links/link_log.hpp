// Log lines and counters for links that ended or did not come up. Strangers cause most of them, so there
// is a limit: they must not fill the disk. For the strand only.
#pragma once

#include <string>

#include "base/hourly.hpp"
#include "engine/links/log_limiter.hpp"
#include "engine/status/numbers.hpp"
#include "engine/strand.hpp"

namespace hauberk::engine {

class link_log {
 public:
  link_log(const settings& settings, const strand& strand, numbers& numbers)
      : settings_(settings), strand_(strand), numbers_(numbers) {}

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

  const settings& settings_;
  const strand& strand_;
  numbers& numbers_;
  log_limiter door_lines_{"links did not come up"};
  log_limiter peer_lines_{"lines about faulty peers are left out"};
  base::hourly callers_;
};

}  // namespace hauberk::engine
