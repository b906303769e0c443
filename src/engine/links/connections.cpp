#include "engine/links/connections.hpp"

#include <algorithm>
#include <ctime>

namespace hauberk::engine {

void connections::close_all(const error& why) {
  for (const net::connection_id id : up_) strand_.transport->close(id, why);
}

// Certificates live by the calendar, everything else here by boot time.
void connections::handle_time() {
  if (strand_.now < next_look_) return;
  constexpr auto looks_every = std::chrono::minutes(1);
  next_look_ = strand_.now + looks_every;
  const std::int64_t today = std::time(nullptr);
  const auto in_force = guard_.current();
  if (!in_force->security) return;
  expiry_.set_own(settings_.name, in_force->security->own());
  expiry_.set_anchors(in_force->security->anchors());
  const auto view = strand_.replica->current_view();
  const auto found = expiry_.check(today, view.get());
  const auto next = std::chrono::seconds(found.peers - today + 1);
  if (next > std::chrono::seconds(0) && next < looks_every)
    next_look_ = std::min(next_look_, strand_.now + next);
  for (const auto& line : found.lines) {
    settings_.log(line.at, line.text);
    if (line.about)
      tell_(
          expiry_item{std::make_shared<const expiry_item::line>(expiry_item::line{*line.about, line.text})});
  }
  for (const auto& over : found.over)
    strand_.transport->close(over.id, error(errc::bad_certificate, over.text));
  numbers_.count.certificate_ends = found.own;
  numbers_.count.peer_certificates_end = found.peers;
  numbers_.count.anchors_end = found.anchors;
  numbers_.count.quorum_ends = found.quorum;
}

}  // namespace hauberk::engine
