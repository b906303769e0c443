// What the parts of the provider share. Two kinds of threads meet here: the server's clients, who send
// transactions and wait for their order, and its appliers, who apply those of others. One that waits takes
// the group's events and judges them, one after the other (reading_duty.hpp). No lock is held over a call
// into the server.
#pragma once

#include <atomic>
#include <functional>
#include <mutex>
#include <shared_mutex>
#include <string>
#include <vector>

#include "wsrep/apply/apply_queue.hpp"
#include "wsrep/apply/votes.hpp"
#include "wsrep/commit/counters.hpp"
#include "wsrep/commit/rollbacks.hpp"
#include "wsrep/commit/sender.hpp"
#include "wsrep/commit/transaction.hpp"
#include "wsrep/folder/data_folder.hpp"
#include "wsrep/life/shared_life.hpp"
#include "wsrep/server/server.hpp"
#include "wsrep/sync/baton.hpp"
#include "wsrep/sync/gate.hpp"
#include "wsrep/sync/schema_hold.hpp"

namespace hauberk::wsrep {

/// For somebody's application, or for the history window.
struct waits {
  std::uint64_t times = 0, for_this_server = 0, ns = 0;
  double share = 0;  ///< of the time that has passed
};

struct node {
  explicit node(const abi::start& from) : host(from) {}

  server host;
  data_folder folder{host};
  gate committed;  ///< strictly in order
  gate applied;    ///< in any order: its mark is what reads may rely on
  counters counted;
  shared_life life{[this](local_state from, local_state to) { log_shift(from, to); }};
  sender out{committed, life, counted, [this] { return voided.pay(); }};
  rollbacks voided{out, host.card.server};
  transactions running;
  reading_duty duty;
  apply_queue queue;
  schema_hold schema;
  votes errors{{[this](position_t at, const ballot& own) { return send_ballot(at, own); },
                [this](position_t at) { fail_alone(at, 0); },
                [this](bool appliers) { queue.set_endless(appliers); },
                [this](const std::string& member, position_t at, std::uint32_t code) {
                  tell_unlike(member, at, code);
                }}};

  /// Taken for each event, and for as long as the server wants all to hold still.
  baton turn;
  std::atomic<bool> is_optimistic{true};    ///< `cert.optimistic_pa`
  std::atomic<position_t> last{0};          ///< of the group's events that was handled
  std::atomic<position_t> last_message{0};  ///< only changes of membership and the like came after it
  std::atomic<position_t> parted_at{0};  ///< the view that has let this server go, and that it is not shown
  /// Of a transaction that creates a table. Its own server writes no position for it, and the others make the
  /// table before they commit. So it keeps its turn until the provider has had its position written.
  std::atomic<position_t> creating{0};
  std::atomic<std::size_t> index_size{0};  ///< paths that certification remembers
  std::atomic<unsigned> weight{0};         ///< of all members of the view; 0 without a quorum

  [[nodiscard]] bool has_failed() const noexcept { return life.now().has_failed(); }
  /// Call it after `server_life::holders` has changed: while there are any, the group does not wait for this
  /// server.
  void tell_holders();
  /// Positions that the group has committed, and that no applier has begun.
  [[nodiscard]] std::uint64_t waiting(const metrics& now) const;

  /// It will not be applied here, and nothing after it.
  void lose(position_t at) {
    committed.lose(at);
    applied.lose(at);
  }
  void pass(position_t at) {
    committed.pass(at);
    applied.pass(at);
  }

  [[nodiscard]] uuid history() const {
    const std::shared_lock hold(mutex_);
    return history_;
  }
  [[nodiscard]] std::vector<server_card> members() const {
    const std::shared_lock hold(mutex_);
    return members_;
  }
  /// How often and how long senders had to wait since `begin_waits`, as the group counts it.
  [[nodiscard]] waits waits_by(const metrics& now) const;
  void begin_waits(const metrics& from);
  void set_history(const uuid& now) {
    const std::lock_guard hold(mutex_);
    history_ = now;
  }
  void set_members(std::vector<server_card> now) {
    const std::lock_guard hold(mutex_);
    members_ = std::move(now);
  }
  /// What the server is shown as its view without a quorum; empty with one.
  [[nodiscard]] std::vector<server_card> in_reach() const {
    const std::shared_lock hold(mutex_);
    return in_reach_;
  }
  void set_in_reach(std::vector<server_card> now) {
    const std::lock_guard hold(mutex_);
    in_reach_ = std::move(now);
  }
  [[nodiscard]] recovered_position position() const { return {history(), applied.passed()}; }

  /// Has the server told that it is synced, as soon as it has nearly caught up.
  void queue_synced() { queue_synced(0, {}); }
  /// After each event that was read. `is_sound`: nothing waits for the verdicts of other servers.
  void note_read(bool is_sound);
  /// This server's data can no longer be trusted, or it is out for good: it says why, shows the server a last
  /// view, and has its appliers end. The server goes on without the group, and takes no clients.
  void fail(const std::string& why);
  /// The same, and most servers have other data: it takes a copy when it is started again.
  void fail_for_good(const std::string& why);
  /// An error while applying: false, after `fail`, where the others had none, or another one.
  [[nodiscard]] bool is_shared(position_t at, const abi::buffer* words);
  /// The last view, after which appliers end. `is_failure`: they tell the server so.
  [[nodiscard]] task farewell_task(bool is_failure = false);

  /// Changes what grastate.dat says. False, after `fail`, where the disk refuses.
  template <typename Change>
  bool keep(Change change) {
    if (folder.with(change)) return true;
    fail("this server leaves the group, since it could not tell after a crash where its data are");
    return false;
  }
  /// Around a change of the schema, which runs alone. False: it must not run; it must not count as applied.
  [[nodiscard]] bool begin_change(position_t at);
  [[nodiscard]] bool end_change(bool is_applied);
  /// While nothing is applied: the server writes this position to its tables, and hands its redo log to the
  /// system, whatever `innodb_flush_log_at_trx_commit` says.
  [[nodiscard]] bool write_position(const recovered_position& at, void* applier, bool& is_last) const;

 private:
  /// `goal` was the newest committed position at the time `since`; 0 = this is the first look.
  void queue_synced(position_t goal, gate::clock::time_point since);
  void look_if_synced(position_t goal, gate::clock::time_point since);
  void queue_next_look();
  void log_shift(local_state from, local_state to) const;
  void give_up(const std::string& why);
  bool send_ballot(position_t at, const ballot& own);
  void fail_alone(position_t at, std::uint32_t code);
  void tell_unlike(const std::string& member, position_t at, std::uint32_t code) const;

  std::atomic<bool> is_sound_{false};
  std::atomic<position_t> sync_goal_{0};  // the next look is queued once this was read; 0 = none is due
  std::atomic<gate::clock::time_point> sync_goal_since_{};
  std::mutex holders_mutex_;

  mutable std::shared_mutex mutex_;  // who reads waits for no other reader: the status is asked all the time
  uuid history_;
  std::vector<server_card> members_, in_reach_;
  waits waits_before_;
  gate::clock::time_point waits_since_ = gate::clock::now();
};

/// Ends the process by a signal, after which service managers start it again, and without a core dump.
[[noreturn]] void end_for_restart();

}  // namespace hauberk::wsrep
