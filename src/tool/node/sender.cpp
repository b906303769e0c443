#include "tool/node/sender.hpp"

#include <chrono>
#include <optional>
#include <utility>

namespace hauberk::tool {
namespace {

using namespace std::chrono_literals;

/// False when the group is closed. `lacks_quorum`: as the log has last said.
result<bool> offer(group& to, feed& through, const stop& until, const logger& log, bool& lacks_quorum) {
  const auto accepted = through.offer([&](const batch& payloads) { return to.broadcast(payloads); });
  if (accepted) {
    if (*accepted && std::exchange(lacks_quorum, false))
      log(log_level::info, "primary again: sending goes on");
  } else if (accepted.error().code == errc::window_full) {
    const auto waited = to.wait_writable(through.offered_bytes(), 100ms);
    return waited || waited.error().code != errc::closed;
  } else if (accepted.error().code == errc::not_primary) {
    if (!std::exchange(lacks_quorum, true))
      log(log_level::warning, "not primary: sending waits until there is a quorum again");
    (void)until.wait(50ms);
  } else if (accepted.error().code == errc::closed) {
    return false;
  } else {
    return accepted.error();
  }
  return true;
}

}  // namespace

result<void> send_all(group& to, source& from, feed& through, const stop& until, const logger& log) {
  bool lacks_quorum = false;
  std::optional<error> failure;
  while (!until.requested() && !to.closed()) {
    switch (through.next(failure || from.is_over())) {
      case feed::step::read:
        if (const auto payloads = from.next(until))
          through.add(*payloads);
        else
          failure = payloads.error();
        break;
      case feed::step::send:
        if (const auto goes_on = offer(to, through, until, log, lacks_quorum); !goes_on)
          return goes_on.error();
        else if (!*goes_on)
          return {};
        break;
      case feed::step::wait:
        (void)until.wait(-1ms);
        break;
      case feed::step::done:
        return failure ? result<void>(*failure) : result<void>();
    }
  }
  return {};
}

}  // namespace hauberk::tool
