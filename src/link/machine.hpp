// What the parts of a link share: link.cpp moves the bytes, and entry.cpp judges the peer's hello.
#pragma once

#include <deque>
#include <memory>

#include "link/greeting.hpp"
#include "link/link.hpp"
#include "link/outbox.hpp"

namespace hauberk::link {

enum class state { securing, greeting, up, down };

struct link::machine {
  machine(settings settings_of_link, tls::role role, std::string peer_address, time_point start);

  // Input.
  void advance();
  void read_frames();
  void take_frames();
  void handle(wire::message&& what);
  void choose_face(const mesh::hello& theirs);
  void greet(const mesh::hello& theirs);
  void handle_lookup(bool is_listed);
  void accept(const mesh::hello& theirs);
  [[nodiscard]] std::optional<refusal> ask(const mesh::hello& theirs,
                                           const tls::certificate* certificate) const;
  void review();
  void handle_goodbye(const mesh::goodbye& said);

  // Output.
  void say(const wire::message& what) { queue.push(wire::encode(what), 0); }
  void fill_output();
  bool encrypt(std::span<const std::byte> plain);
  void mark_bulk();
  void handle_written(std::size_t bytes);

  // Ends.
  void renew_keys();
  void wear();
  void go_up();
  void go_down(error why, bool told_by_peer, tls::check failed = tls::check::other,
               mesh::told_policy told = {});
  void fail(errc code, const std::string& text, tls::check failed = tls::check::other) {
    refuse({code, text, text, failed});
  }
  void refuse(const refusal& why);
  [[nodiscard]] std::string where() const {
    return (as == tls::role::client ? "link to " : "link from ") + remote + ": ";
  }
  [[nodiscard]] bool is_like_galera() const;
  [[nodiscard]] std::string missing() const;
  void drop_output();
  void go_down_unable(const error& why);
  void go_down_cut(const std::string& words);
  void go_down_failed(const error& why) {
    go_down({why.code, where() + why.text}, pipe.told_by_peer(), pipe.failed_check());
  }

  const settings how;
  std::unique_ptr<settings> newest;  ///< certificates that were loaded after this link was begun
  const tls::role as;
  const std::string remote;
  tls::pipe pipe;
  const face* by;  ///< of `how`; settled once the peer's hello is here
  wire::reader reader;
  state now_in = state::securing;
  time_point latest;    ///< the newest `now`
  time_point deadline;  ///< of the greeting; once down, of the last words
  bool deadline_is_linger = false;
  time_point rekey_at = base::never;
  bool is_worn = false;
  bool is_cut = false;  ///< nothing can be sent any more
  std::optional<mesh::hello> peer;
  struct unadmitted_peer {
    mesh::hello hello;
    std::string reason;
  };
  std::unique_ptr<unadmitted_peer> unadmitted;  ///< waits for `handle_lookup`, or is refused
  std::vector<std::string> lookups;
  std::optional<refusal> other_policy;  ///< told only to a peer that is admitted
  std::string called;                   // the name in its hello, believed or not
  std::string suspicion;
  bool has_heard = false;       ///< any byte
  bool has_read = false;        ///< any byte behind the TLS handshake
  mesh::told_policy theirs_is;  // the policy in its hello, if that was not accepted
  std::vector<event> events;    ///< from `next_event` on; its memory is kept
  std::size_t next_event = 0;

  outbox queue;
  std::vector<std::byte> staged;  ///< small pieces, gathered into a full record
  struct mark {
    std::uint64_t at = 0;  ///< this many bytes of output written: then these bulk frames have left
    std::size_t bulk_bytes = 0;
  };
  std::deque<mark> marks;
  std::uint64_t written_bytes = 0;
  bool is_shut = false;
};

}  // namespace hauberk::link
