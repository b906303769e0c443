// With `pc.ignore_sb` the other half of a cluster may go on, too. This notes in grastate.dat when the own
// half does, and its first commit, until most of the former members have met again. For who reads the
// group's events.
#pragma once

#include <cstdint>
#include <string>

#include "hauberk/events.hpp"
#include "wsrep/node/node.hpp"

namespace hauberk::wsrep {

class half_watch {
 public:
  explicit half_watch(node& of) : of_(of) {}

  /// This server has let its half go on. What it held comes before the view that says who is left.
  void note_force();
  /// Each new view that this server is in. `is_allowed`: `pc.ignore_sb`.
  void take(const view& now, bool is_allowed);
  /// Before a transaction is applied. False: it must not be.
  [[nodiscard]] bool note_commit();

 private:
  void warn(const view& from, const std::string& what) const;

  node& of_;
  weights before_;  // of the last view
  std::uint64_t number_ = 0;
  bool is_unmarked_ = false;  // the next transaction may be the first that the other half lacks
};

}  // namespace hauberk::wsrep
