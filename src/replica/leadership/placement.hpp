// Which member should lead instead of this leader.
#pragma once

#include <cstdint>
#include <functional>

#include "replica/output.hpp"

namespace hauberk::replica {

class evictions;
class flow;

class placement {
 public:
  placement(member_state& my, output& out, evictions& evictions, flow& flow)
      : my_(my), out_(out), evictions_(evictions), flow_(flow) {}

  /// With each of this member's beats: looks for a member that would do better.
  void consider();
  /// Asks the chosen member to stand for election, once it holds the whole log.
  void ask_heir();
  [[nodiscard]] bool is_fit_to_lead(const member& m) const;
  /// This leader has no weight, or no data, and another could lead.
  [[nodiscard]] bool is_only_standing_in() const;

 private:
  struct choice {
    const member* heir;  ///< null = nobody would do better
    const char* why;
    bool is_required;  ///< this leader should not lead at all
  };
  [[nodiscard]] choice choose_heir(const member& me);
  [[nodiscard]] const member* best_heir(const std::function<std::uint64_t(const member&)>& merit) const;
  [[nodiscard]] const member* rightful_heir(const member& me) const;
  [[nodiscard]] const member* busiest_heir();

  member_state& my_;
  output& out_;
  evictions& evictions_;
  flow& flow_;

  time_point next_{}, next_required_{};  ///< not before
};

}  // namespace hauberk::replica
