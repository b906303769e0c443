// A node whose program is a `hauberk::service`. Its commands are the ledger's transactions, and its state
// says which of them it has applied, and in which order.
#pragma once

#include <deque>
#include <map>
#include <memory>
#include <optional>

#include "hauberk/service.hpp"
#include "simulator/nodes/node.hpp"
#include "simulator/nodes/service/store.hpp"

namespace hauberk::simulator::nodes {

/// How the program of one run is written.
struct program {
  bool keeps_state_in_file = false;  ///< so it outlives the process, until `restore` replaces it
  bool freezes = false;
  std::uint64_t command_bytes_max = 0;
  std::chrono::milliseconds time_step{};
  bool syncs_beside_commands = false;
  /// Which one each position had. Null where an operator may use a position twice.
  std::shared_ptr<std::map<position_t, std::chrono::milliseconds>> times{};
};

class member final : public node, private disk_state_machine {
 public:
  member(cluster& its_cluster, bool is_only_arbitrator, const program& runs)
      : node(its_cluster, is_only_arbitrator), program_(runs) {}

  /// The program had these before it became a service.
  void bring(const tables& older) { state_ = first_state_ = older; }

  [[nodiscard]] tables& data() override { return state_; }
  void replace_data(const tables& by) override { state_ = by; }
  void run_client() override;
  void await_backlog() override;
  /// Starts a client that writes that file.
  void back_up(const std::string& file);
  [[nodiscard]] bool has_client() override { return is_up() && clients_ != 0; }

 private:
  void start_program(process& in, const start_order& how) override;
  bool takes_clients() override { return services_.back().has_value(); }
  void read(service& from);
  void write(service& to);
  void write_in_session(service& to);
  void open_store();
  void check_time();
  void write_state(const tables& state, std::ostream& to) const;

  std::string apply(std::string_view command) override;
  void snapshot(std::ostream& to) const override { write_state(state_, to); }
  void restore(std::istream& from) override;
  frozen_state freeze() override;
  [[nodiscard]] std::chrono::milliseconds group_time_step() const override { return program_.time_step; }
  [[nodiscard]] std::optional<std::uint64_t> hash_of_state() const override { return state_.content; }
  disk_state_machine* state_on_disk() noexcept override {
    return group.file_of_state != nullptr ? this : nullptr;
  }
  void commit(std::string_view record, bool replaces_all) override;
  void sync() override { store_.sync(); }
  [[nodiscard]] bool syncs_beside_commands() const override { return program_.syncs_beside_commands; }
  std::vector<std::string> records() override { return records_; }

  const program program_;
  store store_{disk};
  std::vector<std::string> records_;  // at its start
  /// A client that outlives this member's processes, and repeats its last command.
  struct {
    command_id id;
    transaction_id command = 0;
    std::optional<std::string> result;
    bool is_busy = false;
  } regular_;
  tables state_, first_state_;
  std::deque<std::optional<service>> services_;  // as its processes
  int clients_ = 0;
};

}  // namespace hauberk::simulator::nodes
