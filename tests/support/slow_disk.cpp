#include "support/slow_disk.hpp"

#include <sys/syscall.h>
#include <unistd.h>

#include <atomic>
#include <cerrno>
#include <filesystem>
#include <mutex>
#include <system_error>
#include <thread>

namespace hauberk::test {
namespace {

std::mutex mutex;
std::string slow_path;
std::chrono::milliseconds slow_by{};
std::atomic<bool> is_failing{false};  // NOLINT(*-non-const-global-variables): `fdatasync` has no other way in

std::chrono::milliseconds delay_of(int file) {
  std::error_code none;
  const std::string path =
      std::filesystem::read_symlink("/proc/self/fd/" + std::to_string(file), none).string();
  const std::lock_guard hold(mutex);
  return !slow_path.empty() && path.starts_with(slow_path) ? slow_by : std::chrono::milliseconds(0);
}

}  // namespace

slow_disk::slow_disk(const std::string& path, std::chrono::milliseconds span) {
  const std::lock_guard hold(mutex);
  slow_path = path;
  slow_by = span;
}

slow_disk::~slow_disk() {
  const std::lock_guard hold(mutex);
  slow_path.clear();
}

failing_disk::failing_disk(const std::string& path) : path_(path, std::chrono::milliseconds(1)) {
  is_failing = true;
}

failing_disk::~failing_disk() { is_failing = false; }

}  // namespace hauberk::test

/// In the place of the system's own, which it calls.
extern "C" int fdatasync(int file) {
  const std::chrono::milliseconds delay = hauberk::test::delay_of(file);
  std::this_thread::sleep_for(delay);  // this is the disk
  if (delay.count() != 0 && hauberk::test::is_failing) {
    errno = EIO;
    return -1;
  }
  return static_cast<int>(::syscall(SYS_fdatasync, file));
}
