// In a hiccup the server still counts itself as primary, and would answer reads while the others commit. So
// reads wait, as commits do, from at most 2.5 `evs.suspect_timeout` after the last sign of a quorum. The
// group is asked directly, since a backup's lock may hold up the reader of its events.
#pragma once

#include "wsrep/node/node.hpp"
#include "wsrep/os/threads.hpp"

namespace hauberk::wsrep {

/// For one stay in the group.
class quorum_watch {
 public:
  quorum_watch(node& shell, group& in) : node_(shell), group_(in), thread_([this] { run(); }) {}
  quorum_watch(const quorum_watch&) = delete;
  quorum_watch& operator=(const quorum_watch&) = delete;
  ~quorum_watch() { end_.put(true); }

 private:
  void run();

  node& node_;
  group& group_;
  os::mailbox<bool> end_;
  os::thread thread_;
};

}  // namespace hauberk::wsrep
