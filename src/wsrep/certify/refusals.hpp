// Which transactions were refused, as servers tell one another beside their messages. Who joins in the middle
// of the stream cannot judge the first ones itself, and waits for the next word about them.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "hauberk/events.hpp"
#include "proto/wsrep.pb.h"
#include "wsrep/certify/judged_page.hpp"
#include "wsrep/os/threads.hpp"

namespace hauberk::wsrep {

/// What this server has judged, or knows from others. Safe from any thread.
class refusals_to_tell {
 public:
  /// A server that has long said nothing does not tell of what others have told since.
  static constexpr position_t told_max = 32'768;

  /// The newest of it outlives the process there: see `judged_page::use`.
  void keep_in(void* page) noexcept { page_.use(page); }

  /// Where the server's data are. What is known from before of the same history is told first.
  void start(const recovered_position& here);
  /// After `start`: the verdicts up to that position, as the log shows them.
  void recall(const judgements& earlier);
  /// Nothing that is known from before holds for the data at this position.
  void forget(const recovered_position& here);
  /// A view has come in the stream: the group may have begun anew there.
  void follow(const view& now);
  void note(position_t at, bool is_refused);
  [[nodiscard]] std::optional<bool> is_refused(position_t at) const;
  /// How far data at that position are of the history here; 0 where that is not known.
  [[nodiscard]] position_t shares(const recovered_position& point) const;

  /// Somebody came in with that view: the next message tells all that is remembered.
  void answer(std::uint64_t view, wire::Stand stand, position_t reaches = 0);
  /// Adds the newest word to a message. `told` says that it is on its way.
  void tell(wire::Message& into) const;
  void told(const wire::Message& sent);

 private:
  void begin(const recovered_position& at);

  mutable os::mutex mutex_;
  judgements known_;
  std::vector<recovered_position> forks_;  // like `known_.older`, but all since `start`
  judged_page page_;
  position_t told_ = 0;
  std::uint64_t asked_ = 0;
  wire::Stand stand_ = wire::UNTOLD;
  position_t reaches_ = 0;
  bool owes_answer_ = false;
};

/// What this server has heard from others.
class refusals_heard {
 public:
  void hear(const wire::Message& said);
  /// Nothing where nobody has told of it yet.
  [[nodiscard]] std::optional<bool> is_refused(position_t at) const;

 private:
  std::map<position_t, position_t> known_;  // after the first, up to the second
  std::set<position_t> refused_;
};

}  // namespace hauberk::wsrep
