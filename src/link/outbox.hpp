// Frames that wait to be sent on one link, in two queues: control before bulk. The next queue is chosen at
// the end of each frame, so a control frame waits for one bulk frame at most. Payloads are not copied: the
// outbox returns runs of the frames' own bytes.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <span>

#include "wire/codec.hpp"

namespace hauberk::link {

class outbox {
 public:
  using frame_ptr = std::shared_ptr<const wire::encoded>;

  /// Of waiting control frames with the same `replaces` key (not 0) only the newest stays, in its own place.
  /// So no message arrives before one that was queued earlier.
  void push(frame_ptr frame, unsigned replaces);
  /// The next bytes to send, first those of a frame that has begun: as many as lie in one piece, which may be
  /// many payloads. Empty if there is nothing.
  [[nodiscard]] std::span<const std::byte> front();
  /// The first `bytes` of `front()` were taken.
  void take(std::size_t bytes);
  /// Bytes of the bulk frames that were taken completely since the last call.
  [[nodiscard]] std::size_t finished_bulk_bytes();

  [[nodiscard]] bool empty() const { return queued_bytes_ == 0; }
  [[nodiscard]] std::size_t queued_bytes() const { return queued_bytes_; }
  /// Drops the frames that have not begun.
  void drop_queued();
  void clear();

 private:
  std::deque<frame_ptr> control_, bulk_;  ///< a replaced control frame leaves a null in its place
  std::uint64_t control_first_ = 0;       ///< the number of the frame at the front of `control_`
  std::map<unsigned, std::uint64_t>
      newest_;  ///< by key: the number of that frame, counted from the first ever pushed
  frame_ptr begun_;
  std::span<const std::byte> run_;  ///< what is left of the bytes in front
  std::size_t piece_ = 0;           ///< the one behind them: of the payload of `begun_`
  std::size_t queued_bytes_ = 0, finished_bulk_bytes_ = 0;
};

}  // namespace hauberk::link
