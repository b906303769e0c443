// The messages between replicas. `wire` turns these structs into frames and back; nothing here knows bytes.
// Every message travels with the seat of its sender (`envelope`).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "base/bytes.hpp"
#include "base/ids.hpp"
#include "replica/file_state.hpp"
#include "replica/view.hpp"

namespace hauberk::replica {

/// About what a frame costs beside its payloads.
inline constexpr std::uint64_t frame_overhead_bytes = 64;

/// Payloads of the sender's own broadcasts `first`, `first`+1, …; or, when `total` is not 0, one chunk of
/// broadcast `first`: payloads holds exactly one piece, which lies at `offset` of `total` bytes.
struct data {
  sequence_t first = 0;
  std::uint64_t total = 0;
  std::uint64_t offset = 0;
  std::vector<base::buffer> payloads;
  seat_id origin{};  ///< not nil: they are this seat's, and the sender is their forwarder

  /// Of the payloads.
  [[nodiscard]] std::uint64_t bytes() const {
    std::uint64_t sum = 0;
    for (const base::buffer& payload : payloads) sum += payload.size();
    return sum;
  }
  bool operator==(const data&) const = default;
};

/// Broadcasts `first` … `first`+`count`-1 of `sender`, ordered one after the other.
struct order_run {
  seat_id sender;
  sequence_t first = 0;
  std::uint32_t count = 0;

  bool operator==(const order_run&) const = default;
};
/// A view entry.
struct order_view {
  view_ptr what;

  bool operator==(const order_view& other) const { return *what == *other.what; }
};
/// The first entry of an epoch; names the seats by whose proven death its leader was elected.
struct order_noop {
  std::vector<seat_id> dead;

  bool operator==(const order_noop&) const = default;
};
using order_item = std::variant<order_run, order_view, order_noop>;

/// The leader of `epoch` says which entries stand at `first` … of its log, all made in `entry_epoch`; the
/// entry before them was made in `previous_epoch`. Implies that the leader holds them.
struct order {
  epoch_t epoch = 0;
  position_t first = 0;
  epoch_t previous_epoch = 0;
  epoch_t entry_epoch = 0;
  std::vector<order_item> items;
  std::vector<seat_id> holders{};  ///< of read leases, as this is sent
  bool is_spare = false;           ///< the receiver is: other keepers are expected to store these entries

  bool operator==(const order&) const = default;
};

/// I have every entry and payload of the log of `epoch`'s leader up to `upto`, and know that everything up
/// to `committed` is committed, and held by all weighted members up to `stable`.
struct held {
  epoch_t epoch = 0;
  position_t upto = 0;
  position_t committed = 0;
  position_t stable = 0;

  bool operator==(const held&) const = default;
};

/// How the sender of a beat wants to get the payloads of other segments (segments.md).
struct subscription {
  uuid forwarder;           ///< brings me your payloads, so do not send them; nil = send them
  std::vector<uuid> wants;  ///< pass the payloads of these processes on to me
  bool is_resting = false;  ///< choose another forwarder than me, if there is one

  bool operator==(const subscription&) const = default;
};

/// How far a member is behind in time.
struct member_delays {
  std::uint32_t lag_ms = 0;    ///< the age of the oldest commit that its application has not applied
  std::uint32_t stall_ms = 0;  ///< none of its broadcasts was committed for so long; 0 below two seconds
  bool is_lagging = false;     ///< by its gcs.max_lag
  bool takes_no_clients = false;
  std::uint32_t catch_up_ms = 0;  ///< how long its application would need for its backlog; 0 = not known

  bool operator==(const member_delays&) const = default;
};

/// Heartbeat, numbered and echoed: a link is up while my beats come back.
struct beat {
  std::uint64_t number = 0;  ///< of this beat, per sender and receiver
  std::uint64_t echo = 0;    ///< the newest beat number received from the receiver; 0 = do not count me
  epoch_t epoch = 0;
  uuid history;                   ///< nil while the sender is in no group
  std::uint64_t view_number = 0;  ///< of the newest view in the sender's log; 0 = none of that history
  std::vector<uuid> links;        ///< processes to which, and back, the sender's beats go over their own link
  std::uint64_t direct = 0;       ///< the newest beat number received over our own link, not by relay
  std::uint64_t backlog = 0;      ///< bytes committed and not yet taken by the sender's application
  bool is_behind = false;         ///< and that is more than it may be
  std::uint64_t asks_pledge = 0;  ///< of a leader: elect nobody else for a while; 0 = it does not ask
  std::uint64_t pledged = 0;      ///< to the receiver: the newest of these that the sender has granted
  bool is_disk_slow = false;      ///< of the sender: nothing that moves weight may rest on its word now
  subscription subscribes{};
  member_delays delays{};
  std::uint64_t takes_bytes = 0;  ///< the sender refuses larger payloads; 0 = it takes all
  std::uint32_t pledge_us = 0;    ///< how long `asks_pledge` shall last, if that is longer than usual
  std::uint64_t asks_echo = 0;    ///< the sender waits for the echo of its first beat from this number on

  bool operator==(const beat&) const = default;
};

/// First message on every new link, and again after every change of epoch: what I have of the receiver's
/// broadcasts, so that it goes on from there. By relay also the receipt for what came by relay.
struct resume {
  uuid history;
  epoch_t epoch = 0;
  seat_id of;                 ///< the receiver's seat that `have` speaks of; nil = none known
  sequence_t have = 0;        ///< every broadcast of `of` up to this one is here
  std::uint64_t partial = 0;  ///< and this many bytes of the next one
  position_t next = 0;  ///< to the leader of `epoch`: announce from here on again; 0 = nothing is missed
  bool asks_payloads = false;  ///< bring them from there on, over this link, whatever is on its way on it

  bool operator==(const resume&) const = default;
};

struct vote_request {
  epoch_t epoch = 0;       ///< the epoch to be led
  bool pre = false;        ///< only asking: changes nothing at the voter
  bool handover = false;   ///< the leader asked for it: stickiness is lifted
  epoch_t last_epoch = 0;  ///< of the candidate's last held entry
  position_t last_position = 0;

  bool operator==(const vote_request&) const = default;
};
struct vote {
  epoch_t epoch = 0;
  bool pre = false;
  bool granted = false;

  bool operator==(const vote&) const = default;
};

/// Entries from `first` on, up to the next boundary, were made in `epoch`.
struct boundary {
  epoch_t epoch = 0;
  position_t first = 0;

  bool operator==(const boundary&) const = default;
};

/// The new leader of `epoch` describes its log, so that followers can cut theirs to the common prefix.
struct epoch_start {
  uuid history;
  epoch_t epoch = 0;
  std::uint32_t seat_number = 0;     ///< of the receiver, as the leader knows it
  position_t window_start = 0;       ///< first position that the leader can still send
  position_t log_end = 0;            ///< last position of the leader's log
  std::vector<boundary> boundaries;  ///< rising; the first covers window_start - 1 (if > 0) or window_start
  bool is_durable = false;           ///< entries before the first view in the window have to be stored, too

  bool operator==(const epoch_start&) const = default;
};

/// Send me the payloads of the messages at `first` … `last`; I am in `epoch`.
struct fetch {
  epoch_t epoch = 0;
  position_t first = 0;
  position_t last = 0;
  std::uint64_t offset = 0;  ///< so many bytes of the one at `first` are here

  bool operator==(const fetch&) const = default;
};
/// Payloads of the consecutive *messages* found from position `first` on (views and no-ops in between are
/// passed over: they travel in `order`); or a chunk of the one at `first`, as in `data`. Valid in `epoch`.
/// Without payloads: my window begins at `first`, what you asked for has left it.
struct fetched {
  epoch_t epoch = 0;
  position_t first = 0;
  std::uint64_t total = 0;
  std::uint64_t offset = 0;
  std::vector<base::buffer> payloads;

  bool operator==(const fetched&) const = default;
};

/// I want to be a member.
struct join {
  seat_id seat;
  std::string name;
  std::string address;
  std::uint8_t weight = 1;
  recovered_position recovered;   ///< nil history: I have nothing
  std::vector<seat_id> succeeds;  ///< seats that this process's state file proves dead
  bool arbitrator = false;        ///< see `member`
  protocols speaks{};
  std::string card{};
  lineage line{};              ///< by my state file; empty: I bring only a history and a position
  bool needs_copy = false;     ///< see `identity`
  std::uint64_t promised = 0;  ///< see `file_state`
  joining_terms terms{};
  bool is_unproven = false;  ///< neither a state file nor a fresh copy shows of which line my state is
  bool operator==(const join&) const = default;
};
/// Why a `join` cannot be granted now, for a person. `final` ends the attempt.
struct join_refused {
  seat_id seat;
  std::uint32_t reason = 0;  ///< an `errc`
  bool final = false;
  std::string text;
  std::optional<position_t> shared{};  ///< set: the joiner has followed another line, the same up to here
  bool keeps_files = false;            ///< with `shared`: that may be so only of its application's state

  bool operator==(const join_refused&) const = default;
};
/// I wish to leave once my broadcasts up to `last` are ordered.
struct leave {
  sequence_t last = 0;

  bool operator==(const leave&) const = default;
};
/// A committed view removed your seat: broadcasts above `last` never happened.
struct removed {
  uuid history;
  removal what;
  bool known = true;  ///< false: too long ago, `what.last` means nothing
  position_t at =
      0;  ///< the view that says so stands here: what was ordered of it stands before; 0 = not told
  bool is_unstored = false;  ///< that view is not stored yet, so a founder may still find them in a tail

  bool operator==(const removed&) const = default;
};
/// The leader of `epoch` asks the receiver, which holds the whole log up to `log_end`, to stand at once.
struct handover {
  epoch_t epoch = 0;
  std::uint64_t view_number = 0;
  position_t log_end = 0;

  bool operator==(const handover&) const = default;
};

/// What a process that is in no live group knows, for the re-formation of its last one (PROTOCOL 7b, 8).
struct claim {
  std::uint64_t version = 0;  ///< grows with every change; the process and its name are the link's
  bool is_open = false;       ///< false: in a live group, or not taking part; the rest says nothing
  std::uint8_t weight = 0;
  record known;
  std::uint64_t number_max = 0;  ///< the highest number of any view it ever saw
  epoch_t epoch_max = 0;         ///< the highest epoch it ever saw
  recovered_position recovered;  ///< of its application; nil history: not known
  bool is_alive = false;         ///< it still has the memory of its seat: the next three count
  epoch_t held_epoch = 0;        ///< of its last held entry
  position_t held = 0;
  position_t committed = 0;
  bool needs_copy = false;  ///< see `identity`, for this and the next
  bool has_unplaced_state = false;
  file_state file{};        ///< with its newest mark only
  bool can_replay = false;  ///< that file has all that follows `recovered`, and the application can take it
  bool is_committing = false;  ///< its group has a quorum of members, and lacks one of keepers
  position_t left_with = 0;    ///< see `identity`
  /// Of a node without a state file: the last message in its history file, and the newest view there.
  std::optional<file_mark> last_filed{};

  bool operator==(const claim&) const = default;
};
/// One claim that a promise was made upon.
struct claim_id {
  uuid process;
  std::uint64_t version = 0;

  auto operator<=>(const claim_id&) const = default;
};
/// I hold still, and follow you into the history that you found upon exactly these claims.
struct promise {
  std::vector<claim_id> upon;  ///< sorted, at most limits::claims_max

  bool operator==(const promise&) const = default;
};

struct fence_request {
  std::uint64_t id = 0;

  bool operator==(const fence_request&) const = default;
};
/// Everything committed before the request was made lies at or below `position`.
struct fence_answer {
  std::uint64_t id = 0;
  epoch_t epoch = 0;
  position_t position = 0;

  bool operator==(const fence_answer&) const = default;
};

/// A member asks the leader of `epoch` for a read lease, or gives it back (leases.md).
struct lease_request {
  epoch_t epoch = 0;
  std::uint64_t stamp = 0;      ///< the sender's clock; it rises with each request
  std::uint32_t pledge_us = 0;  ///< how long pledges have to be for its line; 0 = it gives the lease back

  bool operator==(const lease_request&) const = default;
};
/// For `span_us`, nothing behind `floor` is released before the receiver has said that it holds it.
struct lease_grant {
  epoch_t epoch = 0;
  std::uint64_t stamp = 0;  ///< of the request
  position_t floor = 0;
  std::uint32_t span_us = 0;        ///< 0 = give it back
  std::uint32_t round_trip_us = 0;  ///< from the leader to a quorum

  bool operator==(const lease_grant&) const = default;
};

/// Give the member `seat` another weight; 0 makes it an observer.
struct weight_change {
  seat_id seat;
  std::uint8_t weight = 0;

  bool operator==(const weight_change&) const = default;
};
/// Remove `seat`, the member called `name`, now, and let nobody of that name in again until it is allowed.
struct eviction {
  seat_id seat;
  std::string name;
  std::string text;  ///< why, for people

  bool operator==(const eviction&) const = default;
};
/// Lift the ban on a name.
struct permission {
  std::string name;

  bool operator==(const permission&) const = default;
};
/// Put this policy in force when every member has proved that it can; a trial stops there. It was made from
/// number `base`: where that is not in force any more, what came between would be undone unseen.
struct policy_change {
  std::string text;
  std::uint64_t base = 0;
  bool is_trial = false;

  bool operator==(const policy_change&) const = default;
};
/// Hand over to the member `seat`. It needs no view: that member answers it, once it leads.
struct lead_change {
  seat_id seat;

  bool operator==(const lead_change&) const = default;
};
/// What any member may ask the leader to do.
using change = std::variant<weight_change, eviction, permission, policy_change, lead_change>;
/// Asked again until it is answered: to be asked twice makes no difference.
struct change_request {
  std::uint64_t id = 0;  ///< of the asking process
  change what;

  bool operator==(const change_request&) const = default;
};
/// A committed view says so (`reason` ok); or, in words, why no view ever will.
struct change_answer {
  std::uint64_t id = 0;
  std::uint32_t reason = 0;  ///< an `errc`
  std::string text;

  /// Part of the protocol: in `text` it follows the name of a member that cannot work with a proposed policy.
  /// Leaders of all versions tell that refusal from a passing one by nothing else.
  static constexpr const char* veto_mark = " cannot: ";

  bool operator==(const change_answer&) const = default;
};

/// The leader of `epoch` is about to remove the receiver, which shall claim to be primary no more.
struct evict_notice {
  epoch_t epoch = 0;

  bool operator==(const evict_notice&) const = default;
};
/// It does not any more, as long as `epoch` lasts.
struct evict_consent {
  epoch_t epoch = 0;

  bool operator==(const evict_consent&) const = default;
};

/// How far a member is with a policy that is prepared.
enum class proof : std::uint8_t {
  pending,  ///< its links are not all made with it yet
  proved,   ///< it has a working link made with it to every other member
  cannot,   ///< it never will
};
/// Said to the leader, again and again, until the outcome is committed.
struct policy_proof {
  std::uint64_t prepared_in = 0;  ///< number of the view that prepared it
  proof state = proof::pending;
  std::string text;  ///< what is in the way, for people

  bool operator==(const policy_proof&) const = default;
};

/// In a durable group: my history file counts as the keeper `id`, and has this history on disk up to `upto`.
/// I know that everything up to `stored` is on the disks of a quorum.
struct synced {
  uuid id;  ///< nil: it does not count
  position_t upto = 0;
  position_t stored = 0;
  position_t first_unsaved = 0;  ///< by my application; 0 from releases that do not say it

  bool operator==(const synced&) const = default;
};

using body = std::variant<data, order, held, beat, resume, vote_request, vote, epoch_start, fetch, fetched,
                          join, join_refused, leave, removed, handover, fence_request, fence_answer, claim,
                          promise, change_request, change_answer, evict_notice, evict_consent, policy_proof,
                          synced, lease_request, lease_grant>;

template <typename... Kinds>
[[nodiscard]] bool is_one_of(const body& what) {
  return (std::holds_alternative<Kinds>(what) || ...);
}

/// Where a message comes from and goes to that travels over a third member, because the direct link between
/// the two is broken (PROTOCOL 13). One hop only: the middle passes on what it got from the origin itself.
struct relay {
  uuid origin, target;

  [[nodiscard]] bool is_set() const { return !origin.is_nil(); }
  bool operator==(const relay&) const = default;
};

/// A message as it travels: `seat` is the seat number of its sender (the origin, if it is relayed) at the
/// time; 0 while it has none.
struct envelope {
  std::uint32_t seat = 0;
  body what{};
  relay by{};

  bool operator==(const envelope&) const = default;
};

}  // namespace hauberk::replica
