// The full mesh between the processes of a group: which addresses to dial, and which links may stay. It has
// no I/O, clock or thread. Addresses come from the option `gmcast.peers` and from linked peers.
//
// The address that a process announces is only a hint: it may be that of a wrong network card, or lie behind
// NAT. So the mesh also keeps the address that the link came from or led to, and tells both to its peers.
//
// One link stays between any two processes. If both have dialled each other, it is the one that the smaller
// process id dialled. Of two in the same direction it is the newer. The process with the smaller id decides
// and closes the other link. Its `peers`, the first frame on the link that it uses, tells the other process.
// So both use the same link, and each announces it to its replica (`peer_up`) before any frame that the
// other's replica sends on it.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "base/limits.hpp"
#include "base/log.hpp"
#include "base/random.hpp"
#include "base/time.hpp"
#include "hauberk/error.hpp"
#include "mesh/messages.hpp"

namespace hauberk::mesh {

using base::time_point;
using connection_id = std::uint64_t;

/// Links and dials share one range of numbers. The link that a dial makes has the dial's token with the
/// highest bit set, so the address that led to it is known. Tokens are never reused. Those of the mesh count
/// up from 1, and other callers use numbers from `foreign_tokens` on.
[[nodiscard]] constexpr connection_id id_of_dial(std::uint64_t token) {
  return token | std::uint64_t{1} << 63;
}
inline constexpr std::uint64_t foreign_tokens = std::uint64_t{1} << 62;

// Texts with which one side closes a link and which the other side's mesh understands.
inline constexpr std::string_view words_itself = "this node itself";
inline constexpr std::string_view words_other_node = "another node than the one that was dialled";
inline constexpr std::string_view words_duplicate = "duplicate link";

struct settings {
  uuid self;
  std::vector<std::string> seeds;                            ///< host:port from gmcast.peers
  base::duration retry_min = std::chrono::milliseconds(50);  ///< first pause between dials of one address
  base::duration retry_max = std::chrono::seconds(1);        ///< doubles up to this, with jitter
};

/// The policies by which links may be made, as digests: the one in force, and the prepared one while the
/// group changes it.
struct policies {
  std::string active;
  std::optional<std::string> prepared = std::nullopt;

  bool operator==(const policies&) const = default;
};

enum class failure { refused, unreachable, timed_out, unresolved, rejected };

// ---- effects ----
struct dial {
  std::uint64_t token = 0;
  std::string address;
  bool prepared = false;  ///< by the policy that is prepared, not by the one in force
  std::string expects{};  ///< the name that has to answer; empty = any
};
struct close_link {
  connection_id id = 0;
  hauberk::error why;
};
/// The one link to this process is now `id`: tell the replica.
struct peer_up {
  uuid process;
  std::string name;
  connection_id id = 0;
};
struct peer_down {
  uuid process;
};
/// The process's address refuses connections, or answers as another process: evidence of death.
struct peer_refused {
  uuid process;
};
/// Send to this connection, ahead of what the replica says after the `peer_up` that follows.
struct tell {
  connection_id id = 0;
  peers what;
};
using effect = std::variant<dial, close_link, peer_up, peer_down, peer_refused, tell>;

// ---- state ----
inline constexpr std::size_t addresses_max = base::limits::members_max * 4;

struct book_entry {
  bool is_seed = false;          ///< from the options: never dropped
  bool is_announced = false;     ///< its owner (or a peer of it) said that it listens here
  bool is_guess = false;         ///< only seen on a link: no node but its owner is accepted here
  bool is_unreachable = false;   ///< the last dial made no connection
  bool is_self = false;          ///< it turned out to be this very process: never dialled again
  uuid owner;                    ///< the process that answers here, as far as we know
  std::uint64_t pending = 0;     ///< token of the dial under way, 0 = none
  bool is_prepared = false;      ///< that dial goes by the policy that is prepared
  bool falls_back = false;       ///< such a dial was rejected: the next one goes by the policy in force
  unsigned attempts = 0;         ///< dials since it last held a link for a while
  time_point due{};              ///< when it may be dialled next
  std::string trouble;           ///< why the last dial or link ended, for people
  std::string trouble_prepared;  ///< the same of dials by the prepared policy, while there is one
};

struct link_state {
  uuid process;
  std::string remote;  ///< the peer's host as the socket sees it
  bool dialled = false;
  bool is_closing = false;
  bool was_used = false;  ///< announced to the replica, now or before: never again
  time_point since{};
  time_point close_at = base::never;
  std::uint64_t material = 0;  ///< number of the certificates it was made with
  std::string policy;          ///< digest of the one it was made by
  bool is_worn = false;        ///< its keys have been used enough
  bool is_successor = false;   ///< it took the place of a settled one
  std::uint8_t segment = 0;    ///< of the peer
};

struct process_state {
  std::string name;
  std::string address;      ///< where it listens, as far as it told; may be empty
  std::string seen;         ///< where its link came from or led to; may be empty
  bool is_reached = false;  ///< a dial of this node found it at `seen`
  std::optional<connection_id> used;
  bool is_displaced = false;          ///< another process answers at its address now
  bool is_forgotten = false;          ///< no member any more: not dialled once its link ends
  time_point renew_at = base::never;  ///< when the link in use is to be replaced, if it still has to be
  unsigned renewals = 0;              ///< dials made for that
};

/// whereabouts.cpp learns addresses and dials them, links.cpp chooses and replaces links, and mesh.cpp has
/// the rest.
class mesh {
 public:
  mesh(settings how, std::uint64_t seed, base::logger words);

  void start(time_point now);
  /// Uses other seeds and pauses from now on. A peer stays linked even if its address is no seed any more.
  void tune(time_point now, const settings& how);
  /// A greeted link. `remote` is the peer's host as seen by the socket (used when its hello has no host).
  /// `material` numbers the certificates that this side used (see `renew`); its policy is the hello's.
  void handle_up(time_point now, connection_id id, bool dialled, const std::string& remote, const hello& peer,
                 std::uint64_t material = 0);
  void handle_down(time_point now, connection_id id, const hauberk::error& why);
  /// A dial that never became a greeted link (`rejected`: connected, but TLS or hello failed).
  void handle_dial_failed(time_point now, std::uint64_t token, failure why, const std::string& text);
  /// Carry out the effects before the next frame of this link is looked at: it may be the one in use from now
  /// on.
  void handle_peers(time_point now, connection_id id, const peers& told);
  void handle_time(time_point now);
  /// Certificates were loaded again, as number `material`. Each link that was made with older ones is
  /// replaced by a new one: one after the other, not before it is some seconds old, and tried until it is
  /// done.
  void renew(time_point now, std::uint64_t material);
  /// The same for one link, whose keys have been used enough.
  void renew_link(time_point now, connection_id id);
  /// From now on links are made by these policies only. While one is prepared, a link by it replaces every
  /// other link, as soon as the other side accepts it. If it becomes active, nothing more is needed, and
  /// links by the old policy end at once. If it is dropped, all links move back in the same way. Before the
  /// first call any policy will do.
  void use_policies(time_point now, policies which);
  /// The members by the newest view. A process has one name: the one in that view, or else the one whose link
  /// with it is up. A peer that greets with the process id of another name is refused, and loses a link that
  /// was made before this was known.
  void use_names(time_point now, std::map<uuid, std::string> members);
  /// Sends `peers` to every linked process again.
  void tell_all();
  /// No longer a member: stop dialling its address unless it is a seed.
  void forget(time_point now, uuid process);

  [[nodiscard]] std::optional<effect> next_effect();
  [[nodiscard]] time_point next_deadline() const;
  [[nodiscard]] std::optional<connection_id> connection_of(uuid process) const;
  [[nodiscard]] std::optional<uuid> process_of(connection_id id) const;
  /// The linked process with that name, and where it listens.
  [[nodiscard]] std::optional<peer_address> find(std::string_view name) const;
  /// Where the linked process with that name may be dialled, the most promising address first.
  [[nodiscard]] std::vector<std::string> addresses_of(std::string_view name) const;
  /// Another caller's dial to `address` was answered by `process`.
  void note_reached(time_point now, const uuid& process, const std::string& address);
  /// The names of all linked processes.
  [[nodiscard]] std::vector<std::string> names() const;
  /// How many seeds have not turned out to be this node.
  [[nodiscard]] std::size_t other_seeds() const;
  /// The link in use to `process` was made by the policy with this digest.
  [[nodiscard]] bool is_linked_by(const uuid& process, const std::string& policy) const;
  /// Where `process` listens, as far as it told; may be empty.
  [[nodiscard]] std::string address_of(const uuid& process) const;
  /// The segment in the hello of `process`; 0 without a link.
  [[nodiscard]] std::uint8_t segment_of(const uuid& process) const;
  /// Why the last dial to `process` failed, or why its last link ended, for people; may be empty.
  [[nodiscard]] std::string trouble_with(const uuid& process) const;
  /// Why each address could not be linked, in lines for people, for a `join` that times out.
  [[nodiscard]] std::vector<std::string> troubles() const;

 private:
  using address_book = std::map<std::string, book_entry>;

  [[nodiscard]] bool is_linked(const uuid& process) const { return connection_of(process).has_value(); }
  [[nodiscard]] bool decides(const uuid& process) const { return how_.self < process; }
  [[nodiscard]] book_entry* entry_at(const std::string& address);
  [[nodiscard]] bool is_own_address(const std::string& address) const;
  [[nodiscard]] bool owns_any(const uuid& process) const;
  [[nodiscard]] book_entry* obtain(const std::string& address, time_point due);
  [[nodiscard]] std::optional<std::string> finish_dial(std::uint64_t token);
  [[nodiscard]] base::duration pause(const book_entry& entry);
  [[nodiscard]] base::duration courtesy();

  /// Links with nodes that are not members come and go at every start.
  [[nodiscard]] base::level level_for(const uuid& process) const {
    return members_.contains(process) ? base::level::info : base::level::debug;
  }
  [[nodiscard]] std::string stolen_from(const uuid& process, const std::string& name) const;
  void add_seeds(time_point now);
  void learn_hello(time_point now, const std::string& address, const hello& peer);
  void answered(const std::string& address, book_entry& entry, const hello& peer);
  void displace(const uuid& old, const uuid& by, const std::string& address);
  void choose(time_point now, connection_id id, const uuid& process);
  [[nodiscard]] bool wins(time_point now, const link_state& newer, const link_state& older) const;
  void follow(time_point now, connection_id id);
  void replace(process_state& process, connection_id id);
  void use(process_state& process, connection_id id);
  void retire(time_point now, connection_id id);
  void close_duplicate(connection_id id, link_state& link);
  void close(connection_id id, errc code, std::string why);
  /// How good the policy of a link is: 2 is best, 0 means that the link ends soon.
  [[nodiscard]] unsigned rank(const link_state& link) const;
  [[nodiscard]] bool is_allowed(const std::string& policy) const {
    return !allowed_ || policy == allowed_->active || policy == allowed_->prepared;
  }
  [[nodiscard]] bool is_stale(const link_state& link) const {
    return link.is_worn || link.material < material_ || rank(link) < 2;
  }
  void end_links(time_point now);
  void drop(time_point now, connection_id id, const hauberk::error& why);
  void move_all(time_point now);
  bool plan_renewal(time_point now, unsigned turn, process_state& process);
  void renew_due(time_point now);
  void dial_again(const uuid& owner, process_state& process);
  void begin_dial(const std::string& address, book_entry& entry, bool may_fall_back);
  void lost(time_point now, const uuid& process, const link_state& link, const hauberk::error& why);
  void learn(time_point now, const peer_address& told, const std::string& teller_host);
  void learn_seen(time_point now, const uuid& process, const std::string& address, bool is_reached);
  void guess(time_point due, const uuid& process, const std::string& address);
  /// Orders the addresses of one process: the lowest is dialled first.
  [[nodiscard]] unsigned preference(const std::string& address, const book_entry& entry) const;
  void drop_addresses(time_point now, const uuid& process);
  void tidy_process(const uuid& process);
  void note(const std::string& address, book_entry& entry, failure why, const std::string& text);
  [[nodiscard]] peers known() const;
  [[nodiscard]] bool may_dial(const book_entry& entry) const;
  void schedule(time_point now);

  settings how_;
  base::logger words_;
  base::random chance_;
  address_book addresses_;
  std::uint64_t token_last_ = 0;
  std::map<uuid, process_state> processes_;
  std::map<connection_id, link_state> links_;
  std::map<uuid, std::string> members_;  ///< names by the newest view
  std::deque<effect> effects_;
  bool is_started_ = false;
  std::uint64_t material_ = 0;  ///< links made with older certificates are to be replaced
  std::optional<policies> allowed_;
  std::optional<std::string>
      given_up_;  ///< was prepared: links by it last until they are replaced, or until:
  time_point given_up_end_{};
};

}  // namespace hauberk::mesh
