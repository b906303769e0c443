// Epochs, and how their leaders are elected.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "base/random.hpp"
#include "replica/output.hpp"

namespace hauberk::replica {

class changes;
class fences;
class fetching;
class leaving;
class matching;
class pledges;
class recorder;
class rollout;
class spread;

class election {
 public:
  election(member_state& my, output& out, std::uint64_t seed, matching& matching, recorder& recorder,
           spread& spread, fetching& fetching, leaving& leaving, changes& changes, rollout& rollout,
           fences& fences, pledges& pledges)
      : my_(my),
        out_(out),
        random_(seed),
        matching_(matching),
        recorder_(recorder),
        spread_(spread),
        fetching_(fetching),
        leaving_(leaving),
        changes_(changes),
        rollout_(rollout),
        fences_(fences),
        pledges_(pledges) {}

  void handle(peer& from, const vote_request& m);
  void handle(peer& from, const vote& m);
  void handle(peer& from, const handover& m);

  /// Stands for election if there is no live leader, and it is time.
  void consider();
  /// Stands at a random moment within `span`, or earlier if that was planned.
  void schedule(duration span);
  void step_down(const char* why);
  void enter_epoch(epoch_t epoch);
  /// Leads the epoch that it is in.
  void lead();
  /// There is a leader, or this member has no vote any more: it does not stand.
  void stop_standing();
  /// The same, and its vote in this epoch is void.
  void forget_votes();

  [[nodiscard]] time_point next_deadline() const { return stands_at_; }
  [[nodiscard]] std::uint64_t won() const { return won_; }

 private:
  void yield_for_disk();
  [[nodiscard]] duration disk_patience() const;
  void stand(bool pre, bool is_handover);
  void count_votes(bool pre);
  void give_way(const peer& to, const vote_request& m);
  void win();
  [[nodiscard]] bool may_stand() const;

  member_state& my_;
  output& out_;
  base::random random_;
  matching& matching_;
  recorder& recorder_;
  spread& spread_;
  fetching& fetching_;
  leaving& leaving_;
  changes& changes_;
  rollout& rollout_;
  fences& fences_;
  pledges& pledges_;

  /// For as long as an epoch that nobody has won here yet.
  struct ballot {
    uuid voted_for;
    std::vector<seat_id> votes;  ///< for me
    std::vector<seat_id> dead;   ///< what I knew when I stood
  } ballot_;
  /// Whether the next epoch could be won.
  struct {
    epoch_t epoch = 0;  ///< 0 = not asking
    std::vector<seat_id> votes;
  } asking_;
  std::optional<epoch_t> gave_way_in_;
  time_point stands_at_ = base::never;
  unsigned yields_ = 0;  ///< in a row, for its disk
  std::uint64_t won_ = 0;
};

}  // namespace hauberk::replica
