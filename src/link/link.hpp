// One secured and greeted channel to one peer, as a state machine without I/O: bytes go in and out on one
// side, messages on the other. It is up only when both hellos were accepted, and carries no byte of the group
// before that. It is not thread safe: it lives on its connection's strand.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "base/time.hpp"
#include "link/greeting.hpp"
#include "link/outbox.hpp"
#include "mesh/messages.hpp"
#include "tls/connection/pipe.hpp"
#include "wire/codec.hpp"

namespace hauberk::link {

using base::time_point;

/// What this node uses for links by one policy: its hello and its TLS context.
struct face {
  mesh::hello mine;                      ///< with the policy's digest and text
  std::optional<tls::context> security;  ///< nothing = plaintext (socket.ssl=no)
  std::uint64_t material = 0;            ///< numbers the certificates in `security`
};

/// The face for the policy in force, and one for the prepared policy while the group changes it. A link has
/// one face for its life, and the dialling side chooses it. The accepting side finds it by the first bytes
/// (no TLS: the face without it), by the tag in the ClientHello, or by the hello if neither face has TLS. A
/// ClientHello without a known tag gets the face in force.
struct settings : face {
  std::optional<face> prepared{};
  bool dials_prepared = false;  ///< of a link that is dialled: by `prepared`, where there is one
  std::string expects{};        ///< of a link that is dialled: the name that has to answer; empty = any
  base::duration handshake_timeout = std::chrono::seconds(5);  ///< for TLS and hellos together
  std::size_t output_bytes = 256 * 1024;                       ///< ciphertext gathered for one write
  /// Asked about a peer that passed the checks above, with its address. Nothing = accepted, or the reason why
  /// not.
  using opinion = std::function<std::string(const mesh::hello&, const std::string&, const tls::certificate*)>;
  opinion allow{};  ///< of gmcast.allowed
  /// Whether the group has admitted a peer that dials this node. It is asked once, before the policies are
  /// compared, and not about a visitor.
  opinion roster{};
  std::vector<std::string> listed_hosts{};  ///< a peer at an address of one of these is admitted, too
  /// The program's opinion, which is asked for last. The last argument says whether this side has dialled.
  std::function<std::string(const mesh::hello&, const std::string&, const tls::certificate*, bool)> admit{};
};

/// Both hellos passed.
struct up {
  mesh::hello peer;  ///< its policy is that of our face
  std::optional<tls::certificate> certificate;
  std::string version, cipher, group;  ///< see tls::pipe
  std::uint64_t material = 0;          ///< of the face that the link was made with
};
/// Bytes of bulk frames (`encoded::bytes`) whose last byte was given to the socket.
struct written {
  std::size_t bulk_bytes = 0;
};
/// The keys of this link are used up and cannot be changed (TLS 1.2), so a new link should replace it.
/// Reported once.
struct worn {};
/// The end. `text` names side, check, expected and got; `told_by_peer` = a goodbye or TLS alert came in.
struct down {
  hauberk::error why;
  bool told_by_peer = false;
  bool was_up = false;
  tls::check failed = tls::check::other;  ///< the check that the link did not pass
  std::string remote = {};                ///< host:port
  std::string peer = {};                  ///< how it called itself, if it has
  mesh::told_policy told = {};            ///< its policy, where that alone is why the link did not come up
  std::string secret_digest = {};         ///< the peer's, if it has not admitted this node
  bool has_goodbye = false;               ///< the peer has said why, so the handshake has worked
};
using event = std::variant<up, wire::message, written, worn, down>;

class link {
 public:
  /// `as` is client for the side that dialled. `remote` is host:port, for messages to people only.
  link(settings how, tls::role as, std::string remote, time_point now);

  // The socket's side.
  [[nodiscard]] std::span<std::byte> input_space() { return pipe_.input_space(); }
  void handle_input(time_point now, std::size_t bytes);
  void handle_end(std::string reason);  ///< end of file or a socket error; empty reason = clean end
  /// What seems to keep the greeting from coming, as far as the socket tells; empty = nothing known.
  void suspect(std::string cause) { suspicion_ = std::move(cause); }
  /// Host names to resolve, once: the greeting waits for `handle_lookup`. Mostly there are none.
  [[nodiscard]] std::vector<std::string> take_lookups() { return std::exchange(lookups_, {}); }
  /// `is_listed`: the peer's address is that of one of those hosts.
  void handle_lookup(bool is_listed);
  /// Bytes to send now: encrypts from the outbox, control frames first, up to `output_bytes` at a time. Valid
  /// until `handle_output_written`.
  [[nodiscard]] std::span<const std::byte> output();
  void handle_output_written(std::size_t bytes);
  [[nodiscard]] time_point next_deadline() const { return std::min(deadline_, rekey_at_); }
  void handle_time(time_point now);

  // The group's side.
  /// Queues a frame; dropped silently when not up. Of queued `beat` and `held` frames that were not yet
  /// begun only the newest is sent: pass the same non-zero `replaces` key for those.
  void send(std::shared_ptr<const wire::encoded> frame, unsigned replaces = 0);
  /// Certificates were loaded again, or policies have changed. Judges the peer by the face that has this
  /// link's policy now (or by the one in force if none has), at once or when the peer has greeted. If the
  /// peer is refused it is told so, and the link ends. Otherwise the link goes on with its keys. A link that
  /// is not up yet ends if its policy has no face any more. One that is up stays, and its owner decides how
  /// long.
  void review(settings newest);
  /// Says goodbye with the reason, then ends.
  void close(hauberk::error why);
  [[nodiscard]] std::optional<event> next_event();

  [[nodiscard]] bool is_up() const { return now_in_ == state::up; }
  /// `down` was produced; when the output is empty, close the socket.
  [[nodiscard]] bool is_down() const { return now_in_ == state::down; }
  [[nodiscard]] std::size_t queued_bytes() const { return queue_.queued_bytes() + staged_.size(); }

 private:
  enum class state { securing, greeting, up, down };

  [[nodiscard]] const face& by() const { return is_by_prepared_ ? *how_.prepared : how_; }

  // Input; entry.cpp judges the hello.
  void advance();
  void read_frames();
  void take_frames();
  void handle(wire::message&& what);
  void greet(const mesh::hello& theirs);
  void accept(const mesh::hello& theirs);
  [[nodiscard]] std::optional<refusal> ask(const mesh::hello& theirs,
                                           const tls::certificate* certificate) const;
  void judge_again();
  void handle_goodbye(const mesh::goodbye& said);

  // Output.
  void say(const wire::message& what) { queue_.push(wire::encode(what), 0); }
  void fill_output();
  bool encrypt(std::span<const std::byte> plain);
  void mark_bulk();

  // Ends.
  void renew_keys();
  void wear();
  void go_up();
  void go_down(error why, bool told_by_peer, tls::check failed = tls::check::other,
               mesh::told_policy told = {});
  void fail(errc code, const std::string& text, tls::check failed = tls::check::other) {
    refuse({code, text, text, failed});
  }
  void refuse(const refusal& why, mesh::told_policy theirs = {});
  [[nodiscard]] std::string where() const {
    return (as_ == tls::role::client ? "link to " : "link from ") + remote_ + ": ";
  }
  [[nodiscard]] bool is_like_galera() const;
  [[nodiscard]] std::string missing() const;
  void drop_output();
  void go_down_unable(const error& why);
  void go_down_cut(const std::string& words);
  void go_down_failed(const error& why) {
    go_down({why.code, where() + why.text}, pipe_.told_by_peer(), pipe_.failed_check());
  }

  settings how_;
  std::unique_ptr<settings> newest_;  ///< certificates that were loaded after this link was begun
  tls::role as_;
  std::string remote_;
  bool is_by_prepared_;  ///< settled once the peer's hello is here
  tls::pipe pipe_;
  wire::reader reader_;
  state now_in_ = state::securing;
  time_point latest_;    ///< the newest `now`
  time_point deadline_;  ///< of the greeting; once down, of the last words
  bool deadline_is_linger_ = false;
  time_point rekey_at_ = base::never;
  bool is_worn_ = false;
  bool is_cut_ = false;  ///< nothing can be sent any more
  std::optional<mesh::hello> peer_;
  struct unadmitted_peer {
    mesh::hello hello;
    std::string reason;
  };
  std::unique_ptr<unadmitted_peer> unadmitted_;  ///< waits for `handle_lookup`, or is refused
  std::vector<std::string> lookups_;
  std::optional<refusal> other_policy_;  ///< told only to a peer that is admitted
  std::string called_;                   // the name in its hello, believed or not
  std::string suspicion_;
  bool has_heard_ = false;     ///< any byte
  bool has_read_ = false;      ///< any byte behind the TLS handshake
  std::vector<event> events_;  ///< from `next_event_` on; its memory is kept
  std::size_t next_event_ = 0;

  outbox queue_;
  std::vector<std::byte> staged_;  ///< small pieces, gathered into a full record
  struct mark {
    std::uint64_t at = 0;  ///< this many bytes of output written: then these bulk frames have left
    std::size_t bulk_bytes = 0;
  };
  std::deque<mark> marks_;
  std::uint64_t written_bytes_ = 0;
  bool is_shut_ = false;
};

}  // namespace hauberk::link
