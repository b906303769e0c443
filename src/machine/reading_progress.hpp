// How far the reading of a snapshot has come, for `host::activity`.
#pragma once

#include <chrono>
#include <cstdint>
#include <mutex>
#include <string>

#include "base/format.hpp"
#include "machine/snapshot_file.hpp"

namespace hauberk::machine {

class reading_progress {
 public:
  /// While it lives, `words` speaks of that file. `doing`: such as "restores".
  class shown {
   public:
    shown(reading_progress& in, const char* doing, const snapshot_file& file) : in_(in) {
      const std::lock_guard hold(in_.mutex_);
      in_.now_ = {&file, doing, file.bytes_read(), std::chrono::steady_clock::now()};
    }
    shown(const shown&) = delete;
    shown& operator=(const shown&) = delete;
    ~shown() {
      const std::lock_guard hold(in_.mutex_);
      in_.now_ = {};
    }

   private:
    reading_progress& in_;
  };

  /// Any thread. Empty while none is read.
  [[nodiscard]] std::string words() const {
    const std::lock_guard hold(mutex_);
    if (now_.file == nullptr) return {};
    const std::uint64_t size = now_.file->size(), read = now_.file->bytes_read() - now_.bytes_before;
    const auto took = std::chrono::steady_clock::now() - now_.began_at;
    const bool is_all_read = 100 * read >= 99 * size;  // its head and its checksum are left out
    return fmt::format("{} a snapshot of {}: {}", now_.doing, base::size_text(size),
                       is_all_read ? fmt::format("it is read, and the program still works after {} s",
                                                 took / std::chrono::seconds(1))
                                   : base::progress_text(read, took));
  }

 private:
  struct reading {
    const snapshot_file* file = nullptr;
    const char* doing = "";
    std::uint64_t bytes_before = 0;
    std::chrono::steady_clock::time_point began_at{};
  };

  mutable std::mutex mutex_;
  reading now_;
};

}  // namespace hauberk::machine
