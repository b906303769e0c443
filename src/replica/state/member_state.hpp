// What one member knows about itself, its log and the others, as far as several parts need it. Parts read it
// as `const` (`my_`). Each piece has one owner, which alone gets a reference through which it can change.
#pragma once

#include <algorithm>
#include <cstdint>
#include <limits>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "replica/replica.hpp"
#include "replica/state/log.hpp"
#include "replica/state/peers.hpp"
#include "replica/state/progress.hpp"
#include "replica/state/role_state.hpp"
#include "replica/state/senders.hpp"

namespace hauberk::replica {

/// The views that matter now.
struct known_views {
  view_ptr newest, committed;  ///< of my log, and of these
  position_t newest_at = 0, committed_at = 0;
  time_point committed_since{};
  std::uint64_t shown = 0;  ///< number of the last committed view of members
  time_point shown_since{};
};

/// The log, and what follows from its entries.
struct log_state {
  explicit log_state(std::uint64_t window_bytes) : log(window_bytes) {}

  class log log;
  class progress progress;
  known_views views;
  std::vector<seat_id> epoch_dead;  ///< named by the first entry of the matched epoch
  position_t last_message = 0;      ///< that was applied since the log began; 0 = none
  position_t retired = 0;           ///< up to here entries are stable and delivered: they may be trimmed
  std::uint64_t retired_bytes = 0;  ///< of those still in the log
};

/// What committed views have said about this seat. It is replaced as a whole when the seat ends.
struct seat_state {
  enum class parting : std::uint8_t { none, left, evicted };

  bool is_admitted = false;        ///< one has it
  bool is_removed = false;         ///< one lacks it, and does not name it as parting: it stays only to vote
  parting parted = parting::none;  ///< one removed it with its consent
  bool is_let_go = false;          ///< enough others know that: they are in the next view

  [[nodiscard]] bool has_left() const { return parted != parting::none; }
};

/// What a seat holds, by its own words.
struct holding {
  epoch_t epoch = 0;
  position_t upto = 0;
  position_t committed = 0;
  position_t earlier = 0, marked = 0;  ///< as leader: what `upto` was, one to two quarters of a suspect
                                       ///< timeout ago, and less than one
  time_point marked_at{};
};

/// What is true of one history only. It is replaced as a whole with that.
struct history_state {
  uuid id;
  position_t founded_at = 0;    ///< the view by which this process founded it; 0 = it did not
  position_t stable_heard = 0;  ///< the newest position that all weighted members hold, as others say
  std::map<seat_id, holding> holdings{};
};

/// Whether this member is primary, and what its application knows of that.
struct primary_state {
  bool is_held = false;                   ///< by the echoes of a quorum
  bool is_backed = true;                  ///< by those of a quorum of keepers, if there are keepers …
  time_point backed_until = base::never;  ///< … for so long
  bool is_told = false;                   ///< the application has a view of this seat and this history
  view_ptr told_view;                     ///< the last one that it got
  position_t told_at = 0;
  /// It has asked to leave, or agreed to be evicted, and is primary no longer.
  struct consent_state {
    epoch_t epoch = 0;               ///< the newest in which it did; 0 = it did not
    bool is_without_quorum = false;  ///< it has no quorum either, and its application knows
  } consent;

  /// Towards the application.
  [[nodiscard]] bool is_primary() const { return is_held && is_backed; }
  [[nodiscard]] bool is_given_up() const { return consent.epoch != 0; }
};

/// The members with a read lease. A leader knows them, and a follower has them from its newest order.
struct holder_state {
  std::vector<seat_id> seats;
  position_t named_upto = 0;  ///< as leader: orders up to here may have named some
};

/// How far the state file is written.
struct disk_state {
  /// Up to here others may hear what is held, and what is committed.
  position_t held_upto = std::numeric_limits<position_t>::max(), commits_upto = held_upto;
  time_point busy_since{};  ///< it is at one write; nil = it is at none
  seat_id named;            ///< the newest seat of this process that it has
};

/// `role_state` is owned by `core`, and `log_state` by `log_writer`.
struct member_state : role_state, log_state {
  member_state(const struct settings& how, struct identity who)
      : log_state(how.window_bytes), settings(how), identity(std::move(who)), self{identity.process, 1} {}

  // Each with its owner.
  struct settings settings;         ///< `core`
  struct identity identity;         ///< `core`, which changes only its policy
  time_point now{};                 ///< `core`
  bool is_leaving = false;          ///< `core`: the application wants to
  seat_id self;                     ///< `seats`
  seat_state seat;                  ///< `seats`
  history_state history;            ///< `commits`
  primary_state primary;            ///< `primacy`
  holder_state holders;             ///< `grants`
  disk_state disk;                  ///< `recorder`
  file_state file = identity.file;  ///< `storing`
  std::vector<seat_id> dead;        ///< `deaths`: proven dead, by what I know
  peer_table peers;                 ///< see `peer`
  /// Their pools are a queue: `spread` and `fetching` put payloads in, and `log_writer` takes them out, and
  /// back.
  class senders senders;

  // ---- myself ----
  [[nodiscard]] bool in_history() const { return !history.id.is_nil(); }
  [[nodiscard]] uuid spoken_history() const { return is_joiner() ? uuid{} : history.id; }
  /// Until a group has accepted that state.
  [[nodiscard]] bool is_unverified() const { return identity.is_unverified && !primary.told_view; }
  [[nodiscard]] bool is_member() const { return is_in_newest(self); }
  [[nodiscard]] position_t committed() const { return progress.committed(); }
  /// What others can rely on if this process dies: held, and recorded. What is committed is in enough files
  /// of others. But a member without a file that names its seat would be missing when the group re-forms.
  [[nodiscard]] position_t vouched() const {
    return std::min(progress.held(),
                    disk.named == self ? std::max(disk.held_upto, committed()) : disk.held_upto);
  }

  // ---- views and quorums ----
  /// In the newest view of my log; a joiner that catches up may have none yet.
  [[nodiscard]] bool is_in_newest(const seat_id& whose) const;
  /// In the newest view of my log, or in the newest committed one.
  [[nodiscard]] bool is_in_current_views(const seat_id& whose) const;
  /// The member of that process in one of these two, the newest first; null if there is none.
  [[nodiscard]] const member* find_member(const uuid& process) const;
  /// `v` removes it by its own wish or by an eviction. It learns that from the log.
  [[nodiscard]] static bool is_parting(const view& v, const seat_id& whose);
  /// The newest view up to what is known to be committed, also when that was not acted on yet.
  [[nodiscard]] view_ptr committed_view() const;
  /// The same, but of all views in the log, held or not: the newest one, or the one before it.
  [[nodiscard]] view_ptr decided_view() const;
  /// The committed view waits for the files of a durable group.
  [[nodiscard]] bool is_view_unstored() const { return progress.released() < views.committed_at; }
  /// The held view that is not known to be committed; null when there is none.
  [[nodiscard]] view_ptr pending_view() const;
  /// `who` is a quorum of the committed view, and of the pending one if there is one.
  [[nodiscard]] bool wins(const std::vector<seat_id>& who, const std::vector<seat_id>& proven_dead) const;
  [[nodiscard]] bool is_linked_with_quorum(const member& m) const;
  /// An arbitrator that joins has not got the view that admits it, and that has left the window.
  [[nodiscard]] bool lacks_its_view(const member& m) const;
  /// The policy of that view has `pc.durable=yes`. Each run asks several times, so the last answer is kept.
  [[nodiscard]] bool wants_durability(const view_ptr& in) const {
    if (in != durability_.first) durability_ = {in, hauberk::replica::wants_durability(in->policy.text)};
    return durability_.second;
  }

  /// Nothing behind this may be counted as committed, or in a durable group as stored (LEASE 1).
  [[nodiscard]] position_t held_by_holders() const;

  // ---- the others ----
  [[nodiscard]] const peer* find_peer(const uuid& process) const { return peers.find(process); }
  /// Null also if its process is known by another seat.
  [[nodiscard]] const peer* find_seated(const seat_id& whose) const;
  [[nodiscard]] bool is_leader_in_reach() const;
  [[nodiscard]] const std::string& name_of(const seat_id& whose) const;
  [[nodiscard]] bool is_suspected(const seat_id& whose) const;
  [[nodiscard]] bool is_silent(const seat_id& whose, duration span) const;
  [[nodiscard]] bool is_silent(const peer& p, duration span) const;
  [[nodiscard]] bool is_quiet(const peer& p) const {
    return now - p.last_beat_at >= 2 * settings.keepalive_period;
  }
  [[nodiscard]] duration quiet_after() const { return settings.keepalive_period * 3 / 2; }  ///< under load
  [[nodiscard]] bool is_speaking(const peer& p) const { return now - p.last_frame_at < quiet_after(); }
  [[nodiscard]] bool is_proven_dead(const seat_id& whose) const;
  /// Members of the newest and the committed view that are not suspected.
  [[nodiscard]] std::vector<seat_id> live_seats() const;
  [[nodiscard]] bool is_led_by_live() const;
  /// When my echoes no longer let that seat believe that it is primary.
  [[nodiscard]] time_point removal_gate(const seat_id& whose) const;
  /// When a leader may propose a view without that seat.
  [[nodiscard]] time_point proposal_gate(const seat_id& whose) const;

  // ---- links ----
  [[nodiscard]] duration stale_after() const;
  [[nodiscard]] bool is_direct(const peer& p) const { return p.is_up && now - p.direct_at < stale_after(); }
  [[nodiscard]] bool is_reachable(const peer& p) const { return p.is_up || !p.via.is_nil(); }
  /// In another segment.
  [[nodiscard]] bool is_far(const peer& p) const { return p.segment && p.segment != settings.segment; }
  /// Of `chunk_bytes` or `run_bytes`. No beat overtakes a begun frame, and a line may be thin.
  [[nodiscard]] std::uint32_t frame_bytes_for(const peer& p, std::uint32_t usual) const {
    return is_far(p) ? std::min(usual, 64U << 10U) : usual;
  }
  [[nodiscard]] std::vector<uuid> relayable() const;

  // ---- the log and what others hold of it ----
  [[nodiscard]] const holding* find_holding(const seat_id& whose) const;
  [[nodiscard]] position_t surely_held(const holding& h) const;
  /// What a member says that it holds in that epoch; 0 if it has spoken of another one.
  [[nodiscard]] position_t held_in(epoch_t which, const seat_id& whose) const;
  [[nodiscard]] position_t held_here(const seat_id& whose) const { return held_in(epoch(), whose); }
  [[nodiscard]] std::uint64_t pinned_bytes() const { return log.bytes() - retired_bytes - large_pinned(); }
  [[nodiscard]] std::uint64_t large_pinned() const;
  [[nodiscard]] std::uint64_t pooled_bytes() const;

 private:
  mutable std::pair<view_ptr, bool> durability_;
};

}  // namespace hauberk::replica
