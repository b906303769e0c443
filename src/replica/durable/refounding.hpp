// Re-forms a durable group from the history files of a quorum of its keepers (DURABLE 7 to 9).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "replica/basic_part.hpp"
#include "replica/durable/file_assembly.hpp"
#include "replica/durable/storing.hpp"
#include "replica/membership/joining.hpp"
#include "replica/next_step.hpp"
#include "replica/recovery/claims.hpp"

namespace hauberk::replica {

class refounding : private basic_part {
 public:
  refounding(const member_state& my, output& out, storing& storing, const joining& joining,
             const claims& claims)
      : basic_part(my, out), storing_(storing), joining_(joining), claims_(claims) {}

  /// This node has the promises. Its log is to be filled from its file, and then it founds.
  struct plan {
    reform_plan history;
    keeper_set keepers;
    position_t stored = 0;   ///< its application may have the entries up to here at once
    recovered_position end;  ///< of the log, by then
    std::string lender;      ///< see `file_assembly::lender_for`; mostly empty
  };
  struct decision {
    bool is_durable = false;  ///< if not, `reforming` decides
    next_step step{};
    bool founds = false;  ///< by `planned`
  };
  /// For a node that claims.
  [[nodiscard]] decision consider();
  /// While the log is being filled.
  [[nodiscard]] const std::optional<plan>& planned() const { return plan_; }
  [[nodiscard]] plan take_plan() { return *std::exchange(plan_, std::nullopt); }
  /// The file has brought nothing. False if that has happened too often.
  [[nodiscard]] bool may_try_again();

  /// An operator wants this node to go on without a quorum, from the highest file in reach.
  void insist() { is_insisting_ = true; }
  [[nodiscard]] bool is_insisting() const { return is_insisting_; }
  /// A group has admitted this node, or it has founded one.
  void note_in_group();
  void note_seat_ended() { seat_ended_at_ = my_.now; }

 private:
  [[nodiscard]] bool waits_for_choice(const std::vector<assembly::one>& rivals);
  [[nodiscard]] bool waits_for_witness(const file_assembly& those);
  bool waits_for_former_member(const file_assembly& those);
  [[nodiscard]] next_step consider_seat(const file_assembly& those);
  [[nodiscard]] bool is_anybody_to_claim() const;
  [[nodiscard]] bool are_members_back(const file_assembly& those);
  void follow(const file_assembly& those);
  [[nodiscard]] bool lead(const file_assembly& those);
  [[nodiscard]] bool is_copying(const file_assembly& those);
  [[nodiscard]] plan plan_for(const file_assembly& those, std::uint64_t number) const;
  void say_waiting(const std::string& why);

  storing& storing_;
  const joining& joining_;
  const claims& claims_;

  std::optional<plan> plan_;
  std::optional<file_assembly::witness> witness_;  ///< the last one since this node was in a group
  bool is_insisting_ = false;
  int failed_plans_ = 0;
  time_point quorum_since_{}, quorum_seen_{};  ///< a quorum of keepers has claimed from then to then
  time_point seat_ended_at_{}, plans_at_{};
  time_point asks_at_{}, copies_at_{};  ///< for promises, and for another file: again, at the earliest
};

}  // namespace hauberk::replica
