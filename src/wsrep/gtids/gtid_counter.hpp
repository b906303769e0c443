// What MariaDB numbers the cluster's transactions with under `wsrep_gtid_mode`. The wsrep interface has no
// word for it, so this goes by names that mariadbd exports, as its plugins do.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace hauberk::wsrep {

/// The part of a GTID that all transactions of a cluster have in common.
struct gtid_origin {
  std::uint32_t domain = 0;
  std::uint32_t server = 0;  ///< 0: not known
  bool operator==(const gtid_origin&) const = default;
};

/// Laid out as the server's.
struct binlog_gtid {
  gtid_origin origin;
  std::uint64_t number = 0;

  /// `100-1-57`
  [[nodiscard]] std::string text() const;
  static std::optional<binlog_gtid> parse(std::string_view text);
};

class gtid_counter {
 public:
  /// The address of a name in the server, or null.
  using finder = std::function<void*(const char*)>;
  static void* find_in_process(const char* name);

  /// Before the server has clients.
  explicit gtid_counter(const finder& find);

  /// False also where the server has no such mode.
  [[nodiscard]] bool is_on() const noexcept { return is_on_ != nullptr && *is_on_; }
  /// A name that this server does not have as expected. Unless it is empty, nothing below may be called.
  [[nodiscard]] const std::string& lacks() const noexcept { return lacks_; }

  /// `wsrep_gtid_domain_id` and `server_id`.
  [[nodiscard]] gtid_origin configured() const noexcept;
  /// It was started to begin a cluster, and then goes by its configuration and its binary log.
  [[nodiscard]] bool is_founder() const noexcept;
  /// What `--wsrep_start_position` has behind its comma.
  [[nodiscard]] std::optional<binlog_gtid> recovered() const;

  [[nodiscard]] gtid_origin origin() const noexcept { return *origin_; }
  /// As `SET GLOBAL wsrep_gtid_domain_id` does.
  void set_domain(std::uint32_t domain) const;
  void set(const gtid_origin& to) const;
  /// False: this server offers no way to set the number.
  [[nodiscard]] bool set(const binlog_gtid& to) const;

  // Once its tables are open.
  /// Of the last commit or view. Nothing after a crash whose recovery has completed a commit.
  [[nodiscard]] std::optional<binlog_gtid> in_tables() const;
  /// Server and number from the tables, or else the last that the binary log has in the domain.
  void read_again() const { read_again_(); }

 private:
  std::string lacks_;
  const bool* is_on_ = nullptr;
  const bool* is_new_cluster_ = nullptr;
  const char* const* cluster_address_ = nullptr;
  const char* const* start_position_ = nullptr;
  const unsigned long* server_id_ = nullptr;  // NOLINT(google-runtime-int): the server's type
  std::uint32_t* domain_variable_ = nullptr;
  gtid_origin* origin_ = nullptr;  // what its counter begins with
  bool (*take_domain_)(void*, void*, int) = nullptr;
  bool (*take_position_)(const char*) = nullptr;
  binlog_gtid (*in_tables_)() = nullptr;
  void (*read_again_)() = nullptr;
};

}  // namespace hauberk::wsrep
