// A short loss of the quorum, of which the server is not told. Meanwhile its clients wait wherever they need
// the group: none gets an error, and none an answer that no quorum stands behind.
#pragma once

#include <chrono>

#include "wsrep/core/effects.hpp"

namespace hauberk::wsrep {

/// The group's options, as they are now.
struct group_rules {
  std::chrono::milliseconds suspect_timeout{}, inactive_timeout{};
  bool is_durable = false;
  bool ignores_split_brain = false;  ///< `pc.ignore_sb`
  bool is_isolated = false;          ///< `gmcast.isolate`
};

/// How long one may last.
class hiccup {
 public:
  /// For catching up, and for a client whose server reads no events, as under a backup lock.
  static constexpr std::chrono::seconds wait_max{20};

  /// The quorum has gone. False: the server is to be told at once.
  [[nodiscard]] bool begin(const group_rules& rules, instant now);
  /// Something that it had missed has come from the others: it is on its way back. False: that takes too
  /// long, and the server is to be told now.
  [[nodiscard]] bool note_progress(bool is_taken_back, instant now);

  enum class step { wait, force_half, tell };
  /// Called often while there is no quorum.
  [[nodiscard]] step next_step(const group_rules& rules, instant now);
  /// This server has let its half go on, and waits for the others of that half.
  void note_force(instant now);
  /// It has not been given the view of that yet.
  [[nodiscard]] bool is_forcing() const noexcept { return is_forcing_; }
  void end() noexcept { is_forcing_ = false; }

 private:
  bool is_forcing_ = false;
  instant began_at_, until_, looked_at_;
};

}  // namespace hauberk::wsrep
