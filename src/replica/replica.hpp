// One member's copy of the group's log: ordering, commit, views and elections, without I/O, clock or
// thread. Inputs are `handle_*` and the commands; outputs are effects, drained with `next_effect`, events
// for the application, pulled with `next_event`, and one deadline. The same inputs give the same outputs,
// bit for bit: that is what the simulator relies on. README.md in this folder tells the protocol in prose.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "base/bytes.hpp"
#include "base/ids.hpp"
#include "base/log.hpp"
#include "base/time.hpp"
#include "hauberk/result.hpp"
#include "replica/identity.hpp"
#include "replica/messages.hpp"
#include "replica/past.hpp"
#include "replica/view.hpp"

namespace hauberk::replica {

using base::time_point;

/// What happens when a member's application is further behind than it may be.
enum class flow_policy : std::uint8_t {
  throttle,  ///< all wait with new broadcasts until it is not
  demote,    ///< it loses its weight until it is not; all wait if too few others have weight and data
  evict,     ///< all wait, and after `inactive_timeout` it is removed and its name banned
};

inline constexpr std::array<std::string_view, 3> flow_policy_names{"throttle", "demote", "evict"};

/// Whether a member asks for a read lease (leases.md). With `never` it relies on no lease of a leader either.
enum class lease_policy : std::uint8_t { off, automatic, on, never };

/// How a node that starts begins its group.
struct beginning {
  /// Fresh and random, and then it goes on from `from.history`; or, after a clean stop of all, the one in
  /// `identity::past`.
  uuid history;
  recovered_position from{};  ///< the first view has the next position
  /// Only views stand between it and `from`, so a member that has it lacks no message.
  std::optional<position_t> last_message{};
};

struct force_order {
  std::optional<beginning> at_start{};  ///< of a node that has neither joined nor bootstrapped yet
  bool needs_half =
      false;  ///< only if it reaches exactly half of the weight, and no other member of that half does it
};

struct settings {
  base::duration keepalive_period = std::chrono::milliseconds(100);
  base::duration suspect_timeout = std::chrono::seconds(1);  ///< the same at all members: leases rest on it
  /// While the group changes `suspect_timeout`: the longer of the two values, and `suspect_timeout` is the
  /// shorter. So no lease outlasts the time that others wait before a removal.
  base::duration suspect_longest{};
  base::duration inactive_timeout = std::chrono::seconds(5);
  base::duration keeper_absence = std::chrono::seconds(60);  ///< then it is dropped, while three remain
  base::duration peer_timeout = std::chrono::seconds(3);     ///< then a joiner without a full mesh is named
  std::uint64_t window_bytes = 128U << 20U;                  ///< history kept for laggards and joiners
  std::uint64_t send_window_bytes = 16U << 20U;              ///< own uncommitted bytes
  std::uint64_t payload_bytes_max = 2147483647;
  std::uint32_t chunk_bytes = 1U << 20U;   ///< larger payloads travel in pieces of this size
  std::uint32_t run_bytes = 256U << 10U;   ///< small payloads share a frame up to this size
  std::uint64_t credit_bytes = 8U << 20U;  ///< bulk given to one link and not yet written
  base::duration batch_delay{};  ///< how long messages that nobody waits for may gather; 0 = not at all
  flow_policy policy = flow_policy::throttle;
  lease_policy read_lease = lease_policy::off;
  std::uint64_t backlog_bytes_max = 64U << 20U;           ///< committed and not yet taken by the application
  std::uint64_t backlog_entries_max = 0;                  ///< the same in entries; 0 = any
  base::duration lag_max = std::chrono::seconds(3);       ///< of the application, before it lags; 0 = any
  base::duration failover_max = std::chrono::seconds(5);  ///< see `status::is_failover_slow`; 0 = any
  bool recovers = true;  ///< takes part in re-forming a group that died (pc.recovery)
  base::duration policy_timeout = std::chrono::seconds(10);  ///< for all to prove one that is prepared
  std::uint8_t segment = 0;                                  ///< payloads cross to each other segment once

  /// No lease lasts longer than this.
  [[nodiscard]] base::duration lease_max() const { return std::max(suspect_timeout, suspect_longest); }
  /// A request without an answer is repeated after this, perhaps to another leader.
  [[nodiscard]] base::duration ask_again_after() const { return suspect_timeout / 2; }
  /// What a member has to know and may have missed is repeated after this.
  [[nodiscard]] base::duration repeat_after() const { return suspect_timeout / 4; }
  /// A leader that hands over stops ordering for so long at most, and then goes on.
  [[nodiscard]] base::duration handover_max() const { return suspect_timeout / 4; }
  /// Silence that no jitter of a timer explains.
  [[nodiscard]] base::duration surely_silent_after() const { return suspect_timeout * 9 / 8; }
  /// A payload that its sender should have brought is fetched after this.
  [[nodiscard]] base::duration fetch_after() const { return keepalive_period / 2; }
};

// ---- effects: what the owner must do ----

/// Send one message to each of `to` (processes with an up link). Control overtakes bulk (`data`, `fetched`).
struct send {
  std::vector<uuid> to;
  std::shared_ptr<const envelope> message;
  std::uint64_t credit_bytes = 0;  ///< to be given back per receiver by `handle_written`; 0 for control
};
/// This peer broke the protocol: close the link (a re-dial is welcome) and count it.
struct drop_link {
  uuid process;
  std::string reason;
};
/// Forget how to reach this process: it is no longer a member.
struct forget_peer {
  uuid process;
};
/// Keep this across a restart, and say so by `handle_recorded`: on the disk, in this order, or only the
/// newest of several. Nothing has to wait for it; unless `is_awaited`, as when this process founds a group:
/// then before anything later leaves this process. With `what.given_up` the history file is void: empty it.
struct persist {
  record what;
  std::uint64_t number = 0;  ///< rises
  bool is_awaited = false;
};
/// The policy of this committed view is another one than that of the last such effect (`record::policy`
/// before the first): make links with what is prepared beside those with what is in force, and tell by
/// `handle_policy_proof` how that goes; put in force what was activated, and close the other links; or drop
/// what is not prepared any more.
struct apply_policy {
  view_ptr what;
};
/// No member has in memory what this one lacks behind `from`: bring it out of somebody's history file by
/// `handle_past`, and say how that ended. `is_own`: out of this node's own (`identity::on_file`), since it is
/// to found the group anew.
struct bring_history {
  recovered_position from;
  bool is_own = false;
  recovered_position upto{};  ///< with `is_own`, in a durable group: the end of the file
  uuid leader{};              ///< nil if it is not known
  bool may_use_own = true;    ///< for a part of it, once a member has said that the group went on from there
  std::string lender{};       ///< with `upto`: the file of this node is read instead, if it has that end
};
/// Change the label of the history file, behind all that was handed to it, sync it, and say so by
/// `handle_file`; also if that has failed.
struct label_file {
  enum class step : std::uint8_t { take_new_id, drop_id, promise };

  step does = step::promise;
  std::uint64_t era = 0;  ///< of a promise, like `to`
  uuid to{};
  std::uint64_t number = 0;  ///< rises
};
/// Make the history file a copy of that of the node `from`, whose newest mark is `by`. It is repeated until
/// that is done.
struct copy_file {
  std::string from;
  view_ptr by;
  position_t first = 0;        ///< of that file
  bool may_have_tail = false;  ///< likewise
};
/// These bytes of a large payload have arrived. They may move to a file.
struct page_out {
  base::buffer stretches;
  std::uint64_t total = 0;  ///< of that payload
  uuid from;                ///< the process that has brought them
};
using effect = std::variant<send, drop_link, forget_peer, persist, apply_policy, bring_history, label_file,
                            copy_file, page_out>;

// ---- events: what the application sees, in this order ----

/// A committed view at `position`; or, with `primary` false, the news that the quorum is out of reach; or,
/// with `resumed` true, that it is back without a change of view.
struct view_event {
  view_ptr what;
  epoch_t epoch = 0;
  position_t position = 0;
  bool primary = false;
  bool resumed = false;
};
/// A committed step of the group's policy, `what->policy`: the members, and the number of the view as the
/// application knows it, stay what they were.
struct policy_event {
  view_ptr what;
  epoch_t epoch = 0;
  position_t position = 0;
};
/// A committed message. `ticket` is not 0 when it is a broadcast of this process.
struct message_event {
  position_t position = 0;
  seat_id sender;
  std::uint64_t ticket = 0;
  base::buffer payload;
};
/// Messages of one sender at positions that follow each other.
struct message_run {
  struct one {
    const base::buffer* payload;  ///< in the log: valid until the next input
    std::uint64_t ticket;
  };
  position_t first = 0;
  seat_id sender;
  std::vector<one> messages;
};
/// A position without content for the application: a no-op, a message at an arbitrator, or a view from before
/// this member joined. `what` is that view, which has the names of the senders of what follows.
struct filler_event {
  position_t position = 0;
  view_ptr what{};
};
enum class outcome { committed, never, unknown };
/// How a broadcast ended that will not come back as a message event.
struct outcome_event {
  std::uint64_t ticket = 0;
  outcome result = outcome::unknown;
  position_t position = 0;  ///< at most here, when committed; else 0
};
struct fence_event {
  std::uint64_t id = 0;
  position_t position = 0;
};
/// What became of a `change`: `reason` ok once a committed view has it, or a trial of a policy went well.
struct change_event {
  std::uint64_t id = 0;
  errc reason = errc::ok;
  std::string text;
};
/// The last event: this replica is out of the group for good.
struct farewell_event {
  errc reason = errc::ok;  ///< ok after `leave`
  std::string text;
  bool is_overruled = false;  ///< another history was forced beside the one of this member
};
using event = std::variant<view_event, policy_event, message_event, filler_event, outcome_event, fence_event,
                           change_event, farewell_event>;

enum class durability : std::uint8_t { off, changing, on };

enum class role { idle, joiner, follower, candidate, leader, gone };

/// What an observer (metrics, simulator, tests) may know.
struct status {
  role as = role::idle;
  seat_id self;
  uuid history;
  bool primary = false;
  epoch_t epoch = 0;
  uuid leader;                    ///< nil when unknown
  std::uint64_t view_number = 0;  ///< of the last committed view of members
  position_t log_start = 0, log_end = 0, held = 0, committed = 0, delivered = 0, stable = 0;
  position_t released = 0;  ///< the application may have this much: what is stored, or else committed
  position_t view_at = 0;   ///< of the last committed view
  durability durable = durability::off;
  bool are_keepers_changing = false;
  bool is_committing = false;         ///< it has a quorum of members; `primary` also needs one of keepers
  std::uint64_t window_bytes = 0;     ///< payload bytes in the log and in the pools
  std::uint64_t in_flight = 0;        ///< own broadcasts not yet committed
  std::uint64_t in_flight_bytes = 0;  ///< of these
  bool is_throttled = false;  ///< broadcast nothing more for now: unstable entries nearly fill the window …
  uuid waits_for;             ///< … or, when not nil, this member's application is too far behind
  std::uint64_t backlog_bytes = 0;  ///< committed and not yet taken by the own application
  member_delays delays{};
  bool steps_back = false;        ///< it lags, and another member that takes clients does not
  bool is_failover_slow = false;  ///< each of two or more members that could take its clients is far behind
  bool is_batching = false;       ///< messages gather for a follower, or for the own application
  bool has_lease = false;         ///< a read lease, with which it answers fences by itself
  std::size_t lease_holders = 0;  ///< at the leader: for whom the commits wait
  std::uint64_t elections = 0, refused_messages = 0, fetches = 0;
  std::uint64_t forwarded_bytes = 0;  ///< of payloads, counted for each receiver
  std::uint64_t pool_bytes = 0;       ///< of `window_bytes`, what is not in the log
  std::size_t mesh_incomplete = 0;    ///< at the leader: joiners that a missing link keeps out
  std::size_t peers = 0, senders = 0, holdings = 0, joiners = 0, events = 0;  ///< how many are remembered
};

/// What is known here of one member, for people: by its last word, which may be a beat old.
struct member_status {
  seat_id seat;
  position_t held = 0;              ///< everything up to here; 0 = not known
  bool is_suspected = false;        ///< it does not answer
  bool is_behind = false;           ///< its application is, by the group's limit
  std::uint64_t backlog_bytes = 0;  ///< committed and not yet taken by its application
  uuid forwarder{};                 ///< passes its payloads on to this member; nil = they come directly
  member_delays delays{};
};

/// The other member that takes the smallest payloads.
struct payload_limit {
  std::uint64_t bytes = 0;
  std::string member;

  bool operator==(const payload_limit&) const = default;
};

/// The same for a keeper.
struct keeper_status {
  std::string name;
  bool is_present = false;  ///< its node answers, and its file counts
  position_t synced = 0;
  bool is_becoming_one = false;  ///< it has a vote and a file that works, and the keepers will change for it
};

/// While this lease lasts, a fence may be answered at once.
struct fence_lease {
  time_point until{};
  time_point renew_from{};  ///< ask for the next one from then on, if there are fences
  position_t at = 0;        ///< the answer; 0 = something is still to be committed: ask `fence`
  position_t covers = 0;    ///< the answer that `fence` would wait for
};

class core;

/// It concerns no more than the next commits, or a fence.
[[nodiscard]] bool is_step_of_commit(const envelope& message);

class replica {
 public:
  /// `seed` feeds the only randomness (election jitter). `log` receives lines for people.
  replica(settings how, identity who, std::uint64_t seed, base::logger log);
  replica(replica&&) noexcept;
  replica& operator=(replica&&) noexcept;
  ~replica();

  // Commands. Each may produce effects and events; drain both afterwards.

  /// Start a history with this process as its only member. A keeper of a durable group joins instead.
  void bootstrap(time_point now, const beginning& how);
  /// Ask linked members for admission until admitted or refused for good.
  void join_group(time_point now, recovered_position from);
  /// Take `payloads` for broadcast, all or none. Returns the ticket of the first; the others follow by one.
  result<std::uint64_t> broadcast(time_point now, std::vector<base::buffer> payloads);
  /// Leave after all own broadcasts are ordered. Ends with a farewell event.
  void leave_group(time_point now);
  /// Be gone at once, as if crashed, and tell the own application how its broadcasts ended, with a farewell.
  void part(time_point now, errc reason, std::string why);
  /// Makes this node the group, whether it starts, waits or has lost the quorum (PROTOCOL 8, 17). It begins a
  /// history from all that it has, and the members that it reaches join that. If members of the old history
  /// are alive elsewhere, the two do not merge: those have to take their state from here. Errors: closed,
  /// refused.
  result<void> force(time_point now, const force_order& order = {});
  /// Ask for the position that covers everything committed anywhere before this call: a fence event.
  void fence(time_point now, std::uint64_t id);
  /// Call it while fences are answered by `lease_on_fences`.
  void renew_fence_lease(time_point now);
  /// So many more were answered by `lease_on_fences`.
  void note_leased_fences(std::uint64_t count);
  /// Ask for a view that makes this change: a change event with this id, which must be a new one, once it is
  /// committed or refused.
  void ask(time_point now, std::uint64_t id, change what);
  /// Use these from now on. `window_bytes`, `payload_bytes_max` and `recovers` have to be what they were.
  /// What the group's policy says (`policy`, `keepalive_period`, `suspect_timeout`) changes with that; a
  /// `suspect_timeout` that is prepared is in `how`, with `suspect_longest`, before this member says that it
  /// has proved it.
  void tune(time_point now, const settings& how);
  /// Replaces the text of `identity::policy`, at a node that has never been in a group.
  void set_first_policy(std::string text);
  /// As leader of a durable group, it orders no message until most of these nodes are keepers (DURABLE 23).
  void await_keepers(std::vector<std::string> names);

  // Inputs.

  /// A greeted, authorised link to `process` is up (exactly one at a time per process).
  void handle_link_up(time_point now, uuid process, std::string name, std::uint8_t segment = 0);
  void handle_link_down(time_point now, uuid process);
  /// The kernel at the member's address refused a dial, or the address answers as another process
  /// (PROTOCOL 16). Counts as silence until a link is up again.
  void handle_refused(time_point now, uuid process);
  void handle_message(time_point now, uuid from, const envelope& message);
  /// `bytes` of credit given with `send` to this peer have left the process.
  void handle_written(time_point now, uuid process, std::uint64_t bytes);
  /// The record with this number (`persist`) is on the disk, and so are those before it.
  void handle_recorded(time_point now, std::uint64_t number);
  /// The state of this process with the policy that the view `prepared_in` prepared. `proved` and `cannot`
  /// are final. Call it again as long as the policy is undecided.
  void handle_policy_proof(time_point now, std::uint64_t prepared_in, proof state, std::string text);
  /// A member of a group with a quorum has refused a link for its policy. Until then no group is re-formed
  /// here.
  void handle_unlinked_group(time_point now, time_point until);
  /// Answers `bring_history`: entries without a gap, from those that this member has on. What comes twice is
  /// passed over. False: they do not go on from that.
  [[nodiscard]] bool handle_past(time_point now, const past& what);
  /// Whether there is room for more, or it is wanted no more.
  [[nodiscard]] bool has_room_for_past() const;
  /// That was all. It came from a member that is in `history` now, and this one may join with it; nil:
  /// nothing came.
  void handle_past_end(time_point now, const uuid& history);
  /// The history file has this on its disk: after each sync of a file with an id, and when it has failed.
  /// `answers`: the newest `label_file` that was carried out.
  void handle_file(time_point now, file_state state, std::uint64_t answers);
  /// After a power cut the application would need the history from here on.
  void handle_first_unsaved(position_t position);
  /// So many bytes of the events that were taken wait in the owner's spool. They are part of the backlog that
  /// others are told, and a member without weight is behind until none is left. Nobody waits for them.
  void handle_spooled(std::uint64_t bytes);
  /// For an application that applies events some time after they were taken.
  void handle_progress(const application_progress& now);
  /// Nothing if all others take payloads of any size. One that is larger would stop that member.
  [[nodiscard]] std::optional<payload_limit> tightest_limit() const;
  /// Time has passed: call at `next_deadline` at the latest.
  void handle_time(time_point now);

  // Outputs.

  /// Call `flush` once after a batch of inputs: it gathers what the batch made sendable (runs of payloads,
  /// order and held for all of it at once).
  void flush(time_point now);
  [[nodiscard]] std::optional<effect> next_effect();
  /// The next event, if any is deliverable. Nothing is taken from the log before it is asked for here.
  [[nodiscard]] std::optional<event> next_event(time_point now);
  /// The same for many messages at once: `count_max` at most, and no more once they have `bytes_max`. None
  /// where the next event is no message.
  void next_messages(time_point now, std::size_t count_max, std::uint64_t bytes_max, message_run& into);
  /// The next `fence_event` or `change_event`, before all other events: for an owner that takes nothing from
  /// the log now.
  [[nodiscard]] std::optional<event> next_answer();
  [[nodiscard]] time_point next_deadline() const;
  /// Committed entries behind `after`, for this node's history file; what has left the window is passed over.
  /// Nothing = there are no more now. A quarter of a window behind `after` stays for the next call.
  /// `upto`: from `compare`, for a file with an id.
  [[nodiscard]] std::optional<past> next_past(position_t after, std::optional<position_t> upto = {});
  /// Only while there is a `current_view`.
  [[nodiscard]] file_comparison compare(const file_state& file) const;
  /// By which the history file is cut, before it gets `next_past`. Null: it has to stay as it is for now.
  [[nodiscard]] view_ptr view_for_file() const;
  /// An arbitrator's file has to retain all behind this (DURABLE 20). It may fall when a member goes.
  [[nodiscard]] position_t safe_without_arbitrators() const;

  /// Since it was found steady, only steps of commits have come. A `flush` then takes only those steps, and
  /// has nothing to send when events were taken.
  [[nodiscard]] bool is_calm() const;
  [[nodiscard]] position_t held_upto() const;
  [[nodiscard]] status current() const;
  /// Empty unless the group is durable.
  [[nodiscard]] std::vector<keeper_status> keeper_statuses() const;
  /// Of the members of `current_view`, in that order.
  [[nodiscard]] std::vector<member_status> member_statuses() const;
  /// What the log repeats at present, such as the nodes that this one waits for. May be empty.
  [[nodiscard]] std::string standing_warning() const;
  /// The farewell, as soon as it is certain.
  [[nodiscard]] const std::optional<farewell_event>& end() const;
  /// An effect may end it at once, so read it before the effects are carried out. Compare it with a clock
  /// that was read after the question.
  [[nodiscard]] fence_lease lease_on_fences() const;
  /// The last committed view; nothing before the first.
  [[nodiscard]] view_ptr current_view() const;
  /// The newest view in the log, committed or not; nothing before the first.
  [[nodiscard]] view_ptr newest_view() const;
  /// Of the group that a linked process is in; nil if it is in none.
  [[nodiscard]] uuid history_of(const uuid& process) const;
  /// Aborts with a message if an internal invariant does not hold (tests and the simulator call it often).
  void check() const;
  /// After a `flush`: takes the steps that it has skipped, and aborts if they do anything.
  void check_calm();

 private:
  std::unique_ptr<core> core_;
};

}  // namespace hauberk::replica
