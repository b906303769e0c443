// Changes that members ask the leader for (PROTOCOL 20): the questions, the leader's queues of them, and the
// answers. What they mean is up to `changes` and `rollout`.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>

#include "replica/basic_part.hpp"

namespace hauberk::replica {

/// A change that this leader was asked for.
struct wanted_change {
  uuid requester;
  std::uint64_t id = 0;
  change what;
  std::string by;       ///< the requester's name
  errc end = errc::ok;  ///< once answered, with
  std::string text;
};

class requests : private basic_part {
 public:
  requests(const member_state& my, output& out) : basic_part(my, out) {}

  void handle(const peer& from, const change_request& m);
  void handle(const peer& from, const change_answer& m);

  /// This member's application asks.
  void ask(std::uint64_t id, change what);
  /// There is a new leader: it has to be asked, too.
  void ask_again();
  /// Sends those that are new, or have had no answer for a while.
  void send_due();
  [[nodiscard]] bool is_idle() const { return asked_.empty() && changes().empty() && proposals().empty(); }

  // As leader. Each queue has the oldest first.
  /// Of members and bans; one view for each.
  [[nodiscard]] const std::deque<wanted_change>& changes() const { return epoch_.changes; }
  /// Of policies.
  [[nodiscard]] const std::deque<wanted_change>& proposals() const { return epoch_.proposals; }
  /// The first of `changes` if that is one; else null.
  [[nodiscard]] const eviction* next_eviction() const;
  /// This leader's own idea.
  void add_own(change what);
  /// Answers the first of its queue, and takes it off.
  void conclude_change(const error& end);
  void conclude_proposal(const error& end);
  /// The same for all that have proposed this.
  void conclude_proposals(const policy_change& what, errc end, const std::string& text);
  void forget_epoch() { epoch_ = {}; }

 private:
  struct asked_change {
    change what;
    time_point asked_at{};  ///< last
    epoch_t epoch = 0;      ///< in which the application has asked
  };

  void refuse_transfers();
  void note_change(const uuid& requester, const change_request& m);
  void conclude(wanted_change what, errc end, std::string text);
  void answer(const wanted_change& what);

  std::map<std::uint64_t, asked_change> asked_;  ///< by this member, unanswered
  std::deque<wanted_change> answered_;           ///< as leader; the newest last
  struct epoch_state {
    std::deque<wanted_change> changes, proposals;
  } epoch_;
};

/// Why no group could have that policy; nothing if it could.
[[nodiscard]] std::optional<error> objection_to(const policy_change& c);

}  // namespace hauberk::replica
