// This server's word that the parts of a transaction are void. It may get lost with the quorum, so it is said
// again until it has come back in the stream.
#pragma once

#include <atomic>
#include <cstdint>
#include <map>
#include <set>

#include "wsrep/commit/sender.hpp"
#include "wsrep/os/threads.hpp"

namespace hauberk::wsrep {

/// Safe from any thread.
class rollbacks {
 public:
  rollbacks(sender& out, const uuid& server) : out_(out), server_(server) {}

  /// `is_known`: this server has parts of it, too.
  void add(std::uint64_t transaction, bool is_known);
  /// There are some that nobody was told yet.
  [[nodiscard]] bool are_owed() const noexcept { return are_owed_; }
  /// False: some are still owed.
  bool pay();
  /// Those on their way may never come.
  void lose_sent();
  /// All were told. True: this server has to roll back, too.
  bool end(std::uint64_t transaction);
  /// Its last part is lost with the group, and may have passed there. The server rolls it back all the same.
  void note_unknown_end(std::uint64_t transaction);
  [[nodiscard]] bool may_commit(std::uint64_t transaction);
  /// Those whose parts this server may still have.
  [[nodiscard]] std::set<std::uint64_t> unapplied();
  void note_applied(std::uint64_t transaction);
  /// Waits until those that were added up to `added_by` have come back. False: one has not by `until`.
  [[nodiscard]] bool await(os::instant added_by, os::instant until);
  /// Whether a transaction may be sent that has had its locks `since` then. It waits a moment for that.
  [[nodiscard]] bool admit(os::instant since);

 private:
  struct rollback {
    os::instant added_at = os::now();
    bool is_known = false;
    bool is_sent = false;
  };

  sender& out_;
  const uuid server_;
  std::atomic<bool> are_owed_{false};
  os::mutex paying_;  // held while they are sent
  os::mutex mutex_;
  os::condition ended_;
  std::map<std::uint64_t, rollback> open_;
  std::set<std::uint64_t> unapplied_, unknown_ends_;
};

}  // namespace hauberk::wsrep
