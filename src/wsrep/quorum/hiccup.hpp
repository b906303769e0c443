// A short loss of the quorum, of which the server is not told. Meanwhile its clients wait wherever they need
// the group: none gets an error, and none an answer that no quorum stands behind.
#pragma once

#include <chrono>

#include "hauberk/group.hpp"
#include "wsrep/life/shared_life.hpp"

namespace hauberk::wsrep {

/// How long one may last. For who reads the group's events.
class hiccup {
 public:
  using clock = std::chrono::steady_clock;

  /// The quorum has gone. False: the server is to be told at once.
  [[nodiscard]] bool begin(const group& in);
  /// Something that it had missed has come from the others: it is on its way back. False: that takes too
  /// long, and the server is to be told now.
  [[nodiscard]] bool note_progress(group& in);
  /// Called often while there is no quorum: with `pc.ignore_sb` it lets half of the group go on. True: the
  /// time is over.
  [[nodiscard]] bool has_lasted(group& in);
  /// This server has let its half go on, and has not been given the view of that yet.
  [[nodiscard]] bool is_forcing() const noexcept { return is_forcing_; }
  void end() noexcept { is_forcing_ = false; }

 private:
  bool is_forcing_ = false;
  clock::time_point began_at_, until_, looked_at_;
};

/// For a client that the group has refused for lack of a quorum: waits a moment for one. False: no further
/// try is worth it. `since`: the first one.
[[nodiscard]] bool wait_out_hiccup(const shared_life& life, group& in, hiccup::clock::time_point since);

/// `pc.durable`.
[[nodiscard]] bool is_durable(const group& in);
/// `pc.ignore_sb`.
[[nodiscard]] bool ignores_split_brain(const group& in);

}  // namespace hauberk::wsrep
