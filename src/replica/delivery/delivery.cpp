// Committed entries are delivered in order, once, and only while this member is not cut off. Events that are
// no entries (loss of the quorum, outcomes, fences, the farewell) come first.
#include "replica/delivery/delivery.hpp"

#include <algorithm>

namespace hauberk::replica {

std::optional<event> delivery::next() {
  if (auto told = out_.next_event()) return told;
  if (my_.identity.arbitrator) pass_repeated();
  if (!has_entry()) return std::nullopt;
  told_at_ = my_.progress.delivered() + 1;
  return deliver(told_at_);
}

// The log of an arbitrator begins anew with each seat, in a durable group perhaps before what its application
// has. The view that admits it lies there only if the group has gone on from less.
void delivery::pass_repeated() {
  while (my_.progress.delivered() < told_at_ && has_entry()) {
    const position_t at = my_.progress.delivered() + 1;
    if (my_.log.at(at).what == kind::view && my_.log.view_at(at)->find(my_.self) != nullptr) return;
    log_.deliver_upto(at, my_.log.bytes_at(at));
  }
}

void delivery::next_messages(std::size_t count_max, std::uint64_t bytes_max, message_run& into) {
  into.messages.clear();
  if (out_.events() != 0 || my_.identity.arbitrator || !has_entry()) return;
  into.first = my_.progress.delivered() + 1;
  const position_t last = std::min<position_t>(batching_.deliverable(), my_.progress.delivered() + count_max);
  const std::uint32_t sender = my_.log.at(into.first).sender;
  std::uint64_t bytes = 0;
  for (position_t at = into.first; at <= last && bytes < bytes_max; ++at) {
    const entry& e = my_.log.at(at);
    if (e.what != kind::message || e.sender != sender) break;
    bytes += e.payload.size();
    into.messages.push_back({&e.payload, ticket_of(e)});
  }
  if (into.messages.empty()) return;
  into.sender = my_.senders[sender].seat;
  log_.deliver_upto(into.first + into.messages.size() - 1, bytes + into.messages.size() * log::entry_bytes);
}

std::uint64_t delivery::ticket_of(const entry& message) {
  const seat_id& seat = my_.senders[message.sender].seat;
  return seat.process == my_.identity.process ? tickets_.come_back(seat, message.sequence) : 0;
}

bool delivery::has_entry() const {
  // Until its own view is committed here, a joiner catches up on what was committed before.
  const bool is_going = my_.seat.has_left() || (my_.primary.is_given_up() &&
                                                (my_.is_leaving || !my_.primary.consent.is_without_quorum));
  const bool is_open = my_.primary.is_primary() || !my_.seat.is_admitted || is_going;
  if (my_.is_gone() || !is_open || my_.progress.delivered() >= batching_.deliverable()) return false;
  return !founding_.is_holding_back();
}

event delivery::deliver(position_t at) {
  const entry& e = my_.log.at(at);
  log_.deliver_upto(at, my_.log.bytes_at(at));
  if (e.what == kind::message && !my_.identity.arbitrator)
    return message_event{at, my_.senders[e.sender].seat, ticket_of(e), e.payload};
  if (e.what != kind::view) return filler_event{at};
  const view_ptr v = my_.log.view_at(at);
  if (v->find(my_.self) == nullptr) return filler_event{at, v};
  // The first view is always delivered as one, to show the members, even if it also takes a step of the
  // policy.
  if (v->policy.step != policy_step::none && my_.primary.told_view) return policy_event{v, e.epoch, at};
  primacy_.note_told(v, at);
  tickets_.end_former_stays();
  return view_event{v, e.epoch, at, true, false};
}

}  // namespace hauberk::replica
