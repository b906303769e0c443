// Committed entries on their way to this node's history file.
#pragma once

#include <optional>

#include "replica/past.hpp"
#include "replica/state/member_state.hpp"

namespace hauberk::replica {

class history_feed {
 public:
  explicit history_feed(const member_state& my) : my_(my) {}

  /// The next record behind `after`; nothing = no more is committed. What has left the log is passed over.
  [[nodiscard]] std::optional<past> next(position_t after);
  /// Up to here the file had everything when it last asked; nothing = there is none.
  [[nodiscard]] std::optional<position_t> taken() const { return taken_; }

 private:
  const member_state& my_;

  std::optional<position_t> taken_;
};

}  // namespace hauberk::replica
