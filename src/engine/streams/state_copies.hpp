// Gets a copy of the state for a node that missed more than the history windows hold. It asks one member
// after the other for a stream. The member's application sees the request at a position of its own, and
// the copy is of that position.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <vector>

#include "engine/calls/waits.hpp"
#include "engine/history_file/history_file.hpp"
#include "engine/strand.hpp"
#include "engine/streams/donors.hpp"
#include "engine/streams/stream_links.hpp"

namespace hauberk::engine {

class state_copies : engine_part {
 public:
  state_copies(strand& strand, waits& waits, stream_links& streams, const history_file& file)
      : engine_part(strand), waits_(waits), streams_(streams), file_(file) {}

  /// See `engine::ask_for_state`; from a thread of the application.
  result<stream_links::stream_ptr> ask(const donor_wishes& wishes, std::chrono::milliseconds timeout,
                                       std::chrono::milliseconds patience);
  /// The strand: a guest is no member, but hears their beats.
  void hear(const uuid& process, const replica::envelope& said);

 private:
  enum class standing : std::uint8_t {
    outside,
    inside,  ///< it stands in: the group will be primary once this node's history file has caught up
    filled,  ///< and that file leads from this node's state into the group
  };

  [[nodiscard]] standing own_standing();
  [[nodiscard]] std::vector<donor> donors();
  [[nodiscard]] std::vector<state_question> next_round(std::vector<donor> all,
                                                       const donor_wishes& wishes) const;

  waits& waits_;
  stream_links& streams_;
  const history_file& file_;
  std::map<uuid, std::uint64_t> backlogs_;  // the strand's: of members' applications
};

}  // namespace hauberk::engine
