// Signals as calls on a thread of their own. TERM and INT ask to leave, one more, a second later, ends the
// process at once; the others mean what their owner says. PIPE is ignored: writes say so themselves.
#pragma once

#include <functional>
#include <map>
#include <thread>

#include "tool/stop.hpp"

namespace hauberk::tool {

class signals {
 public:
  /// Make it before any other thread is started: they inherit what it blocks.
  signals(std::function<void()> on_leave, std::map<int, std::function<void()>> others);
  signals(const signals&) = delete;
  signals& operator=(const signals&) = delete;
  ~signals();

 private:
  void run();

  std::function<void()> on_leave_;
  std::map<int, std::function<void()>> others_;
  int file_ = -1;
  stop end_;
  std::thread thread_;
};

}  // namespace hauberk::tool
