// How fast an application works through its backlog, and so how long it needs for the rest.
#pragma once

#include <algorithm>
#include <chrono>
#include <utility>

#include "base/time.hpp"
#include "hauberk/types.hpp"

namespace hauberk::replica {

/// A step is the time from one progress to the next. The longest one is left out, since a single DDL, large
/// transaction or wait for a lock says nothing about what follows it.
class apply_speed {
 public:
  /// The application has just fallen behind.
  apply_speed(base::time_point now, position_t applied) : step_began_(now), applied_(applied) {}

  void note(base::time_point now, position_t applied) {
    if (applied <= applied_) return;
    base::duration step = now - std::exchange(step_began_, now);
    if (step > longest_step_) std::swap(step, longest_step_);
    busy_ += step;
    positions_ += static_cast<double>(applied - std::exchange(applied_, applied));
    // Old steps fade, so that a new kind of load shows soon.
    if (busy_ > std::max<base::duration>(std::chrono::seconds(10), 4 * longest_step_)) {
      busy_ /= 2;
      positions_ /= 2;
    }
  }

  /// 0 while that is not known: before the second step, and during one that is far longer than all before.
  [[nodiscard]] std::chrono::duration<double> time_for(position_t backlog, base::time_point now) const {
    const bool is_in_unusual_step = now - step_began_ > 2 * longest_step_ + std::chrono::seconds(1);
    if (positions_ == 0 || is_in_unusual_step) return {};
    return busy_ * (static_cast<double>(backlog) / positions_);
  }

 private:
  base::time_point step_began_;
  position_t applied_;
  base::duration longest_step_{}, busy_{};
  double positions_ = 0;  ///< that were applied in `busy_`
};

}  // namespace hauberk::replica
