#include "tool/node/feed.hpp"

#include <algorithm>
#include <span>
#include <utility>

namespace hauberk::tool {

feed::step feed::next(bool is_input_over) {
  const std::lock_guard hold(mutex_);
  if (is_in_doubt_ && open_ == 0) take_back_lost();
  is_awaited_ = is_in_doubt_ || (is_input_over && waiting_.empty() && open_ != 0);
  if (is_awaited_) return step::wait;
  if (!waiting_.empty()) return step::send;
  return is_input_over ? step::done : step::read;
}

void feed::add(const batch& read) {
  const std::lock_guard hold(mutex_);
  for (const auto& one : read)
    waiting_.push_back({++read_, std::string(reinterpret_cast<const char*>(one.data()), one.size())});
}

// The receiving thread may see the message before its ticket is known here: it waits for the lock.
result<bool> feed::offer(const broadcaster& broadcast) {
  const std::lock_guard hold(mutex_);
  if (is_in_doubt_ || waiting_.empty()) return false;
  batch first;
  std::size_t bytes = 0;
  for (const payload& one : waiting_) {
    bytes += one.bytes.size();
    if (first.size() == payloads_max_ || (!first.empty() && bytes > source::batch_bytes_max)) break;
    first.push_back(std::as_bytes(std::span(one.bytes)));
  }
  const std::size_t count = first.size();
  const auto ticket = broadcast(first);
  if (!ticket) {
    if (ticket.error().code == errc::not_primary) is_in_doubt_ = open_ != 0;
    if (ticket.error().code != errc::payload_too_large || count == 1) return ticket.error();
    payloads_max_ = 1;  // a window smaller than a batch: the next offer is of one
    return false;
  }
  if (flying_.empty()) first_ = *ticket;
  for (std::size_t i = 0; i < count; ++i) flying_.push_back({std::move(waiting_[i]), flight::open});
  waiting_.erase(waiting_.begin(), waiting_.begin() + static_cast<std::ptrdiff_t>(count));
  open_ += count;
  return true;
}

void feed::end(ticket_t which, outcome_kind how) {
  const std::lock_guard hold(mutex_);
  if (which < first_ || which - first_ >= flying_.size()) return;
  flight& one = flying_[which - first_];
  if (one.state != flight::open) return;
  --open_;
  one.state = how == outcome_kind::never ? flight::lost : flight::over;
  if (how == outcome_kind::committed) {
    misplaced_ += one.what.number < newest_ ? 1 : 0;
    newest_ = std::max(newest_, one.what.number);
  } else {
    unknown_ += how == outcome_kind::unknown ? 1 : 0;
    is_in_doubt_ = true;
  }
  while (!flying_.empty() && flying_.front().state == flight::over) {
    flying_.pop_front();
    ++first_;
  }
  if (open_ == 0 && (is_in_doubt_ || is_awaited_)) sender_.wake();
}

void feed::doubt() {
  const std::lock_guard hold(mutex_);
  is_in_doubt_ = is_in_doubt_ || open_ != 0;
}

// All that wait were read later than any that was on its way.
void feed::take_back_lost() {
  for (; !flying_.empty(); flying_.pop_back())
    if (flying_.back().state == flight::lost) waiting_.push_front(std::move(flying_.back().what));
  is_in_doubt_ = false;
}

feed::balance feed::count() const {
  const std::lock_guard hold(mutex_);
  const auto lost = std::count_if(flying_.begin(), flying_.end(),
                                  [](const flight& one) { return one.state != flight::over; });
  return {waiting_.size() + static_cast<std::uint64_t>(lost), unknown_, misplaced_};
}

}  // namespace hauberk::tool
