// Batches of events in a spool, first in, first out. Only this process reads them, so the format is not kept.
#pragma once

#include <cstdint>
#include <optional>

#include "engine/delivery/delivery.hpp"
#include "history/spool.hpp"

namespace hauberk::engine {

/// For one thread at a time.
class spooled_batches {
 public:
  explicit spooled_batches(history::spool& file) : file_(file) {}

  /// Writes the messages. Of any other item only its place is written. Errors: of the spool; then nothing
  /// was added.
  [[nodiscard]] result<void> push(const batch& events);
  /// The oldest batch, with a `filler_item` in the place of each item that is no message. There has to be
  /// one. Errors: bad_file.
  [[nodiscard]] result<batch> pop();

 private:
  history::spool& file_;
  std::uint64_t oldest_at_ = 0, count_ = 0;
};

}  // namespace hauberk::engine
