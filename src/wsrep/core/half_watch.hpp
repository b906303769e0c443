// With `pc.ignore_sb` the other half of a cluster may go on, too. This has grastate.dat note when the own
// half does, and its first commit, until most of the former members have met again.
#pragma once

#include <cstdint>

#include "wsrep/core/common.hpp"

namespace hauberk::wsrep {

class half_watch {
 public:
  /// This server has let its half go on. What it held comes before the view that says who is left.
  void note_force(common& out);
  /// Each new view that this server is in. `is_allowed`: `pc.ignore_sb`.
  void take(const view& now, bool is_allowed, common& out);
  /// Before a transaction is applied. True: it has grastate.dat changed first.
  bool note_commit(common& out);

 private:
  weights before_;  // of the last view
  std::uint64_t number_ = 0;
  bool is_unmarked_ = false;  // the next transaction may be the first that the other half lacks
};

}  // namespace hauberk::wsrep
