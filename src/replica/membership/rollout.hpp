// A new policy for the group (PROTOCOL 11): prepared, proved by all, and put in force at one position.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "replica/output.hpp"

namespace hauberk::replica {

class changes;

class rollout {
 public:
  rollout(member_state& my, output& out, changes& changes) : my_(my), out_(out), changes_(changes) {}

  void handle(peer& from, const policy_proof& m);

  /// The state of this process with the policy that the view `prepared_in` prepared.
  void note_own(std::uint64_t prepared_in, proof state, std::string text);
  /// There is a new leader: it has to be told, too.
  void tell_again() { told_at_ = time_point{}; }
  void consider();
  void note_committed(const view_ptr& v);
  /// For the first view of a history: the newest policy that may be in force by these views.
  [[nodiscard]] group_policy founding_policy(const std::vector<view_ptr>& known) const;

  // As leader.
  [[nodiscard]] bool is_due() const;
  /// Lets `next`, the newest view with its number raised, take the next step; false when there is none.
  bool take_step(view& next);
  /// Aborts the prepared policy in `next` if that lacks a member that has not proved it.
  [[nodiscard]] const member* gone_unproved(const view& next) const;
  void abort(view& next, const std::string& culprit, std::string reason);
  [[nodiscard]] std::optional<error> objection(const policy_change& c) const;

 private:
  /// What the proofs of a policy come to.
  struct outcome_of_proofs {
    policy_step step = policy_step::abort;
    errc answer = errc::refused;  ///< to who asked
    std::string culprit, reason;
  };

  void note_proof(const seat_id& seat, const policy_proof& m);
  void tell_proof();
  [[nodiscard]] const policy_proof* proof_of(const seat_id& seat) const;
  [[nodiscard]] bool has_proved(const seat_id& seat) const;
  [[nodiscard]] std::optional<outcome_of_proofs> judge_proofs() const;
  void end(view& next, outcome_of_proofs how);
  void drop_settled_proposals();
  [[nodiscard]] std::optional<error> supersession(const policy_change& c) const;

  member_state& my_;
  output& out_;
  changes& changes_;

  policy_proof mine_{};
  time_point told_at_{};                   ///< last
  std::optional<group_policy> applied_{};  ///< that the last effect told
};

}  // namespace hauberk::replica
