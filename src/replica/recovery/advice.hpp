// What an operator can do about a group that does not begin. A program and a MariaDB server have other
// commands for each step, so every line that advises one takes its words from here.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "hauberk/types.hpp"

namespace hauberk::replica {

/// Whose log it is.
enum class reader : std::uint8_t { program, mariadb };

enum class advice : std::uint8_t {
  bootstrap_first,  ///< of a new group
  bootstrap_here,
  bootstrap_there,  ///< at the node that the line has named
  bootstrap_last,   ///< at the node that left last
  list_peers,
  start_here,  ///< without a bootstrap
  start_all,
  force_newest,  ///< stop it first, if it waits
  force_here,
  force_waiting,  ///< the same at a node that has to be stopped first
  restore_there,  ///< at the node that the line has named, whose data are a backup
  force_running,  ///< a member that has lost the quorum
  forget_here,    ///< it gets its state from the others then
  forget_policy,  ///< that the state files have
  forget_all,     ///< and begin a new group
};

/// A clause in the imperative.
[[nodiscard]] std::string words_for(advice step, reader of);
/// The same at the beginning of a sentence.
[[nodiscard]] std::string sentence_for(advice step, reader of);
/// What a refusal of the operator's bootstrap begins with.
[[nodiscard]] std::string bootstrap_is_refused(reader of);
/// That this node has no address to dial.
[[nodiscard]] std::string lacks_peers(reader of);
/// For a service in memory, which gives no copy while it waits.
[[nodiscard]] std::string needs_snapshot(std::string_view node, std::string_view donor);
/// For a node with `host::has_unplaced_state`.
[[nodiscard]] std::string needs_position(std::string_view node);
/// For a node with `identity::is_unverified` that would found the group.
[[nodiscard]] std::string needs_choice_of_data(reader of);
/// The sentence that ends the line of a node that waits for others.
[[nodiscard]] std::string last_resort(reader of);
/// The same for a node that cannot open its history file.
inline constexpr const char* how_to_read_file =
    ". An earlier line says why it cannot be opened. Remove that cause, or move the file away to give up the "
    "commits that only it has, and start this node again";
/// For a service without a state whose history file begins at the first position.
inline constexpr const char* how_to_replay =
    ". A service that began with an empty state loses nothing: this node's history file has all commands. "
    "Empty the program's own data here, create an empty file hauberk.snapshot.none in node.state_dir, and "
    "start all nodes again";
/// That the group lacks what follows `shared`, up to `last`. A `shared` of 0 may only mean that the group
/// does not know that history.
[[nodiscard]] std::string words_for_loss(position_t shared, const recovered_position& last);

}  // namespace hauberk::replica
