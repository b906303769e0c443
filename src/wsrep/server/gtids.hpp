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

/// Called by one applier at a time, while nothing is applied.
class gtids {
 public:
  using logger = std::function<void(log_level, const std::string&)>;
  /// Throws if the mode is on, and the server lacks what it needs.
  gtids(const std::string& folder, gtid_exports names, logger log);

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

  const std::string path_;
  const logger log_;
  const gtid_exports counter_;
  const bool is_at_work_ = counter_.has_mode();  // as it was at the start
  gtid_origin configured_;
  bool is_founder_ = false;  // it was started to begin a cluster
  std::optional<memory> remembered_;
  bool is_copied_ = false;
  std::optional<gtid_origin> in_force_;  // once the tables are open
  bool is_saved_ = false;                // the file has that, and not as final
  bool has_told_ = false;                // that the domain may not be what was configured
  std::set<uuid> known_;                 // the servers of the last primary view
};

}  // namespace hauberk::wsrep
