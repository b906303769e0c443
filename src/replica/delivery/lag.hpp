// How long each application is behind the commits, and how long each member's broadcasts have waited
// (README.md, "Lag"). No decision of the protocol rests on it.
#pragma once

#include <algorithm>
#include <chrono>
#include <deque>
#include <optional>
#include <utility>

#include "replica/state/member_state.hpp"
#include "replica/state/peer_data.hpp"

namespace hauberk::replica {

/// How fast an application works through its backlog, and so how long it needs for the rest. A step is the
/// time from one progress to the next. The longest one is left out, since a single DDL, large transaction or
/// wait for a lock says nothing about what follows it.
class apply_speed {
 public:
  /// The application has just fallen behind.
  apply_speed(time_point now, position_t applied) : step_began_(now), applied_(applied) {}

  void note(time_point now, position_t applied) {
    if (applied <= applied_) return;
    duration step = now - std::exchange(step_began_, now);
    if (step > longest_step_) std::swap(step, longest_step_);
    busy_ += step;
    positions_ += static_cast<double>(applied - std::exchange(applied_, applied));
    // Old steps fade, so that a new kind of load shows soon.
    if (busy_ > std::max<duration>(std::chrono::seconds(10), 4 * longest_step_)) {
      busy_ /= 2;
      positions_ /= 2;
    }
  }

  /// 0 while that is not known: before the second step, and during one that is far longer than all before.
  [[nodiscard]] std::chrono::duration<double> time_for(position_t backlog, time_point now) const {
    const bool is_in_unusual_step = now - step_began_ > 2 * longest_step_ + std::chrono::seconds(1);
    if (positions_ == 0 || is_in_unusual_step) return {};
    return busy_ * (static_cast<double>(backlog) / positions_);
  }

 private:
  time_point step_began_;
  position_t applied_;
  duration longest_step_{}, busy_{};
  double positions_ = 0;  ///< that were applied in `busy_`
};

class lag {
 public:
  explicit lag(const member_state& my) : my_(my) {}

  void note(const application_progress& now) { application_ = now; }
  /// `is_waiting`: broadcasts of this member are on their way or held back; `first_open` is the oldest.
  void measure(bool is_waiting, sequence_t first_open);
  void handle(const peer& from, const beat& m);

  [[nodiscard]] const member_delays& own() const { return own_; }
  [[nodiscard]] const member_delays& of(const peer& p) const { return others_[p]; }
  /// This member lags, and clients are better off at another one.
  [[nodiscard]] bool steps_back() const { return is_outrun_ && is_another_near(); }
  /// Clients that lost this member would wait long at any other one.
  [[nodiscard]] bool is_failover_slow() const { return is_failover_slow_; }
  /// How far the application has come for flow control: see `application_progress::paces_senders`.
  [[nodiscard]] position_t paced_by() const;

 private:
  /// What lies behind the mark before, up to `upto`, was heard to be committed at about that time.
  struct mark {
    position_t upto = 0;
    time_point at{};
  };
  [[nodiscard]] position_t applied() const;
  [[nodiscard]] duration age_of_backlog();
  [[nodiscard]] std::uint32_t measure_catch_up_ms();
  /// Null unless it is another member that is heard, and takes clients.
  [[nodiscard]] const peer* standby(const member& m) const;
  [[nodiscard]] bool are_all_standbys_slow() const;
  [[nodiscard]] bool is_another_near() const;

  const member_state& my_;

  std::optional<application_progress> application_;  ///< nothing: it applies what it takes at once
  std::deque<mark> marks_;
  duration behind_{};
  std::optional<apply_speed> speed_;  ///< while the application is behind
  bool is_failover_slow_ = false;
  time_point lags_until_{};
  bool is_outrun_ = false;  ///< another member was near while this one was beyond the limit
  sequence_t first_open_ = 0;
  time_point waits_since_{};
  member_delays own_;
  per_link<member_delays> others_;
};

}  // namespace hauberk::replica
