// What systemd is told about a service. Without systemd nothing happens.
#pragma once

#include <chrono>
#include <mutex>
#include <string>
#include <thread>

#include "hauberk/log.hpp"
#include "tool/stop.hpp"

namespace hauberk::tool {

class service_status {
 public:
  /// The service counts as started after `patience` at the latest, so that a machine finishes booting while
  /// the rest of its cluster is down.
  explicit service_status(std::chrono::milliseconds patience);
  service_status(const service_status&) = delete;
  service_status& operator=(const service_status&) = delete;
  ~service_status();

  /// The line of `systemctl status`.
  static void show(std::string words);
  static void say_started();

 private:
  stop end_;
  std::thread timer_;
};

/// The status of a service that waits for its cluster, with the reason that its log gives. For any thread.
class waiting_status {
 public:
  void begin(const std::string& words);
  /// From now on it shows nothing.
  void end();
  /// Lines about a failed link become the reason. A peer's refusal goes before a peer that is out of reach.
  void handle_log(const log_line& line);

 private:
  std::mutex mutex_;
  std::string words_;    ///< empty = it does not wait
  std::string refuser_;  ///< the address whose refusal is shown, if one is
};

}  // namespace hauberk::tool
