// The rules of a start that need no word from a peer: README.md has their table.
#pragma once

#include <optional>

#include "startup/decision.hpp"
#include "startup/facts.hpp"

namespace hauberk::startup {

/// Before the history file is used, and so before there are `facts`.
struct file_facts {
  intent wants = intent::join;
  bool is_durable = false;
  bool is_restored = false, was_restored = false;  ///< `pc.restored=yes`: now, and in the last run
  bool is_apart = false;  ///< the history file lies in another folder than the state file
  past before;
  recovered_position state;        ///< of the application; nil for a copy that has just come
  position_t end = 0;              ///< of the history file
  position_t last_delivered = 0;   ///< the last message of it that an application has had
  bool is_from_later_run = false;  ///< than the one whose end the state file has
};
enum class file_verdict : std::uint8_t {
  keep,
  set_aside,  ///< all after `state`, which is a backup
  refuse,     ///< see `cause::restored_option_left`
};
[[nodiscard]] file_verdict judge_history_file(const file_facts& of);
/// Whether the history file counts although no state file says which group it is of.
[[nodiscard]] bool trusts_file_alone(const file_facts& of);
/// Whether a history file that cannot be opened may have commits that count, and that the state lacks.
[[nodiscard]] bool may_have_more(const file_facts& of);

/// The position of the application, as far as this node can tell.
[[nodiscard]] recovered_position state_of(const facts& of);
/// The group has had messages, and an application that cannot do without a state has none.
[[nodiscard]] bool has_lost_state(const facts& of);
/// Why other nodes may have more than this one; nothing if none can.
[[nodiscard]] std::optional<reason> obstacle_to_bootstrap(const facts& of);
/// The same for a backup, before what the history file has beyond it is set aside.
[[nodiscard]] std::optional<reason> obstacle_to_restore(facts of);
/// It is not told to force, and begins as if it were.
[[nodiscard]] bool overrides_files(const facts& of);
/// No peer is in a group, or known to have more.
[[nodiscard]] decision found_group(const facts& of);
/// It is told to bootstrap, and a peer is in a group with that history.
[[nodiscard]] decision join_instead(const facts& of, const uuid& history);

}  // namespace hauberk::startup
