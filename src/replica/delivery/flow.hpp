// Slow applications (PROTOCOL 15): how far each one is behind, and for which one the others wait.
#pragma once

#include <cstdint>
#include <optional>

#include "replica/state/member_state.hpp"
#include "replica/state/peer_data.hpp"

namespace hauberk::replica {

class flow {
 public:
  explicit flow(const member_state& my) : my_(my) {}

  // My application.
  void note_spooled(std::uint64_t bytes) { spooled_bytes_ = bytes; }
  /// The clock has moved: what was committed before counts from now on.
  void begin_moment() { counted_bytes_ = my_.progress.released_bytes(); }
  /// True if `is_behind` has changed, which the others have to hear. `done`: see `lag::paced_by`.
  [[nodiscard]] bool measure(position_t done);
  /// Committed here and not yet taken, without what it could not take yet, and with what waits in a spool.
  [[nodiscard]] std::uint64_t backlog() const { return backlog_in_log() + spooled_bytes_; }
  [[nodiscard]] bool is_behind() const { return is_behind_; }

  // All applications.
  void handle(const peer& from, const beat& m);
  /// Before that view is in force.
  void note_committed(const view& v);
  [[nodiscard]] std::uint64_t backlog(const peer& p) const { return others_[p].backlog; }
  [[nodiscard]] bool is_behind(const seat_id& seat) const;
  /// Since when it has been behind, or has not.
  [[nodiscard]] time_point changed_at(const peer& p) const { return others_[p].changed_at; }
  [[nodiscard]] bool keeps_up(const seat_id& seat) const;
  [[nodiscard]] bool is_demoted_for_backlog(const view& in, const member& m) const;
  [[nodiscard]] bool is_spared_by(const view& of, const member& m) const;
  [[nodiscard]] bool applies_first(const member& m, const peer& p);
  /// The member for whose application all wait; null if there is none.
  [[nodiscard]] const member* awaited_application() const;
  [[nodiscard]] std::optional<payload_limit> tightest_limit() const;

 private:
  struct application {
    std::uint64_t backlog = 0;  ///< bytes that it has not taken yet, by the newest beat
    bool is_behind = false;     ///< above the limit
    time_point changed_at{};
    std::uint64_t gauged = 0;  ///< as leader, while it waits for its weight: bytes to apply then
    time_point gauged_at{};
    bool is_gaining = false;  ///< and they were getting fewer
  };

  [[nodiscard]] std::uint64_t backlog_in_log() const;
  [[nodiscard]] bool spools_without_weight() const;

  const member_state& my_;

  per_link<application> others_;
  per_process<std::uint64_t> takes_bytes_;
  std::uint64_t counted_bytes_ = 0;  ///< `progress::released_bytes` before this very moment
  std::uint64_t spooled_bytes_ = 0;
  position_t offered_ = 0;  ///< committed when it was measured last
  bool is_behind_ = false;  ///< further than it may be
  time_point changed_at_{};
};

}  // namespace hauberk::replica
