// InnoDB notes the position of a commit in that transaction's undo tablespace, and loses it when it truncates
// that one (`innodb_undo_log_truncate`). After a crash the tables would name an older position than they
// have, and transactions would be applied twice. A later commit goes to another tablespace, and makes up for
// it. So whenever commits pause, the server writes its position once more, which goes to the system
// tablespace.
#pragma once

#include <chrono>

#include "wsrep/node/node.hpp"
#include "wsrep/os/threads.hpp"

namespace hauberk::wsrep {

/// For one stay in the group.
class undo_watch {
 public:
  explicit undo_watch(node& of) : of_(of), thread_([this] { run(); }) {}
  undo_watch(const undo_watch&) = delete;
  undo_watch& operator=(const undo_watch&) = delete;
  ~undo_watch() { end_.put(true); }

 private:
  void run();
  /// False: the stay is over.
  [[nodiscard]] bool sleep(std::chrono::milliseconds span) { return !end_.take(os::now() + span); }

  node& of_;
  os::mailbox<bool> end_;
  os::thread thread_;
};

}  // namespace hauberk::wsrep
