// Gives `startup::machine` what the mesh hears, and carries out its decision. For the strand only.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "engine/strand.hpp"
#include "startup/machine.hpp"

namespace hauberk::engine {

class founding : engine_part {
 public:
  using engine_part::engine_part;

  /// `deliver_file` gives the application all up to `facts::on_file`, and returns how far it came.
  void begin(startup::facts of, std::function<position_t()> deliver_file);
  /// This node leaves, perhaps before it has begun.
  void stop();
  void handle_time();
  [[nodiscard]] base::time_point next_deadline() const;

  /// Why this node is in no group yet, as it was logged last; empty if that is not known.
  [[nodiscard]] std::string trouble() const;
  [[nodiscard]] std::string words_for(const startup::reason& why) const;

  // What the addresses answer.

  void note_dial(std::uint64_t dial, const std::string& address);
  /// See `startup::machine::handle_dial_end`.
  void note_dial_end(std::uint64_t dial, bool is_certain);
  /// A refusal was for the policy, and came from a member of a group with a quorum.
  void note_unlinked_group();
  /// This node has refused a peer that it does not know.
  void note_unadmitted(const std::string& refusal);
  void note_link(const uuid& process, const std::string& name);
  void hear(const uuid& process, const replica::envelope& said);

 private:
  void carry_out(const startup::decision& what);
  [[nodiscard]] startup::linked_peers links() const;

  std::optional<startup::machine> machine_;  // until this node has a view
  std::optional<recovered_position> on_file_;
  bool is_keeper_ = false;  // by its history file
  std::function<position_t()> deliver_file_;
  std::string trouble_;
  base::time_point tells_at_ = base::never;  // why it waits
  base::time_point refused_until_{}, unadmitted_until_{};
  std::string unadmitted_;
};

}  // namespace hauberk::engine
