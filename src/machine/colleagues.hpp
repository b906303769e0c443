// This member's dealings with the others beside commands: it sends and takes the notes, and tells the program
// of views. For the service's thread, unless said otherwise.
#pragma once

#include <atomic>
#include <chrono>
#include <cstddef>
#include <mutex>
#include <optional>
#include <string>

#include "hauberk/group.hpp"
#include "hauberk/service.hpp"
#include "machine/bookkeeping.hpp"
#include "machine/pause_turns.hpp"
#include "machine/submissions.hpp"
#include "machine/surroundings.hpp"

namespace hauberk::machine {

class colleagues {
 public:
  using clock = std::chrono::steady_clock;

  colleagues(const config& options, state_machine& state, bookkeeping& books, submissions& commands,
             const surroundings& around);

  /// 0: the program needs no time.
  const std::chrono::milliseconds time_step;

  // While the state is locked.
  void note_command() { agreement_.note_command(); }
  void take(const note& said, bool is_own);

  /// Before the first event of a group, and after its last.
  void enter();
  void leave();
  void take_view(const view& now, group& in);
  void take_past_view(const view& then);
  /// Tells this member's clock if another one waits for it.
  void answer_clock(group& in);
  /// Sends what is due. Called several times a second.
  void tend(group& in);

  /// For a snapshot that is due, and has taken so long the last time.
  [[nodiscard]] bool may_pause(group& in, clock::duration pause);
  void end_pause(group& in);
  [[nodiscard]] const std::string& problem() const { return problem_; }
  [[nodiscard]] std::string objection_to_copy(const std::string& joiner) const {
    return compares_ ? agreement_.objection_to_copy(joiner) : std::string();
  }

  // For any thread.
  void tell_clock(group& in);
  /// Before a command or a read. True: call `tell_clock` now.
  [[nodiscard]] bool use_time();
  /// False while a read would get no time, or that from before a rest or an outage.
  [[nodiscard]] bool ask_for_time();
  /// See `own_clock::is_in_round`.
  [[nodiscard]] bool is_in_round();
  [[nodiscard]] std::size_t differing() const { return differing_; }
  [[nodiscard]] bool is_outvoted() const { return is_outvoted_; }
  /// It is outvoted, or differs from another member and no majority decides.
  [[nodiscard]] bool is_disputed() const { return is_disputed_; }
  /// Why this member answers no calls.
  [[nodiscard]] std::optional<error> refusal() const;

 private:
  bool send(group& in, note said) const;
  void take_check(const note& said);
  void note_members(std::size_t count);
  void note_lead(bool leads);
  void publish();

  const std::string name_;
  const bool compares_, stops_if_outvoted_, has_peers_;
  state_machine& state_;
  bookkeeping& books_;
  submissions& commands_;
  const surroundings& around_;
  agreement agreement_;
  std::mutex clock_mutex_;  ///< for `clock_`, and for passing its `is_current` on to `commands_`
  own_clock clock_{time_step};
  pause_turns turns_;
  std::size_t members_ = 0, rank_ = 0;  ///< of those with data; none without a quorum
  position_t view_at_ = 0;
  bool leads_ = false;
  std::optional<clock::time_point> checks_at_;
  std::optional<note> report_;  ///< that could not be sent yet
  clock::duration state_hash_took_{};
  std::string problem_;
  std::atomic<std::size_t> differing_{0};
  std::atomic<bool> is_outvoted_{false}, is_disputed_{false}, is_time_wanted_{false};
  std::atomic<clock::time_point> entered_at_{}, tended_at_{};
};

}  // namespace hauberk::machine
