// Payloads received from one sender and not yet reached by the order: a contiguous run of its broadcasts,
// and the one that is still arriving in chunks.
#pragma once

#include <cstdint>
#include <utility>

#include "base/bytes.hpp"
#include "base/ids.hpp"
#include "base/queue.hpp"

namespace hauberk::replica {

using base::sequence_t;

class pool {
 public:
  enum class verdict { taken, duplicate, gap, no_memory };

  /// A whole payload. An empty pool accepts a jump ahead (what was passed over must be fetched).
  [[gnu::always_inline]] verdict put(sequence_t sequence, base::buffer payload) {
    if (sequence <= have()) return verdict::duplicate;
    if (sequence != have() + 1) {
      if (!payloads_.empty()) return verdict::gap;
      first_ = sequence;
    }
    if (partial_ != 0 && partial_ <= sequence) drop_partial();
    bytes_ += payload.size();
    payloads_.push_back(std::move(payload));
    return verdict::taken;
  }
  /// One piece of a payload of `total` bytes; pieces must come in order, but what is here may come again.
  verdict put_chunk(sequence_t sequence, std::uint64_t total, std::uint64_t offset, base::buffer piece);
  /// After each `put_chunk`: see `buffer::finished_stretches`.
  [[nodiscard]] base::buffer take_finished() { return std::move(finished_); }
  /// Forgets a begun chunked payload.
  void drop_partial();
  /// How much of `sequence` has come in chunks.
  [[nodiscard]] std::uint64_t begun(sequence_t sequence) const {
    return partial_ == sequence ? partial_bytes_ : 0;
  }
  [[nodiscard]] std::uint64_t begun_bytes() const { return partial_bytes_; }
  /// The one that is arriving in chunks; 0 = none.
  [[nodiscard]] sequence_t begun_now() const { return partial_; }

  /// How large `sequence` is, when it is the first here; else 0.
  [[nodiscard]] std::uint64_t next_bytes(sequence_t sequence) const {
    return payloads_.empty() || first_ != sequence ? 0 : payloads_.front().size();
  }
  /// Moves the payload of `sequence` out when it is here; whatever is older is dropped.
  [[gnu::always_inline]] bool take(sequence_t sequence, base::buffer& into) {
    if (!payloads_.empty() && first_ < sequence) drop_before(sequence);
    if (payloads_.empty() || first_ != sequence) return false;
    into = pop();
    return true;
  }
  /// `sequence` was reached by the order with its payload from elsewhere.
  void pass(sequence_t sequence);
  /// A cut log entry's payload comes back; calls come with falling sequences.
  void put_back(sequence_t sequence, base::buffer payload);
  void clear();
  /// Forgets everything; the next expected broadcast is `next`.
  void restart(sequence_t next);

  /// Every broadcast up to this one was received (or reached by the order).
  [[nodiscard]] sequence_t have() const { return first_ - 1 + payloads_.size(); }
  /// Its whole payload is here.
  [[nodiscard]] bool has(sequence_t sequence) const {
    return !empty() && first_ <= sequence && sequence <= have();
  }
  /// Bytes of the next one that are here.
  [[nodiscard]] std::uint64_t partial() const { return partial_ == have() + 1 ? partial_bytes_ : 0; }
  /// The oldest broadcast that is here, when not empty.
  [[nodiscard]] sequence_t first() const { return first_; }
  [[nodiscard]] std::size_t size() const { return payloads_.size(); }
  [[nodiscard]] bool empty() const { return payloads_.empty(); }
  [[nodiscard]] std::uint64_t bytes() const { return bytes_; }
  /// The same, and what it takes to keep them: empty payloads need room, too.
  [[nodiscard]] std::uint64_t footprint() const { return bytes_ + payloads_.size() * sizeof(base::buffer); }

 private:
  [[gnu::always_inline]] base::buffer pop() {
    bytes_ -= payloads_.front().size();
    ++first_;
    return payloads_.pop_front();
  }
  void drop_before(sequence_t sequence);

  sequence_t first_ = 1;
  base::queue<base::buffer> payloads_;
  std::uint64_t bytes_ = 0;

  sequence_t partial_ = 0;  ///< the broadcast arriving in chunks, 0 = none
  std::uint64_t partial_bytes_ = 0, partial_total_ = 0;
  /// Its bytes, copied in as they come: joined at the end, 1 GiB would hold up heartbeats for seconds. Memory
  /// that nothing was written to yet costs none.
  base::buffer whole_, finished_;
  std::byte* into_ = nullptr;
};

}  // namespace hauberk::replica
