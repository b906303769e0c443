// Notices a group that runs beside this node's own one: a split brain. See "Two groups" in recovery.md.
#pragma once

#include <optional>

#include "replica/basic_part.hpp"
#include "replica/recovery/recorder.hpp"
#include "replica/state/peer_data.hpp"

namespace hauberk::replica {

class rivals : private basic_part {
 public:
  rivals(const member_state& my, output& out, recorder& recorder)
      : basic_part(my, out), recorder_(recorder) {}

  /// With each beat of `p`.
  void notice(const peer& p);
  /// This node's own group lives, and that of `p` has not replaced it.
  [[nodiscard]] bool is_beside_own_group(const peer& p) const;

 private:
  recorder& recorder_;

  per_link<std::optional<time_point>> since_;
};

}  // namespace hauberk::replica
