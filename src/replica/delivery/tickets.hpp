// How the broadcasts of this process ended. Each has a ticket for the application, which only rises, and a
// sequence number in the stay in which it was made.
#pragma once

#include <cstdint>
#include <deque>

#include "replica/basic_part.hpp"

namespace hauberk::replica {

class tickets : private basic_part {
 public:
  tickets(const member_state& my, output& out) : basic_part(my, out) { stays_.push_back({my.self}); }

  /// For `count` broadcasts more. Returns the ticket of the first.
  std::uint64_t take(std::uint64_t count);
  [[nodiscard]] sequence_t newest() const { return stays_.back().sent; }

  /// The application is about to get this broadcast: its ticket, or 0 when it was told *never*.
  [[nodiscard]] std::uint64_t come_back(const seat_id& seat, sequence_t sequence);
  /// This stay's broadcasts above `last`, and above those that came back, were never ordered.
  void end_above(sequence_t last);
  /// The stay is over. `is_known`: it was told where.
  void end_stay(bool is_known) { stays_.back().is_over = is_known; }
  void begin_stay();
  /// A view with me was delivered: all that was ordered of former stays has come back.
  void end_former_stays();
  /// This process hears nothing more: ends all open tickets. Nothing that it has heard of is committed behind
  /// `most`.
  void end_all(position_t most);

 private:
  struct stay {
    seat_id seat;
    std::uint64_t ticket_base = 0;  ///< ticket = base + sequence
    sequence_t sent = 0;            ///< last sequence taken
    sequence_t resolved = 0;        ///< everything up to here is resolved
    bool is_over = false;  ///< a committed view removed it: the rest of `sent` stands before that view
  };

  std::deque<stay> stays_;  ///< the newest last
  std::uint64_t taken_ = 0;
};

}  // namespace hauberk::replica
