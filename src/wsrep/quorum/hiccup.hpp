// A short loss of the quorum, of which the server is not told. Meanwhile its clients wait wherever they need
// the group: none gets an error, and none an answer that no quorum stands behind.
#pragma once

#include <atomic>
#include <chrono>

#include "hauberk/group.hpp"

namespace hauberk::wsrep {

class hiccup {
 public:
  using clock = std::chrono::steady_clock;

  // For who reads the group's events.
  /// The quorum has gone. False: the server is to be told at once.
  [[nodiscard]] bool begin(const group& in);
  [[nodiscard]] bool is_on() const noexcept { return is_on_; }
  /// Something that it had missed has come from the others: it is on its way back. False: that takes too
  /// long, and the server is to be told now.
  [[nodiscard]] bool note_progress(group& in);
  /// Called often while there is no quorum: with `pc.ignore_sb` it lets half of the group go on. True: the
  /// server is to be told now.
  [[nodiscard]] bool has_lasted(group& in);
  /// This server has let its half go on, and has not been given the view of that yet.
  [[nodiscard]] bool is_forcing() const noexcept { return is_forcing_; }
  /// `has_quorum`: what the server is shown, or goes on to believe.
  void end(bool has_quorum) noexcept;

  // For clients that the group has refused for lack of a quorum.
  [[nodiscard]] bool is_told() const noexcept { return is_told_; }
  /// Waits a moment for the quorum. False: no further try is worth it. `since`: the first one.
  [[nodiscard]] bool may_pass(group& in, clock::time_point since) const;

 private:
  std::atomic<bool> is_told_{true};
  std::atomic<bool> is_on_{false};
  bool is_forcing_ = false;
  clock::time_point began_at_, until_, looked_at_;
};

/// `pc.durable`.
[[nodiscard]] bool is_durable(const group& in);
/// `pc.ignore_sb`.
[[nodiscard]] bool ignores_split_brain(const group& in);

}  // namespace hauberk::wsrep
