// What the core has the shell do, in this order. node/node.cpp carries them out.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <variant>

#include "hauberk/log.hpp"
#include "wsrep/core/ballot.hpp"
#include "wsrep/core/server_life.hpp"
#include "wsrep/folder/folder_state.hpp"
#include "wsrep/server/view_image.hpp"

namespace hauberk::wsrep {

using instant = std::chrono::steady_clock::time_point;

namespace effect {

// ---- at once ----

struct say {
  log_level level;
  std::string text;
};
/// For the log.
struct shift {
  local_state from, to;
};
/// `connect` returns.
struct answer_connect {
  abi::status with;
};
/// The tables have all up to here, and nothing behind it.
struct start_at {
  position_t at;
};
/// These positions have nothing for the server.
struct pass {
  position_t first, last;
};
/// This position and all behind it will not be applied.
struct lose {
  position_t at;
};
/// If it cannot be sent: `votes::note_unsent`.
struct send_ballot {
  position_t at;
  ballot own;
};
/// Of what grastate.dat says. The server fails if the disk refuses.
struct keep {
  std::function<bool(folder_state&)> change;
  bool is_queued = false;  ///< between two tasks of the appliers, and not at once
};

enum class order : std::uint8_t {
  stop_joining,
  leave_group,
  forget_group,      ///< nothing is sent any more, and nothing comes back
  force_half,        ///< the end: `views::end_forcing`
  tell_holders,      ///< while there are any, the group does not wait for this server
  tell_no_quorum,    ///< `sender::lose_quorum`
  end_parts,         ///< `sender::end_parts`
  resend_rollbacks,  ///< those on their way may have gone with the quorum
  read_on,           ///< however full the queue is: an applier waits for ballots
  read_as_usual,
  release_tasks,     ///< see `server_life::is_holding`
  discard_tasks,     ///< the same
  close_queue,       ///< appliers end when it is empty
  close_queue_now,   ///< all that is left for them is a last view
  tell_synced,       ///< on the thread of an applier
  say_inconsistent,  ///< by `server_life::fail`
  end_for_restart,
};

// ---- by an applier, alone, behind all that is queued ----

/// Shows the server where its tables are, which opens them. It and all behind it wait for `release_tasks`.
struct introduce {
  recovered_position at;
};
struct show {
  view_image image;
  position_t passes = 0;             ///< 0: it has no position of its own, or another view follows there
  position_t behind = 0;             ///< the last position before it
  std::optional<bool> has_quorum{};  ///< nothing for a view that is past or made up
  bool is_first = false;             ///< of a group that begins with this server
};
struct show_last {
  position_t at = 0;
  position_t last_message = 0;  ///< only changes of membership and the like came after it
  bool was_alone = false;
  bool is_failure = false;  ///< appliers tell the server so
};
/// After a last view, for a dump.
struct connect_again {
  uuid history;
};
/// Whether the server has caught up. The end: `catching_up::judge`.
struct look {
  position_t goal = 0;  ///< was the newest committed position at the time `since`; 0 = this is the first look
  instant since{};
};

using any = std::variant<say, shift, answer_connect, start_at, pass, lose, send_ballot, keep, order,
                         introduce, show, show_last, connect_again, look>;

}  // namespace effect
}  // namespace hauberk::wsrep
