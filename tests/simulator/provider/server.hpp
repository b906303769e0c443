// A machine with a database server: its folder, and the process that runs there. server.cpp defines
// wsrep/os/process.hpp with it.
#pragma once

#include <deque>

#include "simulator/provider/machine/membership.hpp"
#include "simulator/provider/machine/process.hpp"
#include "simulator/provider/machine/volume.hpp"
#include "simulator/provider/mariadb/mariadb.hpp"
#include "simulator/provider/site.hpp"

namespace hauberk::simulator::provider {

struct backup {
  folder files;
  replica::record state_file;
};

class server {
 public:
  server(site& its_site, machine_index its_index, bool is_only_arbitrator);

  site& around;
  machine& home;
  const machine_index index;
  const bool is_arbitrator;
  volume disk;
  membership* member = nullptr;  ///< of its process, while that has a replica
  copy_line* taking = nullptr;   ///< the newest copy that its process has asked for
  position_t saved = 0;          ///< a durable group's history file may have dropped all up to here

  void start(bool founds);
  void kill() { end(false); }
  /// Also of a server that has stopped.
  void cut_power();
  void pause();
  void resume();
  /// From its process. A service manager starts it again, unless it has ended with an error.
  [[noreturn]] void exit(bool is_error);

  /// It is down, and gets another folder.
  void restore(const backup& from);
  /// A snapshot of its volume.
  [[nodiscard]] backup back_up() const { return {disk.now, home.file()}; }

  [[nodiscard]] bool is_up() const;
  [[nodiscard]] bool is_paused() const { return is_paused_; }
  [[nodiscard]] bool reaches(const server& other) const;
  /// Null unless it is up, and no arbitrator.
  [[nodiscard]] mariadb* database() { return is_up() && !is_arbitrator ? &databases_.back() : nullptr; }
  [[nodiscard]] const process& running_process() const { return processes_.back(); }
  void reach(moment what) const { around.reach(what, index); }

 private:
  void end(bool is_silent);

  base::random chance_;
  std::deque<process> processes_;  // those that have ended stay: events of the world still name them
  std::deque<mariadb> databases_;
  bool is_paused_ = false;
};

/// Whose thread runs now.
[[nodiscard]] inline server& this_server() { return process::current().home; }

}  // namespace hauberk::simulator::provider
