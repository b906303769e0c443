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

}  // namespace hauberk::tool
