// A batch is a head, and for each item an entry, the sender's name if that has changed, and the payload.
#include "engine/delivery/spooled_batches.hpp"

#include <algorithm>
#include <cstring>
#include <deque>
#include <vector>

#include "base/pages.hpp"
#include "wire/checksum.hpp"

namespace hauberk::engine {
namespace {

struct head {
  std::uint64_t bytes = 0;  ///< that follow
  std::uint32_t checksum = 0, bytes_checksum = 0;
};
struct entry {
  static constexpr std::uint64_t same_sender = ~std::uint64_t{0};
  position_t position = 0;  ///< 0 = no message
  std::uint64_t ticket = 0, name_bytes = 0, payload_bytes = 0;
};

/// Larger payloads are written from where they are.
constexpr std::size_t copied_bytes_max = 16U << 10U;
constexpr std::uint64_t batches_per_key = 1U << 16U;

template <typename Plain>
std::span<const std::byte> bytes_of(const Plain& value) {
  return std::as_bytes(std::span(&value, 1));
}

}  // namespace

result<void> spooled_batches::push(const batch& events) {
  std::vector<std::span<const std::byte>> pieces;
  std::deque<std::vector<std::byte>> copied(1);  // what lies between the large payloads
  const auto copy = [&](std::span<const std::byte> bytes) {
    copied.back().insert(copied.back().end(), bytes.begin(), bytes.end());
  };
  const std::string* sender = nullptr;
  for (const item& one : events.items) {
    const auto* message = std::get_if<message_item>(&one);
    if (message == nullptr) {
      copy(bytes_of(entry{}));
      continue;
    }
    const bool is_same = std::exchange(sender, message->sender) == message->sender;
    copy(bytes_of(entry{message->position, message->ticket, is_same ? entry::same_sender : sender->size(),
                        message->payload.size()}));
    if (!is_same) copy(std::as_bytes(std::span(*sender)));
    if (message->payload.size() <= copied_bytes_max) {
      copy(message->payload.bytes());
    } else {
      pieces.emplace_back(copied.back());
      pieces.push_back(message->payload.bytes());
      copied.emplace_back();
    }
  }
  pieces.emplace_back(copied.back());

  const auto sealed = encrypts_ ? seal(pieces) : std::vector<std::byte>();
  if (!sealed) return sealed.error();
  if (encrypts_) pieces = {*sealed};

  head front;
  for (const std::span<const std::byte> piece : pieces) {
    front.bytes += piece.size();
    front.checksum = wire::crc32c(piece, front.checksum);
  }
  pieces.insert(pieces.begin(), bytes_of(front));
  front.bytes_checksum = wire::crc32c(bytes_of(front.bytes));
  const auto at = file_.append(pieces);
  if (!at) return at.error();
  if (count_++ == 0) oldest_at_ = *at;
  return {};
}

result<std::vector<std::byte>> spooled_batches::seal(std::span<const std::span<const std::byte>> pieces) {
  if (sealer_ == nullptr) {
    const auto key = tls::secret_key::draw();
    if (!key) return key.error();
    sealer_ = std::make_unique<tls::sealer>(*key);
  }
  std::size_t bytes = tls::sealer::added_bytes;
  for (const std::span<const std::byte> piece : pieces) bytes += piece.size();
  std::vector<std::byte> sealed(bytes);
  const std::uint64_t number = popped_ + count_;
  if (auto done = sealer_->seal(number / batches_per_key, bytes_of(number), pieces, sealed); !done)
    return done.error();
  return sealed;
}

result<batch> spooled_batches::pop() {
  HAUBERK_ASSERT(count_ != 0, "what is read was written");
  const error damaged(errc::bad_file, "the spool is damaged: the disk has returned other bytes than it got");
  head front;
  if (auto done = file_.read(oldest_at_, std::as_writable_bytes(std::span(&front, 1))); !done)
    return done.error();
  if (front.bytes_checksum != wire::crc32c(bytes_of(front.bytes))) return damaged;
  base::block* const memory = base::block::allocate(front.bytes);
  const std::span<std::byte> stored(memory->data(), front.bytes);
  const auto all =
      base::buffer::adopt(memory, stored.first(stored.size() - (encrypts_ ? tls::sealer::added_bytes : 0)));
  for (std::size_t at = 0; at < stored.size(); at += base::pages::stretch_bytes) {
    const auto piece = stored.subspan(at, std::min(base::pages::stretch_bytes, stored.size() - at));
    if (auto done = file_.read(oldest_at_ + sizeof front + at, piece); !done) return done.error();
    if (!encrypts_)
      page_out_(all.finished_stretches(at, at + piece.size()), all.size());  // else it is still to change
  }
  if (front.checksum != wire::crc32c(stored)) return damaged;
  if (encrypts_ && !sealer_->unseal(popped_ / batches_per_key, bytes_of(popped_), stored)) return damaged;
  ++popped_;
  oldest_at_ += sizeof front + front.bytes;
  --count_;
  file_.release(oldest_at_);

  batch events;
  base::sharer shares;
  for (std::size_t at = 0; at < all.size();) {
    entry next;
    std::memcpy(&next, all.data() + at, sizeof next);
    at += sizeof next;
    if (next.position == 0) {
      events.items.emplace_back(filler_item{});
      continue;
    }
    if (next.name_bytes != entry::same_sender) {
      events.names.push_back(std::make_shared<const std::string>(all.text().substr(at, next.name_bytes)));
      at += next.name_bytes;
    }
    events.items.emplace_back(message_item{next.position, next.ticket, events.names.back().get(),
                                           shares.slice(all, at, next.payload_bytes)});
    at += next.payload_bytes;
  }
  return events;
}

}  // namespace hauberk::engine
