// Changes that members ask for. The leader makes a view of each, one after the other, and answers.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>

#include "replica/output.hpp"

namespace hauberk::replica {

class evictions;
class flow;
class rollout;

class changes {
 public:
  changes(member_state& my, output& out, evictions& evictions, rollout& rollout, flow& flow)
      : my_(my), out_(out), evictions_(evictions), rollout_(rollout), flow_(flow) {}

  void handle(peer& from, const change_request& m);
  void handle(peer& from, const change_answer& m);

  /// This member's application asks.
  void ask(std::uint64_t id, change what);
  /// There is a new leader: it has to be asked, too.
  void ask_again();
  void consider();
  /// As leader: applies the oldest request to `next`, as far as that is possible now.
  void apply_first(view& next);
  void conclude(wanted_change what, errc end, std::string text);
  /// A live member that stays would still have weight and data.
  [[nodiscard]] bool is_survivable(view next) const;

 private:
  void note_change(const uuid& requester, const change_request& m);
  void answer(const wanted_change& what);
  [[nodiscard]] std::optional<error> objection(const weight_change& c) const;
  [[nodiscard]] bool is_done(const weight_change& c, const view& in) const;
  void apply(const weight_change& c, view& next) const;
  [[nodiscard]] std::optional<error> end_of(const change& what) const;

  member_state& my_;
  output& out_;
  evictions& evictions_;
  rollout& rollout_;
  flow& flow_;

  struct asked_change {
    change what;
    time_point asked_at{};  ///< last
  };
  std::map<std::uint64_t, asked_change> asked_;  ///< by this member, unanswered
  std::deque<wanted_change> answered_;           ///< as leader; the newest last
};

}  // namespace hauberk::replica
