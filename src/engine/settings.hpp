// The settings of one engine: those of every module below it, and who this node is.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <stop_token>
#include <string>
#include <string_view>
#include <vector>

#include "base/log.hpp"
#include "engine/policy/policy.hpp"
#include "hauberk/verdict.hpp"
#include "mesh/mesh.hpp"
#include "net/transport.hpp"
#include "replica/replica.hpp"
#include "startup/facts.hpp"

namespace hauberk::engine {

/// How somebody comes to have a link with this node.
struct entry_rules {
  net::door_rules door;
  base::duration handshake_timeout = std::chrono::seconds(5);
};

/// See `history_reader` and `history_replay`. The first record may begin before `first`.
using record_reader =
    std::function<result<void>(position_t first, const std::function<void(const replica::past&)>& take)>;
using replay_hook = std::function<bool(const record_reader& read)>;

inline constexpr std::string_view default_state_file = "hauberk.state";

/// Of the history file and the spool.
struct encryption_options {
  bool is_on = false;  ///< then there is a key file
  std::string key_file, old_key_file;
};

/// The settings that options set directly. `config::values` has this base, too, and hands it over as a whole.
struct node_options {
  std::string group;
  std::string name;
  std::string address;  ///< host:port that others dial; empty host = "as you see me"; port 0 = the bound one
  std::uint8_t weight = 1;  ///< 0 = observer
  bool arbitrator = false;
  startup::intent intent = startup::intent::join;
  bool has_force_option = false;              ///< also if a later line has taken it back for this run
  std::vector<std::string> expected_members;  ///< of a new group, which the first one begins
  bool is_restored = false;  ///< with a bootstrap: the history file may have more than the state should
  bool overrules = true;     ///< likewise: see `identity::overrules`
  uuid accepted_history;     ///< see `replica::record::terms`
  std::string state_dir;     ///< empty = memory only
  std::string state_file{default_state_file};  ///< in that folder
  std::uint64_t history_bytes = 0;             ///< of the history file
  std::optional<std::uint64_t> spool_bytes;    ///< beside it; nothing = what its volume can spare
  encryption_options encryption;
  std::size_t losses_max = 0;         ///< of one name within an hour, then it is evicted; 0 = any number
  bool ignores_split_brain = false;   ///< the provider acts on it
  bool follows_durability = false;    ///< the options do not set `pc.durable`, so the group's setting applies
  bool has_default_listener = false;  ///< they do not set `gmcast.listen_addr`
  bool is_isolated = false;           ///< has no links, until somebody ends that
  bool watches_files = false;         ///< reload when a certificate file changes, once there is encryption
  bool is_open = false;               ///< gmcast.open: see `roster`

  replica::settings replication;  ///< `policy` is filled by the engine
  mesh::settings meshing;         ///< `self` is drawn by the engine
  net::settings sockets;          ///< `door` is that of `settings::entry`

  [[nodiscard]] bool bootstraps() const { return intent != startup::intent::join; }
};

struct settings : node_options {
  std::string card;  ///< what the application says of itself; at most limits::card_bytes_max
  replica::reader reader = replica::reader::program;
  std::optional<recovered_position> recovered;
  /// Set if that state was just copied: the view that came with it, or null if none did.
  std::optional<replica::view_ptr> copied_in;
  /// A copy would replace a state that outlives this process, without anybody being asked.
  [[nodiscard]] bool guards_state() const { return takes_copies && !state_dir.empty(); }
  std::optional<position_t> last_message;  ///< see `host::last_message`
  bool takes_copies = false;               ///< by `host::take_state`
  bool needs_copy = false;                 ///< with nothing recovered it joins by a copy of the state alone
  bool has_unplaced_state = false;         ///< see `host::has_unplaced_state`
  bool pages_payloads_out = false;         ///< see `page_out`; then a broadcast may wait for the disk
  bool lets_last_member_go_on = false;     ///< see `identity`
  state_verdict verdict = state_verdict::unchecked;  ///< of the state at the start
  /// The program compares its state with records of its own, as a database does.
  [[nodiscard]] bool checks_state() const { return verdict != state_verdict::unchecked; }
  /// A copy that was just taken is as good as a verified state.
  [[nodiscard]] bool is_verified() const {
    return verdict == state_verdict::verified || (checks_state() && copied_in);
  }
  std::function<std::uint64_t()> generation;  ///< see `host::generation`; may be empty, or return 0
  std::function<std::string()> activity;      ///< see `host::activity`
  std::string history_file;                   ///< empty = history is kept in memory alone
  std::string data_folder;                    ///< of a database; empty = none is known
  bool is_guest = false;                      ///< has links, for streams, and no application
  /// A guest that joins, as `arbitrator`, so that its history file counts meanwhile (DURABLE 13).
  bool stands_in = false;
  std::optional<recovered_position> guest_has;  ///< the state that a guest has, and wants a newer one for
  replay_hook replay{};                         ///< may be empty; called only while the engine starts

  common_settings common;  ///< as configured
  entry_rules entry;
  bool follows_timing =
      false;  ///< joins with the group's timeouts, whatever its own are: see timing_proposal
  bool waits_for_donors = false;  ///< as long as they say that they are busy
  /// Of this node's broadcasts, if it takes larger ones from others (`replication.payload_bytes_max`).
  std::optional<std::uint64_t> broadcast_bytes_max;

  /// Of the events taken from the log and not yet by the application. Beyond either bound the log waits; the
  /// engine itself never does.
  static constexpr std::size_t delivery_entries_max = 8192;
  std::size_t delivery_bytes_max = 16U << 20U;

  base::logger log;
  std::stop_token stop;  ///< of the host: then nobody waits any more
  /// Sets an option of `common` by its name; may be empty. Errors: bad_option.
  std::function<result<void>(common_settings&, const std::string& key, const std::string& value)>
      set_common{};
  /// See `link::settings::admit`; may be empty.
  std::function<std::string(const mesh::hello&, const std::string&, const tls::certificate*, bool)> admit{};
};

}  // namespace hauberk::engine
