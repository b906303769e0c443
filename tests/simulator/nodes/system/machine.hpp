// A simulated computer: its disk, its address, and the one process that runs there.
#pragma once

#include <cstddef>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "simulator/nodes/system/network.hpp"
#include "simulator/nodes/system/process.hpp"
#include "simulator/nodes/system/volume.hpp"

namespace hauberk::net {
class handler;
}

namespace hauberk::simulator::nodes {

class machine {
 public:
  machine(world& its_time, network& its_wires, std::size_t its_index);
  machine(const machine&) = delete;
  machine& operator=(const machine&) = delete;
  virtual ~machine() = default;

  world& time;
  network& wires;
  const std::size_t index;
  std::string address;
  volume disk;
  duration sync_max{};
  std::chrono::seconds clock_error{};  ///< of its calendar clock

  // What the kernel keeps for its process.
  std::map<int, std::shared_ptr<cached_file>> open_files;  ///< null for a folder
  std::vector<socket*> sockets;
  std::function<void(socket&)> accept;  ///< empty: nobody listens
  net::handler* engine = nullptr;       ///< that owns the port: see engine_probe.hpp

  process& start_process(const scheduling& how);
  void kill();
  /// Also after its process has ended. The power is back with the next one.
  virtual void cut_power();
  void pause();
  void resume();
  virtual void sync_folder() { disk.sync_names(); }
  virtual void sync_volume() { disk.sync_all(); }

  [[nodiscard]] bool is_up() const { return !processes_.empty() && processes_.back().is_alive(); }
  [[nodiscard]] bool is_paused() const { return is_paused_; }
  [[nodiscard]] bool has_power() const { return has_power_; }

 protected:
  [[nodiscard]] process& running_process() { return processes_.back(); }
  [[nodiscard]] base::random& chance() { return chance_; }

 private:
  base::random chance_;
  std::deque<process> processes_;  // those that have ended stay: events of the world still name them
  bool is_paused_ = false, has_power_ = true;
};

}  // namespace hauberk::simulator::nodes
