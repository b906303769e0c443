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
    return fmt::format("{} a snapshot of {}: {}", now_.doing, base::size_text(now_.file->size()),
                       base::progress_text(now_.file->bytes_read() - now_.bytes_before,
                                           std::chrono::steady_clock::now() - now_.began_at));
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
