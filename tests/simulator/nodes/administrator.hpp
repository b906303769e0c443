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
    bool has_wrong_data = false;    ///< and only those: its other files are the right ones
    bool has_lost_past = false;     ///< a file that tells whether it may bootstrap
    bool has_lost_history = false;  ///< its history file is not what it was
  };
  /// Of the nodes' logs.
  struct advice {
    std::string_view words;
    void (administrator::*follow)(node& at);
  };

  /// Whether nodes may have to be forced.
  enum class force : std::uint8_t { allowed, needless };

  static constexpr duration stop_max = 40s;
  /// Shorter than `pc.wait_prim_timeout`, which would end a node that ignores TERM.
  static constexpr duration waiter_stop_max = 15s;
  [[nodiscard]] const char* snapshot_file() const { return group_.state_of_service(); }
  [[nodiscard]] const char* state_file() const {
    return group_.is_mariadb ? "hauberk.gvwstate.dat" : "hauberk.state";
  }

  // administrator.cpp
  void start_first();
  void take_over_from_galera();
  [[nodiscard]] backup abandon_take_over(node& one, const tables& left);
  void restore_abandoned(node& one, const backup& attempt);
  void try_galera();
  void expect_members();
  void play_round();
  void level();
  void write_for(duration span) { write_at(group_.nodes, span); }
  void write_at(const std::vector<node*>& some, duration span);
  void back_up_all();
  void back_up(node& one, std::size_t keepers) {
    backups_[one.index] = {one.disk.back_up(), one.data(), keepers};
  }
  void stop(const std::vector<node*>& some);
  void stop_under_load(const std::vector<node*>& some);
  void stop_in_order(node& one);
  [[nodiscard]] start_order draw_start(node& one);
  [[nodiscard]] bool may_lose(bool was_level) const;
  [[nodiscard]] force need_of_force() const;
  void judge(bool is_loss_excused, bool was_level);
  [[nodiscard]] std::vector<node*> shuffled();
  [[nodiscard]] bool is_sound(const node& one) const;
  void start(node& one, start_order how = {});
  void start_from_backup(node& one, const start_order& how);

  // meddling.cpp
  void meddle(node& one);
  void meddle_with(node& one, const std::string& file);
  void type_position(node& one);
  void clone_to(node& one);
  void edit_options(node& one);
  void start_in_vain(node& one);
  void move(const std::vector<node*>& all);
  void rename(const std::vector<node*>& some);

  // episodes.cpp
  void repeat_first_start();
  void found_without_snapshot();
  void start_with_older_history_files();
  void leave_history_files_behind();
  void start_with_older_state_files();
  void start_without_history_files();
  void start_with_halves();
  void stop_while_it_opens();
  void take_service_back();
  void force_after_crash();
  void force_with_file_of_arbitrator(bool removes_position = false);
  void ask_for_copy_without_peers();
  void bootstrap_without_positions();
  void recover_with_wrong_owner();
  void recover_without_room();
  void crash_and_lose_tables();
  void rename_state_files_in_options();
  void return_without_position();
  void seed_from_running_node();
  void choose_beside_newer_server();
  void force_with_half_copy();
  void rewrite_position_after_crash();

  // positions.cpp
  void hide_half_copy();
  void hide_change(node& crashed, const std::string& older);
  void hide_half_change();
  void hide_open_change();
  void bootstrap_older_server_without_position();
  void wipe_after_crash();

  // elections.cpp
  void lose_power_around_election();

  // last_node.cpp
  void stop_all_and_bootstrap();
  void bootstrap_without_state_file();
  void bootstrap_with_mislaid_snapshot();
  void bootstrap_alone(node& one);
  void crash_behind_others(node& last, const std::vector<node*>& others);
  void bootstrap_with_older_data(node& last, const backup& older);
  void bootstrap_older_tables_beside_others();
  void bootstrap_after_failed_start();
  void repair_in_stopped_group();
  void restore_while_it_waits();
  void start_with_older_data(node& last, const backup& older);
  void start_without_last_snapshot(node& last);
  void crash_and_lose_history_file(node& last);
  void crash_with_damaged_file(node& last, const std::vector<node*>& others);
  void crash_after_restore(node& restored);
  void restore_last_beside_others(node& last, const backup& older);
  void force_at_older_node(node& older);

  // rollbacks.cpp
  void roll_back_volume();
  void roll_back_beside_stale_node();
  void roll_back_beside_arbitrator();
  void roll_backup_forward(bool is_interrupted = false);
  void interrupt_restore(node& at);
  void give_restore_up();
  void restore_tables_without_recovery();
  void restart_without_state_file();
  void restore_tables_from_within_change();
  void restart_under_open_streams();
  void boot_old_machine(bool loses_tables = false);
  void bootstrap_with_restore_option_left();
  void begin_from_snapshot(node& last, const backup& snapshot, node* overlooked);

  // splits.cpp
  /// The option that the last refusal of this node names; empty if there is none.
  [[nodiscard]] static std::string option_to_accept(const node& one);
  void replace_first_node();
  void bootstrap_with_other_policy();
  void force_with_other_policy();
  void bootstrap_empty_node();
  void start_overruled_node_first();
  void leave_wrong_force_behind();
  void take_needed_force_back();
  void force_under_open_streams();
  void bootstrap_unasked_before_change();
  void leave_force_option_in();
  void force_twice(node& forced);
  void leave_empty_address_in();
  void restart_during_split(node& founder, const std::vector<node*>& others);
  void give_up_for(node& founder, const std::vector<node*>& others);

  // advice.cpp
  /// Until all serve the same.
  void bring_up(force may_need = force::allowed);
  [[nodiscard]] bool await_level(duration patience);
  [[nodiscard]] bool follow_advice(force may_need, bool has_started_all = false);
  [[nodiscard]] node& newest();
  void start_as_usual(node& at);
  void remove_cause(node& at);
  void restart_all(node& at);
  void name_all_keys(node& at);
  void give_names_back(node& at);
  void lend_snapshot(node& at);
  void bootstrap_here(node& at);
  void begin_without_them(node& at);
  void bootstrap_first(node& at);
  void force_newest(node& at);
  [[nodiscard]] std::vector<node*> wrong_line(const node& at);
  void stop_wrong_line(node& at);
  void keep_newer_group(node& at);
  void accept_running_group(node& at);
  /// No node has a state any more.
  void give_up_if_told(node& best);
  void replay_all_commands(node& at);
  void give_up_other_side(node& at);
  void wipe(node& at);

  cluster& group_;
  base::random& chance_;
  std::map<std::size_t, backup> backups_;  // by index, as the next one; of a running or a stopped node
  std::map<std::size_t, meddling> done_;
  std::map<std::size_t, std::string> old_names_;  // before it last renamed any
  bool expects_ = false;                          // pc.bootstrap_expect
  bool keeps_bootstrap_ = false;                  // in the options of the first node
  bool omits_recovery_ = false;                   // the units of all
  bool has_forced_blindly_ = false;               // in this round
  bool has_crashed_ = false;                      // likewise
  unsigned moves_ = 0;
};

}  // namespace hauberk::simulator::nodes
