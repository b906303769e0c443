#include "replica/delivery/tickets.hpp"

#include <algorithm>

namespace hauberk::replica {

std::uint64_t tickets::take(std::uint64_t count) {
  stay& mine = stays_.back();
  const std::uint64_t first = mine.ticket_base + mine.sent + 1;
  mine.sent += count;
  taken_ += count;
  return first;
}

std::uint64_t tickets::come_back(const seat_id& seat, sequence_t sequence) {
  for (stay& s : stays_) {
    if (s.seat != seat || sequence > s.sent) continue;
    s.resolved = std::max(s.resolved, sequence);
    return s.ticket_base + sequence;
  }
  return 0;
}

void tickets::end_above(sequence_t last) {
  stay& mine = stays_.back();
  last = std::max(last, mine.resolved);
  for (sequence_t s = last + 1; s <= mine.sent; ++s)
    out_.tell(outcome_event{mine.ticket_base + s, outcome::never, 0});
  mine.sent = std::min(mine.sent, last);
}

void tickets::begin_stay() {
  stays_.push_back({my_.self, taken_});
  while (stays_.size() > 1 && stays_.front().resolved == stays_.front().sent) stays_.pop_front();
}

// I am a member again and have seen everything that was ordered from my former seats. The rest was never
// ordered if the view remembers their removal; otherwise it is unknown.
void tickets::end_former_stays() {
  for (stay& s : stays_) {
    if (s.seat == my_.self) continue;
    const outcome rest =
        my_.primary.told_view->find_removal(s.seat) == nullptr ? outcome::unknown : outcome::never;
    while (s.resolved < s.sent) out_.tell(outcome_event{s.ticket_base + ++s.resolved, rest, 0});
  }
}

void tickets::end_all(position_t most) {
  for (stay& s : stays_) {
    while (s.resolved < s.sent) {
      ++s.resolved;
      const std::uint64_t ticket = s.ticket_base + s.resolved;
      out_.tell(s.is_over ? outcome_event{ticket, outcome::committed, most}
                          : outcome_event{ticket, outcome::unknown, 0});
    }
  }
}

}  // namespace hauberk::replica
