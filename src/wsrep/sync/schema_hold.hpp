// Keeps changes of the schema away from a donor while mariabackup copies it. MariaDB lets replicated ones
// pass the backup's lock, and the copy may then lack a table's definition, or have one without its rows.
// A TRUNCATE is no exception: if it passes that lock, mariabackup gives up with "Backup is inconsistent".
#pragma once

#include "hauberk/types.hpp"
#include "wsrep/os/threads.hpp"

#include <atomic>

namespace hauberk::wsrep {

/// Safe from any thread.
class schema_hold {
 public:
  /// Around a copy, on a thread that no applier waits for. It returns once no client's change is on its way.
  void close_to_clients();
  void open_to_clients() { add(closings_, -1); }
  /// Within that. Returns once no change runs. None begins until `end_copy`.
  void begin_copy();
  void end_copy() { add(copies_, -1); }

  /// From before a client's change is sent until it has begun. So that client alone waits for a copy, and not
  /// every server that waits for its change.
  class announcement {
   public:
    explicit announcement(schema_hold& of);
    announcement(const announcement&) = delete;
    announcement& operator=(const announcement&) = delete;
    ~announcement() { of_.add(of_.announced_, -1); }

   private:
    schema_hold& of_;
  };
  void begin_change();
  void end_change() { add(changes_, -1); }
  [[nodiscard]] bool is_changing();

  /// Between these changes run all the same: the backup waits for somebody who waits for them.
  void begin_pause() { add(pauses_, 1); }
  void end_pause() { add(pauses_, -1); }

  /// The change at this position keeps its turn to commit until it is on the disk with its position; 0: none.
  void keep_turn(position_t at) noexcept { kept_turn_ = at; }
  [[nodiscard]] bool keeps_turn(position_t at) const noexcept { return kept_turn_ == at; }

 private:
  void add(int& count, int step);

  os::mutex mutex_;
  os::condition changed_;
  int closings_ = 0, announced_ = 0, copies_ = 0, changes_ = 0, pauses_ = 0;
  std::atomic<position_t> kept_turn_{0};
};

}  // namespace hauberk::wsrep
