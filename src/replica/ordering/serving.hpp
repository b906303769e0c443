// Answers the fetches of other members, out of this member's log.
#pragma once

#include <algorithm>
#include <cstdint>

#include "replica/basic_part.hpp"
#include "replica/state/peer_data.hpp"

namespace hauberk::replica {

class serving : private basic_part {
 public:
  serving(const member_state& my, output& out) : basic_part(my, out) {}

  void handle(const peer& from, const fetch& m);
  /// Sends what was asked for, as far as the links take it.
  void pump();

  /// So much of the bulk for `p` has left the process.
  void note_written(const peer& p, std::uint64_t bytes) {
    asked_[p].queued -= std::min(bytes, asked_[p].queued);
  }
  void note_link_down(const peer& p) { asked_[p] = {}; }
  /// The log was cut behind `upto`.
  void note_cut(position_t upto);
  /// Fetches belong to their epoch.
  void drop_all();

 private:
  struct range {
    position_t next = 0, last = 0;  ///< what it fetches from me; `next` 0 = nothing
    std::uint64_t offset = 0;       ///< within the one at `next`
    position_t from = 0;            ///< from here …
    std::uint64_t from_offset = 0;  ///< … and so far within it, up to `next` it was sent all, or had it
    std::uint64_t queued =
        0;  ///< of the link's credit, up to the last frame of that: what is not written yet
  };

  bool serve(const peer& p, range& asked);

  per_link<range> asked_;
};

/// In one fetch.
inline constexpr position_t fetch_entries_max = 16 * 1024;

}  // namespace hauberk::replica
