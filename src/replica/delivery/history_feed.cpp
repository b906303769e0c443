#include "replica/delivery/history_feed.hpp"

#include <algorithm>
#include "replica/ordering/announcement.hpp"

namespace hauberk::replica {

std::optional<past> history_feed::next(position_t after) {
  taken_ = after;
  const position_t first = std::max(after + 1, my_.log.start());
  if (first > my_.progress.applied() || (my_.identity.arbitrator && my_.file.id.is_nil()))
    return std::nullopt;
  past made{make_order(my_, first, std::min(my_.progress.applied(), first + record_entries_max - 1)), {}};
  made.what.epoch = 0;
  std::size_t bytes = 0;
  const position_t last = made.last();
  position_t next = first;
  for (; next <= last; ++next) {
    const entry& e = my_.log.at(next);
    if (e.what != kind::message) continue;
    if (!made.payloads.empty() && bytes + e.payload.size() > record_bytes_max) break;
    bytes += e.payload.size();
    made.payloads.push_back(e.payload);
  }
  return next > last ? made : made.until(next - 1);
}

}  // namespace hauberk::replica
