// What the wsrep interface does not tell, the provider asks by names that mariadbd exports, as its plugins
// do. All of them are looked up here.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "wsrep/server/abi.hpp"
#include "wsrep/server/binlog_gtid.hpp"

namespace hauberk::wsrep {

/// What MariaDB numbers the cluster's transactions with under `wsrep_gtid_mode`.
struct gtid_exports {
  const bool* is_on = nullptr;
  const bool* is_new_cluster = nullptr;
  const char* const* cluster_address = nullptr;
  const char** start_position = nullptr;
  const unsigned long* server_id = nullptr;
  std::uint32_t* domain_variable = nullptr;
  gtid_origin* counter = nullptr;  ///< what its counter begins with
  bool (*take_domain)(void*, void*, int) = nullptr;
  bool (*take_position)(const char*) = nullptr;
  binlog_gtid (*read_tables)() = nullptr;
  /// Server and number from the tables, or else the last that the binary log has in the domain.
  void (*read_again)() = nullptr;
  bool (*find_logged)(binlog_gtid* of_origin) = nullptr;
  /// The first name that is missing, apart from that of `take_position`.
  std::string lacks;

  /// It is on. Nothing else may be called unless `lacks` is empty.
  [[nodiscard]] bool has_mode() const noexcept { return is_on != nullptr && *is_on; }
  /// What `--wsrep_start_position` has behind its comma.
  [[nodiscard]] std::optional<binlog_gtid> recovered() const;
  [[nodiscard]] gtid_origin origin() const noexcept { return *counter; }
  /// As `SET GLOBAL wsrep_gtid_domain_id` does.
  void set_domain(std::uint32_t domain) const;
  void set(const gtid_origin& to) const;
  /// False: this server offers no way to set the number.
  [[nodiscard]] bool set(const binlog_gtid& to) const;

  // Once its tables are open.
  /// Of the last commit or view. Nothing after a crash whose recovery has completed a commit.
  [[nodiscard]] std::optional<binlog_gtid> in_tables() const;
  /// The last number of its present origin in the binary log, or 0.
  [[nodiscard]] std::uint64_t last_logged() const;
};

/// For a server that is the replica of one outside the cluster.
struct replication_exports {
  bool (*is_replica)(const void* session) = nullptr;
  bool* skips_start = nullptr;
  const volatile int* has_started = nullptr;
  const void* const volatile* connections = nullptr;  ///< set once the position is read from the tables

  // `gtid_slave_pos`, and members of its class.
  void* const* state = nullptr;
  bool (*last_of_domain)(void* state, std::uint32_t domain, binlog_gtid* into) = nullptr;
  std::uint64_t (*next_row_number)(void* state, std::uint32_t domain) = nullptr;
  int (*record)(void* state, void* session, const binlog_gtid* one, std::uint64_t row, bool is_in_transaction,
                bool is_in_statement, void** engine) = nullptr;
  bool (*commit)(void* session) = nullptr;  ///< true: it has failed
  void (*unlock)(void* session) = nullptr;
  void (*publish)(void* state, std::uint64_t row, const binlog_gtid* one, void* engine,
                  void* group) = nullptr;

  // The client library inside the server.
  bool (*begin_thread)() = nullptr;
  void (*end_thread)() = nullptr;
  void* (*make_client)(void*) = nullptr;
  void* (*connect)(void* client) = nullptr;
  int (*query)(void* client, const char* text, std::size_t size) = nullptr;
  const char* (*error)(void* client) = nullptr;
  void* (*store_rows)(void* client) = nullptr;
  unsigned (*count_columns)(void* rows) = nullptr;
  const char* const* (*next_row)(void* rows) = nullptr;
  void (*free_rows)(void* rows) = nullptr;
  void (*close)(void* client) = nullptr;

  bool is_whole = true;  ///< false: one is missing, and none may be used
};

struct ddl_exports {
  void (*raise_error)(unsigned code, const char* text, unsigned long flags) = nullptr;
  void (*add_warning)(void* session, int level, unsigned code, const char* text) = nullptr;
  bool (*lacks_privilege)(void* session, std::uint64_t privilege, bool is_silent) = nullptr;
  unsigned (*spell_file_name)(const char* name, char* into, std::size_t room) = nullptr;
  const void* (*find_temporary)(void* session, const char* key, std::size_t size) = nullptr;
  // The account of a session, in arrays of more than 250 bytes.
  char* (*user_of)(void* session, std::size_t* size) = nullptr;
  char* (*host_of)(void* session, std::size_t* size) = nullptr;
  bool* trusts_functions = nullptr;  ///< `log_bin_trust_function_creators`

  // For `repl.nonblocking_ddl`.
  void* log_mutex = nullptr;  ///< of the DDL log: an ALTER takes it at its end, whether it has failed or not
  bool (*create_appliers)(long count, bool has_their_lock) = nullptr;
  long long (*session_options)(const void* session, long long mask) = nullptr;
  const char* version = nullptr;
  bool is_debug_build = false;  ///< its mutexes have another layout
};

/// For reading its configuration again.
struct option_exports {
  const int* argument_count = nullptr;
  char** const* arguments = nullptr;
  const char* const* file = nullptr;        ///< `--defaults-file`
  const char* const* extra_file = nullptr;  ///< `--defaults-extra-file`
  const char* const* sections = nullptr;    ///< that the server reads
  int (*load)(const char* name, const char* const* sections, int* count, char*** arguments) = nullptr;
  void (*unload)(char** arguments) = nullptr;

  bool is_whole = true;  ///< false: one is missing, and none may be used
};

/// A pointer is null where the server lacks that name.
struct server_exports {
  /// The address of a name in the server, or null.
  using finder = std::function<void*(const char*)>;
  explicit server_exports(const finder& find);

  struct text {
    const char* begin = nullptr;
    std::size_t size = 0;
  };

  const volatile bool* is_shutting_down = nullptr;
  const char* const* sst_method = nullptr;
  abi::gtid (*position_in_tables)() = nullptr;  ///< once they are open
  void (*make_uuid)(unsigned char* into) = nullptr;
  // The memory of its variables.
  char* (*copy_text)(unsigned key, const char* text, unsigned long flags) = nullptr;
  void (*free_text)(const void* text) = nullptr;
  const void* state_condition = nullptr;  ///< on which its threads wait for a wsrep state
  const char* tables_folder = nullptr;    ///< `datadir`
  const unsigned* name_case = nullptr;    ///< `lower_case_table_names`
  const bool* has_binary_log = nullptr;
  const char* const* binary_log_name = nullptr;        ///< `log_bin`
  const char* const* binary_log_index_name = nullptr;  ///< `log_bin_index`, if that is given
  const volatile unsigned* binary_log_sync_period = nullptr;
  const void* (*find_variable)(const char* name, std::size_t size) = nullptr;
  void* (*value_of)(const void* variable, void* session, int scope, const text* base) = nullptr;
  std::atomic<std::int64_t>* next_query_id = nullptr;  ///< a transaction has the id of its first query
  void* (*own_session)() = nullptr;
  unsigned long (*session_id)(const void* session) = nullptr;
  int (*kill_level)(const void* session) = nullptr;
  unsigned (*error_number)(const void* session) = nullptr;
  const char* (*error_text)(const void* session) = nullptr;
  char (*is_applying)(const void* session) = nullptr;
  std::uint64_t (*transaction_id)(const void* session) = nullptr;
  long long (*transaction_position)(const void* session) = nullptr;
  unsigned long* fragment_store = nullptr;  ///< `wsrep_sr_store`
  unsigned* ignored_errors = nullptr;       ///< `wsrep_ignore_apply_errors`
  bool* skips_errors = nullptr;             ///< `slave_skip_errors` names some
  using error_hook = void (*)(unsigned code, const char* text, unsigned long flags);
  error_hook* on_error = nullptr;  ///< every error of the server passes through it
  // `replicate_do_db` and its kin, by which appliers skip statements, too.
  void* (*find_filter)(const text* connection) = nullptr;
  bool (*filters_tables)(void* filter) = nullptr;
  bool (*filters_no_database)(void* filter) = nullptr;
  bool (*renames_no_database)(void* filter) = nullptr;  ///< `replicate_rewrite_db`
  void* const* binary_log_filter = nullptr;             ///< `binlog_do_db` and `binlog_ignore_db`
  unsigned long (*schema_method)(const void* session) =
      nullptr;                                              ///< `wsrep_OSU_method`; null: the global one
  const unsigned long* forced_format = nullptr;             ///< `wsrep_forced_binlog_format`
  const unsigned long* recovery_guess = nullptr;            ///< `tc_heuristic_recover`
  const bool* skips_grants = nullptr;                       ///< `skip_grant_tables`
  const bool* syncs_definitions = nullptr;                  ///< `sync_frm`
  const volatile unsigned long* rejects_queries = nullptr;  ///< `wsrep_reject_queries`
  const volatile bool* replicates = nullptr;                ///< the global `wsrep_on`
  const std::uint64_t* mode = nullptr;                      ///< `wsrep_mode`
  const char** sst_address = nullptr;                       ///< `wsrep_sst_receive_address`
  void (*hide_folder)(const char* name) = nullptr;          ///< adds to `ignore_db_dirs`
  /// Null if there is no such session. Otherwise it cannot end until it is unlocked.
  void* (*lock_session)(long long id, bool is_query_id) = nullptr;
  void (*unlock_session)(const void* session) = nullptr;
  option_exports option_files;
  gtid_exports gtids;
  replication_exports replication;
  ddl_exports ddl;

  /// In its configuration. Nothing if the server does not tell.
  [[nodiscard]] std::optional<bool> has_replication_filter() const;
  /// An operator has shut clients out, or their writes would stay at this server.
  [[nodiscard]] bool is_closed_to_clients() const noexcept;
  /// InnoDB has begun. Seldom, as `variable`.
  [[nodiscard]] bool are_tables_open() const { return variable("innodb_log_group_home_dir") != nullptr; }
  /// The file that lists its binary logs, also before it has opened them. Empty if it has none.
  [[nodiscard]] std::string binary_log_index() const;
  /// For its log: a line for each setting by which clients' writes do not reach the others as they are.
  [[nodiscard]] std::vector<std::string> bypasses() const;
  /// Of a database or table whose name is in UTF-8.
  [[nodiscard]] std::string file_name_of(const std::string& name) const;
  /// Null if the server does not tell. Seldom: it must not meet an INSTALL PLUGIN.
  [[nodiscard]] const void* variable(std::string_view name) const;
  /// Where the server keeps it: for that session, or else the global one. Null for no variable.
  [[nodiscard]] void* value(const void* variable, void* session = nullptr) const;
  /// The global one of a set or an enumeration, which the server spells out in the calling thread's session.
  [[nodiscard]] void* global_text(const void* variable) const;

  /// False: it has none of the names, and is not called like MariaDB's server. It gets the wsrep interface
  /// alone.
  bool is_mariadb = false;
  /// Why this build of MariaDB must not start; mostly empty.
  std::string refusal;
  /// For its log: a line for each other name that it lacks.
  std::vector<std::string> warnings;
};

}  // namespace hauberk::wsrep
