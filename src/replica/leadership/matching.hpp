// A follower's log becomes that of its leader. The leader says where the epochs begin in its log, and the
// follower cuts what it does not share.
#pragma once

#include <optional>

#include "replica/basic_part.hpp"
#include "replica/next_step.hpp"
#include "replica/state/log_writer.hpp"

namespace hauberk::replica {

class matching : private basic_part {
 public:
  matching(const member_state& my, output& out, log_writer& log) : basic_part(my, out), log_(log) {}

  /// At most one of these is set; none if the message is stale or was refused.
  struct match {
    std::optional<position_t> prefix{};  ///< this member is to follow: both logs are the same up to here
    bool is_repeated = false;            ///< it follows already, and the leader may have missed that
    next_step instead{};                 ///< it cannot follow
  };
  [[nodiscard]] match handle(const peer& from, const epoch_start& m);

 private:
  [[nodiscard]] position_t common_prefix(const epoch_start& m) const;
  [[nodiscard]] bool has_no_message_behind(position_t prefix) const;
  /// The last committed entry here is of another epoch than the leader's at that position.
  [[nodiscard]] bool has_other_entries(const epoch_start& m) const;
  position_t skip_to(position_t start);
  bool is_left_behind();

  log_writer& log_;

  // For an arbitrator that lacks what has left the leader's window.
  position_t left_behind_at_ = 0;
  time_point left_behind_since_{};
};

}  // namespace hauberk::replica
