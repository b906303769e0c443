// A server whose data can no longer be trusted, or that is out for good. It says why, leaves the group, is
// shown a last view, and has its appliers end. Its process goes on, and takes no clients.
#pragma once

#include <string>

#include "wsrep/core/common.hpp"

namespace hauberk::wsrep {

class failures {
 public:
  explicit failures(common& shared) : common_(shared) {}

  void fail(const std::string& why) { give_up(why, log_level::error); }
  /// Its tables end before the position at which it leaves, as after a crash. That is no error at a stop.
  void stop_early(const std::string& why) {
    give_up(why, common_.life().is_leaving() ? log_level::info : log_level::error);
  }
  /// Its process ends, so that a service manager starts it again.
  void fail_and_restart(const std::string& why) {
    common_.change(&server_life::need_restart);
    fail(why);
  }
  /// Most servers have other data: it takes a copy when it is started again. It says so once its file does,
  /// since operators restart it at that word.
  void fail_for_good(const std::string& why) {
    common_.add(effect::keep{[](folder_state& data) { return data.mark_inconsistent(); }});
    common_.add(effect::order::say_inconsistent);
    fail(why +
         (common_.life().must_restart()
              ? ". This server ends, and takes a new copy of the state at its next start"
              : ". This server has left the group: start it again, and it takes a new copy of the state"));
  }
  /// The folder says where the data are, and the server is about to be shown its last view.
  void come_to_rest(bool is_failure) {
    if (common_.life().must_restart()) common_.add(effect::order::end_for_restart);
    if (is_failure) common_.change(&server_life::fail, false);
    common_.change(&server_life::come_to_rest);
  }

 private:
  void give_up(const std::string& why, log_level level) {
    if (!common_.change(&server_life::fail, false)) return;  // it has given up before
    common_.say(level, why);
    common_.add(effect::order::close_queue_now);
    common_.change(&server_life::end_holding);
    common_.add(effect::order::leave_group);
  }

  common& common_;
};

}  // namespace hauberk::wsrep
