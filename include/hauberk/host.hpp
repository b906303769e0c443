// Functions and settings that a program can give to `group::join`: for the log, an allow list of its own,
// passphrases, copies of the state, threads. All are optional.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <stop_token>
#include <string>
#include <string_view>
#include <vector>

#include "hauberk/events.hpp"
#include "hauberk/export.hpp"
#include "hauberk/log.hpp"
#include "hauberk/result.hpp"
#include "hauberk/stream.hpp"
#include "hauberk/types.hpp"
#include "hauberk/verdict.hpp"

namespace hauberk {

/// A node that is about to get a link with this one. It has passed every check that the options ask for. The
/// fields about its certificate are empty in a plaintext group.
struct peer {
  std::string name;                ///< `node.name`
  std::string address;             ///< host:port of the connection, as this node sees it
  std::string subject;             ///< of its certificate, RFC 2253
  std::string issuer;              ///< of its certificate, RFC 2253
  std::vector<std::string> names;  ///< SAN DNS and URI names; the common name if it has none of these
  std::string serial;              ///< hex
  std::string fingerprint;         ///< SHA-256, lower-case hex
  std::int64_t expires = 0;        ///< end of the certificate, in seconds since 1970 (UTC)
  bool is_called = false;          ///< this node has opened the connection, not the peer
};

/// One request for a copy of the state: see `host::choose_donors`.
struct donor_request {
  std::string member;  ///< the name of the member to ask
  /// At most 255 bytes. That member's application reads it as the `stream::purpose` of `state_request::to`,
  /// and refuses if it cannot meet the conditions that the text names.
  std::string purpose = "state";
  /// The member only learns that this node needs a copy. If it offers one, that is not taken.
  bool is_notice = false;
};

/// What a program gives to `group::join`. The library calls these functions from its own threads, several at
/// the same time, unless said otherwise. They must not block. docs/programming.md ("Callbacks") says what
/// follows if one throws, or waits for the group.
struct host {
  /// Gets each line of the log. Default: lines go to standard error.
  std::function<void(log_level, std::string_view)> log{};
  /// An allow list of the program's own. It is asked before a link comes up, and again when certificates are
  /// reloaded. Return nothing to admit the peer, or a reason to refuse it; both sides log the reason. A
  /// function that throws refuses the peer. Default: every peer that passed the other checks is admitted.
  std::function<std::optional<std::string>(const peer&)> admit{};
  /// Returns the passphrase of the encrypted private key in this file, or an empty string if it is not known.
  /// `join` and each reload call it, unless `socket.ssl_password_file` is set. The passphrase is kept no
  /// longer than needed.
  std::function<std::string(std::string_view key_file)> passphrase{};
  /// Takes a copy of the state from another member's application. `join` calls it if no member's history goes
  /// back far enough for this node. It runs on the thread that called `join`, and may take as long as it
  /// needs.
  ///
  /// Read from `from` until `read` returns 0, and only then replace the old state. Return `at`, the position
  /// of the copy, or a later position of the same history if the copy itself names one. The first event then
  /// has the next position.
  ///
  /// If the stream fails, for example because that member died, return its error: the function is then called
  /// again with another member. Any other error ends `join`. Without this function, or with
  /// `pc.wait_prim=no`, a node that needs a copy gets an error or a farewell with state_transfer_needed.
  using state_taker = std::function<result<recovered_position>(stream& from, const recovered_position& at)>;
  state_taker take_state{};  ///< see `state_taker`
  /// Set it if the application's state did not begin empty, such as a database that had data before it joined
  /// its first group. The group's messages alone cannot rebuild such a state. So a `join` without a recovered
  /// position always takes a copy first, with `take_state`. The node that begins the group (`pc.bootstrap`)
  /// takes none. A group of such programs that died is not re-formed while a former member is away that may
  /// have newer data.
  bool needs_copy = false;
  /// Set it if an operator has made sure that no other node has newer data. `pc.bootstrap=yes` then begins a
  /// group here even if the state file names other members. It still joins a running group instead, and it is
  /// still refused if a node that answers has newer data.
  bool may_found = false;
  /// What this program says of itself to all members, such as the address for a database's clients. Every
  /// view has it in `member::card`. At most 512 bytes of any kind; with more, `join` returns bad_option.
  std::string card{};
  /// Like `log`, and gets the fields of each line, too. If it is set, `log` is not called.
  std::function<void(const log_line&)> write{};
  /// For a program that is told to end while it waits for its group. Once stop is requested, `join` and every
  /// other call that waits returns errc::interrupted, now and later. `receive` goes on, and a `leave` that is
  /// called afterwards still waits.
  std::stop_token stop{};
  /// Names of the members that `take_state` should copy from, the best first. If none of them can, another
  /// member is asked.
  std::vector<std::string> donors{};
  /// Called on each thread that the library starts, before anything else. A database registers the thread
  /// here.
  std::function<void()> thread_begins{};
  std::function<void()> thread_ends{};  ///< called last on each of these threads
  /// Lets the group run on the program's threads. It has to run `work` on a free thread, and return at once:
  /// `[&](auto work) { boost::asio::post(pool, std::move(work)); }`. The library then starts no threads. It
  /// keeps up to `io.threads` + 5 threads of the pool busy until the group is destroyed, so destroy the group
  /// before the pool. Looking up several host names may take more threads; without a free one, it waits.
  std::function<void(std::function<void()> work)> execute{};
  /// `join` calls it when it begins to wait for the group. `force` does what `group::force_primary` does, for
  /// an operator who knows that the other nodes are gone for good. It may be called from any thread. After
  /// `join` has returned it answers errc::closed.
  std::function<void(std::function<result<void>()> force)> waits{};
  /// Takes over a history from another replication system: the position of the last message there. Set it at
  /// the first node only (`pc.bootstrap`), and only if that system was stopped at all nodes and this one left
  /// last. The recovered position may be higher, but only by changes of membership. The group then continues
  /// that history, and a node that has recovered this position or a later one joins without a copy. Ignored
  /// if `node.state_dir` already knows a group.
  std::optional<position_t> last_message{};
  /// Called before each `take_state`, on the same thread. `group` is the view at the position of the copy,
  /// without `start`, `epoch`, `leader` and certificates. It has no members if the copy comes from an older
  /// version. `own_id` is the `member::id` with which this node joins after that copy: that view lacks it.
  std::function<void(const view& group, const std::string& own_id)> before_copy{};
  /// With `needs_copy`, for a `join` without a recovered position: set it if the application has data all the
  /// same, and only their position is not known. A group that died then waits until this node is started with
  /// its position, since it may have the newest data; unless it was the only member with data. Leave it unset
  /// for data that are missing, half copied or known to be wrong. A running group gives a copy in either
  /// case.
  bool has_unplaced_state = false;
  /// Decides which members are asked for a copy of the state. It gets the names of the members in reach, in
  /// the order in which they would be asked, and returns the requests to make. A member may be left out, or
  /// be asked several times with weaker conditions. The first request that is accepted brings the copy. If
  /// none is, the function is called again after half a second. It runs on the thread that called `join`.
  std::function<std::vector<donor_request>(const std::vector<std::string>& members)> choose_donors{};
  /// With `take_state`: `join` asks for a copy first, although it has a recovered position. It joins with
  /// that position only if no running group answers: one that died may need these data.
  bool asks_for_copy = false;
  /// With `needs_copy`: whether the recovered state can be trusted. A group that died waits if a state that
  /// is not verified has less than this node is known to have had.
  state_verdict state = state_verdict::unchecked;
  /// Returns a number above 0 that the program raises each time it has saved its own records. The state file
  /// notes it with each view, and when the node leaves. Records with a lower number than `noted_generation`
  /// were restored.
  std::function<std::uint64_t()> generation{};
  /// What the program does during `group::prepare` or `take_state`, in words that follow the node's name:
  /// "loads its tables: 12 of 40". Empty if there is nothing to say. The log, `hauberk status` and the
  /// monitor show it. It is called from a thread of the library, and must not block.
  std::function<std::string()> activity{};
};

/// The `host::generation` that the state file at this path has noted; 0 if it has noted none. Nothing if the
/// file is missing or cannot be read. Call it before `group::join`.
[[nodiscard]] HAUBERK_API std::optional<std::uint64_t> noted_generation(const std::string& state_file);

}  // namespace hauberk
