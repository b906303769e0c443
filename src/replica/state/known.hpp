// What a member knows about others: about each process that it has a link or a way to, and about those that
// broadcast, hold entries, ask to join or ask for changes. This is plain state; the rules are in the .cpp
// files.
#pragma once

#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "replica/replica.hpp"

namespace hauberk::replica {

using base::duration;

/// What is known about a process and does not change with a new link. Beats are numbered per process.
struct known_process {
  uuid process;
  std::string name;
  std::uint32_t seat = 0;             ///< its newest seat number; 0 = not known
  std::optional<position_t> brought;  ///< by its application, before this stay: said when it asked to join
  std::uint64_t beat_received = 0;
  std::uint64_t echo = 0;                                      ///< newest of my beats that it echoed
  epoch_t echo_epoch = 0;                                      ///< its epoch when it did
  std::deque<std::pair<std::uint64_t, time_point>> beats_out;  ///< sent and not yet echoed
  time_point echoed_at{};                                      ///< when I sent the newest echoed beat
  time_point last_counted_beat_at{};                           ///< when I took a beat from it that I may echo
  std::uint64_t direct_received = 0;                           ///< newest beat that came over our own link
  time_point relayed_at{};        ///< when I sent the newest beat whose echo came by relay
  std::uint64_t claim_heard = 0;  ///< the newest version that it said, ever
};

/// The same, with what begins anew with each link.
struct peer : known_process {
  peer() = default;
  explicit peer(known_process before) : known_process(std::move(before)) {}

  bool is_up = false;
  bool is_condemned = false;  ///< as leader: it is to be removed, and its beats no longer count
  bool is_disk_slow = false;  ///< so it may not vouch for a view in time
  bool is_refused = false;    ///< its address refuses dials, and nothing newer shows that it lives
  time_point refused_at{};

  // Beats: what I sent and what came back.
  std::uint64_t pledged = 0;        ///< as leader: to the newest of my `pledge_ask` that it has answered
  time_point rival_view_echo_at{};  ///< when I sent the newest one whose echo may not count yet
  time_point last_beat_at{};        ///< when its newest beat came
  time_point last_frame_at{};       ///< when anything last came from it
  time_point alive_at{};            ///< newest sign that it lives: echoed_at, or the link coming up
  time_point served_at{};           ///< when it last brought what I had fetched
  uuid history;
  std::uint64_t view_number = 0;
  std::vector<uuid> links;
  std::uint64_t backlog = 0;  ///< bytes that its application has not taken yet, by its newest beat
  bool is_behind = false;     ///< above the limit
  time_point behind_changed_at{};
  std::uint64_t gauged = 0;  ///< as leader, while it waits for its weight: bytes to apply then
  time_point gauged_at{};
  bool is_gaining = false;  ///< and they were getting fewer

  // The way to it: our own link while beats come back over it, else a third member (relaying.cpp).
  std::deque<std::pair<std::uint64_t, time_point>> direct_out;  ///< of `beats_out`, sent over our own link
  time_point direct_at{};  ///< when I sent the newest beat that went and came back over our own link
  uuid via;                ///< the member that relays between us; nil = our own link, if it is up
  time_point via_since{};
  uuid way;  ///< the last way to it: itself, a member that relays, or nil if none works
  std::uint64_t relayed_frames = 0;  ///< passed on for it since my last beats
  bool lacks_a_link = false;         ///< with a member that I reach: it may fetch that one's payloads here

  // Bulk on the way to it.
  std::uint64_t credit_used = 0;
  std::uint64_t lent_used = 0;    ///< of it, what serves others: answers to fetches, and what I relay
  sequence_t next_data = 0;       ///< my broadcast to send next; 0 = it has not said where to go on
  std::uint64_t next_offset = 0;  ///< within it, when it travels in chunks
  bool is_started = false;        ///< as leader: told about this epoch over this link
  time_point start_told_at{};     ///< last
  bool is_start_due = false;      ///< as soon as the view that admits it is on file
  position_t next_order = 0;      ///< as leader: the entry to announce next; 0 = not matched yet
  struct {
    position_t next = 0, last = 0;  ///< what it fetches from me; `next` 0 = nothing
    std::uint64_t offset = 0;       ///< within the one at `next`
    position_t from = 0;            ///< from here …
    std::uint64_t from_offset = 0;  ///< … and so far within it, up to `next` it was sent all, or had it
    std::uint64_t queued = 0;       ///< of credit_used, up to the last frame of that: what is not written yet
  } serves;

  // As leader: whether it gets entries in batches (batching.cpp).
  bool is_deferred = false;    ///< it is sent none now
  time_point batch_at{};       ///< when it was last sent some
  time_point active_at{};      ///< when it last broadcast or fenced
  position_t helped_upto = 0;  ///< the newest that it held before that was committed

  // Re-forming.
  std::shared_ptr<const claim> said;   ///< null if it is in a live group, or says nothing
  std::vector<claim_id> promised;      ///< the claims upon which it follows me
  std::uint64_t claim_told = 0;        ///< the version of mine that it was sent over this link
  std::vector<claim_id> promise_told;  ///< the same for the claims upon which I follow it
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

/// A change that this leader was asked for.
struct wanted_change {
  uuid requester;
  std::uint64_t id = 0;
  change what;
  std::string by;       ///< the requester's name
  errc end = errc::ok;  ///< once answered, with
  std::string text;
};

/// An outcome on its way into the log.
struct tried_policy {
  std::uint64_t in = 0;  ///< number of its view; 0 = none
  policy_change what;
  errc answer = errc::ok;
  std::string words;
};

/// The plan for re-forming a group. All nodes compute the same from the same claims.
struct reform_plan {
  uuid leader;
  bool is_outsider = false;  ///< the leader: it takes part only because it has the newest data
  view_ptr base;
  std::vector<view_ptr> policies;  ///< views that may have the newest policy
  std::vector<launch> launches;    ///< of the base
  std::vector<claim_id> upon;
  std::uint64_t number = 0;
  epoch_t epoch = 0;
  position_t fork = 0;  ///< the founder's alone: the last position that both histories share
  uuid donor;           ///< a node outside the view that has more than the founder; mostly nil
  position_t donor_has = 0;
};

/// As leader: the question whether members are alive that a wanted view needs. They answer a beat.
struct roll_call {
  std::uint64_t beat = 0;  ///< echo this or a later one; 0 = nobody was asked
  time_point at{};
  bool is_wanted = false;
};

/// As leader: a fence, which is answered once a quorum has echoed a later beat.
struct fence_round {
  uuid requester;
  std::uint64_t id = 0;
  position_t at = 0;
  std::uint64_t beat = 0;  ///< echo this or a later one
  bool is_sure = false;    ///< asked while the leader had a lease: no echo is needed
};

/// As leader: when it first asked for this pledge.
struct pledge_ask {
  std::uint64_t number = 0;
  time_point at{};
};

}  // namespace hauberk::replica
