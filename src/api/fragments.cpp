#include "api/fragments.hpp"

#include <algorithm>
#include <array>
#include <boost/endian/conversion.hpp>
#include <condition_variable>
#include <cstdint>
#include <cstring>
#include <memory>
#include <mutex>
#include <string>

#include "api/guarded.hpp"
#include "engine/calls/waiting.hpp"

namespace hauberk {
namespace {

// Drawn once. A payload begins with these bytes when it has a head, or by a chance of 1 in 2^128.
constexpr std::array<unsigned char, 16> mark{0x8b, 0x1e, 0xf3, 0x5c, 0xa9, 0x47, 0xd0, 0x62,
                                             0x3d, 0xb6, 0x91, 0x0f, 0xe8, 0x74, 0x2a, 0xc5};
enum class kind : std::uint8_t { whole, piece, last, cancelled };
constexpr std::size_t kind_at = mark.size(), offset_at = kind_at + 8, head_bytes = offset_at + 8;
constexpr std::size_t fragment_bytes = 256U << 10U;
// More on the way would only keep the messages of others waiting.
constexpr std::uint64_t open_max = 16;

void write_head(std::span<std::byte> into, kind what, std::uint64_t offset) {
  std::memcpy(into.data(), mark.data(), mark.size());
  std::memset(into.data() + kind_at, 0, head_bytes - kind_at);
  into[kind_at] = static_cast<std::byte>(what);
  boost::endian::store_little_u64(reinterpret_cast<unsigned char*>(&into[offset_at]), offset);
}

// The host may want an end meanwhile.
constexpr std::chrono::milliseconds slice{100};
// How long a payload may take to end after its member has begun to leave.
constexpr std::chrono::milliseconds farewell_max{10000};

/// How the fragments end. Lives as long as somebody may tell it.
class ends {
 public:
  void end(const engine::outcome_item& how) {
    const std::lock_guard hold(mutex_);
    ++now_.ended;
    now_.is_whole = now_.is_whole && how.result == replica::outcome::committed;
    now_.newest = std::max(now_.newest, how.position);
    changed_.notify_all();
  }

  struct state {
    std::uint64_t ended = 0;
    bool is_whole = true;   ///< all that have ended are committed
    position_t newest = 0;  ///< of them
  };
  [[nodiscard]] state now() {
    const std::lock_guard hold(mutex_);
    return now_;
  }
  /// Until another one has ended since `before`, or for a moment.
  void wait(const state& before) {
    std::unique_lock hold(mutex_);
    (void)engine::wait_at_most(changed_, hold, slice, [&] { return now_.ended != before.ended; });
  }

 private:
  std::mutex mutex_;
  std::condition_variable changed_;
  state now_;
};

error broken() {
  return {
      errc::not_primary,
      "this node was without a quorum for too long, and the others have dropped this payload: send it again"};
}

class outlet {
 public:
  outlet(engine::engine& to, std::chrono::milliseconds timeout)
      : to_(to), timeout_(timeout), seat_(to.counted().group.self) {}

  result<void> send(std::span<std::byte> fragment, kind what, std::uint64_t offset) {
    if (what == kind::piece)
      if (const auto room = wait(open_max - 1); !room) return room.error();
    write_head(fragment, what, offset);
    for (;;) {
      if (what != kind::cancelled && !is_whole()) return broken();
      const auto sent =
          to_.broadcast(fragment, [told = ends_](const engine::outcome_item& how) { told->end(how); });
      if (sent) {
        ++sent_;
        return {};
      }
      const bool is_full = sent.error().code == errc::window_full;
      // Nobody waits for a quorum in order to give up: the next payload, or a view, says the same.
      const bool is_worth_waiting = sent.error().code == errc::not_primary && what != kind::cancelled;
      if (!is_full && !is_worth_waiting) return sent.error();
      const auto waited = is_full ? to_.wait_writable(fragment.size(), timeout_) : to_.wait_quorum(timeout_);
      if (!waited && waited.error().code != errc::not_primary) return waited.error();
    }
  }

  /// Until so many are left that have not ended, as long as one does within the timeout.
  result<position_t> wait(std::uint64_t left = 0) {
    using clock = std::chrono::steady_clock;
    auto moved_at = clock::now();
    for (auto seen = ends_->now(); seen.ended + left < sent_;) {
      ends_->wait(seen);
      const auto now = ends_->now();
      if (now.ended != seen.ended) moved_at = clock::now();
      seen = now;
      if (to_.is_interrupted()) return engine::interrupted();
      const auto patience = to_.is_closed() ? std::min(timeout_, farewell_max) : timeout_;
      if (clock::now() - moved_at >= engine::bounded(patience))
        return error(errc::timed_out,
                     "no fragment was committed within " + std::to_string(patience.count()) + " ms");
    }
    if (!is_whole()) return broken();
    return ends_->now().newest;
  }

 private:
  /// A member that was removed comes back with another seat, and what it had begun is void.
  [[nodiscard]] bool is_whole() { return ends_->now().is_whole && to_.counted().group.self == seat_; }

  engine::engine& to_;
  std::chrono::milliseconds timeout_;
  replica::seat_id seat_;
  std::uint64_t sent_ = 0;
  std::shared_ptr<ends> ends_ = std::make_shared<ends>();
};

/// Fills `into` as far as the source goes.
result<std::size_t> read(const payload_source& source, std::span<std::byte> into) {
  std::size_t filled = 0;
  while (filled < into.size()) {
    const auto got = guarded([&] { return source(into.subspan(filled)); });
    if (!got) return got.error();
    if (*got == 0) break;
    filled += std::min(*got, into.size() - filled);
  }
  return filled;
}

/// All but the last one. Returns the size of the payload.
result<std::uint64_t> send_pieces(outlet& out, std::span<std::byte> room, const payload_source& source) {
  std::uint64_t offset = 0;
  for (;;) {
    const auto got = read(source, room.subspan(head_bytes));
    if (!got) return got.error();
    if (*got == 0) break;
    if (const auto sent = out.send(room.first(head_bytes + *got), kind::piece, offset); !sent)
      return sent.error();
    offset += *got;
  }
  if (const auto come = out.wait(); !come) return come.error();
  return offset;
}

}  // namespace

bool needs_head(std::span<const std::byte> payload) noexcept {
  return payload.size() >= mark.size() && std::memcmp(payload.data(), mark.data(), mark.size()) == 0;
}

bool needs_head(std::span<const std::span<const std::byte>> parts) noexcept {
  std::size_t same = 0;
  for (const std::span<const std::byte> one : parts) {
    const std::size_t count = std::min(one.size(), mark.size() - same);
    if (count != 0 && std::memcmp(one.data(), mark.data() + same, count) != 0) return false;
    same += count;
    if (same == mark.size()) return true;
  }
  return false;
}

std::vector<std::byte> with_head(std::span<const std::byte> payload) {
  std::vector<std::byte> made(head_bytes + payload.size());
  write_head(made, kind::whole, 0);
  std::copy(payload.begin(), payload.end(), made.begin() + head_bytes);
  return made;
}

unwrapped unwrap(std::span<const std::byte> payload) noexcept {
  if (!needs_head(payload) || payload.size() < head_bytes) return {payload, {}};
  const std::span<const std::byte> bytes = payload.subspan(head_bytes);
  const std::uint64_t offset =
      boost::endian::load_little_u64(reinterpret_cast<const unsigned char*>(&payload[offset_at]));
  const auto what = static_cast<kind>(payload[kind_at]);
  if (what == kind::whole) return {bytes, {}};
  if (what > kind::cancelled) return {payload, {}};
  return {bytes, fragment{offset, what == kind::last, what == kind::cancelled}};
}

result<position_t> send_fragments(engine::engine& to, const payload_source& source,
                                  std::chrono::milliseconds timeout) {
  const std::uint64_t largest = std::min<std::uint64_t>(head_bytes + fragment_bytes, to.payload_bytes_max());
  if (largest <= head_bytes)
    return error(errc::payload_too_large, "repl.max_ws_size leaves no room for a fragment: at least " +
                                              std::to_string(head_bytes + 1) + " bytes are needed");
  std::vector<std::byte> room(largest);
  const std::span<std::byte> head = std::span(room).first(head_bytes);
  outlet out(to, timeout);
  // The last one says that all the others have come, so it follows when they are committed.
  const auto size = send_pieces(out, room, source);
  const auto sent = size ? out.send(head, kind::last, *size) : result<void>(size.error());
  if (!sent) {
    (void)out.send(head, kind::cancelled, 0);
    return sent.error();
  }
  auto done = out.wait();
  if (!done)
    return error(done.error().code,
                 done.error().text + "; all of the payload was sent, and it may still come");
  return done;
}

}  // namespace hauberk
