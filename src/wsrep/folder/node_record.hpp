// Everything that the provider has to remember about the tables of its server. It is written as a whole, to
// one file with a checksum (record_file.hpp).
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "hauberk/types.hpp"

namespace hauberk::wsrep {

/// Of members, by name.
using weights = std::map<std::string, unsigned>;

/// A streamed transaction that DDL has aborted at its own server.
struct aborted_stream {
  uuid server;
  std::uint64_t transaction = 0;

  bool operator==(const aborted_stream&) const = default;
};

/// The state before a statement that alters one table: see table_files.hpp.
struct table_before {
  /// Of the statement. 0: the server has since told its group that it lacks the statement.
  position_t at = 0;
  position_t tables = 0;           ///< the position that the tables had
  std::uint64_t definition = 0;    ///< a hash of the .frm file
  std::uint64_t binary_log = 0;    ///< a hash of its newest file's name and size; 0: there is none
  std::uint64_t milliseconds = 0;  ///< since 1970
  std::string path;                ///< of the table's files within the data folder, without their endings
  std::uint64_t writer = 0;        ///< how the versions end that the server's process gives to definitions

  bool operator==(const table_before&) const = default;
};

/// What that statement has done, by the files.
enum class table_effect : std::uint8_t { unknown, none, whole };

/// How DDL has ended at a server.
struct ddl_outcome {
  bool has_failed = false;
  std::uint32_t error = 0;  ///< without `has_failed`, a harmless one
  bool is_partial = false;  ///< it has failed, and may have had an effect. Never so for non-blocking DDL

  /// One error can be harmless at one server and not at another, by `wsrep_ignore_apply_errors`.
  [[nodiscard]] bool agrees_with(const ddl_outcome& other) const noexcept {
    const bool are_both_whole = !is_partial && !other.is_partial;
    return (are_both_whole && has_failed == other.has_failed) || (error != 0 && error == other.error);
  }
  /// For the log, after "it has".
  [[nodiscard]] std::string text() const {
    return has_failed ? "failed with error " + std::to_string(error) : "succeeded";
  }
  bool operator==(const ddl_outcome&) const = default;
};

/// Non-blocking DDL, from its position until the tables have that of its END (../ddl.md).
struct open_change {
  position_t at = 0;
  position_t tables = 0;  ///< the position that the tables had before it
  /// The tables on the disk have all up to here, although the end of the statement writes an earlier
  /// position. 0: no commit has passed it.
  position_t reached = 0;
  std::optional<ddl_outcome> outcome{};  ///< nothing: it may not have ended here
  bool is_over = false;                  ///< `reached` is its END

  /// The true position of tables that say this.
  [[nodiscard]] position_t correct(position_t said) const noexcept {
    return said >= tables ? std::max(said, reached) : said;
  }
  bool operator==(const open_change&) const = default;
};

/// The position of tables to which no transaction is being applied.
struct rest_point {
  position_t tables = 0;
  /// Only views lie between this and `tables`. The server joins with it, so equal data claim the same.
  position_t last_message = 0;
  bool is_stop = false;  ///< the server was stopped in order, and has not started since

  bool operator==(const rest_point&) const = default;
};

/// Why the tables are no data of the cluster, whatever position they name.
enum class abandonment : std::uint8_t { none, incomplete_sst, outvoted };

struct node_record {
  /// Rises with each write, and the state file notes it. Its upper half is drawn for the first record, so the
  /// record of another folder never passes for a later one.
  std::uint64_t generation = 0;
  uuid history;  ///< of the tables
  /// The tables on the disk have at least this position: the first view of the last run, its last DDL, its
  /// last checkpoint, or its stop.
  position_t lowest = 0;
  std::optional<rest_point> rest{};  ///< nothing: the server runs, or has crashed

  abandonment abandoned = abandonment::none;
  bool is_in_doubt = false;    ///< the tables may not be what their position says, as during DDL
  bool is_unverified = false;  ///< likewise, since the files did not fit together at a start
  /// The tables came without a record. If DDL is the next transaction, they may have a part of it.
  bool is_backup = false;
  bool is_restoring = false;  ///< from a bootstrap with `pc.restored=yes` until the tables have a view

  /// The log can continue the tables in spite of the doubt: see `cut_change::at`.
  std::optional<position_t> change{};
  bool is_change_of_source = false;      ///< a replica has brought it from a server outside the cluster
  std::optional<table_before> before{};  ///< the doubt has no other cause than DDL on that table
  std::optional<open_change> open{};

  std::vector<uuid> servers{};            ///< the tables may have fragments of these servers' transactions
  std::vector<aborted_stream> aborted{};  ///< in doubt: the tables may still have their fragments
  /// Of this server. The tables may have their fragments, though DDL has ended them at the others.
  std::vector<aborted_stream> void_streams{};

  std::vector<std::string> members{};  ///< in a durable group: the names of the servers of the newest view
  /// Its half went on by `pc.ignore_sb`: all members before that. Empty once most of them have met again.
  weights whole{};
  bool has_lone_commits = false;  ///< in that half

  /// The position of the tables alone does not describe them.
  [[nodiscard]] bool is_needed_to_go_on() const noexcept { return is_in_doubt || open; }
  bool operator==(const node_record&) const = default;
};

/// Whether a record of this generation is the one that the state file has noted, or a later one.
[[nodiscard]] constexpr bool is_current(std::uint64_t generation, std::uint64_t noted) noexcept {
  const bool is_of_same_folder = generation >> 32U == noted >> 32U;
  return noted == 0 || (is_of_same_folder && generation >= noted);
}

}  // namespace hauberk::wsrep
