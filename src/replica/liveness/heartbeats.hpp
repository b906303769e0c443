// Beats are numbered, sent to all members in every keepalive period, and echoed. They show who is alive and
// which links work, and say in which epoch and view each member is.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <utility>

#include "replica/output.hpp"

namespace hauberk::replica {

class election;
class fences;
class flow;
class seats;
class pledges;
class primacy;

class heartbeats {
 public:
  heartbeats(member_state& my, output& out, primacy& primacy, election& election, seats& seats, flow& flow,
             fences& fences, pledges& pledges)
      : my_(my),
        out_(out),
        primacy_(primacy),
        election_(election),
        seats_(seats),
        flow_(flow),
        fences_(fences),
        pledges_(pledges) {}

  void handle(peer& from, const beat& m);

  void beat_all();
  void beat_to(peer& p);
  /// Beats to all with the next flush, since somebody waits for the echoes.
  void beat_soon() { is_due_ = true; }
  /// Beats to the leader with the next flush, since it waits for my echo.
  void echo_soon() { is_echo_due_ = true; }
  void beat_what_is_due();

  /// When it is this member's turn again.
  [[nodiscard]] time_point next_turn() const { return next_turn_; }
  void begin_turn();
  void have_turn_within(duration span) { next_turn_ = std::min(next_turn_, my_.now + span); }
  /// Number of the newest beat to anybody: none comes twice in a process's life.
  [[nodiscard]] std::uint64_t newest() const { return newest_; }

 private:
  [[nodiscard]] bool beats_together() const;
  static std::optional<time_point> come_back(std::deque<std::pair<std::uint64_t, time_point>>& sent,
                                             std::uint64_t upto);
  [[nodiscard]] bool may_echo(const peer& p) const;

  member_state& my_;
  output& out_;
  primacy& primacy_;
  election& election_;
  seats& seats_;
  flow& flow_;
  fences& fences_;
  pledges& pledges_;

  time_point next_turn_ = base::never;
  bool is_due_ = false, is_echo_due_ = false;
  std::uint64_t newest_ = 0;
};

}  // namespace hauberk::replica
