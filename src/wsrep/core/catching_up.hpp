// When a server is Synced.
#pragma once

#include <optional>

#include "wsrep/core/common.hpp"

namespace hauberk::wsrep {

class catching_up {
 public:
  explicit catching_up(common& shared) : common_(shared) {}

  /// An obstacle has ended: the server is told that it is synced as soon as it has nearly caught up.
  void begin() { common_.add(effect::look{}); }
  /// An operator's desync ends.
  void resync(bool is_behind);

  struct progress {
    position_t committed = 0, applied = 0;
    instant now{};
  };
  /// The end of a look. False: the server is still behind.
  bool judge(const effect::look& asked, const progress& seen);
  /// After each event. `is_sound`: nothing waits for the verdicts of other servers, and this one has its
  /// vote.
  void note_read(position_t last, bool is_sound);

 private:
  void look_if_due();

  common& common_;
  std::optional<effect::look> next_;  // once its goal was read
  position_t last_ = 0;
  bool is_sound_ = false;
};

/// `wsrep_local_state`. `steps_back`: it lags, and another server does not. `waiting`: positions that the
/// group has committed, and that no applier has begun.
[[nodiscard]] local_state shown_state(const server_life& life, bool steps_back, std::uint64_t waiting);

}  // namespace hauberk::wsrep
