// This member's commands, from `submit` until their answer. It sends each again until it has come back
// (README.md, "Once"). Safe from any thread.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "hauberk/group.hpp"
#include "hauberk/service.hpp"
#include "machine/envelope.hpp"
#include "machine/sessions.hpp"

namespace hauberk::machine {

/// A name for a new session. It is random, so that none recurs after the group has gone back to a backup.
std::uint64_t draw_session();

class submissions {
 public:
  using clock = std::chrono::steady_clock;
  static constexpr std::size_t count_max = 16'384, bytes_max = std::size_t{64} << 20U;

  struct reply {
    service::answer to;
    result<std::string> with;
  };

  /// Without an id it goes in this member's own session. Returns the cookie of its broadcasts.
  /// `is_awaited`: `then` only wakes a thread, so it need not wait behind functions of the program.
  result<cookie_t> add(const std::optional<command_id>& id, std::string_view command, service::answer then,
                       bool is_awaited, clock::time_point deadline);
  [[nodiscard]] bool is_empty();
  /// Why `add` would take no command now.
  [[nodiscard]] std::optional<error> lack_of_room();
  /// Withdraws those whose deadline has passed, and adds their replies to `due`. Returns the next deadline.
  clock::time_point expire(clock::time_point now, std::vector<reply>& due);
  /// Its caller stops waiting. Returns what to tell it, or nothing if it has its reply.
  std::optional<error> withdraw(cookie_t cookie);

  // For the service's thread:

  /// Null: the group has ended, and it is not known what became of the commands on their way.
  void use(group* to);
  /// While it is so, nothing is sent: see `own_clock::is_current`.
  void await_time(bool is_so);
  /// A command of this member has come back.
  void settle(cookie_t cookie, verdict told);
  /// It will not come back.
  void take_back(cookie_t cookie, bool may_have_happened);
  /// Ends all commands, and takes no more.
  void close(const std::string& why);
  /// Sends what can be sent, and replaces `due` by the replies that are due.
  void advance(std::vector<reply>& due);

 private:
  struct submission {
    std::optional<command_id> id;
    std::string command;
    service::answer then;  ///< empty once it is withdrawn
    bool is_awaited = false;
    clock::time_point deadline;
    std::uint64_t sent_in = 0;  ///< the session
    bool is_in_flight = false;
    bool may_have_happened = false;
  };
  using place = std::map<cookie_t, submission>::iterator;
  static constexpr cookie_t opening_cookie = 1;  ///< of the broadcast that opens this member's own session

  [[nodiscard]] std::optional<error> refusal() const;
  [[nodiscard]] std::optional<error> refusal_of_size(std::size_t bytes);
  /// Returns what to tell its caller.
  error give_up(place one);
  void send_all();
  /// False if it has to wait.
  bool send(place one);
  result<ticket_t> broadcast(const envelope& head, std::string_view command, cookie_t cookie);
  /// It is no longer in flight. `end()` for the opening.
  place land(cookie_t cookie);
  void send_again(place one);
  void finish(place one, result<std::string> with);

  std::mutex mutex_;
  group* to_ = nullptr;
  std::map<cookie_t, submission> waiting_;  ///< the cookie is also the number in this member's own session
  std::size_t bytes_ = 0, in_flight_ = 0;
  cookie_t last_cookie_ = opening_cookie;
  cookie_t sent_ = 0, sent_own_ = 0;  ///< the last that was sent; of those without an id
  bool begins_anew_ = false;          ///< nothing is sent while any is in flight, and then all are
  bool awaits_time_ = false;
  std::uint64_t session_ = 0, opening_ = 0;
  std::string head_;
  std::vector<reply> due_;
  std::optional<error> closed_;
};

}  // namespace hauberk::machine
