#include "tool/node/reloader.hpp"

namespace hauberk::tool {

bool reloader::begin(group& seat) {
  if (running_.valid() && running_.wait_for(std::chrono::seconds(0)) != std::future_status::ready)
    return false;
  running_ = std::async(std::launch::async, [this, &seat] {
    if (read_) take_names(seat);
    const auto loaded = seat.set_option("socket.ssl_reload", "1");
    // What is wrong with a file the node itself logs.
    if (!loaded && loaded.error().code == errc::refused) log_(log_level::warning, loaded.error().text);
  });
  return true;
}

void reloader::take_names(group& seat) const {
  const auto now = read_();
  if (!now) return log_(log_level::warning, "the option file is not read again: " + now.error().text);
  for (const char* key : {"socket.ssl_cert", "socket.ssl_key", "socket.ssl_ca", "socket.ssl_crl"})
    if (const auto set = seat.set_option(key, now->get(key).value()); !set)
      log_(log_level::warning, set.error().text);
}

}  // namespace hauberk::tool
