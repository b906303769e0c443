#include "tool/stop.hpp"

#include <poll.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include <array>
#include <cerrno>

#include "base/assert.hpp"

namespace hauberk::tool {

stop::stop() : event_(::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK)) {
  HAUBERK_ASSERT(event_ >= 0, "the process can open one more file at its start");
}

stop::~stop() { ::close(event_); }

void stop::request() noexcept {
  requested_.store(true, std::memory_order_release);
  wake();
}

// It fails only when the counter is full: then whoever waits is awake already.
void stop::wake() const noexcept { ::eventfd_write(event_, 1); }

// A request stays: it is looked at before each wait.
bool stop::wait_readable(int file, std::chrono::milliseconds time) const {
  std::array<pollfd, 2> watched = {pollfd{file, POLLIN, 0}, pollfd{event_, POLLIN, 0}};
  if (requested()) return false;
  while (::poll(watched.data(), watched.size(), static_cast<int>(time.count())) < 0)
    if (errno != EINTR) return !requested();
  if (watched[0].revents != 0) return !requested();
  eventfd_t wakes = 0;
  ::eventfd_read(event_, &wakes);
  return false;
}

bool stop::wait(std::chrono::milliseconds time) const {
  (void)wait_readable(-1, time);  // poll passes over a negative file
  return !requested();
}

}  // namespace hauberk::tool
