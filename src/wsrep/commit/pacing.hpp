// Slows this server's writers while every server that could take over from it is far behind. Their clients
// would otherwise wait for that whole backlog after a failover.
#pragma once

#include <atomic>

#include "wsrep/commit/counters.hpp"
#include "wsrep/commit/sender.hpp"
#include "wsrep/os/threads.hpp"
#include "wsrep/server/server.hpp"

namespace hauberk::wsrep {

/// Safe from any thread.
class pacing {
 public:
  pacing(const server& host, const sender& out, wait_count& waited)
      : host_(host), out_(out), waited_(waited) {}

  /// Before a transaction is sent. It waits for a second at most, so that no backlog stops a server.
  void wait(const std::atomic<bool>& is_aborted);

 private:
  /// Asks the group only now and then, since each commit comes here.
  [[nodiscard]] bool is_failover_slow(os::instant now);

  const server& host_;
  const sender& out_;
  wait_count& waited_;
  std::atomic<os::instant> looked_at_{};
  std::atomic<bool> is_slow_{false};
  os::mutex mutex_;  ///< for whoever looks
  os::instant warns_at_{};
};

}  // namespace hauberk::wsrep
