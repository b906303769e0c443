// A node whose program is a `hauberk::service`. Its commands are the ledger's transactions, and its state
// says which of them it has applied, and in which order.
#pragma once

#include <deque>
#include <optional>

#include "hauberk/service.hpp"
#include "simulator/nodes/node.hpp"

namespace hauberk::simulator::nodes {

/// How the program of one run is written.
struct program {
  bool keeps_state_in_file = false;  ///< so it outlives the process, until `restore` replaces it
  bool freezes = false;
  std::uint64_t command_bytes_max = 0;
};

class member final : public node, private state_machine {
 public:
  member(cluster& its_cluster, bool is_only_arbitrator, const program& runs)
      : node(its_cluster, is_only_arbitrator), program_(runs) {}

  /// The program had these before it became a service.
  void bring(const tables& older) { state_ = first_state_ = older; }

  [[nodiscard]] tables& data() override { return state_; }
  void replace_data(const tables& by) override { state_ = by; }
  void run_client() override;
  void await_backlog() override;
  [[nodiscard]] bool has_client() override { return is_up() && clients_ != 0; }

 private:
  void start_program(process& in, const start_order& how) override;
  bool takes_clients() override { return services_.back().has_value(); }
  void read(service& from);
  void write(service& to);
  void write_state(const tables& state, std::ostream& to) const;

  std::string apply(std::string_view command) override;
  void snapshot(std::ostream& to) const override { write_state(state_, to); }
  void restore(std::istream& from) override { from >> state_.content; }
  frozen_state freeze() override;

  const program program_;
  tables state_, first_state_;
  std::deque<std::optional<service>> services_;  // as its processes
  int clients_ = 0;
};

}  // namespace hauberk::simulator::nodes
