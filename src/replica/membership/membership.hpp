// Views as entries of the log: what the next one says, when the leader proposes it, and what follows when it
// is committed.
#pragma once

#include <functional>
#include <optional>
#include <vector>

#include "replica/output.hpp"

namespace hauberk::replica {

class admission;
class changes;
class flow;
class heartbeats;
class leaving;
class matching;
class ordering;
class placement;
class primacy;
class recorder;
class reforming;
class rollout;
class trimming;

class membership {
 public:
  membership(member_state& my, output& out, admission& admission, leaving& leaving, changes& changes,
             rollout& rollout, placement& placement, flow& flow, trimming& trimming, ordering& ordering,
             recorder& recorder, matching& matching, heartbeats& heartbeats, primacy& primacy,
             reforming& reforming)
      : my_(my),
        out_(out),
        admission_(admission),
        leaving_(leaving),
        changes_(changes),
        rollout_(rollout),
        placement_(placement),
        flow_(flow),
        trimming_(trimming),
        ordering_(ordering),
        recorder_(recorder),
        matching_(matching),
        heartbeats_(heartbeats),
        primacy_(primacy),
        reforming_(reforming) {}

  /// As leader: proposes the next view, if there is a reason for one and everything in the log is committed.
  void consider();
  void note_committed(position_t at, const view_ptr& v);

  /// A quorum of `next` has answered a beat that was sent since that view was wanted (PROTOCOL 19).
  [[nodiscard]] bool is_answered(const view& next);
  [[nodiscard]] bool lacks_its_view(const member& m) const;

 private:
  [[nodiscard]] bool is_view_due() const;
  [[nodiscard]] std::optional<view> wanted_view();
  [[nodiscard]] view next_view();
  bool attempt(view& next, const std::function<void(view&)>& step);
  void propose(view next);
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

  member_state& my_;
  output& out_;
  admission& admission_;
  leaving& leaving_;
  changes& changes_;
  rollout& rollout_;
  placement& placement_;
  flow& flow_;
  trimming& trimming_;
  ordering& ordering_;
  recorder& recorder_;
  matching& matching_;
  heartbeats& heartbeats_;
  primacy& primacy_;
  reforming& reforming_;
};

}  // namespace hauberk::replica
