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
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "base/log.hpp"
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

class mesh {
 public:
  mesh(settings how, std::uint64_t seed, base::logger words);
  mesh(mesh&&) noexcept;
  mesh& operator=(mesh&&) noexcept;
  ~mesh();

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
  struct machine;
  std::unique_ptr<machine> machine_;
};

}  // namespace hauberk::mesh
