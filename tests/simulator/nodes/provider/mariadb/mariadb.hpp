// A model of MariaDB around the real provider: it makes the calls of the wsrep interface, and answers the
// provider's, from the threads and in the order that the server does (src/wsrep/statuses.md).
#pragma once

#include <atomic>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "simulator/nodes/node.hpp"
#include "simulator/nodes/provider/mariadb/source_link.hpp"
#include "simulator/nodes/provider/mariadb/storage.hpp"
#include "wsrep/server/exports.hpp"

namespace hauberk::simulator::nodes {

class mariadb {
 public:
  /// Starts its main thread.
  mariadb(process& in, const start_order& how);

  // What clients and operators do. Each starts a thread.

  void run(statement kind);
  void follow_source();
  void shut_down();
  /// `SET GLOBAL wsrep_cluster_address`.
  void reconnect();
  /// `wsrep_desync`.
  void desync_for(duration span);
  /// `FLUSH TABLES WITH READ LOCK`.
  void hold_still_for(duration span);
  void set_option(const std::string& text);
  /// `SHOW STATUS`, for `synced_at`.
  void ask_status();

  /// `wsrep_ready`.
  [[nodiscard]] bool is_ready() const { return store_.is_ready; }
  [[nodiscard]] bool is_idle() const { return clients_ == 0; }
  /// `wsrep_last_committed`, if it said Synced when it was asked last.
  [[nodiscard]] std::optional<position_t> synced_at() const { return synced_at_; }
  /// As its provider knows it, at once.
  [[nodiscard]] position_t applied() const;
  /// Likewise: whatever it lags.
  [[nodiscard]] bool is_synced() const;
  [[nodiscard]] storage& store() { return store_; }
  [[nodiscard]] source_link& source() { return source_; }

  // For its process.
  [[nodiscard]] bool has_stop_signal() const { return is_told_to_stop_ && !is_open_; }
  [[nodiscard]] bool is_open() const { return is_open_; }
  [[nodiscard]] void* find_symbol(const std::string& name);

 private:
  /// That of the running process, for functions without a context.
  static mariadb& self();
  enum class link : std::uint8_t { disconnected, connected, disconnecting };

  void load(const recovered_position& given);
  void connect(bool founds);
  void start_applier();
  void disconnect();
  void open_tables();
  void read_gtid();
  void choose_gtid();
  /// A thread that a shutdown waits for; none unless the server takes clients. Force needs no quorum.
  void serve_client(std::function<void()> work, bool is_force = false);
  /// Until the time is over, or the connection is closed.
  void idle_for(duration span);
  [[nodiscard]] bool pause();
  void resume();

  // The provider's calls.
  void log(abi::log_level level, const std::string& text);
  void show(const abi::view& now);
  void show_without_applier(const abi::view& now);
  void show_primary(const abi::view& now);
  void note_synced();
  [[nodiscard]] std::string request_copy();
  void give_copy(const std::string& request, const abi::gtid& at);

  // The scripts.
  void take_copy(copy_line& line);
  [[nodiscard]] bool send_copy(copy_line& line, const abi::gtid& at);

  process& process_;
  server& home_;
  site& around_;
  abi::provider provider_{};
  storage store_;
  source_link source_;
  link link_ = link::disconnected;
  uuid id_;
  std::optional<std::set<uuid>> primary_members_;  // of the last primary view
  std::optional<position_t> synced_at_;
  std::string last_error_, start_text_;
  int clients_ = 0, appliers_ = 0;
  bool is_open_ = false, is_primary_ = false, is_paused_ = false;
  bool hangs_in_start_ =
      false;  // TERM came while it opened its tables, and has ended a thread that it waits for
  bool has_started_ = false;  // its main thread waits no more
  bool is_told_to_stop_ = false, is_reconnecting_ = false, is_bootstrap_ = false;

  // Variables that it exports.
  bool is_shutting_down_ = false, skips_grants_ = false, is_new_cluster_;
  const std::string more_options_;
  unsigned name_case_ = 0;
  const char *binary_log_name_, *binary_log_index_name_ = nullptr;
  unsigned long forced_format_ = 3, recovery_guess_ = 0;  // NONE and OFF
  void* binary_log_filter_ = nullptr;
  const std::string peers_ = "gcomm://" + around_.addresses();
  const char *address_ = peers_.c_str(), *start_position_ = "";
  std::string tables_folder_, version_ = "10.11.19-MariaDB";
  bool trusts_functions_ = false, skips_errors_ = false, syncs_definitions_ = true, replicates_ = true;
  unsigned long rejects_queries_ = 0;
  std::uint64_t mode_ = 0;
  int argument_count_ = 0;
  const char* unset_text_ = nullptr;
  unsigned long fragment_store_ = 1;
  unsigned long server_id_;
  std::atomic<std::int64_t> next_query_id_{1};  ///< only the provider uses it
  std::uint32_t gtid_domain_;
};

}  // namespace hauberk::simulator::nodes
