// Fences (PROTOCOL 3): each asks for a position that covers everything committed anywhere before the
// question.
#pragma once

#include <cstdint>
#include <map>

#include "replica/output.hpp"

namespace hauberk::replica {

class heartbeats;

class fences {
 public:
  fences(member_state& my, output& out, heartbeats& heartbeats)
      : my_(my), out_(out), heartbeats_(heartbeats) {}

  void handle(peer& from, const fence_request& m);
  void handle(peer& from, const fence_answer& m);

  /// This member's application asks.
  void ask(std::uint64_t id) { open_[id] = due_ = time_point{}; }
  /// There is a new leader: it has to be asked, too.
  void ask_again();
  void consider();

  // The leader's lease on answering at once.
  [[nodiscard]] fence_lease lease() const;
  void renew_lease();
  /// Number of the pledge that a beat asks for; 0 = none.
  [[nodiscard]] std::uint64_t pledge_to_ask_for() const;
  [[nodiscard]] std::uint64_t pledges_asked() const { return pledges_asked_; }

 private:
  void ask_leader();
  void open_round(const uuid& requester, std::uint64_t id);
  void answer_rounds();
  [[nodiscard]] std::uint64_t echoed_by_quorum() const;

  member_state& my_;
  output& out_;
  heartbeats& heartbeats_;

  std::map<std::uint64_t, time_point> open_;  ///< mine, unanswered: when asked last
  time_point due_ = base::never;              ///< to be asked, or asked again
  std::uint64_t pledges_asked_ = 0;
};

}  // namespace hauberk::replica
