// How the leader of an epoch is elected.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "base/random.hpp"
#include "replica/basic_part.hpp"
#include "replica/leadership/pledges.hpp"
#include "replica/next_step.hpp"
#include "replica/recovery/recorder.hpp"

namespace hauberk::replica {

class election : private basic_part {
 public:
  election(const member_state& my, output& out, const recorder& recorder, const pledges& pledges,
           std::uint64_t seed)
      : basic_part(my, out), recorder_(recorder), pledges_(pledges), random_(seed) {}

  // As a voter.
  /// Answers a pre-vote, and puts off or ignores what gets no answer now. True if it is a vote to decide on.
  [[nodiscard]] bool screen(const peer& from, const vote_request& m);
  /// Once this member is in that epoch, or in a later one.
  [[nodiscard]] vote decide(const peer& from, const vote_request& m);
  /// Entries that I have not vouched for did not count for anybody, and must not count after my vote.
  [[nodiscard]] position_t counted() const { return std::max(my_.vouched(), my_.committed()); }
  /// The requests that came during a pledge, once that has run out.
  [[nodiscard]] std::map<seat_id, vote_request> take_late_requests();

  // As one who would lead.
  [[nodiscard]] next_step handle(const peer& from, const vote& m);
  [[nodiscard]] next_step handle(const peer& from, const handover& m) const;
  /// Asks for pre-votes if there is no live leader, and it is time.
  [[nodiscard]] next_step consider();
  /// Does that at a random moment `within` that time, or earlier if that was planned.
  void schedule(duration within);
  /// As a new candidate. True if it needs no vote but its own.
  [[nodiscard]] bool ask_for_votes(bool is_handover);
  /// A link that is replaced loses what was on its way, so a candidate asks that peer again.
  void note_link_up(const peer& with);
  /// There is a leader, or this member has no vote any more: it does not stand.
  void stop_standing();
  /// What this member knew to be proven dead when it stood.
  [[nodiscard]] const std::vector<seat_id>& dead() const { return ballot_.dead; }

  /// As leader: true if it has to step down, since its disk is slow.
  [[nodiscard]] bool yields_for_disk();

  void forget_epoch();
  [[nodiscard]] time_point next_deadline() const;

 private:
  [[nodiscard]] bool is_complete(const vote_request& m) const;
  [[nodiscard]] next_step ask_for_pre_votes();
  [[nodiscard]] vote_request request(bool pre) const;
  [[nodiscard]] next_step count_pre_votes() const;
  [[nodiscard]] bool has_won() const { return my_.wins(ballot_.votes, ballot_.dead); }
  void give_way(const peer& to, const vote_request& m);
  [[nodiscard]] bool may_stand() const;

  const recorder& recorder_;
  const pledges& pledges_;

  base::random random_;
  /// For as long as an epoch.
  struct ballot {
    uuid voted_for;
    std::vector<seat_id> votes;  ///< for me
    std::vector<seat_id> dead;
    bool is_handover = false;
  } ballot_;
  /// Whether the next epoch could be won.
  struct {
    epoch_t epoch = 0;  ///< 0 = not asking
    std::vector<seat_id> votes;
  } asking_;
  std::map<seat_id, vote_request> late_requests_;
  std::optional<epoch_t> gave_way_in_;
  time_point stands_at_ = base::never;
  unsigned yields_ = 0;  ///< in a row, for its disk
};

}  // namespace hauberk::replica
