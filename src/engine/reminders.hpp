// A node that waits says so every ten seconds: for its group, or for links with members. The lines have the
// reason for each address, and the settings that help. For the strand only.
#pragma once

#include <chrono>
#include <string>

#include "engine/strand.hpp"

namespace hauberk::engine {

class reminders : engine_part {
 public:
  static constexpr base::duration period = std::chrono::seconds(10);

  using engine_part::engine_part;

  /// `is_catching_up`: history is arriving, so this node does not wait though it is no member yet.
  void handle_time(bool is_catching_up);
  [[nodiscard]] base::time_point next_deadline() const { return looks_at_; }

 private:
  [[nodiscard]] std::string failed_keepers() const;
  [[nodiscard]] std::string why_no_group() const;
  /// The members without a link to this node, each with its reason; empty if there is none.
  [[nodiscard]] std::string missing_members() const;

  base::time_point looks_at_{};
  base::time_point since_ = base::never;  // the wait began
  base::time_point says_at_ = base::never;
  bool had_quorum_ = false;  // a new member is not primary before it has caught up
};

}  // namespace hauberk::engine
