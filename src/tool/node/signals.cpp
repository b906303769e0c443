#include "tool/node/signals.hpp"

#include <signal.h>
#include <sys/signalfd.h>
#include <unistd.h>

#include <chrono>
#include <cstdlib>
#include <optional>
#include <utility>

#include "base/assert.hpp"

namespace hauberk::tool {

signals::signals(std::function<void()> on_leave, std::map<int, std::function<void()>> others)
    : on_leave_(std::move(on_leave)), others_(std::move(others)) {
  sigset_t watched;
  sigemptyset(&watched);
  for (const int one : {SIGTERM, SIGINT}) sigaddset(&watched, one);
  for (const auto& [number, call] : others_) sigaddset(&watched, number);
  pthread_sigmask(SIG_BLOCK, &watched, nullptr);
  signal(SIGPIPE, SIG_IGN);
  file_ = ::signalfd(-1, &watched, SFD_CLOEXEC);
  HAUBERK_ASSERT(file_ >= 0, "the process can open one more file at its start");
  thread_ = std::thread([this] { run(); });
}

signals::~signals() {
  end_.request();
  thread_.join();
  ::close(file_);
}

void signals::run() {
  using clock = std::chrono::steady_clock;
  // Some senders, `timeout` for one, deliver a signal twice: only who asks again later is in a hurry.
  constexpr auto patience = std::chrono::seconds(1);
  std::optional<clock::time_point> asked_to_leave;
  while (end_.wait_readable(file_)) {
    signalfd_siginfo got{};
    if (::read(file_, &got, sizeof got) != static_cast<ssize_t>(sizeof got)) continue;
    if (const auto other = others_.find(static_cast<int>(got.ssi_signo)); other != others_.end()) {
      other->second();
    } else if (asked_to_leave) {
      if (clock::now() - *asked_to_leave > patience) std::_Exit(128 + static_cast<int>(got.ssi_signo));
    } else {
      asked_to_leave = clock::now();
      on_leave_();
    }
  }
}

}  // namespace hauberk::tool
