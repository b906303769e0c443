// What systemd is told about a service. Without systemd nothing happens.
#pragma once

#include <chrono>
#include <mutex>
#include <string>
#include <thread>

#include "hauberk/log.hpp"

namespace hauberk::tool {

/// For any thread.
class service_status {
 public:
  /// The line of `systemctl status`. The service does not wait any more.
  void show(const std::string& words);
  /// The same for a service that waits for its cluster. The reason that its log gives is added.
  void show_waiting(const std::string& words);
  /// Lines about a failed link become the reason. A peer's refusal goes before a peer that is out of reach.
  void handle_log(const log_line& line);

  static void say_started();
  /// At the latest, so that a machine finishes booting while the rest of its cluster is down.
  void say_started_after(std::chrono::milliseconds patience);

 private:
  std::mutex mutex_;
  std::string words_;    ///< empty = it does not wait
  std::string refuser_;  ///< the address whose refusal is shown, if one is
  std::jthread timer_;
};

}  // namespace hauberk::tool
