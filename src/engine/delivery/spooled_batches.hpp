// Batches of events in a spool, first in, first out. Only this process reads them, so the format is not kept.
#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <utility>
#include <vector>

#include "base/pager.hpp"
#include "engine/delivery/delivery.hpp"
#include "history/spool.hpp"
#include "tls/sealing.hpp"

namespace hauberk::engine {

/// For one thread at a time.
class spooled_batches {
 public:
  /// `encrypts`: with a random key that only this process has.
  spooled_batches(history::spool& file, bool encrypts, base::pager page_out)
      : file_(file), encrypts_(encrypts), page_out_(std::move(page_out)) {}

  /// Writes the messages. Of any other item only its place is written. Errors: of the spool; then nothing
  /// was added.
  [[nodiscard]] result<void> push(const batch& events);
  /// The oldest batch, with a `filler_item` in the place of each item that is no message. There has to be
  /// one. Errors: bad_file.
  [[nodiscard]] result<batch> pop();

 private:
  /// The next batch. Errors: bad_file.
  [[nodiscard]] result<std::vector<std::byte>> seal(std::span<const std::span<const std::byte>> pieces);

  history::spool& file_;
  const bool encrypts_;
  const base::pager page_out_;
  std::unique_ptr<tls::sealer> sealer_;
  std::uint64_t oldest_at_ = 0, count_ = 0;
  std::uint64_t popped_ = 0;  ///< so the number of the oldest batch
};

}  // namespace hauberk::engine
