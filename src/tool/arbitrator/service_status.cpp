#include "tool/arbitrator/service_status.hpp"

#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <algorithm>
#include <condition_variable>
#include <cstddef>
#include <cstdlib>
#include <stop_token>

#include "base/characters.hpp"

namespace hauberk::tool {
namespace {

/// One datagram to the socket that systemd names, as sd_notify(3) describes it. libsystemd would tie the
/// portable tool to a library that many images lack.
void notify(const std::string& state) {
  const char* const named = std::getenv("NOTIFY_SOCKET");
  const std::string_view path = named == nullptr ? "" : named;
  sockaddr_un to{.sun_family = AF_UNIX, .sun_path = {}};
  if ((!path.starts_with('/') && !path.starts_with('@')) || path.size() >= sizeof to.sun_path) return;
  std::ranges::copy(path, std::begin(to.sun_path));
  if (path.front() == '@') to.sun_path[0] = '\0';  // an abstract name
  const int from = ::socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
  if (from < 0) return;
  (void)::sendto(from, state.data(), state.size(), MSG_NOSIGNAL, reinterpret_cast<const sockaddr*>(&to),
                 static_cast<socklen_t>(offsetof(sockaddr_un, sun_path) + path.size()));
  ::close(from);
}

void notify_status(std::string words) {
  std::ranges::replace_if(words, base::is_control, ' ');  // a second line would be a command
  notify("STATUS=" + words);
}

}  // namespace

void service_status::say_started() { notify("READY=1"); }

void service_status::say_started_after(std::chrono::milliseconds patience) {
  timer_ = std::jthread([patience](const std::stop_token& end) {
    std::mutex own;
    std::unique_lock hold(own);
    std::condition_variable_any().wait_for(hold, end, patience, [] { return false; });
    if (!end.stop_requested()) say_started();
  });
}

void service_status::show_waiting(const std::string& words) {
  const std::lock_guard lock(mutex_);
  if (words_ == words) return;  // the log gives each reason only once
  words_ = words;
  refuser_.clear();
  notify_status(words_);
}

void service_status::show(const std::string& words) {
  const std::lock_guard lock(mutex_);
  words_.clear();
  notify_status(words);
}

void service_status::handle_log(const log_line& line) {
  const auto field = [&](std::string_view key) {
    const auto found = std::ranges::find(line.fields, key, &log_field::key);
    return found == line.fields.end() ? std::string_view() : found->value;
  };
  if (field("dial").empty()) return;
  const std::string_view address = field("address"), reason = field("cause");
  const bool is_refusal = field("dial") == "rejected";
  const std::lock_guard lock(mutex_);
  if (words_.empty() || (!is_refusal && !refuser_.empty() && refuser_ != address)) return;
  refuser_ = is_refusal ? address : "";
  notify_status(words_ + "; " + std::string(reason));
}

}  // namespace hauberk::tool
