// How long broadcasts take until they come back. They are accepted in batches and resolved in order, so a
// queue of batches is enough. It is as long as what is in flight.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>

#include "base/time.hpp"

namespace hauberk::engine {

class flight_times {
 public:
  /// The tickets after those noted before, up to `last`, were taken up at `now`.
  void note(std::uint64_t last, base::time_point now) { batches_.push_back({last, now}); }

  /// When `ticket` was taken up. Forgets those before it; of these nothing is known any more.
  std::optional<base::time_point> land(std::uint64_t ticket) {
    while (!batches_.empty() && batches_.front().last < ticket) batches_.pop_front();
    if (batches_.empty()) return std::nullopt;
    return batches_.front().at;
  }

 private:
  struct batch {
    std::uint64_t last;
    base::time_point at;
  };
  std::deque<batch> batches_;
};

}  // namespace hauberk::engine
