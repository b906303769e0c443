#include "engine/broadcasts/own_broadcasts.hpp"

#include <algorithm>

namespace hauberk::engine {

void own_broadcasts::submit() {
  submissions::batch waiting = submissions_.take();
  if (waiting.payloads.empty()) return;
  taken_bytes_ += waiting.bytes;
  const std::uint64_t count = waiting.payloads.size();
  const auto first = strand_.replica->broadcast(strand_.now, std::move(waiting.payloads));
  if (!first) return refuse(waiting.first_ticket, count);  // the quorum was lost between the call and here
  tickets_.note(*first, waiting.first_ticket);
  handed_ = *first + count - 1;
  flights_.note(handed_, strand_.now);
}

void own_broadcasts::refuse() {
  const submissions::batch waiting = submissions_.take();
  taken_bytes_ += waiting.bytes;
  refuse(waiting.first_ticket, waiting.payloads.size());
}

void own_broadcasts::refuse(std::uint64_t first_ticket, std::uint64_t count) {
  for (std::uint64_t i = 0; i < count; ++i)
    delivery_.stage(outcome_item{first_ticket + i, replica::outcome::never, 0});
}

own_broadcasts::landing own_broadcasts::land(std::uint64_t number) {
  resolved_ = std::max(resolved_, number);
  landing made{tickets_.translate(number), {}};
  if (const auto began = flights_.land(number)) made.took = strand_.now - *began;
  return made;
}

void own_broadcasts::end() {
  for (; resolved_ < handed_; ++resolved_)
    delivery_.stage(outcome_item{tickets_.translate(resolved_ + 1), replica::outcome::unknown, 0});
}

}  // namespace hauberk::engine
