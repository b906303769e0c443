// The broadcasts of this seat, from when they are taken until no link needs them any more. It is replaced as
// a whole when the seat ends.
#pragma once

#include <cstdint>
#include <map>

#include "base/bytes.hpp"
#include "base/queue.hpp"
#include "replica/messages.hpp"

namespace hauberk::replica {

class outbox {
 public:
  /// Those from `first` to before `end` are kept.
  [[nodiscard]] sequence_t first() const { return first_; }
  [[nodiscard]] sequence_t end() const { return first_ + sent_.size(); }
  [[nodiscard]] bool keeps(sequence_t mine) const { return mine >= first_ && mine < end(); }
  [[nodiscard]] std::uint64_t bytes() const { return bytes_; }
  /// Before `first`: a link is still given the rest of these.
  [[nodiscard]] const std::map<sequence_t, base::buffer>& begun() const { return begun_; }
  /// Of one that is kept or begun.
  [[nodiscard]] const base::buffer& payload_of(sequence_t mine) const {
    return mine < first_ ? begun_.at(mine) : sent_[mine - first_];
  }
  /// A chunk, or a run of whole payloads, from this point of my broadcasts on; moves the point behind it.
  [[nodiscard]] data make_data(sequence_t& next, std::uint64_t& offset, std::uint32_t chunk_bytes,
                               std::uint32_t run_bytes) const;

  [[nodiscard]] sequence_t first_uncommitted() const { return first_uncommitted_; }
  /// How many are not committed.
  [[nodiscard]] std::uint64_t in_flight() const { return end() - first_uncommitted_; }
  [[nodiscard]] std::uint64_t in_flight_bytes() const { return in_flight_bytes_; }

  void add(base::buffer payload);
  void note_committed(sequence_t mine, std::uint64_t bytes);
  /// Returns its payload, which also stays among the begun ones if it `is_begun`.
  base::buffer release_first(bool is_begun);
  template <typename Predicate>
  void release_begun(Predicate is_over) {
    std::erase_if(begun_, [&](const auto& one) { return is_over(one.first); });
  }

 private:
  base::queue<base::buffer> sent_;
  sequence_t first_ = 1, first_uncommitted_ = 1;
  std::uint64_t bytes_ = 0, in_flight_bytes_ = 0;
  std::map<sequence_t, base::buffer> begun_;
};

}  // namespace hauberk::replica
