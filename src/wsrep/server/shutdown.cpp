#include "wsrep/server/shutdown.hpp"

#include <sys/wait.h>
#include <unistd.h>

#include <chrono>
#include <csignal>
#include <thread>

#include "wsrep/server/exports.hpp"

namespace hauberk::wsrep {

bool is_stop_signal_pending() {
  const auto is_pending = [] {
    sigset_t pending;
    return ::sigpending(&pending) == 0 &&
           (::sigismember(&pending, SIGTERM) == 1 || ::sigismember(&pending, SIGQUIT) == 1);
  };
  if (!is_pending()) return false;
  std::this_thread::sleep_for(std::chrono::milliseconds(200));  // the server's thread may be about to take it
  return is_pending() && !is_shutting_down();
}

bool is_shutting_down() {
  const volatile bool* const flag = server_exports::of_this_process().is_shutting_down;
  return flag != nullptr && *flag;
}

bool has_child_process() {
  siginfo_t ended{};
  return ::waitid(P_ALL, 0, &ended, WEXITED | WNOHANG | WNOWAIT) == 0 && ended.si_pid == 0;
}

void end_for_stop_signal(const server& host) {
  host.log(log_level::info, "this server was told to stop before it had joined its cluster, and ends");
  ::_exit(0);
}

}  // namespace hauberk::wsrep
