// Notices a group that runs beside this node's own one: a split brain. See "Two groups" in recovery.md.
#pragma once

#include <optional>

#include "replica/output.hpp"
#include "replica/recovery/recorder.hpp"
#include "replica/state/member_state.hpp"
#include "replica/state/peer_data.hpp"

namespace hauberk::replica {

class rivals {
 public:
  rivals(const member_state& my, output& out, recorder& recorder) : my_(my), out_(out), recorder_(recorder) {}

  /// With each beat of `p`.
  void notice(const peer& p);
  /// This node's own group lives, and that of `p` has not replaced it.
  [[nodiscard]] bool is_beside_own_group(const peer& p) const;

 private:
  const member_state& my_;
  output& out_;
  recorder& recorder_;

  per_link<std::optional<time_point>> since_;
};

}  // namespace hauberk::replica
