// A copy of the whole state for a server that joins, made by the servers' own scripts. The joiner's request
// goes to a member over a stream, that one's server starts its script, and what the scripts send goes the
// same way.
#pragma once

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "hauberk/events.hpp"
#include "wsrep/node.hpp"

namespace hauberk::wsrep {

class tunnel;
struct script_address;

class copies {
 public:
  explicit copies(node& of) : of_(of) {}
  copies(const copies&) = delete;
  copies& operator=(const copies&) = delete;
  ~copies() { stop(); }

  /// `host::before_copy`.
  void expect(const view& group);
  /// `host::take_state`: the server's script takes it, from whoever is at the other end of the stream.
  result<recovered_position> take(stream& from, const recovered_position& at);
  /// Has this server's script give it, on a thread of its own.
  void give(state_request asked);

  // What the server says once its script has ended.
  void taken(const std::optional<recovered_position>& upto, int code);
  void given(int code);

  /// Ends what is under way.
  void stop();
  void resume();

 private:
  [[nodiscard]] bool is_stopping() const;
  struct script_end {
    int code = 0;
    std::optional<recovered_position> upto;
  };
  /// Waits for the script, and tells how far it is. `needs_other`: gives up when the other end does.
  result<script_end> watch(std::optional<script_end>& end, tunnel& way, const std::string& what,
                           bool needs_other);
  void end_with(std::optional<script_end>& which, const script_end& how);
  std::optional<std::string> ask_server(const recovered_position& at);
  /// Says so if other machines can reach that script.
  void lead(tunnel& way, const script_address& to) const;
  void serve(stream& to, position_t at);
  result<void> serve(tunnel& way, const std::string& peer);

  node& of_;
  std::vector<server_card> members_;  // of the group that the next copy comes from, and this server
  mutable std::mutex mutex_;
  std::condition_variable changed_;
  std::optional<script_end> taken_, given_;
  bool is_stopping_ = false;
  std::atomic<bool> has_failed_{false};  // the last copy from here
  std::vector<std::thread> givers_;
};

}  // namespace hauberk::wsrep
