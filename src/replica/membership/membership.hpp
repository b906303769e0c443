// As leader: what the next view says, and when it is proposed.
#pragma once

#include <functional>
#include <optional>
#include <vector>

#include "replica/delivery/flow.hpp"
#include "replica/durable/keeper_changes.hpp"
#include "replica/leadership/placement.hpp"
#include "replica/liveness/heartbeats.hpp"
#include "replica/liveness/primacy.hpp"
#include "replica/liveness/roll_call.hpp"
#include "replica/membership/admission.hpp"
#include "replica/membership/changes.hpp"
#include "replica/membership/leaving.hpp"
#include "replica/membership/requests.hpp"
#include "replica/membership/rollout.hpp"
#include "replica/ordering/trimming.hpp"
#include "replica/state/member_state.hpp"

namespace hauberk::replica {

class membership {
 public:
  membership(const member_state& my, heartbeats& heartbeats, roll_call& roll_call, flow& flow,
             admission& admission, changes& changes, rollout& rollout, const requests& requests,
             const leaving& leaving, const placement& placement, const primacy& primacy,
             const trimming& trimming, const keeper_changes& keeper_changes)
      : my_(my),
        heartbeats_(heartbeats),
        roll_call_(roll_call),
        flow_(flow),
        admission_(admission),
        changes_(changes),
        rollout_(rollout),
        requests_(requests),
        leaving_(leaving),
        placement_(placement),
        primacy_(primacy),
        trimming_(trimming),
        keeper_changes_(keeper_changes) {}

  /// The next view, if there is a reason for one and everything in the log is committed.
  [[nodiscard]] std::optional<view> consider();
  /// Nothing is ordered, so that all in the log gets committed before the next view.
  [[nodiscard]] bool is_draining() const { return my_.is_leader() && is_draining_; }
  void forget_epoch() { is_draining_ = false; }
  /// False: the next view would be like the newest.
  [[nodiscard]] bool is_view_due() const;

 private:
  [[nodiscard]] std::optional<view> wanted_view();
  [[nodiscard]] view next_view();
  void attempt(view& next, const std::function<void(view&)>& step);
  [[nodiscard]] bool is_committable(const view& next) const;
  [[nodiscard]] bool is_data_among(const std::vector<member>& who) const;

  // One member of the newest view, in the next one.
  void judge_member(const member& m, view& next);
  void let_go(const member& m, view& next);
  void demote_laggards(view& next);
  [[nodiscard]] bool is_laggard(const member& m, position_t upto) const;
  [[nodiscard]] bool is_nearly_here(const seat_id& seat, position_t upto) const;
  [[nodiscard]] bool is_kept_from(position_t first) const;
  [[nodiscard]] bool reaches_back(const seat_id& seat) const;

  const member_state& my_;
  heartbeats& heartbeats_;
  roll_call& roll_call_;
  flow& flow_;
  admission& admission_;
  changes& changes_;
  rollout& rollout_;
  const requests& requests_;
  const leaving& leaving_;
  const placement& placement_;
  const primacy& primacy_;
  const trimming& trimming_;
  const keeper_changes& keeper_changes_;

  bool is_draining_ = false;
};

}  // namespace hauberk::replica
