#include "engine/certificates/watch.hpp"

#include <sys/stat.h>

#include <utility>

#include "base/format.hpp"

namespace hauberk::engine {

file_watch::file_watch(std::vector<std::string> files, std::function<void()> changed,
                       std::chrono::milliseconds period, const net::thread_source& from, std::string seen)
    : files_(std::move(files)),
      changed_(std::move(changed)),
      period_(period),
      seen_(seen.empty() ? state_of(files_) : std::move(seen)) {
  thread_ = net::thread(from, "hauberk-watch", [this] { run(); });
}

file_watch::~file_watch() {
  {
    const std::lock_guard hold(mutex_);
    is_ending_ = true;
  }
  ended_.notify_all();
  thread_.join();
}

void file_watch::run() {
  std::string before = state_of(files_);
  std::unique_lock hold(mutex_);
  while (!ended_.wait_for(hold, period_, [this] { return is_ending_; })) {
    hold.unlock();
    std::string now = state_of(files_);
    if (now == before && now != seen_) {
      seen_ = now;
      changed_();
    }
    before = std::move(now);
    hold.lock();
  }
}

std::string state_of(const std::vector<std::string>& files) {
  std::string all;
  for (const std::string& file : files) {
    struct stat about {};
    const bool is_there = ::stat(file.c_str(), &about) == 0;
    all +=
        fmt::format("{} {} {} {} {} {} {} {} ", is_there, about.st_dev, about.st_ino, about.st_size,
                    about.st_mtim.tv_sec, about.st_mtim.tv_nsec, about.st_ctim.tv_sec, about.st_ctim.tv_nsec);
  }
  return all;
}

}  // namespace hauberk::engine
