// Commits beside non-blocking DDL. The end of the statement writes its own, earlier position into the tables,
// so they are held for that moment (../ddl.md).
#pragma once

#include <atomic>
#include <cstdint>

#include "hauberk/types.hpp"
#include "wsrep/os/threads.hpp"

namespace hauberk::wsrep {

/// Safe from any thread. A wait is false if `stop` is set first.
class commit_hold {
 public:
  enum class stage : std::uint8_t {
    none,       ///< there is no statement that a commit has passed
    postponed,  ///< it has not begun
    passed,     ///< it runs, and cannot end
    held,       ///< it runs, and may end
  };
  /// Returns the last position that was admitted. `applied`: up to there the server may write them again.
  position_t enter(stage next, position_t applied = 0);
  [[nodiscard]] bool is_running() const noexcept { return stage_ >= stage::passed; }

  /// Before the server writes this position to its tables.
  [[nodiscard]] bool admit(position_t at, const std::atomic<bool>* stop = nullptr);
  /// For what has to come behind the statement, once its position has passed.
  [[nodiscard]] bool await_statement(const std::atomic<bool>* stop = nullptr);
  /// The same, but not for one that is postponed.
  void await_rest();

 private:
  template <typename Predicate>
  bool wait(std::unique_lock<os::mutex>& hold, const std::atomic<bool>* stop, Predicate is_so);

  os::mutex mutex_;
  os::condition changed_;
  std::atomic<stage> stage_{stage::none};  // written under the mutex
  position_t admitted_ = 0;
};

}  // namespace hauberk::wsrep
