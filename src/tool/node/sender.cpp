#include "tool/node/sender.hpp"

#include <chrono>
#include <optional>

namespace hauberk::tool {
namespace {

using namespace std::chrono_literals;

/// Says once that there is no quorum, and once that there is one again.
class quorum_words {
 public:
  explicit quorum_words(const std::function<void(log_level, std::string_view)>& say) : say_(say) {}

  void lost() {
    if (!told_) say_(log_level::warning, "not primary: sending waits until there is a quorum again");
    told_ = true;
  }
  void back() {
    if (told_) say_(log_level::info, "primary again: sending goes on");
    told_ = false;
  }

 private:
  const std::function<void(log_level, std::string_view)>& say_;
  bool told_ = false;
};

/// False when the group is closed.
result<bool> offer(group& to, feed& through, const stop& until, quorum_words& words) {
  const auto accepted = through.offer([&](const batch& payloads) { return to.broadcast(payloads); });
  if (accepted) {
    if (*accepted) words.back();
  } else if (accepted.error().code == errc::window_full) {
    const auto waited = to.wait_writable(through.offered_bytes(), 100ms);
    return waited || waited.error().code != errc::closed;
  } else if (accepted.error().code == errc::not_primary) {
    words.lost();
    (void)until.wait(50ms);
  } else if (accepted.error().code == errc::closed) {
    return false;
  } else {
    return accepted.error();
  }
  return true;
}

}  // namespace

result<void> send_all(group& to, source& from, feed& through, const stop& until,
                      const std::function<void(log_level, std::string_view)>& say) {
  quorum_words words(say);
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
        if (const auto goes_on = offer(to, through, until, words); !goes_on)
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
