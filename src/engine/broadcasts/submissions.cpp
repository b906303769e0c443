#include "engine/broadcasts/submissions.hpp"

#include <algorithm>
#include <cstring>
#include <iterator>
#include <string>
#include <utility>

#include "base/format.hpp"
#include "base/limits.hpp"
#include "base/pages.hpp"
#include "engine/calls/waiting.hpp"

namespace hauberk::engine {
namespace {

using parts_t = std::span<const submissions::payload_t>;

void gather(parts_t parts, std::byte* into) {
  for (const submissions::payload_t& one : parts) {
    if (!one.empty()) std::memcpy(into, one.data(), one.size());
    into += one.size();
  }
}

/// Sizes come from the program: their sum must not wrap around.
std::uint64_t bytes_in(parts_t parts) {
  std::uint64_t sum = 0;
  for (const submissions::payload_t& one : parts) sum += std::min<std::uint64_t>(one.size(), ~sum);
  return sum;
}

/// What one thread broadcasts is copied here, one behind the other: many small payloads share an allocation,
/// and what lies side by side is sent in one piece (link::outbox).
class notepad {
 public:
  /// `bytes`: of all parts.
  base::buffer copy(parts_t parts, std::size_t bytes) {
    if (bytes > page_bytes_max / 8) {
      base::block* const own = base::block::allocate(bytes);
      gather(parts, own->data());
      return base::buffer::adopt(own, {own->data(), bytes});
    }
    if (page_ == nullptr || bytes > page_->size() - used_) turn(bytes);
    const std::size_t at = std::exchange(used_, used_ + bytes);
    gather(parts, page_->data() + at);
    prefetch(bytes);
    return shares_.slice(all_, at, bytes);
  }

 private:
  static constexpr std::size_t page_bytes_min = 1024, page_bytes_max = base::block::usual_bytes;

  // A page comes from outside the cache, and the lock behind a copy waits until that is done.
  void prefetch(std::size_t bytes) {
    constexpr std::size_t ahead_bytes = 2048, line_bytes = 64;
    if (bytes > ahead_bytes || page_->size() - used_ < ahead_bytes) return;
    for (std::size_t at = ahead_bytes - bytes; at < ahead_bytes; at += line_bytes)
      __builtin_prefetch(page_->data() + used_ + at, 1);
  }

  // Who says little holds little: each page is twice as large as the one before.
  void turn(std::size_t bytes) {
    const std::size_t wanted = page_ == nullptr ? page_bytes_min : 2 * page_->size();
    page_ = base::block::allocate(std::clamp(wanted, std::max(page_bytes_min, bytes), page_bytes_max));
    all_ = base::buffer::adopt(page_, {page_->data(), page_->size()});
    used_ = 0;
  }

  base::block* page_ = nullptr;  // lives as long as `all_`
  base::buffer all_;
  base::sharer shares_;
  std::size_t used_ = 0;
};

base::buffer copy_of(parts_t parts, std::size_t bytes) {
  thread_local notepad mine;
  return mine.copy(parts, bytes);
}

base::buffer paged_copy_of(parts_t parts, std::size_t bytes, const base::pager& page_out) {
  base::block* const own = base::block::allocate(bytes);
  base::buffer made = base::buffer::adopt(own, {own->data(), bytes});
  std::size_t filled = 0;
  for (submissions::payload_t rest : parts) {
    while (!rest.empty()) {
      const std::size_t count = std::min(rest.size(), base::pages::stretch_bytes);
      std::memcpy(own->data() + filled, rest.data(), count);
      page_out(made.finished_stretches(filled, filled + count), bytes);
      filled += count;
      rest = rest.subspan(count);
    }
  }
  return made;
}

}  // namespace

error not_primary() {
  return {errc::not_primary, "this node is not in the primary component now: wait for a primary view"};
}

error left_group() { return {errc::closed, "the group was left or this handle is closed: join again"}; }

result<std::uint64_t> submissions::add(std::span<const payload_t> payloads,
                                       const std::function<void(std::uint64_t ticket)>& note) {
  if (payloads.size() == 1) return add_gathered(payloads, note);
  const std::uint64_t bytes = bytes_in(payloads);
  std::uint64_t largest = 0;
  for (const payload_t& one : payloads) largest = std::max<std::uint64_t>(largest, one.size());
  if (auto room = admit(payloads.size(), bytes, largest, false); !room) return room.error();
  reservation reserved{*this, bytes};
  std::vector<base::buffer> made;
  made.reserve(payloads.size());
  for (const payload_t& one : payloads) made.push_back(copy_of({&one, 1}, one.size()));
  return queue(made, reserved, note);
}

result<std::uint64_t> submissions::add_gathered(std::span<const payload_t> parts,
                                                const std::function<void(std::uint64_t ticket)>& note,
                                                bool is_urgent) {
  const std::uint64_t bytes = bytes_in(parts);
  if (auto room = admit(1, bytes, bytes, is_urgent); !room) return room.error();
  reservation reserved{*this, bytes};
  const bool is_paged = bytes >= base::pages::mapped_bytes && page_out_;
  base::buffer made = is_paged ? paged_copy_of(parts, bytes, page_out_) : copy_of(parts, bytes);
  return queue({&made, 1}, reserved, note);
}

result<void> submissions::admit(std::size_t count, std::uint64_t bytes, std::uint64_t largest,
                                bool is_urgent) {
  if (is_closed()) return left_group();
  if (!is_primary()) return not_primary();
  if (largest > payload_bytes_max()) return too_large(largest);
  if (count > 1 && bytes > window_bytes_)
    return error(errc::payload_too_large,
                 "a batch of " + std::to_string(bytes) +
                     " bytes can never fit evs.send_window=" + std::to_string(window_bytes_) + ": split it");
  const bool waits = throttled_.load(std::memory_order_relaxed) && !(is_urgent && awaits_application_.load());
  if (waits || has_used_share() || !reserve(bytes, count == 1))
    return error(errc::window_full, what_is_full() + ": wait_writable, then try again");
  return {};
}

result<std::uint64_t> submissions::queue(std::span<base::buffer> made, reservation& reserved,
                                         const std::function<void(std::uint64_t ticket)>& note) {
  const std::lock_guard hold(mutex_);
  if (closed_.load(std::memory_order_relaxed)) return left_group();
  if (has_too_many()) return error(errc::window_full, what_is_full() + ": wait_writable, then try again");
  const std::uint64_t first = messages_.load(std::memory_order_relaxed) + 1;
  const std::size_t size = waiting_.size() + made.size();
  if (size > waiting_.capacity()) waiting_.reserve(std::max(size, 2 * waiting_.capacity()));
  if (note) note(first);  // nothing may fail behind it
  for (base::buffer& one : made) waiting_.push_back(std::move(one));
  const std::uint64_t bytes = std::exchange(reserved.bytes, 0);
  messages_.store(first - 1 + made.size(), std::memory_order_relaxed);
  bytes_.store(bytes_.load(std::memory_order_relaxed) + bytes, std::memory_order_relaxed);
  waiting_bytes_ += bytes;
  return first;
}

// What a broadcast waits for now, in words.
std::string submissions::what_is_full() const {
  if (awaits_application_.load(std::memory_order_relaxed))
    return "the group waits for a member whose application is behind by more than gcs.fc_limit (the log "
           "names it)";
  if (throttled_.load(std::memory_order_relaxed))
    return "the history window (gcache.size) is nearly full of messages that not every member holds yet";
  if (has_too_many())
    return fmt::format("{} broadcasts or more are in flight, all that evs.send_window={} has room for",
                       base::limits::broadcasts_in(window_bytes()), window_bytes());
  if (has_used_share() && share_.load() < window_bytes_.load())
    return std::to_string(in_flight_bytes()) + " bytes are in flight, and this node's share of what all " +
           "members may have in flight is " + std::to_string(share_.load()) + " (it grows with gcache.size)";
  return fmt::format("{} bytes are in flight of evs.send_window={}", in_flight_bytes(), window_bytes());
}

// A batch is taken whole while there is room for one, so `wait_writable` need not know its length.
bool submissions::has_too_many() const {
  const std::uint64_t ended = ended_.load();  // first: never more than were accepted
  return messages_.load() - ended >= base::limits::broadcasts_in(window_bytes_.load());
}

bool submissions::fits(std::uint64_t bytes) const {
  if (throttled_.load() || has_too_many() || has_used_share()) return false;
  const std::uint64_t now = in_flight_.load(), window = window_bytes_.load();
  return now == 0 || (now <= window && bytes <= window - now);
}

bool submissions::reserve(std::uint64_t bytes, bool alone) {
  const std::uint64_t window = window_bytes_.load(std::memory_order_relaxed);
  std::uint64_t now = in_flight_.load(std::memory_order_relaxed);
  do {
    const bool within = now <= window && bytes <= window - now;
    if (!within && !(alone && now == 0)) return false;
  } while (!in_flight_.compare_exchange_weak(now, now + bytes, std::memory_order_relaxed));
  return true;
}

void submissions::release(std::uint64_t bytes) {
  if (bytes == 0) return;
  in_flight_.fetch_sub(bytes);
  wake_waiters();
}

// A waiter counts itself before it looks at the window, we look for waiters after we changed it: one of the
// two sees the other.
void submissions::wake_waiters() {
  if (waiters_.load() == 0) return;
  std::vector<call> due;
  {
    const std::lock_guard hold(waiters_mutex_);
    changed_.notify_all();
    const auto first = std::stable_partition(calls_.begin(), calls_.end(), [&](const call& one) {
      return !(one.bytes ? is_settled(*one.bytes) : has_found_quorum());
    });
    due.assign(std::make_move_iterator(first), std::make_move_iterator(calls_.end()));
    calls_.erase(first, calls_.end());
    waiters_.fetch_sub(static_cast<unsigned>(due.size()));
  }
  for (const call& one : due) one.then();
}

void submissions::add(call one) {
  {
    const std::lock_guard hold(waiters_mutex_);
    waiters_.fetch_add(1);
    calls_.push_back(std::move(one));
  }
  wake_waiters();
}

result<void> submissions::wait_quorum(std::chrono::milliseconds timeout) {
  std::unique_lock hold(waiters_mutex_);
  waiters_.fetch_add(1);
  (void)wait_at_most(changed_, hold, timeout, [&] { return has_found_quorum(); });
  waiters_.fetch_sub(1);
  if (is_closed()) return left_group();
  if (is_primary()) return {};
  if (interrupted_.load()) return interrupted();
  return error(errc::timed_out, "no quorum in reach within " + std::to_string(timeout.count()) + " ms");
}

result<void> submissions::wait_writable(std::uint64_t bytes, std::chrono::milliseconds timeout) {
  if (bytes > others_take_bytes_.load()) return too_large(bytes);
  if (bytes > bytes_max())
    return error(errc::payload_too_large,
                 fmt::format("{} bytes never fit: at most {} do", bytes, bytes_max()));
  std::unique_lock hold(waiters_mutex_);
  waiters_.fetch_add(1);
  const bool done = wait_at_most(changed_, hold, timeout, [&] { return is_settled(bytes); });
  waiters_.fetch_sub(1);
  if (is_closed()) return left_group();
  if (!is_primary()) return not_primary();
  if (done && interrupted_.load() && !fits(bytes)) return interrupted();
  if (!done)
    return error(errc::timed_out, fmt::format("no room within {} ms: {}", timeout.count(), what_is_full()));
  return {};
}

void submissions::set_limits(std::uint64_t window_bytes, std::uint64_t payload_bytes_max) {
  window_bytes_.store(window_bytes);
  payload_bytes_max_.store(payload_bytes_max);
  wake_waiters();
}

void submissions::set_tightest(const std::optional<replica::payload_limit>& limit) {
  if (limit == tightest_.last_set()) return;
  tightest_.set(limit);
  others_take_bytes_.store(limit ? limit->bytes : ~std::uint64_t{0});
}

error submissions::too_large(std::uint64_t bytes) const {
  const std::uint64_t own = payload_bytes_max_.load();
  const auto other = tightest_.get();
  const bool is_others = other && other->bytes < own;
  const std::string limit =
      is_others ? fmt::format("{} of member {}", other->bytes, other->member) : std::to_string(own);
  return {errc::payload_too_large,
          fmt::format("a payload of {} bytes is above repl.max_ws_size={}", bytes, limit)};
}

void submissions::interrupt() {
  interrupted_.store(true);
  wake_waiters();
}

void submissions::close() {
  {
    const std::lock_guard hold(mutex_);
    closed_.store(true);
  }
  wake_waiters();
}

submissions::batch submissions::take() {
  batch taken;
  const std::lock_guard hold(mutex_);
  if (waiting_.empty()) return taken;
  taken.payloads.swap(waiting_);
  taken_ = messages_.load(std::memory_order_relaxed);
  taken.first_ticket = taken_ + 1 - taken.payloads.size();
  taken.bytes = std::exchange(waiting_bytes_, 0);
  return taken;
}

void submissions::set_primary(bool primary) {
  if (primary_.exchange(primary) != primary) wake_waiters();
}

void submissions::set_throttled(bool throttled, bool by_application) {
  awaits_application_.store(throttled && by_application, std::memory_order_relaxed);
  if (throttled_.exchange(throttled) != throttled) wake_waiters();
}

void submissions::settle(std::uint64_t taken, std::uint64_t replica_in_flight) {
  // What the strand took is no longer ours to count but the replica's, as far as that took it.
  const std::uint64_t before = replica_in_flight_ + taken;
  replica_in_flight_ = replica_in_flight;
  if (replica_in_flight > before)
    in_flight_.fetch_add(replica_in_flight - before);
  else
    release(before - replica_in_flight);
}

void submissions::set_share(std::uint64_t bytes) {
  const std::uint64_t before = share_.load(std::memory_order_relaxed);
  if (bytes != before) share_.store(bytes);
  if (bytes > before) wake_waiters();
}

void submissions::note_open(std::uint64_t count) {
  if (ended_.load(std::memory_order_relaxed) == taken_ - count) return;
  ended_.store(taken_ - count);
  wake_waiters();
}

}  // namespace hauberk::engine
