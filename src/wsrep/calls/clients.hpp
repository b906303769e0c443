// What this server's clients do with the group: transactions that are certified and committed in order,
// changes that run alone, and reads that must not be stale. statuses.md says what a server makes of each
// answer.
#pragma once

#include <atomic>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <unordered_map>

#include "wsrep/calls/ddl_choice.hpp"
#include "wsrep/calls/ddl_origin.hpp"
#include "wsrep/commit/pacing.hpp"
#include "wsrep/node/ddl_verdict.hpp"
#include "wsrep/node/node.hpp"
#include "wsrep/node/nonblocking_ddl.hpp"
#include "wsrep/os/threads.hpp"

namespace hauberk::wsrep {

class clients {
 public:
  explicit clients(node& of) : of_(of) {}

  void set_option(ddl_option now) noexcept { ddl_option_ = now; }

  void add_key(abi::handle& handle, std::span<const abi::buffer> parts, abi::key_type how);
  void add_data(abi::handle& handle, const abi::buffer& data);
  abi::status certify(std::uint64_t client, const abi::handle& handle, std::uint32_t flags, abi::meta& about);
  abi::status enter_commit(const abi::handle& handle, const abi::meta& about);
  abi::status leave_commit(const abi::handle& handle, const abi::meta& about, const abi::buffer* error);
  void release(abi::handle& handle);
  /// Applies one whose locks were taken away after it was sent, as if it were another server's.
  abi::status replay(const abi::handle& handle, void* applier);
  /// Takes the locks of `victim` for the change at position `by`. Never waits.
  abi::status abort(abi::seqno by, std::uint64_t victim, abi::seqno& victim_at);
  /// Tells all to forget the parts of a transaction that were sent.
  abi::status roll_back(std::uint64_t id);

  abi::status begin_alone(std::uint64_t client, std::span<const abi::key> keys,
                          std::span<const abi::buffer> data, std::uint32_t flags, abi::meta& about);
  abi::status end_alone(std::uint64_t client, const abi::buffer* error);

  /// Waits until what is committed anywhere by now, or that position, is applied here.
  abi::status wait_for(const abi::gtid* upto, std::chrono::milliseconds timeout, abi::gtid* at);

 private:
  /// Until all that this server has sent is applied here, or will never be. False: that cannot be found out
  /// now.
  [[nodiscard]] bool await_own_past(const transaction& waiting);
  /// False: it comes from a source, and the cluster has it already, or may have.
  [[nodiscard]] bool is_new(transaction& one);
  void seal(transaction& one, const std::optional<wire::Nonblocking>& nonblocking = std::nullopt);
  void describe(const transaction& one, abi::meta& about) const;
  /// Sends it, again if need be, until its fate is known.
  abi::status order(const std::shared_ptr<transaction>& one, bool is_abortable);
  /// Waits for the turn of a transaction that creates a table, and notes it as a change. False: it has none.
  [[nodiscard]] bool begin_creation(const transaction& one, const std::atomic<bool>* is_aborted);
  /// For one that `has_standby`, once its fate is known: waits for its turn. False: that would never come.
  [[nodiscard]] bool keeps_change(transaction& one);
  /// For a client whose change may be committed elsewhere, where its server has no error that says so. True:
  /// the server has closed the connection. False: only the server's end keeps a wrong answer from the client.
  /// Unless the call `may_fail`, the process ends in the first case, too.
  [[nodiscard]] bool await_closing(bool may_fail = true);

  // clients_ddl.cpp
  struct open_statement {
    std::shared_ptr<transaction> change;
    std::unique_ptr<nonblocking_ddl> beside{};  ///< null for plain DDL
    std::unique_ptr<ddl_origin> origin{};       ///< null if all servers run it at once
    std::unique_ptr<ddl_turn> turn{};
  };
  /// Makes it ready to be sent.
  abi::status fill(open_statement& statement, std::span<const abi::key> keys,
                   std::span<const abi::buffer> data);
  /// Its session is within LOCK TABLES, and cannot wait for its turn.
  void give_up(open_statement& statement);
  /// Once its fate is known. False: it must not run.
  [[nodiscard]] bool take_turn(open_statement& statement);
  [[nodiscard]] bool begin_change(open_statement& statement);
  /// Passes the position of a statement that its origin has refused.
  void cancel(transaction& change);
  /// False: this server has failed, and differs or may differ.
  [[nodiscard]] bool follows_verdict(const transaction& change, const ddl_outcome& own, bool is_void);
  /// Of DDL that no commit has passed.
  void end_turn(transaction& change, bool is_applied);
  /// Until the END of that non-blocking DDL is applied here. False: it will not be.
  [[nodiscard]] bool await_end(position_t change);
  /// To the client of a statement whose result here is not known to be the cluster's.
  void tell_of_doubt(bool is_told_of_success);

  node& of_;
  std::atomic<ddl_option> ddl_option_{ddl_option::no};
  pacing pace_{of_.host, of_.out, of_.counted.waited};
  // Transactions of a source that have ended with an unknown fate, and how many of them are applied or void
  // by now.
  std::atomic<std::uint64_t> lost_of_source_{0}, settled_of_source_{0};
  os::mutex mutex_;
  std::unordered_map<std::uint64_t, open_statement> alone_;  // by client
};

}  // namespace hauberk::wsrep
