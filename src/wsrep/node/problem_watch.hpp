// What `hauberk status` shows as this server's problem: that it takes no clients, and what loses or exposes
// data although the server works.
#pragma once

#include <string>

#include "wsrep/node/node.hpp"
#include "wsrep/os/threads.hpp"

namespace hauberk::wsrep {

/// For one stay in the group. Safe from any thread.
class problem_watch {
 public:
  problem_watch(node& shell, group& in) : node_(shell), group_(in), watch_([this](auto& end) { run(end); }) {}

  /// Why the server takes no clients. Empty: it waits no longer.
  void set_wait(const std::string& why);

 private:
  void run(os::mailbox<bool>& end);
  /// Sets one of the two texts, and tells the group.
  void report(std::string& which, const std::string& text);

  node& node_;
  group& group_;
  os::mutex mutex_;
  std::string wait_, risks_;
  os::watch watch_;
};

}  // namespace hauberk::wsrep
