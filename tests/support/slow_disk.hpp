// A disk that takes its time: what it is told to sync is synced, but later.
#pragma once

#include <chrono>
#include <string>

namespace hauberk::test {

/// While this lives, `fdatasync` of a file whose path begins with `path` takes `span` longer, in this
/// process. One at a time.
class slow_disk {
 public:
  slow_disk(const std::string& path, std::chrono::milliseconds span);
  slow_disk(const slow_disk&) = delete;
  slow_disk& operator=(const slow_disk&) = delete;
  ~slow_disk();
};

/// The same, but that `fdatasync` fails with EIO.
class failing_disk {
 public:
  explicit failing_disk(const std::string& path);
  failing_disk(const failing_disk&) = delete;
  failing_disk& operator=(const failing_disk&) = delete;
  ~failing_disk();

 private:
  slow_disk path_;
};

}  // namespace hauberk::test
