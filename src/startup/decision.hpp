// What comes of a start, and why. words.cpp alone puts a reason into words.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "hauberk/types.hpp"
#include "replica/recovery/advice.hpp"

namespace hauberk::startup {

enum class cause : std::uint8_t {
  // Of a refusal.
  peer_is_newer,          ///< `names` runs, with `view` and perhaps the data `at`
  not_last_to_leave,      ///< `names` were with it in `view` of the history `at`
  past_unknown,           ///< it has the data `at` of a durable group, and no file that knows that group
  former_member_ahead,    ///< `names` may have more than `at`
  application_behind,     ///< it has `at`, and had `due` when it left
  state_lost,             ///< the application has nothing, and the group had messages
  state_only_in_history,  ///< the same, and the history file has all of them
  restored_option_left,   ///< `pc.restored=yes` would discard all after `at` a second time
  restored_beside_group,  ///< to join would undo the restore
  history_unread,         ///< the history file cannot be opened
  history_lost,           ///< it has crashed as a keeper, and its history file is no longer that one
  // Of joining instead.
  peer_in_group,
  peer_has_history,  ///< `names`
  // Of a warning.
  restored_without_bootstrap,
  force_option_left,
  // Of waiting.
  no_member_found,        ///< at the addresses `names`
  data_of_unknown_group,  ///< no file here knows the history of `at`
  has_earlier_data,       ///< `names` has, or this node
  expected_missing,       ///< `names`, each with its reason
  first_expected_waits,   ///< `names`
  first_expected_absent,
};

struct reason {
  cause is;
  std::string names{};
  std::uint64_t view = 0;
  recovered_position at{};
  position_t due = 0;
  bool has_peer_data = false;  ///< else it is an arbitrator, or has lost them
  bool has_no_state = false;   ///< so force would not help: a service refuses that, too
};

struct decision {
  enum class step : std::uint8_t { join, go_on, begin_anew, refuse };
  step what = step::join;
  recovered_position from{};  ///< `go_on` continues this history, and `begin_anew` forks from it
  std::optional<reason> why{};
  bool is_forced = false;
  bool takes_own_file = false;  ///< the application first gets the rest of it: see `facts::on_file`
  std::optional<position_t> last_message{};  ///< only views lie between this and `from`
  bool awaits_expected_keepers = false;  ///< commits wait until a majority of `facts::expected` keeps them
};

/// Names for the words.
struct setting {
  replica::reader reader = replica::reader::program;
  std::string node, group, state_file, history_file;
  bool lists_peers = true;
};

/// One line: the cause, and what to do.
[[nodiscard]] std::string words_for(const reason& why, const setting& of);

}  // namespace hauberk::startup
