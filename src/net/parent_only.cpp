#include "net/parent_only.hpp"

#include <pthread.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <mutex>
#include <vector>

namespace hauberk::net {
namespace {

struct marks {
  std::mutex opening;  ///< apart from `mutex`, so that a disk that hangs delays no link
  std::mutex mutex;
  std::vector<int> all;
};

// Never destroyed: groups may end after the program's static objects.
marks& marked() {
  static marks& one = []() -> marks& {
    pthread_atfork(
        [] {
          marked().opening.lock();
          marked().mutex.lock();
        },
        [] {
          marked().mutex.unlock();
          marked().opening.unlock();
        },
        [] {
          for (const int descriptor : marked().all) ::close(descriptor);
          marked().all.clear();
          marked().mutex.unlock();
          marked().opening.unlock();
        });
    return *new marks;
  }();
  return one;
}

}  // namespace

parent_only::parent_only(int descriptor) : descriptor_(descriptor) {
  if (descriptor_ < 0) return;
  const std::lock_guard hold(marked().mutex);
  marked().all.push_back(descriptor_);
}

parent_only& parent_only::operator=(parent_only&& other) noexcept {
  std::swap(descriptor_, other.descriptor_);
  return *this;
}

int parent_only::open(const std::function<int()>& make) {
  const std::lock_guard no_fork(marked().opening);
  const int made = make();
  const int reason = errno;
  if (made >= 0) *this = parent_only(made);
  errno = reason;
  return made;
}

int parent_only::open_socket(const std::function<int()>& make) {
  end();
  std::unique_lock no_fork(marked().mutex);
  const int made = make();
  const int reason = errno;
  if (made >= 0) marked().all.push_back(descriptor_ = made);
  no_fork.unlock();
  errno = reason;
  return made;
}

void parent_only::end() noexcept {
  if (descriptor_ < 0) return;
  const std::lock_guard hold(marked().mutex);
  std::vector<int>& all = marked().all;
  const auto mark = std::ranges::find(all, std::exchange(descriptor_, -1));
  if (mark != all.end()) all.erase(mark);  // a child has none
}

}  // namespace hauberk::net
