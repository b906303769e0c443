// The messages of the mesh: the greeting that opens every link, and the addresses of other peers.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/anchor_id.hpp"
#include "base/bytes.hpp"
#include "base/list_id.hpp"
#include "hauberk/types.hpp"

namespace hauberk::mesh {

/// First frame in each direction. A link is up only when both sides have accepted the other's.
struct hello {
  std::uint32_t protocol_min = 0, protocol_max = 0;
  std::string group;
  std::string name;  ///< member name, bound to the certificate
  uuid process;
  std::string address;        ///< host:port where this process listens; empty host = "as you see me"
  std::string policy_digest;  ///< SHA-256 in hex over the policy as written
  std::string policy_text;    ///< the same policy, field by field, to explain a difference
  bool permits_plaintext = false;
  bool is_visitor = false;  ///< only has a request: never a member, so its policy does not matter
  std::int64_t clock = 0;   ///< the sender's calendar when it began: seconds since 1970 (UTC), 0 = not told
  std::vector<base::list_id> lists;  ///< revocation lists in force when it began; for `hauberk doctor`
  bool is_stream = false;   ///< for bytes between two applications: neither mesh nor replica know of it
  std::string purpose;      ///< of that stream, in the application's words
  bool asks_state = false;  ///< it is to bring a copy of the application's state
  std::vector<base::anchor_id> anchors{};  ///< of its policy and of its files, as far as they fit
  bool is_member = false;                  ///< its policy is that of a group with a quorum
  uuid stream{};         ///< by which it can go on over another connection when this one breaks
  bool goes_on = false;  ///< the connection that it had before has broken
  /// It is to bring what was committed behind this position, out of a history file.
  std::optional<recovered_position> asks_past{};
  std::optional<recovered_position> has{};  ///< with `asks_state`: the state that the sender has
  std::uint8_t segment = 0;
  std::string secret{};             ///< from the sender's state file; only the side that dials tells it
  std::string secret_digest{};      ///< SHA-256 of that, in hex; release 0.3 has neither
  bool has_peers = false;           ///< its gmcast.peers is not empty
  std::uint64_t policy_number = 0;  ///< that the group has given this policy; 0 = none

  bool operator==(const hello&) const = default;
};
/// The dialling side's last word of the greeting: it has accepted the other's hello. (That hello itself says
/// that the dialling side's was accepted: see link.)
struct welcome {
  bool operator==(const welcome&) const = default;
};
/// A policy, told to who came with another one; empty = none is told.
struct told_policy {
  std::string text{};
  std::vector<base::anchor_id> anchors{};  ///< as in a hello
  bool is_member = false;                  ///< the same
  std::uint64_t number = 0;                ///< the same

  bool operator==(const told_policy&) const = default;
};
/// Last frame before a link is closed on purpose: which check failed, expected and got.
struct goodbye {
  std::uint32_t reason = 0;  ///< an `errc`
  std::string text;
  told_policy policy{};
  std::string secret_digest{};  ///< as in a hello; told to a node that the sender has not admitted

  bool operator==(const goodbye&) const = default;
};
/// A visitor asks a member to propose a policy to the group, as a change of the one in force; or for what it
/// knows of the members and their links; or to load its own certificate files again.
struct visitor_request {
  std::string options;      ///< `key=value; key=value`
  bool is_trial = false;    ///< see what would come of it
  bool asks_links = false;  ///< for the link matrix instead
  bool reloads = false;     ///< its files instead

  bool operator==(const visitor_request&) const = default;
};
/// How the group is, as the member that is asked knows it.
struct group_state {
  bool is_primary = false;
  uuid history;
  std::uint64_t view_number = 0;

  bool operator==(const group_state&) const = default;
};
/// The last word of the answer: for a policy, when the group has decided.
struct visitor_answer {
  std::uint32_t reason = 0;  ///< an `errc`
  std::string text;
  std::optional<group_state> group{};  ///< with the link matrix, if the member is in a view

  bool operator==(const visitor_answer&) const = default;
};
/// How a member is, as the one that is asked knows it.
struct member_state {
  position_t position = 0;  ///< it holds everything up to here; 0 = not known
  std::uint8_t weight = 0, weight_wanted = 0;
  bool is_leader = false;
  bool is_arbitrator = false;
  bool is_catching_up = false;
  bool is_silent = false;
  bool is_behind = false;                  ///< its application is, by gcs.fc_limit
  std::uint64_t backlog_bytes = 0;         ///< committed and not yet taken by its application
  std::uint32_t lag_ms = 0, stall_ms = 0;  ///< as in its heartbeats
  bool is_lagging = false;

  bool operator==(const member_state&) const = default;
};
/// A process that the sender has an up link with.
struct peer_address {
  uuid process;
  std::string name;
  std::string address;
  std::string seen{};  ///< where the sender's link with it came from or led to, if that is another address

  bool operator==(const peer_address&) const = default;
};
/// How a node that the group has admitted is recognised. An empty field matches nobody.
struct admitted_node {
  std::string name{};
  std::string secret_digest{};  ///< as in its hello
  std::string key_digest{};     ///< of its certificate
  std::string host{};           ///< only of release 0.3 without TLS, which has neither of those
  bool has_peers = false;       ///< as in its hello
  bool is_invited = false;      ///< an operator has allowed it, so its name is enough

  bool operator==(const admitted_node&) const = default;
};
/// All of them: sent when a link comes up and when the set changes.
struct peers {
  std::vector<peer_address> known;
  std::vector<admitted_node> roster{};  ///< those that the sender vouches for; release 0.3 tells none

  bool operator==(const peers&) const = default;
};

/// What was agreed on for the link in use between the sender and `process`.
struct told_link {
  uuid process;
  std::string version;        ///< of TLS; empty = plaintext, as are the next two then
  std::string cipher;         ///< OpenSSL's name
  std::string group;          ///< of the key exchange; empty = not known
  std::string policy;         ///< the digest of the one that it was made by, 64 hexadecimal digits
  std::string fingerprint;    ///< SHA-256 of the certificate that `process` showed, the same; empty = none
  std::int64_t since = 0;     ///< when it came up by the sender's calendar: seconds since 1970 (UTC)
  std::uint64_t echo_us = 0;  ///< the last `clock_us` of `process`, plus the time since it arrived
  std::uint32_t round_trip_us = 0;  ///< the shortest of the last measurements; 0 = not known
  std::uint64_t sent_bytes = 0;     ///< to `process`, since the link came up

  bool operator==(const told_link&) const = default;
};
/// All of them, at most limits::members_max: the sender's row of the link matrix, told to every peer whenever
/// it changes, and periodically. The links are information for people; nothing is decided by them.
struct link_report {
  std::vector<told_link> mine;
  std::optional<std::uint8_t> segment{};  ///< of the sender; nothing in a member_report without its row
  std::uint64_t clock_us = 0;             ///< the sender's monotonic clock, to measure round trips
  bool wants_durability = false;          ///< see engine/policy/durability_proposal.hpp

  bool operator==(const link_report&) const = default;
};
/// A visitor asks for the link matrix: this for every member, and then the answer.
struct member_report {
  uuid process;
  std::string name;
  std::string subject;             ///< of its certificate; empty, with all below, in a plaintext group
  std::vector<std::string> names;  ///< in it
  std::string fingerprint;         ///< SHA-256, 64 hexadecimal digits
  std::int64_t not_after = 0;      ///< seconds since 1970 (UTC)
  link_report links;               ///< its row; empty = it has told none
  std::string address{};           ///< where it can be dialled; empty = not known, or the one that is asked
  std::optional<member_state> state{};

  bool operator==(const member_report&) const = default;
};
/// The revocation lists in force at the sender, one an issuer: sent when a link comes up and when they
/// change.
struct lists {
  std::vector<base::list_id> in_force;

  bool operator==(const lists&) const = default;
};
/// Asks for one of them.
struct list_request {
  std::string issuer;
  bool takes_long = true;  ///< above 1 MiB

  bool operator==(const list_request&) const = default;
};
/// The answer: the list as its CA signed it, in DER.
struct list_answer {
  base::buffer list;

  bool operator==(const list_answer&) const = default;
};

/// The next bytes of a stream; `is_last`: nothing comes after them.
struct stream_data {
  base::buffer bytes;
  bool is_last = false;

  bool operator==(const stream_data&) const = default;
};
/// How many bytes may be sent on a stream, counted from its beginning. The first one says that the
/// application has taken the stream.
struct stream_room {
  std::uint64_t upto = 0;
  bool has_all = false;        ///< the application has read everything, up to the end
  recovered_position at{};     ///< answering `asks_state`: whose state comes
  std::uint64_t received = 0;  ///< so many have come
  bool goes_on = false;        ///< the first one over another connection: what is missing comes again
  bool has_end = false;        ///< then: the end has come, too
  std::string view{};          ///< answering `asks_state`: the view at that position, as `wire` writes one

  bool operator==(const stream_room&) const = default;
};

/// Clocks may be this far apart without a word; a greeting takes some seconds itself.
inline constexpr std::int64_t clock_seconds_most = 10;

/// "75 s ahead of ours", for a clock that is; nothing for one that agrees.
[[nodiscard]] inline std::string clock_words(std::int64_t ahead) {
  if (ahead >= -clock_seconds_most && ahead <= clock_seconds_most) return {};
  return std::to_string(ahead > 0 ? ahead : -ahead) + " s " + (ahead > 0 ? "ahead of" : "behind") + " ours";
}

}  // namespace hauberk::mesh
