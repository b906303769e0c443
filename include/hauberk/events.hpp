// The events that `group::receive` returns, and what is known of members and their links.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <system_error>
#include <variant>
#include <vector>

#include "hauberk/stream.hpp"
#include "hauberk/types.hpp"

namespace hauberk {

/// Names one broadcast of this process until it is known how that ended. Grows by one per broadcast; never 0.
using ticket_t = std::uint64_t;
/// A number of the program's choice that comes back with its broadcast. It never leaves the process.
using cookie_t = std::uint64_t;

/// A member's certificate. All fields are empty in a plaintext group, and if the certificate is not known.
struct certificate {
  std::string subject;             ///< RFC 2253
  std::vector<std::string> names;  ///< SAN DNS and URI names; the common name if it has none of these
  std::string fingerprint;         ///< SHA-256, lower-case hex
  std::int64_t not_after = 0;      ///< the last second of its validity, in seconds since 1970 (UTC)
};

/// A member of a view.
struct member {
  std::string name;         ///< `node.name`
  std::string id;           ///< a uuid, new with each call of `group::join`
  std::string address;      ///< host:port that others connect to
  unsigned weight = 0;      ///< its votes; 0 while it catches up, and for observers
  bool arbitrator = false;  ///< it has a vote, and delivers no messages (`pc.arbitrator`)
  /// It still lacks messages that the group has, or is too slow (`gcs.fc_policy=demote`). Once it has caught
  /// up, a later view gives it its weight. False for an observer.
  bool catching_up = false;
  /// The certificate that this node saw on its own link with that member. Members need not agree on it. A
  /// view from `receive` has it as it was known then, and `current_view` has the newest.
  hauberk::certificate certificate{};
  /// What its program says of itself (`host::card`). It stays the same as long as the member is in the group.
  /// Empty if the program set none, or if the group was led by an older version without cards when the member
  /// joined.
  std::string card{};
};

/// A cell of the link matrix: the link between two members, as one of them reports it. Each member reports
/// its own links to the others whenever they change, so all have the whole matrix about a second after a
/// view. The matrix is for people: it is not part of the ordered stream, members may see it differently for a
/// moment, and no decision depends on it. The reports of both ends are compared, so a member that lies can do
/// so only about its own links.
struct link_row {
  /// The reports of the two ends, compared.
  enum class check {
    missing,   ///< `from` has reported no link with `to`: there is none, or the report is not here yet
    alone,     ///< only `from` has reported it
    agreed,    ///< both report the same encryption and policy
    disputed,  ///< they differ. This is normal for a moment while a link is replaced; else one of them lies
  };
  std::string from;                 ///< name of the member that reports the link
  std::string to;                   ///< name of the member at the other end
  check word = check::missing;      ///< how the report of `to` compares
  bool encrypted = false;           ///< by TLS
  std::string version;              ///< of TLS: "TLSv1.3"
  std::string cipher;               ///< of TLS: "TLS_AES_128_GCM_SHA256"
  std::string key_exchange;         ///< TLS group, as in `socket.ssl_groups`; empty = not known
  std::string fingerprint;          ///< SHA-256 of the certificate that `to` showed on this link
  std::string policy_digest;        ///< SHA-256 of the policy that the link was made with
  std::uint64_t policy_number = 0;  ///< number of that policy if it is in force now, else 0
  std::int64_t since = 0;           ///< when it came up, by the clock of `from`, in seconds since 1970 (UTC)
};

/// The members have changed, or this node has lost or regained the quorum.
///
/// A new view is an entry of the ordered stream, like a message: its position is `start`. A program that
/// counts positions itself has to count it. (`group::applied` does this counting for you.)
///
/// With `primary` false this node has lost the quorum. It then gets no messages until the next view with
/// `primary` true, or a farewell. A view with `primary` false is no new entry: it repeats the last view, and
/// its `start` was counted before. If the quorum comes back before the members have changed, the next view
/// repeats the last one, too, with `primary` true. Do not count it again either.
struct view {
  uuid history;                      ///< the history that all positions belong to
  std::uint64_t number = 0;          ///< only rises within a history: use it as a fencing token
  std::uint64_t epoch = 0;           ///< the term of the leader
  bool primary = false;              ///< this node has a quorum
  position_t start = 0;              ///< the position of this view
  std::uint32_t protocol = 0;        ///< the protocol version in use: the newest that all members know
  std::vector<member> members;       ///< in the same order at all members
  std::vector<std::string> joined;   ///< names of members, as in the next four
  std::vector<std::string> left;     ///< they left in an orderly way
  std::vector<std::string> lost;     ///< they crashed, or do not answer
  std::vector<std::string> evicted;  ///< removed because a member asked for it
  std::vector<std::string> banned;   ///< names that may not join (see `group::evict`)
  std::uint64_t policy_number = 0;   ///< number of the group's policy in force: see `policy`
  std::string policy;                ///< text of that policy
  /// Name of the leader of `epoch`, as this node knows it when `receive` returns the view. `current_view` has
  /// the leader of now. Empty if it is not known: without a quorum, or when a newer epoch has begun. Unlike
  /// the other fields it may differ between members.
  std::string leader{};
};

/// The steps of a change of the group's policy: see `policy`.
enum class policy_step { prepared, activated, aborted };
/// A step in a change of the group's policy, that is, of the settings that are the same at all members. The
/// group goes on meanwhile, and the view does not change. When a change is *prepared*, every member makes
/// links to all others with the new settings. Once all have done so the settings are *activated*: in force at
/// all members. If one cannot, the change is *aborted*.
struct policy {
  position_t position = 0;                   ///< the position of this step
  policy_step step = policy_step::prepared;  ///< which step it is
  std::uint64_t number = 0;                  ///< number of the policy in force after this step; it only rises
  std::string text;       ///< prepared: the new settings; else those in force. Sorted `key=value` lines
  bool is_trial = false;  ///< a trial: it always ends aborted, and changes nothing
  std::string by;         ///< the member that asked for the change
  std::string culprit;    ///< aborted: the member that could not do it; may be empty
  std::string words;      ///< aborted: the reason
};

/// Says which part of a large payload (`group::broadcast_from`) a message has. Each member sends one such
/// payload at a time. Append each fragment to what has come from that sender:
///  - `offset` is 0: drop what had come from this sender. A new payload begins.
///  - `offset` is the number of bytes that have come so far: append the payload.
///  - any other `offset`, or `is_cancelled`: drop what has come.
/// Also drop it when a view lists the sender as `joined`, `left`, `lost` or `evicted`. What has come is part
/// of the application's state: a copy for a joining node has to include it.
struct fragment {
  std::uint64_t offset = 0;   ///< where these bytes begin in the payload; in the last, empty one: its size
  bool is_last = false;       ///< the payload is complete
  bool is_cancelled = false;  ///< the sender gave up: drop what has come
};

/// A committed message. `payload` is valid until the next `receive` on this group, or see `group::hold`.
struct message {
  position_t position = 0;  ///< the same at all members
  /// Name of the sender; valid until the next `receive`. It may be the sender's id if that member was gone
  /// before this node came back.
  std::string_view sender;
  ticket_t ticket = 0;                 ///< as `broadcast` returned it; 0: another member sent this
  std::span<const std::byte> payload;  ///< as it was broadcast
  std::optional<fragment> part{};      ///< set if this is a fragment of a large payload
  cookie_t cookie = 0;                 ///< as it was given to `broadcast` here; else 0

  [[nodiscard]] bool mine() const noexcept { return ticket != 0; }  ///< this node has broadcast it
  /// `payload` as characters; valid as long as `payload`.
  [[nodiscard]] std::string_view text() const noexcept {
    return {reinterpret_cast<const char*>(payload.data()), payload.size()};
  }
};

/// A position without content for the application.
struct filler {
  position_t position = 0;  ///< count it as applied
  /// The view at this position, if this node catches up and was not a member of that view. Else nothing.
  std::shared_ptr<const view> past{};
};

/// The ends that a broadcast can have.
enum class outcome_kind { committed, never, unknown };
/// How a broadcast of this node ended, if it does not come back as a `message`.
struct outcome {
  ticket_t ticket = 0;                          ///< the ticket that `broadcast` returned
  outcome_kind result = outcome_kind::unknown;  ///< how it ended
  position_t position = 0;                      ///< committed: it has this position or a lower one; else 0
  cookie_t cookie = 0;                          ///< as it was given to `broadcast`; else 0
};

/// Whose certificate ends: see `expiry`.
enum class expiry_of { own, peer, anchor, quorum };  // anchor: or an intermediate CA
/// A certificate ends soon, or has ended. This node watches its own certificate, those of the peers that it
/// has links with, and the CAs that signed them. It reports each 30, 7 and 1 day ahead and at the end. (For a
/// short-lived certificate: a quarter, a tenth and a twentieth of its lifetime ahead.)
///
/// Only this node gets the event, at no position. Other members get theirs at another point of the stream, or
/// none. So the replicated state must not depend on it.
struct expiry {
  expiry_of what = expiry_of::own;  ///< quorum: from `not_after` on, too few members have a valid certificate
  std::string member;               ///< own, peer: the member's name
  std::string subject;              ///< of the certificate or the CA, RFC 2253
  std::int64_t not_after = 0;       ///< the last second of its validity, in seconds since 1970 (UTC)
  unsigned days = 0;                ///< at most so many days are left, first 30; 0: it has ended
  std::string words;                ///< for people: what will happen, and what to do
};

/// A joining node needs a copy of this application's state (see `host::take_state`). Send a snapshot that
/// includes every event received before this one: write it to `to` from another thread, then call `finish`.
/// If you destroy `to` without a call on it, the request is refused and another member is asked. Each member
/// gets one request at a time.
struct state_request {
  recovered_position at;  ///< the position of the last event that the snapshot includes
  stream to;              ///< leads to the joining application
  /// The position of the state that the joining node has, for a program that can send only what differs. It
  /// may be of another history. Nothing if that node has no state, or an older version.
  std::optional<recovered_position> has{};
};

/// The last event. `reason` is errc::ok after `leave`.
struct farewell {
  std::error_code reason;  ///< an `errc`
  std::string text;        ///< the reason as a sentence for people
  /// Another part of the group was forced to go on without this node (`group::force_primary`). The state here
  /// may have what that part lacks, and a copy from there would discard it.
  bool is_overruled = false;
};

/// What `group::receive` returns. A `stream` means that a member has opened one to this node, see
/// `group::open_stream`. It has no position. Move it out of the event and serve it on another thread, since
/// this one has to go on receiving. If you destroy it without a call on it, it is refused.
using event = std::variant<view, policy, message, filler, outcome, expiry, stream, state_request, farewell>;

}  // namespace hauberk
