// How long each application is behind the commits, and how long each member's broadcasts have waited
// (README.md, "Lag"). No decision of the protocol rests on it.
#pragma once

#include <deque>
#include <optional>

#include "replica/delivery/apply_speed.hpp"
#include "replica/state/member_state.hpp"
#include "replica/state/peer_data.hpp"

namespace hauberk::replica {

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
  [[nodiscard]] bool is_near(const member& m) const;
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
