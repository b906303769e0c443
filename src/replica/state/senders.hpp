// The members whose broadcasts are in my log or on their way to it. Entries of the log refer to them by
// number.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "base/ids.hpp"
#include "base/time.hpp"
#include "hauberk/types.hpp"
#include "replica/state/pool.hpp"

namespace hauberk::replica {

using base::seat_id;
using base::time_point;

/// One who broadcasts: a seat, as the log and the pools know it.
struct sender {
  seat_id seat;
  sequence_t ordered = 0;           ///< its last broadcast in my log; 0 = none
  std::uint64_t ordered_bytes = 0;  ///< as leader, ever
  position_t ordered_at = 0;        ///< nothing of it lies behind this position of my log
  pool received;
  bool is_gapped = false;       ///< something was passed over: ask it to go back
  bool is_answer_due = false;   ///< it was asked, and what it goes on with has not come yet
  bool is_receipt_due = false;  ///< something came by relay: say how far
  time_point asked_at{};        ///< when we last did
  time_point brought_at{};      ///< when it last brought some of them
};

class senders {
 public:
  /// Its number from now on, until it is forgotten.
  std::uint32_t index_of(const seat_id& seat) {
    const auto [at, is_new] = numbers_.try_emplace(seat, static_cast<std::uint32_t>(all_.size()));
    if (!is_new) return at->second;
    if (free_.empty()) {
      all_.emplace_back();
    } else {
      at->second = free_.back();
      free_.pop_back();
    }
    all_[at->second].seat = seat;
    return at->second;
  }
  sender& of(const seat_id& seat) { return all_[index_of(seat)]; }
  /// Null when it is not known.
  [[nodiscard]] const sender* find(const seat_id& seat) const {
    const auto at = numbers_.find(seat);
    return at == numbers_.end() ? nullptr : &all_[at->second];
  }
  [[nodiscard]] sender* find(const seat_id& seat) {
    return const_cast<sender*>(static_cast<const senders&>(*this).find(seat));
  }
  /// See `sender::ordered`.
  [[nodiscard]] sequence_t ordered(const seat_id& seat) const {
    const sender* known = find(seat);
    return known == nullptr ? 0 : known->ordered;
  }
  sender& operator[](std::uint32_t number) { return all_[number]; }
  const sender& operator[](std::uint32_t number) const { return all_[number]; }

  /// Of those that are over nothing may be in the log. Their numbers go to others.
  template <typename Predicate>
  void forget(Predicate is_over) {
    std::erase_if(numbers_, [&](const auto& one) {
      if (!is_over(all_[one.second])) return false;
      all_[one.second] = sender();
      free_.push_back(one.second);
      return true;
    });
  }

  [[nodiscard]] std::size_t count() const { return numbers_.size(); }
  // Empty ones, that nobody has the number of, are among them.
  auto begin() { return all_.begin(); }
  auto end() { return all_.end(); }
  [[nodiscard]] auto begin() const { return all_.begin(); }
  [[nodiscard]] auto end() const { return all_.end(); }

 private:
  std::vector<sender> all_;
  std::vector<std::uint32_t> free_;
  std::map<seat_id, std::uint32_t> numbers_;
};

}  // namespace hauberk::replica
