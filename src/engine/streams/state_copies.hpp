// Gets a copy of the state for a node that missed more than the history windows hold. It asks one member
// after the other for a stream. The member's application sees the request at a position of its own, and
// the copy is of that position.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "engine/calls/waits.hpp"
#include "engine/streams/donors.hpp"
#include "engine/streams/stream_links.hpp"

namespace hauberk::engine {

class state_copies {
 public:
  state_copies(const settings& settings, strand& strand, waits& waits, stream_links& streams)
      : settings_(settings), strand_(strand), waits_(waits), streams_(streams) {}

  /// See `engine::ask_for_state`; from a thread of the application.
  result<stream_links::stream_ptr> ask(const donor_wishes& wishes, std::chrono::milliseconds timeout,
                                       std::chrono::milliseconds patience);
  /// The strand: a guest is no member, but hears their beats.
  void hear(const uuid& process, const replica::envelope& said);

 private:
  [[nodiscard]] bool is_standing_in();
  [[nodiscard]] std::vector<donor> donors();
  [[nodiscard]] std::vector<state_question> next_round(const donor_wishes& wishes);

  const settings& settings_;
  strand& strand_;
  waits& waits_;
  stream_links& streams_;
  std::map<uuid, std::uint64_t> backlogs_;  // the strand's: of members' applications
};

}  // namespace hauberk::engine
