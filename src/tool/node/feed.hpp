// The payloads that this node was given to broadcast, each from the moment it was read until its end is
// known. One that ended as *never* is broadcast again, before all that follow it: so the stream has each of
// them once and in order, or `balance` says how many it lacks.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <mutex>
#include <string>

#include "hauberk/events.hpp"
#include "hauberk/result.hpp"
#include "tool/node/source.hpp"
#include "tool/stop.hpp"

namespace hauberk::tool {

class feed {
 public:
  /// `sender` is what the sending thread waits with: it is woken when there is something to do for it.
  explicit feed(stop& sender) : sender_(sender) {}

  // The sending thread.

  enum class step {
    read,  ///< all that was read is on its way: read on
    send,  ///< offer what waits
    wait,  ///< nothing can be done before more has ended
    done,  ///< the input is over, and the end of everything is known
  };
  [[nodiscard]] step next(bool is_input_over);
  void add(const batch& read);
  /// Gives the first of those that wait to `broadcast`. Where that refuses them they wait on. False:
  /// something has happened since `next` said to send; ask it again.
  using broadcaster = std::function<result<ticket_t>(const batch&)>;
  result<bool> offer(const broadcaster& broadcast);

  // The receiving thread.

  void end(ticket_t which, outcome_kind how);
  /// The quorum was lost: what is on its way may end as *never*, so nothing more is sent before that is
  /// known.
  void doubt();

  /// What the stream does not have as it was read.
  struct balance {
    std::uint64_t missing = 0;    ///< not in the stream
    std::uint64_t unknown = 0;    ///< nobody remembers whether they are in it
    std::uint64_t misplaced = 0;  ///< behind one that was read later
    bool operator==(const balance&) const = default;
  };
  [[nodiscard]] balance count() const;

 private:
  struct payload {
    std::uint64_t number = 0;  // as it was read, from 1
    std::string bytes;
  };
  struct flight {
    payload what;
    enum { open, over, lost } state = open;
  };
  void take_back_lost();

  stop& sender_;
  mutable std::mutex mutex_;
  std::deque<payload> waiting_;
  std::deque<flight> flying_;  // their tickets follow one another
  ticket_t first_ = 0;         // of the first of them
  std::size_t open_ = 0;       // of them: without an end
  std::uint64_t read_ = 0, newest_ = 0, unknown_ = 0, misplaced_ = 0;
  std::size_t payloads_max_ = batch_payloads_max;
  bool is_in_doubt_ = false, is_awaited_ = false;
};

}  // namespace hauberk::tool
