// Who may touch the program's state. Readers wait with a deadline, and readers and the writer take turns:
// those that have waited through one write go before the next one.
#pragma once

#include <chrono>
#include <condition_variable>
#include <cstddef>
#include <cstdint>
#include <mutex>

#include "hauberk/result.hpp"

namespace hauberk::machine {

class state_lock {
 public:
  /// For the service's thread. If `change` throws, no reader gets the state any more.
  template <typename Change>
  void write(Change change) {
    begin_write();
    try {
      change();
    } catch (...) {
      end_write(true);
      throw;
    }
    end_write(false);
  }
  /// Waits for the reads that run, and allows no more.
  void close() {
    begin_write();
    end_write(true);
  }

  /// Errors: timed_out, closed.
  result<void> begin_read(bool is_shared, std::chrono::steady_clock::time_point deadline);
  void end_read();

 private:
  void begin_write();
  void end_write(bool closes);

  std::mutex mutex_;
  std::condition_variable for_readers_, for_writer_;
  std::uint64_t writes_ = 0;
  std::size_t reading_ = 0, waiting_ = 0, waiting_alone_ = 0;
  std::size_t owed_ = 0;  ///< of the waiting, those that came before the end of the last write
  bool is_read_shared_ = false, is_write_wanted_ = false, is_writing_ = false, is_closed_ = false;
};

}  // namespace hauberk::machine
