#include "engine/status/activity.hpp"

#include <chrono>
#include <vector>

#include "base/format.hpp"
#include "engine/reminders.hpp"
#include "engine/streams/stream_links.hpp"
#include "link/greeting.hpp"

namespace hauberk::engine {
namespace {

constexpr base::duration activity_look_period = std::chrono::seconds(1);
/// Shorter work needs no more than its usual lines in the log.
constexpr base::duration first_logged_after = std::chrono::seconds(3);
/// Less than this is a request, or a sign of life. The data may take another way, as in MariaDB's SST.
constexpr std::uint64_t data_bytes_min = 64U << 10U;

/// Empty for a stream between applications, and for one that `history_transfer` reads.
std::string words_of_stream(const byte_stream& one) {
  const byte_stream::progress now = one.progress_now();
  if (one.brings().history.is_nil()) return {};
  const std::string peer = link::printable(one.peer(), base::limits::name_bytes_max);
  const std::string amount = now.bytes >= data_bytes_min
                                 ? ": " + base::progress_text(now.bytes, now.age)
                                 : fmt::format(", for {} s so far", now.age / std::chrono::seconds(1));
  const bool is_of_history =
      one.purpose() == stream_links::for_past || one.purpose() == stream_links::for_file_copy;
  if (one.is_opened_here()) {
    if (is_of_history) return {};
    return now.is_over ? "installs the copy of the state from " + peer
                       : "takes a copy of the state from " + peer + amount;
  }
  if (now.is_over) return {};
  return (one.gives_state() ? "gives a copy of its state to " : "sends its history file to ") + peer + amount;
}

}  // namespace

std::string activity::words() const {
  std::vector<std::string> all;
  for (const auto& one : streams_.all()) all.push_back(words_of_stream(*one));
  all.push_back(to_replica_.progress());
  all.push_back(to_file_.progress());
  if (settings_.is_guest && settings_.activity)
    all.push_back(link::printable(settings_.activity(), base::limits::reason_bytes_max));
  std::erase(all, "");
  return base::join(all, "; ");
}

void activity::handle_time() {
  if (strand_.now < looks_at_) return;
  looks_at_ = strand_.now + activity_look_period;
  const std::string now = words();
  if (now.empty()) {
    logs_at_ = base::never;
  } else if (logs_at_ == base::never) {
    logs_at_ = strand_.now + first_logged_after;
  } else if (strand_.now >= logs_at_) {
    logs_at_ = strand_.now + reminders::period;
    settings_.log(base::level::info, now);
  }
}

}  // namespace hauberk::engine
