// This node's broadcasts. The application knows them by tickets, the replica by numbers of its own: some
// never reach it. For the strand only.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <utility>

#include "base/assert.hpp"
#include "base/time.hpp"
#include "engine/broadcasts/send_share.hpp"
#include "engine/broadcasts/submissions.hpp"
#include "engine/delivery/delivery.hpp"
#include "engine/strand.hpp"

namespace hauberk::engine {

/// Two numberings of the same broadcasts. The application's tickets are given out on its own threads, at
/// once; the replica numbers what reaches it. A broadcast that the replica refuses (the quorum was lost in
/// between) has a ticket but no number there, so the two drift apart by ranges.
class ticket_ranges {
 public:
  /// From the replica's `theirs` on, tickets are `ours` on. Both rise from call to call.
  void note(std::uint64_t theirs, std::uint64_t ours) {
    if (!ranges_.empty() && ours - ranges_.back().ours == theirs - ranges_.back().theirs) return;
    ranges_.push_back({theirs, ours});
    if (ranges_.size() > ranges_max) ranges_.pop_front();  // that long ago, all of it is resolved
  }

  [[nodiscard]] std::uint64_t translate(std::uint64_t theirs) const {
    if (!ranges_.empty() && theirs >= ranges_.back().theirs)
      return ranges_.back().ours + (theirs - ranges_.back().theirs);
    const auto after = std::upper_bound(ranges_.begin(), ranges_.end(), theirs,
                                        [](std::uint64_t value, const range& r) { return value < r.theirs; });
    HAUBERK_ASSERT(after != ranges_.begin(), "the replica only knows tickets that were handed to it");
    const range& in = *std::prev(after);
    return in.ours + (theirs - in.theirs);
  }

 private:
  static constexpr std::size_t ranges_max = 4096;
  struct range {
    std::uint64_t theirs = 0, ours = 0;
  };
  std::deque<range> ranges_;
};

/// How long broadcasts take until they come back. They are accepted in batches and resolved in order, so a
/// queue of batches is enough. It is as long as what is in flight.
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

class own_broadcasts {
 public:
  own_broadcasts(strand& strand, submissions& submissions, delivery& delivery, std::uint64_t history_bytes)
      : strand_(strand), submissions_(submissions), delivery_(delivery), share_(history_bytes) {}

  /// Gives the replica all that waits.
  void submit();
  /// What waits was accepted from the application, but the replica is gone and never sees it.
  void refuse();
  struct landing {
    std::uint64_t ticket = 0;            ///< the application's
    std::optional<base::duration> took;  ///< since the replica had it
  };
  /// The end of the one that the replica numbers so is known.
  landing land(std::uint64_t number);
  /// Every ticket ends: what the replica could not resolve stays unknown.
  void end();
  /// The replica has so many in flight, of so many bytes.
  void settle(std::uint64_t count, std::uint64_t bytes) {
    submissions_.settle(std::exchange(taken_bytes_, 0), bytes);
    submissions_.note_open(count);
  }
  /// See `send_share`.
  void note_delivered(std::uint64_t bytes, bool is_own) { share_.note_delivered(bytes, is_own); }
  void claim_share(std::uint64_t members) {
    submissions_.set_share(share_.bytes(submissions_.window_bytes(), members));
  }

 private:
  void refuse(std::uint64_t first_ticket, std::uint64_t count);

  strand& strand_;
  submissions& submissions_;
  delivery& delivery_;
  send_share share_;
  ticket_ranges tickets_;
  flight_times flights_;
  std::uint64_t handed_ = 0, resolved_ = 0;  // the replica's numbers: newest given out, newest resolved
  std::uint64_t taken_bytes_ = 0;            // from the submissions, since the last `settle` with them
};

}  // namespace hauberk::engine
