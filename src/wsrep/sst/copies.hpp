// A copy of the whole state for a server that joins, made by the servers' own scripts. The joiner's request
// goes to a member over a stream, that one's server starts its script, and what the scripts send goes the
// same way.
#pragma once

#include <atomic>
#include <functional>
#include <list>
#include <optional>
#include <string>
#include <vector>

#include "hauberk/events.hpp"
#include "wsrep/core/donor_choice.hpp"
#include "wsrep/node/node.hpp"
#include "wsrep/os/threads.hpp"

namespace hauberk::wsrep {

class tunnel;

class copies {
 public:
  /// `provider::pause`, false where that fails, and `provider::resume`.
  struct brake {
    std::function<bool()> pause;
    std::function<void()> resume;
  };
  copies(node& of, brake commits) : of_(of), commits_(std::move(commits)) {}
  copies(const copies&) = delete;
  copies& operator=(const copies&) = delete;
  ~copies() { stop(); }

  /// Sets `host::donors` and `host::choose_donors`.
  void choose_donors(const donor_list& list, const config& options, host& hooks) const;

  /// Has the server pass over the folders with data from before it joined.
  void hide_former_data() const;
  /// `host::before_copy`.
  void expect(const view& group);
  /// A donor offers one from that position. False: this server keeps its data, and does not join.
  [[nodiscard]] bool accept(const recovered_position& at);
  /// `host::take_state`: the server's script takes it, from whoever is at the other end of the stream.
  result<recovered_position> take(stream& from, const recovered_position& at);
  /// Has this server's script give it, on a thread of its own.
  void give(state_request asked);

  // What the server says once its script has ended.
  void taken(const std::optional<recovered_position>& upto, int code) { taken_.put({code, upto}); }
  void given(int code) { given_.put({code, {}}); }

  /// Ends what is under way.
  void stop();
  void resume() { is_stopping_ = false; }

 private:
  [[nodiscard]] bool is_stopping() const { return is_stopping_; }
  struct script_end {
    int code = 0;
    std::optional<recovered_position> upto;
  };
  /// Waits for the script, and tells how far it is. `needs_other`: gives up when the other end does.
  result<script_end> watch(os::mailbox<script_end>& end, tunnel& way, const std::string& what,
                           bool needs_other);
  /// Why the SST would destroy data that the cluster may never have had; mostly nothing.
  [[nodiscard]] std::optional<std::string> set_own_data_aside(const recovered_position& at,
                                                              const found_data& data) const;
  std::optional<std::string> ask_server(const recovered_position& at);
  /// Says so if other machines can reach the script.
  void lead(tunnel& way, const std::string& request) const;
  /// Closes the stream with the reason, if this server does not meet its conditions.
  bool refuses(stream& to) const;
  void serve(stream& to, position_t at);
  result<script_end> serve(tunnel& way, const std::string& peer);

  node& of_;
  const brake commits_;
  std::vector<server_card> members_;  // of the group that the next copy comes from, and this server
  os::mailbox<script_end> taken_, given_;
  os::mutex mutex_;
  std::atomic<bool> is_stopping_{false};  // set under the mutex
  std::list<os::thread> givers_;
};

}  // namespace hauberk::wsrep
