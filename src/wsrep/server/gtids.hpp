// Keeps the GTIDs of `wsrep_gtid_mode` equal at all servers.
//
// MariaDB learns the cluster's domain only from the script of a copy: after any other start it is 0. A server
// that is started to begin a cluster takes domain and server id from its configuration, and the number from
// its binary log, and no other server hears of that. So here each server goes on with the GTID of its own
// data, and all change to a founder's domain and server id at the view in which that founder is alone.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>

#include "hauberk/log.hpp"
#include "hauberk/types.hpp"
#include "wsrep/server/exports.hpp"
#include "wsrep/server/view_image.hpp"

namespace hauberk::wsrep {

/// What MariaDB numbers the cluster's transactions with. The wsrep interface has no word for it, so this goes
/// by names that mariadbd exports.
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

/// Called by one applier at a time, while nothing is applied.
class gtids {
 public:
  using logger = std::function<void(log_level, const std::string&)>;
  /// Throws if the mode is on, and the server lacks what it needs.
  gtids(const std::string& folder, const gtid_exports& names, logger log);

  /// For this server's card: what it numbers with if it begins a cluster.
  [[nodiscard]] std::optional<gtid_origin> founds_with() const;

  /// The data are replaced, and the donor's GTID comes with them.
  void expect_copy();
  /// Behind DDL, and before a view of another history. The GTID in the tables may get lost: the server erases
  /// it for that view, and when its recovery completes a commit. Data from this position on have had this
  /// one.
  void rest(const recovered_position& at);
  /// Where the cluster goes on from these data alone. The binary log may have numbers that the tables lack,
  /// of what a crash has cut short. Replicas may have seen them, and a server that loses the GTID in its
  /// tables would go on behind them, so they are not given again.
  void pass_logged();
  /// Around showing a view. The server opens its tables within the first.
  void before(const view_image& view);
  void after(const view_image& view);

 private:
  /// What the file says.
  struct memory {
    binlog_gtid last;
    bool is_final =
        false;  ///< of a regular stop; else the number means nothing, and the tables may know more
    std::string rested_at{};  ///< of the last `rest`: from there on the number is at least that
  };

  [[nodiscard]] std::optional<memory> load() const;
  void save(const memory& now);
  [[nodiscard]] std::uint32_t domain_of(const std::optional<binlog_gtid>& tables) const;
  // Both return the number behind which the server goes on.
  [[nodiscard]] std::uint64_t go_on_as_member() const;
  [[nodiscard]] std::uint64_t go_on_as_founder() const;
  void count_unlogged(position_t tables, std::uint64_t number) const;
  void follow_founder(const view_image& view);
  void notice_change();

  const std::string path_;
  const logger log_;
  const gtid_counter counter_;
  const bool is_at_work_ = counter_.is_on();  // as it was at the start
  gtid_origin configured_;
  bool is_founder_ = false;
  std::optional<memory> remembered_;
  bool is_copied_ = false;
  std::optional<gtid_origin> in_force_;  // once the tables are open
  bool is_saved_ = false;                // the file has that, and not as final
  bool has_told_ = false;                // that the domain may not be what was configured
  std::set<uuid> known_;                 // the servers of the last primary view
};

}  // namespace hauberk::wsrep
