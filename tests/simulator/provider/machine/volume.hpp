// A server's data folder, and what a crash leaves of it. volume.cpp defines wsrep/os/files.hpp with it.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "base/random.hpp"
#include "simulator/provider/ledger.hpp"
#include "wsrep/certify/judged_page.hpp"

namespace hauberk::simulator::provider {

/// Where each server has it.
inline constexpr const char* data_folder = "/simulated";
inline constexpr const char* position_path = "/simulated/grastate.dat";

struct folder {
  tables data;
  std::map<std::string, std::string> files;  ///< the provider's, by their paths
  std::array<std::uint64_t, wsrep::judged_page::bytes / sizeof(std::uint64_t)> page{};
};

class volume {
 public:
  folder now;                 ///< as the server sees it
  bool is_full = false;       ///< it refuses the provider's writes
  bool fails_a_sync = false;  ///< the next one of the redo log
  bool has_copy = false;      ///< the tables are files that a script has written, and nobody has synced

  std::set<transaction_id> binary_log;  ///< with `sync_binlog=1`: on the disk at once

  void sync() {
    on_disk_ = now;
    has_copy = false;
  }
  void sync_redo_log() {
    if (!has_copy) on_disk_.data = now.data;
  }
  void sync_file(const std::string& path) { on_disk_.files[path] = now.files[path]; }
  void remove(const std::string& path) {
    now.files.erase(path);
    on_disk_.files.erase(path);
  }

  /// After a regular stop. Galera would believe `seqno`, and then skip all that the tables seem to have.
  void check_for_galera(const std::string& name) const;

  /// The system writes what it likes before the power fails.
  void lose_power(base::random& chance) {
    if (chance.percent(30)) on_disk_.page = now.page;
    if (chance.percent(30)) on_disk_.data = now.data;
    if (chance.percent(50)) on_disk_.files = now.files;
    now = on_disk_;
    has_copy = false;
  }

 private:
  folder on_disk_;
};

}  // namespace hauberk::simulator::provider
