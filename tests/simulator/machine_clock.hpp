// The clock of one machine: it drifts, and it may stand still.
#pragma once

#include <cstdint>
#include <optional>

#include "simulator/world.hpp"

namespace hauberk::simulator {

class machine_clock {
 public:
  machine_clock(const world& time, duration uptime, std::int64_t drift_ppm)
      : time_(time), uptime_(uptime), drift_ppm_(drift_ppm) {}

  [[nodiscard]] time_point now() const {
    const std::int64_t passed = (stopped_at_.value_or(time_.now()) - unseen_).time_since_epoch().count();
    const std::int64_t drifted = passed / 1000000 * drift_ppm_ + passed % 1000000 * drift_ppm_ / 1000000;
    return time_point(uptime_ + duration(passed + drifted));
  }
  /// The time of the world at which it shows that, if it is not stopped before.
  [[nodiscard]] time_point when_it_shows(time_point shown) const {
    const std::int64_t passed = (shown - time_point(uptime_)).count();
    if (passed <= 0) return time_point{};
    if (drift_ppm_ == 0) return time_point(unseen_ + duration(passed));
    const std::int64_t rate = 1000000 + drift_ppm_;
    const std::int64_t not_too_early = passed / rate * 1000000 + passed % rate * 1000000 / rate + 2;
    return time_point(unseen_ + duration(not_too_early));
  }

  void stop() { stopped_at_ = stopped_at_.value_or(time_.now()); }
  /// It goes on from what it showed.
  void run() {
    if (stopped_at_) unseen_ += time_.now() - *stopped_at_;
    stopped_at_.reset();
  }

 private:
  const world& time_;
  duration uptime_;
  std::int64_t drift_ppm_;
  std::optional<time_point> stopped_at_;
  duration unseen_{};
};

}  // namespace hauberk::simulator
