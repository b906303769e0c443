// Keeps the chronicle: turns what applications see into the record, and shows each fact to every oracle.
#pragma once

#include <map>
#include <memory>
#include <vector>

#include "simulator/chronicle.hpp"
#include "simulator/oracles/oracle.hpp"
#include "simulator/sometimes.hpp"

namespace hauberk::simulator {

class recorder {
 public:
  recorder(world& time, sometimes& seen, const replica::settings& limits);

  [[nodiscard]] const chronicle& seen() const { return chronicle_; }
  void set_history(const uuid& history) {
    chronicle_.history = history;
    chronicle_.histories.insert(history);
  }
  /// Somebody lies: what is delivered may be anything.
  void judge_bounds_only(const replica::settings& limits);

  witness& start(const uuid& id, const std::string& name, std::size_t machine, recovered_position recovered,
                 const std::vector<seat_id>& succeeds, bool is_arbitrator);
  /// `last` is what it was when it died, perhaps in the middle of a step.
  void handle_crash(witness& who, const replica::status& last);
  /// The views that a process has in its log, after a step or as it dies.
  void handle_views(const witness& who, const replica::replica& core, const replica::status& now);
  void handle_accepted(witness& who, std::uint64_t first_ticket, const std::vector<base::buffer>& payloads);
  void handle_asked(witness& who, std::uint64_t id, const replica::change& what);
  void handle_fence_asked(witness& who, std::uint64_t id, bool trusts_clocks);
  void handle_clock_stopped() { chronicle_.has_clock_stood_still = true; }
  void handle_event(witness& who, const replica::event& what);
  /// It has a working link made with this policy to every other member, and says so.
  void handle_proved(const witness& who, const std::string& policy) {
    chronicle_.proofs.insert({who.status.self, policy});
  }
  void handle_link(witness& who, const uuid& other, bool is_up);
  void handle_step(witness& who, const replica::status& now, const replica::view_ptr& newest);
  void handle_calm(duration patience);
  /// An operator forced `by` into a new history, which begins with `first`: from now on that is the one that
  /// counts, and nothing is promised any more to who goes on without it.
  void handle_forced(const witness& by, const replica::view& first);
  void handle_end();

 private:
  [[nodiscard]] const uuid& history_of(const witness& who, position_t where) const;
  [[nodiscard]] bool is_filed(const witness& who, position_t where) const;
  /// True for a history that goes on from one beside which another was forced: it is void, too.
  bool is_of_void(const replica::view& first);
  /// Where an entry stands that an event delivers; 0 = it delivers none.
  [[nodiscard]] static position_t position_of(const replica::event& what);
  /// True for an entry that a process still delivers of a history behind the point where the next one parted
  /// from it: only who did not count in it may.
  [[nodiscard]] bool is_past_end(const witness& who, position_t where) const;
  /// Keeps up with what a process sees, without a word about it.
  void note(witness& who, const replica::event& what);
  [[nodiscard]] bool is_void(const witness& who, const replica::event& what) const;
  void deliver(witness& who, position_t where, entry what);
  /// `first` begins a new history.
  void handle_founded(const witness& by, const replica::view& first);
  [[nodiscard]] bool is_being_lifted(const std::string& name) const;
  /// `by` came back, gave it the time that it has to, and there was no link.
  [[nodiscard]] bool is_out_of_reach(const witness& who, const witness& by) const;
  /// Some leader made a view without weight for `who` that lies between these two, and may have committed.
  [[nodiscard]] bool was_left_out(const witness& who, const replica::view& before,
                                  const replica::view& first) const;
  /// `first` continues the state of `by`, which lies where an earlier history went on without it.
  [[nodiscard]] bool goes_back(const witness& by, const replica::view& first) const;
  /// The same as `handle_founded`, when it is delivered: the history shares everything up to `shared` with
  /// the one before.
  void fork(const witness& by, position_t shared, const replica::view& first);
  /// The same if it `goes_back`: all is lost that came since the two branches parted.
  void fork_back(const witness& by, const replica::view& first);
  /// `by` gives up all that the newest history has behind `common`.
  void judge_going_back(const witness& by, position_t common) const;
  void begin(position_t shared, const replica::view& first);
  /// Finds which broadcast of its sender a message is, or says that it is none.
  void identify(entry& message, position_t where);
  void handle(witness& who, const replica::view_event& what);
  void handle(witness& who, const replica::policy_event& what);
  void handle(witness& who, const replica::message_event& what);
  void handle(witness& who, const replica::filler_event& what);
  void handle(witness& who, const replica::outcome_event& what);
  void handle(witness& who, const replica::fence_event& what);
  void handle(witness& who, const replica::change_event& what);
  void handle(witness& who, const replica::farewell_event& what);
  void count_view(const replica::view& now);
  void count_step(const witness& by, const replica::view& now);

  world& time_;
  sometimes& sometimes_;
  chronicle chronicle_;
  std::vector<std::unique_ptr<oracle>> oracles_;
  duration inactive_timeout_;  ///< what a founder waits for those who may have more
  bool is_lenient_ = false;
  replica::view_ptr proposed_;             ///< the newest that any leader made
  std::set<replica::view_ptr> led_;        ///< all that were the newest of a leader, also as it died
  uuid prepared_by_;                       ///< the leader that made the newest step that prepares
  std::map<uuid, replica::view> founded_;  ///< first views, by history, delivered or not
  struct ending {
    position_t shared = 0;    ///< with the history that was founded upon it
    std::set<uuid> promised;  ///< processes with data that counted: no founder without them
  };
  std::map<uuid, ending> ended_;  ///< histories upon which others were founded, but for forced ones
  std::map<std::string, time_point> lifted_;  ///< bans, and when who asked for that was told
};

}  // namespace hauberk::simulator
