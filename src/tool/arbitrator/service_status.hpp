// What systemd is told about a service. Without systemd nothing happens.
#pragma once

#include <chrono>
#include <string>
#include <thread>

#include "tool/stop.hpp"

namespace hauberk::tool {

class service_status {
 public:
  /// The service counts as started after `patience` at the latest, so that a machine finishes booting while
  /// the rest of its cluster is down.
  explicit service_status(std::chrono::milliseconds patience);
  service_status(const service_status&) = delete;
  service_status& operator=(const service_status&) = delete;
  service_status(service_status&&) = delete;
  service_status& operator=(service_status&&) = delete;
  ~service_status();

  /// The line of `systemctl status`.
  static void show(std::string words);
  static void say_started();

 private:
  stop end_;
  std::thread timer_;
};

}  // namespace hauberk::tool
