// When the strand looks after all that a commit does not need: certificates, the policy, links, transfers and
// reminders. Each of these has a deadline, or follows from an input, an effect or an event that is no step of
// a commit. A beat is such an input, so they are never left alone for long.
#pragma once

#include <algorithm>
#include <variant>

#include "engine/inbox.hpp"

namespace hauberk::engine {

class housekeeping {
 public:
  /// Before it is handled.
  void note_input(const input& one) { has_cause_ = has_cause_ || !is_of_commit(one); }
  /// Of the mesh or the replica, other than frames to send and messages to deliver.
  void note_news() { has_cause_ = true; }

  /// Once in each run, after its inputs. True: it is to be done now.
  [[nodiscard]] bool begin(base::time_point now) {
    is_in_this_run_ = has_cause_ || now >= deadline;
    has_cause_ = false;
    return is_in_this_run_;
  }
  /// This run has only moved commits on so far, so `deadline` still holds.
  [[nodiscard]] bool is_short_run() const { return !is_in_this_run_ && !has_cause_; }

  base::time_point deadline{};

 private:
  [[nodiscard]] static bool is_frame_of_commit(const wire::message& one) {
    const auto* const said = std::get_if<replica::envelope>(&one);
    return said != nullptr && replica::is_step_of_commit(*said);
  }
  [[nodiscard]] static bool is_of_commit(const input& one) {
    if (const auto* const frames = std::get_if<link_messages>(&one))
      return std::ranges::all_of(frames->batch, is_frame_of_commit);
    return std::holds_alternative<commit_step>(one) || std::holds_alternative<link_written>(one);
  }

  bool has_cause_ = true, is_in_this_run_ = true;
};

}  // namespace hauberk::engine
