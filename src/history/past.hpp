// Committed entries as bytes: in the history file, and on their way to a member that lacks them. They are the
// frames that a follower hears from its leader and its donor: an `order`, and `fetched` for the payloads of
// its messages.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "base/pager.hpp"
#include "replica/past.hpp"
#include "replica/state/pool.hpp"
#include "wire/codec.hpp"

namespace hauberk::history {

using replica::past;

/// As frames with checksums.
[[nodiscard]] std::vector<std::shared_ptr<const wire::encoded>> frames_of(past what);

/// Frames back to entries. Whoever sent the bytes may lie: no more is held than one record, and one payload
/// of at most `payload_bytes_max`.
class past_reader {
 public:
  explicit past_reader(std::uint64_t payload_bytes_max, base::pager page_out = {})
      : payload_bytes_max_(payload_bytes_max), page_out_(std::move(page_out)) {}

  /// Where bytes go next, and how many have come there.
  [[nodiscard]] std::span<std::byte> space() { return frames_.space(); }
  void filled(std::size_t bytes) { frames_.filled(bytes); }
  /// The next whole record, if there is one: nothing = more bytes are needed. An error is final.
  [[nodiscard]] result<std::optional<past>> next();
  /// Bytes of all frames that `next` has read. It reads none behind the record that it gives.
  [[nodiscard]] std::uint64_t seen_bytes() const { return seen_bytes_; }

 private:
  [[nodiscard]] result<void> begin(replica::order what);
  [[nodiscard]] result<void> add(replica::fetched& what);
  [[nodiscard]] bool is_whole() const { return begun_ && begun_->payloads.size() == messages_; }

  wire::reader frames_;
  const std::uint64_t payload_bytes_max_;
  base::pager page_out_;
  std::optional<past> begun_;
  std::size_t messages_ = 0;  ///< of `begun_`
  std::uint64_t bytes_ = 0;   ///< of its payloads
  replica::pool large_;       ///< the one that comes in pieces
  std::uint64_t seen_bytes_ = 0;
};

}  // namespace hauberk::history
