// What MariaDB numbers the cluster's transactions with under `wsrep_gtid_mode`. The wsrep interface has no
// word for it, so this goes by names that mariadbd exports.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "wsrep/server/exports.hpp"

namespace hauberk::wsrep {

class gtid_counter {
 public:
  /// Before the server has clients.
  explicit gtid_counter(gtid_exports names);

  /// False also where the server has no such mode.
  [[nodiscard]] bool is_on() const noexcept { return names_.is_on != nullptr && *names_.is_on; }
  /// A name that this server does not have as expected. Unless it is empty, nothing below may be called.
  [[nodiscard]] const std::string& lacks() const noexcept { return names_.lacks; }

  /// `wsrep_gtid_domain_id` and `server_id`.
  [[nodiscard]] gtid_origin configured() const noexcept;
  /// It was started to begin a cluster, and then goes by its configuration and its binary log.
  [[nodiscard]] bool is_founder() const noexcept;
  /// What `--wsrep_start_position` has behind its comma.
  [[nodiscard]] std::optional<binlog_gtid> recovered() const;

  [[nodiscard]] gtid_origin origin() const noexcept { return *names_.origin; }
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
  /// Server and number from the tables, or else the last that the binary log has in the domain.
  void read_again() const { names_.read_again(); }

 private:
  gtid_exports names_;
};

}  // namespace hauberk::wsrep
