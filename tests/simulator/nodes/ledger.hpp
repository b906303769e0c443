// The small database of the simulated servers, and the oracles that judge what became of each transaction.
#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "hauberk/types.hpp"
#include "wsrep/server/binlog_gtid.hpp"

namespace hauberk::simulator::nodes {

/// Two tables.
inline constexpr std::size_t rows_max = 8, rows_per_table = 4;
/// From 1.
using transaction_id = std::uint32_t;

enum class statement : std::uint8_t {
  rows,
  streamed_rows,  ///< sent in parts
  alter,          ///< runs alone, rewrites a table, and is not written together with its position
  failing_alter,
  create_user,    ///< DDL that is short, and has no rows
  refused_grant,  ///< fails at its client's server alone, and would succeed at any other
  create_select,  ///< makes a table of its own
  read,           ///< with `wsrep_sync_wait`
};

struct transaction {
  statement kind = statement::rows;
  std::vector<std::size_t> rows{};
  std::vector<transaction_id> read{};               ///< who had written each of them last; none for DDL
  std::uint64_t from_source = 0;                    ///< its number at the server that the cluster follows
  std::optional<std::size_t> mapped{};              ///< a table that its applier locks, without a key for it
  std::map<position_t, std::size_t> stored_rows{};  ///< by any server, with the part at that position
  /// An ALTER with `repl.nonblocking_ddl`. Each server has it at another place among the other tables'
  /// commits.
  bool may_be_passed = false;
  bool is_acknowledged = false, is_refused = false;
  bool was_seen = false;  ///< committed at a server that took clients
};

/// What the tables have of a transaction that is sent in parts.
struct fragments {
  uuid server;
  std::size_t rows = 0;
};

/// A table's .frm file.
struct definition {
  transaction_id last_alter = 0;
  std::uint64_t written_at = 0;  ///< milliseconds since 1970
  std::uint64_t writer = 0;      ///< counts the starts of its server
};
using definitions = std::array<definition, rows_max / rows_per_table>;

/// What a server's tables have. Copying it is a backup.
struct tables {
  recovered_position at;       ///< as they say themselves; nil: they do not
  wsrep::binlog_gtid counter;  ///< is written with it
  /// The highest in other rollback segments than the first, which all but some commits overwrite.
  position_t in_other_segments = 0;
  std::array<transaction_id, rows_max> writers{};
  definitions altered{};
  definitions in_files{};             ///< may lag, until the recovery of DDL at the next start
  std::uint32_t content = 0;          ///< names all that was committed, in its order: see `ledger::commit`
  std::uint32_t alters = 0;           ///< the same for those that `may_be_passed`, which `content` leaves out
  wsrep::binlog_gtid logged;          ///< of the last of that
  std::uint64_t followed = 0;         ///< so many transactions of the source are in the rows
  std::uint64_t source_position = 0;  ///< `mysql.gtid_slave_pos`
  std::map<transaction_id, fragments> parts;
  std::map<transaction_id, transaction_id> ended_elsewhere;  ///< parts that this DDL has ended at the others
  uuid view_history;                                         ///< of the last primary view
  std::set<uuid> view_members;
  bool ends_with_commit = false;  ///< that recovery may have had to complete
  bool is_mixed = false;          ///< files of a copy and older ones
};

/// Each call ends the run where a promise is broken.
class ledger {
 public:
  transaction_id begin(statement kind);
  [[nodiscard]] transaction& operator[](transaction_id id) { return all_.at(id - 1); }

  /// It has to find its rows as its own server had them.
  void commit(const std::string& server, tables& into, transaction_id id);
  /// The server takes clients with these data, at the position that they name.
  void show(const std::string& server, const tables& has);
  /// `content` is that of its server right behind it, or its `alters`.
  void acknowledge(transaction_id id, std::uint32_t content);

  /// What a read that begins now has to see.
  [[nodiscard]] std::uint32_t acknowledged() const { return acknowledged_; }
  [[nodiscard]] std::uint32_t acknowledged_alters() const { return acknowledged_alters_; }
  void read(const std::string& server, const tables& has, std::uint32_t due,
            std::uint32_t due_alters = 0) const;

  /// All are Synced with these.
  void close(const tables& last, bool loses_nothing);
  /// An operator gives up what was acknowledged since all had these.
  void force(const tables& common) {
    acknowledged_ = common.content;
    acknowledged_alters_ = common.alters;
  }
  [[nodiscard]] bool lacks_acknowledged(const tables& last) const;
  /// Until `go_on_from`, an operator's mistakes excuse any loss. Nothing excuses a second meaning of a
  /// position.
  void excuse_loss() { is_loss_excused_ = true; }
  /// The clients learn that only these are left.
  void go_on_from(const tables& left);
  /// A cluster of Galera is taken over once more, and gives its next positions another meaning.
  void forget_positions() { shown_.clear(); }
  /// How many transactions these have.
  [[nodiscard]] std::size_t count(const tables& has) const;
  /// Of a service: that member has applied this command, and then has these.
  void agree(const std::string& member, transaction_id id, const tables& has);
  /// A node has logged an error about commits that its group has given up.
  void note_told_loss() { is_loss_told_ = true; }
  [[nodiscard]] bool is_loss_told() const { return is_loss_told_; }

 private:
  struct link {
    std::uint32_t before = 0;
    transaction_id last = 0;
  };
  /// By id: whether these tables have it.
  [[nodiscard]] std::vector<bool> transactions_of(const tables& has) const;
  [[nodiscard]] std::string newest_of(std::uint32_t content) const;

  std::deque<transaction> all_;
  std::vector<link> contents_{link()};  // each behind the one that it continues
  std::map<std::pair<std::uint32_t, transaction_id>, std::uint32_t> longer_;
  std::map<std::pair<uuid, position_t>, std::pair<std::uint32_t, wsrep::binlog_gtid>> shown_;
  std::uint32_t acknowledged_ = 0, acknowledged_alters_ = 0;
  std::map<transaction_id, std::uint32_t> results_;
  bool is_loss_told_ = false, is_loss_excused_ = false;
};

}  // namespace hauberk::simulator::nodes
