// Can the tables of this server be trusted? One function answers that at each start, from what the files
// say. A server whose files do not fit together is not repaired: it is unverified, and says why.
// ../recovery.md says what follows from each verdict.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "wsrep/folder/grastate_file.hpp"
#include "wsrep/folder/node_record.hpp"

namespace hauberk::wsrep {

/// An empty file that is there from the first byte of an SST until the server has joined with those data.
/// Nothing in the tables shows half an SST, and operators remove `hauberk.*` to get past a refusal. The SST
/// scripts spare this ending.
inline constexpr const char* sst_mark_name = "TABLES_ARE_INCOMPLETE.sst";
/// The same of MariaDB's scripts. It may be left from long ago, so a record that fits overrules it.
inline constexpr const char* script_mark_name = "sst_in_progress";

/// What a start finds.
struct folder_facts {
  /// As InnoDB has it. A nil history: the tables have no position. Nothing: they could not be read.
  std::optional<recovered_position> tables{};
  std::optional<node_record> record{};  ///< nothing if it is missing or damaged
  std::optional<grastate> state{};      ///< nothing if grastate.dat is missing
  std::uint64_t noted_generation = 0;   ///< of the record, by the state file; 0: it notes none
  bool is_record_damaged = false;
  bool is_migrated = false;  ///< `record` is made of the files of an earlier release
  bool has_history_file = false;
  bool has_sst_mark = false;
  bool has_script_mark = false;
  bool has_statement = false;        ///< the file with the statement of `node_record::open` is sound
  bool is_binary_log_ahead = false;  ///< it is synced, and has a later commit than the tables
  /// Set if Galera has run last: the last transaction in its cache, which only views follow up to the seqno.
  std::optional<position_t> galera_last_transaction{};
  bool is_bootstrap = false;  ///< --wsrep-new-cluster
};

struct data_verdict {
  enum class kind : std::uint8_t {
    empty,        ///< the server has no data of a cluster
    verified,     ///< the tables are what their position says
    interrupted,  ///< the files fit together, and say that DDL or a vote on an error did not finish
    unverified,   ///< the files do not fit together
  };
  enum class cause : std::uint8_t {
    none,
    // empty
    incomplete_sst,
    outvoted,
    tables_removed,
    // verified, without a record
    backup,
    from_galera,  ///< also if Galera has left no data
    // interrupted
    binary_log_ahead,
    // unverified
    foreign_commits,
    grastate_missing,
    grastate_of_other_stop,
    record_missing,
    record_damaged,
    record_outdated,
    other_tables,
    statement_missing,
    earlier_start,
  };

  kind is = kind::empty;
  cause because = cause::none;
  /// What the server joins with. Unless the verdict is empty, nothing means that the tables have a position
  /// which could not be read.
  std::optional<recovered_position> position{};
  /// The record is that of these tables, so it tells whether DDL was running.
  bool does_record_fit = false;

  /// The cause as a clause for people; empty for `none`.
  [[nodiscard]] std::string reason() const;
  bool operator==(const data_verdict&) const = default;
};

[[nodiscard]] data_verdict judge_data(const folder_facts& facts);

}  // namespace hauberk::wsrep
