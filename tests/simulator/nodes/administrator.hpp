// The operator as a fault. It stops nodes, meddles with their files, names and options, and starts them
// again. When they wait or end, it does what their logs advise (advice.cpp). tests/README.md says what may be
// lost.
#pragma once

#include <map>
#include <string_view>
#include <vector>

#include "simulator/nodes/node.hpp"

namespace hauberk::simulator::nodes {

class administrator {
 public:
  administrator(cluster& of, base::random& chance) : group_(of), chance_(chance) {}

  /// A first start, and some rounds of stopping and starting.
  void work();

 private:
  struct backup {
    volume::image files;
    tables data;
    std::size_t keepers = 0;  ///< nodes that had not been stopped before
  };
  /// What it has done to one node in this round.
  struct meddling {
    bool has_lost_files = false;  ///< or has damaged or older ones
    bool is_rolled_back = false;
    bool has_lost_past = false;  ///< a file that tells whether it may bootstrap
  };
  /// Of the nodes' logs.
  struct advice {
    std::string_view words;
    void (administrator::*follow)(node& at);
  };

  // administrator.cpp
  void start_first();
  void take_over_from_galera();
  void expect_members();
  void play_round();
  void take_service_back();
  void bootstrap_without_positions();
  void choose_beside_newer_server();
  void level();
  void write_for(duration span);
  void back_up_all();
  void back_up(node& one, std::size_t keepers) {
    backups_[one.index] = {one.disk.back_up(), one.data(), keepers};
  }
  void stop(const std::vector<node*>& some);
  void stop_under_load(const std::vector<node*>& some);
  void stop_in_order(node& one);
  void meddle(node& one);
  void meddle_with(node& one, const std::string& file);
  void move(const std::vector<node*>& some);
  [[nodiscard]] start_order draw_start(node& one);
  [[nodiscard]] bool may_lose(bool was_level) const;
  void judge(bool is_loss_excused, bool was_level);
  [[nodiscard]] std::vector<node*> shuffled();
  [[nodiscard]] bool is_sound(const node& one) const;
  void start(node& one, start_order how = {});

  // advice.cpp
  /// Until all serve the same.
  void bring_up();
  [[nodiscard]] bool await_level(duration patience);
  [[nodiscard]] bool follow_advice();
  [[nodiscard]] node& newest();
  void start_as_usual(node& at);
  void bootstrap_here(node& at);
  void bootstrap_first(node& at);
  void force_newest(node& at);
  void stop_wrong_line(node& at);
  void keep_newer_group(node& at);
  /// No node has a state any more.
  void give_up_if_told(node& best);
  void replay_all_commands(node& at);
  void give_up_other_side(node& at);
  void wipe(node& at);

  cluster& group_;
  base::random& chance_;
  std::map<std::size_t, backup> backups_;  // by index, as the next one; of a running or a stopped node
  std::map<std::size_t, meddling> done_;
  bool expects_ = false;             // pc.bootstrap_expect
  bool keeps_bootstrap_ = false;     // in the options of the first node
  bool omits_recovery_ = false;      // the units of all
  bool has_forced_blindly_ = false;  // in this round
  unsigned moves_ = 0;
};

}  // namespace hauberk::simulator::nodes
