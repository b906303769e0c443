// The shell around the core: its lock, and the parts that carry out its effects. Two kinds of threads meet
// here: the server's clients, who send transactions and wait for their order, and its appliers, who apply
// those of others. One that waits takes the group's events and judges them, one after the other
// (reading_duty.hpp). No lock is held over a call into the server.
#pragma once

#include <atomic>
#include <functional>
#include <set>
#include <stop_token>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

#include "wsrep/commit/counters.hpp"
#include "wsrep/commit/rollbacks.hpp"
#include "wsrep/commit/sender.hpp"
#include "wsrep/commit/transaction.hpp"
#include "wsrep/core/core.hpp"
#include "wsrep/folder/data_folder.hpp"
#include "wsrep/node/running_ddl.hpp"
#include "wsrep/os/threads.hpp"
#include "wsrep/server/prepare_order.hpp"
#include "wsrep/server/server.hpp"
#include "wsrep/server/source_position.hpp"
#include "wsrep/sync/apply_queue.hpp"
#include "wsrep/sync/baton.hpp"
#include "wsrep/sync/commit_hold.hpp"
#include "wsrep/sync/gate.hpp"
#include "wsrep/sync/schema_hold.hpp"

namespace hauberk::wsrep {

/// For the core.
[[nodiscard]] surroundings look_around(const group& in);

/// Safe from any thread, as each of its members is.
class node {
 public:
  explicit node(const abi::start& from) : host(from) {}

  server host;
  std::atomic<bool> is_durable{false};  ///< `pc.durable`, as the reader last saw it
  prepare_order prepares{host};
  source_position source{host};
  data_folder folder{host, [this] { fail_for_disk(); }};
  gate committed;  ///< strictly in order
  gate applied;    ///< in any order: its mark is what reads may rely on
  counters counted;
  sender out{host.card.server, host.names,
             committed,        life_,
             counted,          [this](os::instant since) { return voided.admit(since); }};
  rollbacks voided{out, host.card.server};
  transactions running;
  reading_duty duty;
  apply_queue queue;
  std::atomic<int> appliers{0};  ///< threads of the server that serve the queue
  std::atomic<std::uint64_t> appliers_begun{0};
  /// How often replication was found to stand still while it waits for the lock of a table.
  std::atomic<std::uint64_t> lock_standstills{0};
  schema_hold schema;
  commit_hold commits;
  os::mutex awaiting_verdict;  ///< see ddl_verdict.cpp
  running_ddl ddl{host.names, folder.files_of_tables};
  baton turn;  ///< taken for each event, and for as long as the server wants all to hold still
  os::mailbox<abi::status> connected;  ///< what `connect` returns
  std::stop_source joining;            ///< a new one with each `connect`

  /// Gives the core this input, carries out its effects on this thread, and returns the answer.
  template <typename Input, typename... Arguments>
  auto decide(Input input, Arguments&&... arguments) {
    std::unique_lock hold(mutex_);
    if constexpr (std::is_void_v<decltype(core_.handle(input, std::forward<Arguments>(arguments)...))>) {
      core_.handle(input, std::forward<Arguments>(arguments)...);
      carry_out(hold);
    } else {
      auto answer = core_.handle(input, std::forward<Arguments>(arguments)...);
      carry_out(hold);
      return answer;
    }
  }
  /// For a member that is `const`.
  template <typename Part, typename Answer, typename... Parameters, typename... Arguments>
  [[nodiscard]] Answer ask(Answer (Part::*question)(Parameters...) const,
                           const Arguments&... arguments) const {
    const std::lock_guard hold(mutex_);
    return core_.handle(question, arguments...);
  }
  /// Waits for no other thread.
  [[nodiscard]] server_life life() const noexcept { return life_; }

  /// For the core.
  [[nodiscard]] found_data look_at_data();

  [[nodiscard]] bool has_failed() const noexcept { return life().has_failed(); }
  void fail(const std::string& why) { decide(&failures::fail, why); }
  void fail_and_restart(const std::string& why) { decide(&failures::fail_and_restart, why); }
  [[nodiscard]] uuid history() const { return ask(&views::history); }
  [[nodiscard]] recovered_position position() const { return {history(), applied.passed()}; }
  /// Positions that the group has committed, and that no applier has begun.
  [[nodiscard]] std::uint64_t waiting(const metrics& now) const;
  /// Waits for no other thread.
  [[nodiscard]] application_progress progress() const noexcept;
  void tell_holders();

  /// It will not be applied here, and nothing after it.
  void lose(position_t at) {
    committed.lose(at);
    applied.lose(at);
  }
  void pass(position_t at) {
    committed.pass(at);
    applied.pass(at);
  }
  /// More was applied: ballots that are owed go out.
  void pay_ballots() {
    if (has_votes_) decide(&votes::pay, applied.passed());
  }
  /// At the end of each change. An error that is not harmless is put to the vote. False, and the server has
  /// failed, where the others had none, or another one.
  [[nodiscard]] bool is_shared(position_t at, const abi::buffer* words);
  /// At its last view, the tables are set back to before that position.
  void set_back_before(position_t failed) noexcept { unapplied_ = failed; }

  // See `ddl_votes`.
  [[nodiscard]] bool has_ddl_votes() const noexcept { return has_ddl_votes_; }
  void vote_on_ddl(position_t change, const wire::DdlVote& vote);
  /// Sends those that are owed. False: there was no room, or no quorum.
  bool tell_ddl_votes();
  /// The reader goes on meanwhile, however much is queued. False: it is not so at that time, or when the
  /// server fails or its stay ends.
  [[nodiscard]] bool await_ddl(const std::function<bool(const ddl_votes&)>& is_so,
                               os::instant until = os::never);

  /// Before an applier runs DDL of release 0.3: see `votes::skips`. A server that catches up may have to
  /// wait.
  [[nodiscard]] bool has_failed_in_vain(position_t at);
  /// An applier begins or ends a part of a transaction other than its first. If that fails, the server
  /// removes the earlier ones from its tables.
  void note_later_part(position_t at, bool is_applying);

  /// Changes what the record and grastate.dat say. False, after `fail`, where the disk refuses.
  template <typename Change, typename... Arguments>
  bool keep(Change change, const Arguments&... arguments) {
    if (folder.with(change, arguments...)) return true;
    fail_for_disk();
    return false;
  }
  /// Around a change of the schema, which runs alone. False: it must not run; it must not count as applied.
  /// `may_be_skipped`: by the others, if this server crashes. Its effect is then no reason to go on after it.
  [[nodiscard]] bool begin_change(position_t at, const abi::buffer& events, bool is_of_source,
                                  bool may_be_skipped = false);
  /// The same for one that awaits no verdict. If it leaves no trace, a crash within it raises no doubt.
  [[nodiscard]] bool begin_decided_change(position_t at, const abi::buffer& events, bool is_of_source);
  /// The same, and `note` writes it to the folder.
  [[nodiscard]] bool begin_change(position_t at, const abi::buffer& events,
                                  const std::function<bool(std::optional<table_before>)>& note);
  [[nodiscard]] bool end_change(bool is_applied);
  /// `server::rest` at the position of the tables.
  void rest();
  /// Sends what `open_changes` owes. False: there was no room, or no quorum.
  bool tell_progress();
  /// For `hauberk status`: non-blocking DDL. No events: it is over.
  void report_statement(const abi::buffer& events, bool is_finished) const;

  /// DDL may end that transaction of this server at the others and not here, where it has no locks or lacks a
  /// later part. So neither a crash nor a copy may bring back its parts.
  [[nodiscard]] bool note_void_part(std::uint64_t transaction);
  /// The tables may still have parts of such a one.
  [[nodiscard]] bool has_void_parts() { return !undropped_void_streams().empty(); }
  /// See `gtids::pass_logged`. Once all is applied up to there.
  void pass_voided_gtids(position_t after);
  /// While nothing is applied: the server writes this position to its tables, and hands its redo log to the
  /// system, whatever `innodb_flush_log_at_trx_commit` says.
  [[nodiscard]] bool write_position(const recovered_position& at, void* applier, bool& is_last);
  /// Likewise, and the server drops what it has of that transaction.
  [[nodiscard]] bool drop_parts(const aborted_stream& of, const recovered_position& at, void* applier,
                                bool& is_last);

  /// A task for an applier, beside which nothing runs. `at` and `after`: see `task`.
  void queue_alone(std::function<void(void* applier, bool& is_last)> run, position_t at = 0,
                   position_t after = 0);

 private:
  void fail_for_disk();
  [[nodiscard]] std::vector<aborted_stream> undropped_void_streams();
  /// Until that is so of the change at this position. False: it is not by then.
  bool await_votes(bool (votes::*is_so)(position_t) const, position_t at, os::instant until = os::never);
  /// Publishes the state, and frees the lock first.
  void carry_out(std::unique_lock<os::mutex>& hold);
  void carry_out(const effect::say& what) const { host.log(what.level, what.text); }
  void carry_out(const effect::shift& what) const;
  void carry_out(const effect::answer_connect& what) { connected.put(what.with); }
  void carry_out(const effect::start_at& what);
  void carry_out(const effect::pass& what);
  void carry_out(const effect::lose& what) { lose(what.at); }
  void carry_out(const effect::send_ballot& what);
  void carry_out(const effect::keep& what);
  void carry_out(effect::order what);
  // node_tasks.cpp
  void carry_out(const effect::introduce& what);
  void carry_out(const effect::show& what);
  void carry_out(const effect::show_last& what);
  void carry_out(const effect::connect_again& what);
  void carry_out(const effect::look& what);
  void introduce(const recovered_position& here, void* applier);
  [[nodiscard]] bool show(const effect::show& what, void* applier, bool& is_last);
  void show_last(const effect::show_last& what, void* applier, bool& is_last);

  mutable os::mutex mutex_;  // never held over an effect
  os::condition decided_;
  mutable core core_{host.card, folder.grastate_dat.path()};
  std::atomic<server_life> life_{};
  std::atomic<bool> has_votes_{false}, has_ddl_votes_{false};
  std::atomic<position_t> unapplied_{0};  // see `votes::tally`
  std::set<position_t> later_parts_;      // that appliers work on; under `mutex_`
  os::mutex holders_mutex_, progress_mutex_, void_mutex_;
  static_assert(sizeof(server_life) == 8, "else it is read under a lock");
  static_assert(alignof(server_life) == 8, "else clang needs libatomic");
};

}  // namespace hauberk::wsrep
