#include "tool/arbitrator/service_status.hpp"

#include <systemd/sd-daemon.h>

#include <algorithm>

#include "base/characters.hpp"

namespace hauberk::tool {

service_status::service_status(std::chrono::milliseconds patience)
    : timer_([this, patience] {
        if (end_.wait(patience)) say_started();
      }) {}

service_status::~service_status() {
  end_.request();
  timer_.join();
}

void service_status::show(std::string words) {
  std::ranges::replace_if(words, base::is_control, ' ');  // a second line would be a command
  ::sd_notify(0, ("STATUS=" + words).c_str());
}

void service_status::say_started() { ::sd_notify(0, "READY=1"); }

void waiting_status::begin(const std::string& words) {
  const std::lock_guard lock(mutex_);
  if (words_ == words) return;  // the log gives each reason only once
  words_ = words;
  refuser_.clear();
  service_status::show(words_);
}

void waiting_status::end() {
  const std::lock_guard lock(mutex_);
  words_.clear();
}

void waiting_status::handle_log(std::string_view line) {
  constexpr std::string_view mark = "mesh: no link to ";
  const std::size_t colon = line.find(": ", mark.size());
  if (!line.starts_with(mark) || colon == line.npos) return;
  const std::string_view address = line.substr(mark.size(), colon - mark.size()),
                         reason = line.substr(colon + 2);
  const bool is_refusal = !reason.starts_with("cannot reach ");
  const std::lock_guard lock(mutex_);
  if (words_.empty() || (!is_refusal && !refuser_.empty() && refuser_ != address)) return;
  refuser_ = is_refusal ? address : "";
  service_status::show(words_ + "; " + std::string(reason));
}

}  // namespace hauberk::tool
