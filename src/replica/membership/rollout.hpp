// A new policy for the group (PROTOCOL 11): prepared, proved by all, and put in force at one position.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "replica/basic_part.hpp"
#include "replica/membership/requests.hpp"

namespace hauberk::replica {

class rollout : private basic_part {
 public:
  rollout(const member_state& my, output& out, requests& requests)
      : basic_part(my, out), requests_(requests) {}

  void handle(const peer& from, const policy_proof& m);

  /// The state of this process with the policy that the view `prepared_in` prepared.
  void note_own(std::uint64_t prepared_in, proof state, std::string text);
  /// There is a new leader: it has to be told, too.
  void tell_again() { told_at_ = time_point{}; }
  void consider();
  void note_committed(const view_ptr& v);

  // As leader.
  [[nodiscard]] bool is_due() const;
  /// A new view is being made: the step in the last one may have come to nothing.
  void forget_step() { epoch_.tried = {}; }
  /// Lets `next`, the newest view with its number raised, take the next step; false when there is none.
  bool take_step(view& next);
  /// A member that `next` lacks, and that has not proved the prepared policy; null if there is none.
  [[nodiscard]] const member* gone_unproved(const view& next) const;
  void abort_for(const member& unproved, view& next);
  void forget_epoch() { epoch_ = {}; }

 private:
  /// What the proofs of a policy come to.
  struct outcome_of_proofs {
    policy_step step = policy_step::abort;
    errc answer = errc::refused;  ///< to who asked
    std::string culprit, reason;
  };
  /// An outcome on its way into the log.
  struct tried_policy {
    std::uint64_t in = 0;  ///< number of its view; 0 = none
    policy_change what;
    errc answer = errc::ok;
    std::string words;
  };

  void note_proof(const seat_id& seat, const policy_proof& m);
  void tell_proof();
  [[nodiscard]] bool awaits_disks() const;
  [[nodiscard]] const policy_proof* proof_of(const seat_id& seat) const;
  [[nodiscard]] bool has_proved(const seat_id& seat) const;
  [[nodiscard]] std::optional<outcome_of_proofs> judge_proofs() const;
  void end(view& next, outcome_of_proofs how);
  void drop_settled_proposals();
  [[nodiscard]] std::optional<error> supersession(const policy_change& c) const;

  requests& requests_;

  policy_proof mine_{};
  time_point told_at_{};                   ///< last
  std::optional<group_policy> applied_{};  ///< that the last effect told
  struct epoch_state {
    std::map<seat_id, policy_proof> proofs;  ///< of what is prepared
    std::uint64_t collected_for = 0;         ///< what that view prepared was found to be committed …
    time_point collected_since{};            ///< … then
    tried_policy tried;
  } epoch_;
};

}  // namespace hauberk::replica
