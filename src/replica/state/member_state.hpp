// What one member knows about itself, its log and the others. All parts of a replica share it (`my_`). What
// only one part needs is in that part.
#pragma once

#include <algorithm>
#include <cstdint>
#include <limits>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "replica/replica.hpp"
#include "replica/state/known.hpp"
#include "replica/state/log.hpp"
#include "replica/state/own.hpp"
#include "replica/state/senders.hpp"

namespace hauberk::replica {

struct member_state {
  member_state(const struct settings& how, struct identity who)
      : settings(how), identity(std::move(who)), self{identity.process, 1}, log(how.window_bytes) {}

  // ---- for the life of the process ----
  struct settings settings;
  struct identity identity;
  time_point now{};
  enum role role = role::idle;
  bool is_leaving = false;  ///< the application wants to
  std::map<uuid, peer> peers;
  /// Up to here the state file is written, so that others may hear what is held, and what is committed.
  position_t recorded = std::numeric_limits<position_t>::max(), recorded_commits = recorded;
  time_point recording_since{};  ///< the disk is at one write; nil = it is at none

  // ---- for one stay in the group ----
  seat_id self;
  seat_state seat;

  // ---- for one history ----
  uuid history;
  position_t founded_at = 0;  ///< the view by which this process founded it; 0 = it did not
  class log log;
  class senders senders;
  struct progress progress;
  known_views views;
  std::map<seat_id, holding> holdings;
  position_t heard_committed = 0;  ///< the newest position that a peer says is committed
  std::vector<seat_id> dead;       ///< proven dead, by what I know

  // ---- for one epoch ----
  epoch_t epoch = 0;                      ///< joined or voted in; nothing below it is accepted any more
  epoch_t matched = 0;                    ///< the epoch whose leader my log was matched with; at most `epoch`
  uuid leader;                            ///< of `epoch`, nil when not known
  std::vector<seat_id> epoch_dead;        ///< named by the first entry of `matched`
  std::map<seat_id, sequence_t> leavers;  ///< members that want to leave, each after this broadcast
  std::optional<leadership> lead;         ///< while this member leads

  // ---- between two changes ----
  bool is_primary = false;    ///< by the echoes of a quorum
  bool told_primary = false;  ///< what the application was told last
  bool is_frozen = false;     ///< promised to follow a founder: nothing moves until the group is re-formed
  bool is_relayed = false;    ///< the message being handled came over a third member
  bool is_route_due = false;  ///< links have changed, here or elsewhere

  // ---- myself ----
  [[nodiscard]] bool is_gone() const { return role == role::gone; }
  [[nodiscard]] bool in_history() const { return !history.is_nil(); }
  [[nodiscard]] uuid spoken_history() const { return role == role::joiner ? uuid{} : history; }
  [[nodiscard]] bool is_member() const { return is_in_newest(self); }
  [[nodiscard]] position_t committed() const { return std::min(progress.commit_known, progress.held); }
  /// What others can rely on if this process dies: held, and recorded. What is committed is in enough files
  /// of others. But a member without a file that names its seat would be missing when the group re-forms.
  [[nodiscard]] position_t vouched() const {
    return std::min(progress.held, seat.is_recorded ? std::max(recorded, committed()) : recorded);
  }

  // ---- views and quorums ----
  /// In the newest view of my log; a joiner that catches up may have none yet.
  [[nodiscard]] bool is_in_newest(const seat_id& whose) const;
  /// In the newest view of my log, or in the newest committed one.
  [[nodiscard]] bool is_in_current_views(const seat_id& whose) const;
  /// `v` removes it by its own wish or by an eviction. It learns that from the log.
  [[nodiscard]] static bool is_parting(const view& v, const seat_id& whose);
  /// The newest view up to what is known to be committed, also when that was not acted on yet.
  [[nodiscard]] view_ptr committed_view() const;
  /// The held view that is not known to be committed; null when there is none.
  [[nodiscard]] view_ptr pending_view() const;
  /// `who` is a quorum of the committed view, and of the pending one if there is one.
  [[nodiscard]] bool wins(const std::vector<seat_id>& who, const std::vector<seat_id>& proven_dead) const;
  [[nodiscard]] bool is_linked_with_quorum(const member& m) const;

  // ---- the others ----
  [[nodiscard]] peer* find_peer(const uuid& process);
  [[nodiscard]] const std::string& name_of(const seat_id& whose) const;
  [[nodiscard]] bool is_suspected(const seat_id& whose) const;
  [[nodiscard]] bool is_silent(const seat_id& whose, duration span) const;
  [[nodiscard]] bool is_silent(const peer& p, duration span) const;
  [[nodiscard]] bool is_quiet(const peer& p) const {
    return now - p.last_beat_at >= 2 * settings.keepalive_period;
  }
  [[nodiscard]] duration quiet_after() const { return settings.keepalive_period * 3 / 2; }  ///< under load
  [[nodiscard]] bool is_proven_dead(const seat_id& whose) const;
  /// Members of the newest and the committed view that are not suspected.
  [[nodiscard]] std::vector<seat_id> live_seats() const;
  [[nodiscard]] bool is_led_by_live() const;
  /// When my echoes no longer let that seat believe that it is primary.
  [[nodiscard]] time_point removal_gate(const seat_id& whose) const;

  // ---- links ----
  [[nodiscard]] duration stale_after() const;
  [[nodiscard]] bool is_direct(const peer& p) const { return p.is_up && now - p.direct_at < stale_after(); }
  [[nodiscard]] bool is_reachable(const peer& p) const { return p.is_up || !p.via.is_nil(); }
  [[nodiscard]] std::vector<uuid> relayable() const;
  [[nodiscard]] bool takes_data(const peer& p) const;
  /// For my own bulk. What serves others has a share of its own, so neither can starve the other.
  [[nodiscard]] bool has_credit(const peer& p) const;
  [[nodiscard]] bool may_lend(const peer& p) const;

  // ---- the log and what others hold of it ----
  [[nodiscard]] position_t surely_held(const holding& h) const;
  [[nodiscard]] position_t held_here(const seat_id& whose) const;
  [[nodiscard]] std::uint64_t pinned_bytes() const {
    return log.bytes() - progress.retired_bytes - large_pinned();
  }
  [[nodiscard]] std::uint64_t large_pinned() const;
  [[nodiscard]] std::uint64_t pooled_bytes() const;
  /// Forgets senders from which nothing can come any more.
  void forget_senders();
};

}  // namespace hauberk::replica
