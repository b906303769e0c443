// The tables of a running server with their locks, and how its appliers change them.
#pragma once

#include <array>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "simulator/nodes/provider/site.hpp"
#include "wsrep/os/threads.hpp"
#include "wsrep/server/abi.hpp"
#include "wsrep/server/exports.hpp"

namespace hauberk::simulator::nodes {

namespace abi = wsrep::abi;

/// For a name that the server exports.
template <typename Function>
void* address_of(Function* function) {
  return reinterpret_cast<void*>(function);
}

/// The data of a write set: one event of a binary log, whose head the provider reads.
struct event_bytes {
  std::array<std::uint8_t, 20> head{};
  transaction_id id = 0;
  std::uint32_t first = 0, end = 0;  ///< of its rows
};

/// A transaction that has locks.
struct holder {
  enum class kind : std::uint8_t { client, applier, stream };  ///< stream: parts of another server's
  kind is = kind::client;
  transaction_id id = 0;
  uuid server{};            ///< of a stream
  bool lacks_part = false;  ///< it was loaded from tables that are behind one

  // Of a client's, under the lock.
  enum class stage : std::uint8_t { executing, certifying, ending };
  wsrep::os::mutex mutex{};
  stage at = stage::executing;
  bool must_abort = false;
  bool is_aborted_everywhere = false;  ///< by DDL or a view, which the server expects to end its parts at all
  bool has_parts = false, is_taken_back = false;
};

/// A write set that has its position.
struct ordered_set {
  const abi::handle& handle;
  const abi::meta& about;
};

/// Strikes once, at one server.
enum class mishap : std::uint8_t { none, cannot_apply, lone_success, cannot_alter };

struct failure {
  unsigned code = 0;
  std::string words{};  ///< for the provider; empty where the server ignores the error
};

struct ddl_log_mutex {
  bool is_held = false;
  int waiters = 0;
};

class storage {
 public:
  storage(process& in, abi::provider& its_provider);

  process& threads;
  server& home;
  abi::provider& provider;
  tables& data;
  uuid id;
  wsrep::binlog_gtid counter;
  unsigned long flush_setting;  ///< `innodb_flush_log_at_trx_commit`
  bool is_ready = false;
  int closings = 0;   ///< how often it has closed all connections
  int replaying = 0;  ///< no client sends anything meanwhile
  std::map<transaction_id, std::shared_ptr<holder>> streaming_clients;
  time_point stalled_until{};  ///< its appliers do nothing
  mishap next_mishap = mishap::none;
  unsigned ignored_errors;  ///< `wsrep_ignore_apply_errors`
  wsrep::server_exports::error_hook on_error = [](unsigned /*code*/, const char* /*text*/,
                                                  unsigned long /*flags*/) {};
  transaction_id recovering = 0;                     ///< whose parts it cannot load
  fiber* ddl_thread = nullptr;                       ///< of the last DDL
  unsigned ddl_error = 0;                            ///< what its session still shows
  std::map<fiber*, std::string> errors_for_clients;  ///< that the provider has raised

  ddl_log_mutex ddl_log;

  /// Whoever has changed anything that a thread may wait for says so.
  void notify() { threads.wake(this); }
  template <typename Predicate>
  bool wait(Predicate is_so, time_point until = base::never) {
    return threads.wait(this, is_so, until);
  }
  void work() { threads.sleep_below(home_step()); }

  // ---- locks ----

  [[nodiscard]] bool is_free(std::size_t row) const { return !locks_.at(row); }
  void lock(const std::shared_ptr<holder>& by, std::size_t row) { locks_.at(row) = by; }
  void unlock_all(const holder& of);
  /// Tells all to forget its parts, once. With its lock.
  void take_back(holder& client);

  // ---- writing ----

  /// Not 0: it has failed. `is_replay`: on the thread of its own client.
  int apply(const ordered_set& set, std::uint32_t flags, const abi::buffer& bytes, bool is_replay);
  /// Takes its turn, calls `change`, and writes the position with that. False: the provider has refused.
  bool in_order(const ordered_set& set, const std::function<void()>& change, const failure& error = {});
  /// All its rows, with the next GTID.
  void commit(transaction_id which, const abi::meta& about);
  /// DDL, in its turn.
  failure change_schema(transaction_id which, const abi::meta& about);
  /// As a statement of DDL does at its beginning and its end.
  void write_ddl_log();
  void write_position(const recovered_position& at, bool is_judged = true);
  /// Behind DDL. Commits may have passed it.
  void write_position_of(transaction_id which, const abi::meta& about);
  void erase_position();

  // ---- parts of other servers' transactions ----

  void recover_streams();
  void drop_streams();
  /// At a primary view. `is_reborn`: all are void.
  void end_orphans(const abi::view& now, const std::set<uuid>& members, bool is_reborn);

  /// Nothing is locked, and no part is left.
  [[nodiscard]] bool is_clean() const;

 private:
  [[nodiscard]] duration home_step() const;
  /// For an applier, who takes it from a client.
  void seize(const std::shared_ptr<holder>& by, std::size_t row, abi::seqno at, bool is_ddl);
  void abort(holder& victim, abi::seqno by, bool is_everywhere);
  int apply_rows(const ordered_set& set, std::uint32_t flags, const event_bytes& what, bool is_replay);
  void end_stream(transaction_id which);
  void rebuild_table(const std::shared_ptr<holder>& me, const abi::meta& about);

  std::array<std::shared_ptr<holder>, rows_max> locks_;
  std::map<transaction_id, std::shared_ptr<holder>> streams_;
  std::set<transaction_id> taken_back_;
  std::set<transaction_id> unloaded_;
  std::optional<std::size_t> altered_table_;
  bool has_recovered_streams_ = false;
  transaction_id unseen_ = 0;  // committed, and its position not written yet
};

}  // namespace hauberk::simulator::nodes
