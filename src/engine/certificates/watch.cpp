#include "engine/certificates/watch.hpp"

#include <sys/stat.h>

#include <utility>

#include "base/format.hpp"

namespace hauberk::engine {

file_watch::file_watch(const std::vector<std::string>& files, const std::function<void()>& changed,
                       std::chrono::milliseconds period, const net::thread_source& from, std::string seen) {
  if (seen.empty()) seen = state_of(files);
  const std::shared_future<void> ended = ending_.get_future();
  thread_ = net::thread(from, "hauberk-watch", [files, changed, period, seen, ended]() mutable {
    std::string before = state_of(files);
    while (ended.wait_for(period) == std::future_status::timeout) {
      std::string now = state_of(files);
      if (now == before && now != seen) {
        seen = now;
        changed();
      }
      before = std::move(now);
    }
  });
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
