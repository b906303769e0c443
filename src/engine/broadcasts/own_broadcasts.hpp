// This node's broadcasts. The application knows them by tickets, the replica by numbers of its own: some
// never reach it. For the strand only.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>

#include "engine/broadcasts/flight_times.hpp"
#include "engine/broadcasts/send_share.hpp"
#include "engine/broadcasts/submissions.hpp"
#include "engine/broadcasts/tickets.hpp"
#include "engine/delivery/delivery.hpp"
#include "engine/strand.hpp"

namespace hauberk::engine {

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
