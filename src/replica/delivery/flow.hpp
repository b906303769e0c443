// Slow applications (PROTOCOL 15): how far each one is behind, and for which one the others wait.
#pragma once

#include <cstdint>

#include "replica/output.hpp"

namespace hauberk::replica {

class heartbeats;

class flow {
 public:
  flow(member_state& my, output& out, heartbeats& heartbeats) : my_(my), out_(out), heartbeats_(heartbeats) {}

  // My application.
  void note_committed(std::uint64_t bytes);
  void note_delivered(std::uint64_t bytes) { bytes_ -= bytes; }
  void note_spooled(std::uint64_t bytes) { spooled_bytes_ = bytes; }
  void forget() { bytes_ = fresh_bytes_ = 0; }
  /// The clock has moved: what was committed before counts from now on.
  void begin_moment() { fresh_bytes_ = 0; }
  void measure();
  /// Committed here, and not yet taken.
  [[nodiscard]] std::uint64_t bytes() const { return bytes_; }
  /// The same without what it could not take yet, and with what waits in a spool.
  [[nodiscard]] std::uint64_t backlog() const { return backlog_in_log() + spooled_bytes_; }
  [[nodiscard]] bool is_behind() const { return is_behind_; }

  // All applications.
  void note_behind(peer& p, bool is_behind);
  [[nodiscard]] bool is_behind(const seat_id& seat) const;
  [[nodiscard]] bool keeps_up(const seat_id& seat) const;
  [[nodiscard]] bool is_demoted_for_backlog(const view& in, const member& m) const;
  [[nodiscard]] bool is_spared_by(const view& of, const member& m) const;
  [[nodiscard]] bool applies_first(const member& m, peer& p) const;
  void evict_laggards();
  /// The member for whose application all wait; null if there is none.
  [[nodiscard]] const member* awaited_application() const;

 private:
  [[nodiscard]] std::uint64_t backlog_in_log() const;
  [[nodiscard]] bool spools_without_weight() const;

  member_state& my_;
  output& out_;
  heartbeats& heartbeats_;

  std::uint64_t bytes_ = 0;
  std::uint64_t fresh_bytes_ = 0;  ///< of those, committed at this very moment
  std::uint64_t spooled_bytes_ = 0;
  position_t offered_ = 0;  ///< committed when it was measured last
  bool is_behind_ = false;  ///< further than it may be
  time_point changed_at_{};
};

}  // namespace hauberk::replica
