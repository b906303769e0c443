#include "engine/delivery/delivery.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "base/limits.hpp"
#include "engine/calls/waiting.hpp"

namespace hauberk::engine {

void batch::append(batch&& more) {
  items.insert(items.end(), std::make_move_iterator(more.items.begin()),
               std::make_move_iterator(more.items.end()));
  names.insert(names.end(), more.names.begin(), more.names.end());
  more.clear();
}

delivery::room delivery::room_left() const {
  return is_unbounded_ ? room{entries_max_, bytes_max_} : bounded_room();
}

delivery::room delivery::bounded_room() const {
  const std::size_t entries = staged_.items.size() + entries_.load(std::memory_order_relaxed),
                    bytes = staged_bytes_ + bytes_.load(std::memory_order_relaxed);
  return {entries_max_ - std::min(entries, entries_max_), bytes_max_ - std::min(bytes, bytes_max_)};
}

void delivery::stage(item one) { staged_.items.push_back(std::move(one)); }

void delivery::stage_all(batch events) {
  for (const item& one : events.items)
    if (const auto* message = std::get_if<message_item>(&one)) staged_bytes_ += message->payload.size();
  staged_.append(std::move(events));
}

batch delivery::take_staged() {
  staged_bytes_ = 0;
  ++staged_number_;
  return std::exchange(staged_, {});
}

std::size_t delivery::stage_messages(const replica::message_run& run) {
  const std::string* const name = name_of(run.sender);
  position_t at = run.first;
  std::size_t bytes = 0;
  base::sharer shares;
  for (const auto& [payload, ticket] : run.messages) {
    bytes += payload->size();
    staged_.items.emplace_back(std::in_place_type<message_item>,
                               message_item{at++, ticket, name, shares.copy(*payload)});
  }
  staged_bytes_ += bytes;
  return bytes;
}

bool delivery::publish(bool starved) {
  bool wake = false;
  std::function<void()> then;
  {
    const std::lock_guard hold(mutex_);
    if (queue_.items.empty())
      std::swap(queue_, staged_);
    else
      queue_.append(std::move(staged_));
    entries_.store(queue_.items.size(), std::memory_order_relaxed);
    bytes_.store(bytes_.load(std::memory_order_relaxed) + staged_bytes_, std::memory_order_relaxed);
    if (starved && queue_.items.empty()) return false;
    starved_ = starved;
    wake = waiting_ && !queue_.items.empty();
    if (then_ && !queue_.items.empty()) then.swap(then_);
  }
  staged_.clear();
  staged_bytes_ = 0;
  ++staged_number_;
  if (wake) filled_.notify_one();
  if (then) then();
  return true;
}

void delivery::call_when_filled(std::function<void()> then) {
  {
    const std::lock_guard hold(mutex_);
    if (queue_.items.empty()) return then.swap(then_);
  }
  then();
}

delivery::~delivery() {
  if (then_) then_();
}

void delivery::learn(const replica::view& what) {
  // Seats of the past matter only for messages caught up on from before our own view; so many and no more.
  constexpr std::size_t senders_max = 4 * base::limits::removed_max;
  if (senders_.size() > senders_max) {
    senders_.clear();  // pinned names live on in the batches that use them
    latest_sender_ = nullptr;
  }
  for (const auto* some : {&what.members, &what.left, &what.lost, &what.evicted})
    for (const replica::member& one : *some) learn(one.seat, one.name);
}

void delivery::learn(const replica::seat_id& seat, const std::string& name) {
  const auto [at, is_new] = senders_.try_emplace(seat);
  if (is_new) at->second.name = std::make_shared<const std::string>(name);
}

const std::string* delivery::name_of(const replica::seat_id& seat) {
  if (latest_sender_ == nullptr || latest_ != seat) {
    const auto [at, is_new] = senders_.try_emplace(seat);
    if (is_new) at->second.name = std::make_shared<const std::string>(to_string(seat.process));
    latest_ = seat;
    latest_sender_ = &at->second;  // a map of nodes: stays where it is
  }
  if (latest_sender_->pinned_in != staged_number_) {
    latest_sender_->pinned_in = staged_number_;
    staged_.names.push_back(latest_sender_->name);
  }
  return latest_sender_->name.get();
}

delivery::taken delivery::take(batch& into, std::chrono::milliseconds timeout) {
  into.clear();
  std::unique_lock hold(mutex_);
  if (queue_.items.empty() && timeout > std::chrono::milliseconds(0)) {
    waiting_ = true;
    wait_at_most(filled_, hold, timeout, [&] { return !queue_.items.empty(); });
    waiting_ = false;
  }
  if (queue_.items.empty()) return {};
  std::swap(queue_, into);
  entries_.store(0, std::memory_order_relaxed);
  bytes_.store(0, std::memory_order_relaxed);
  return {true, std::exchange(starved_, false)};
}

}  // namespace hauberk::engine
