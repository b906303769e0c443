// `hauberk status`: how a running group is, as one of its members knows it.
#include <poll.h>
#include <unistd.h>

#include <cerrno>
#include <chrono>
#include <cstdlib>
#include <cstring>
#include <mutex>

#include "link/greeting.hpp"
#include "tool/admin/status_table.hpp"
#include "tool/client/request.hpp"
#include "tool/commands.hpp"
#include "tool/exit_codes.hpp"
#include "tool/log.hpp"
#include "tool/monitor/model/one_look.hpp"
#include "tool/node/signals.hpp"
#include "tool/options.hpp"
#include "tool/output.hpp"

namespace hauberk::tool {
namespace {

using namespace std::chrono_literals;

constexpr auto status_patience = 5s;

class status_reader {
 public:
  explicit status_reader(const status_request& what) : what_(what) {}

  int once() {
    const auto failed = [&](const error& why) { return say(exit_code_of(why.code), why.text); };
    const auto node = read_options(what_.config_file, what_.options);
    if (!node) return failed(node.error());
    const auto with = asking_with(*node, what_.peer);
    if (!with) return failed(with.error());
    auto said = ask(*with, links_wish(wire::node_report_wanted), status_patience);
    if (!said) return say(not_admitted, with->address + ": " + said.error().text);
    if (const errc reason = reason_of(said->last); reason != errc::ok && reason != errc::not_primary)
      return failed({reason, with->address + ": " + link::printable(said->last.text)});
    // The number that the user expects goes before the list of peers.
    const bool has_enough = what_.members > 0 && said->members.size() >= what_.members;
    const absent_peers absent =
        has_enough ? absent_peers{} : find_absent_peers(node->inside(), what_.peer, *said);
    const monitor::snapshot group =
        monitor::look_once(node->inside(), *with, *said, what_.members, absent.count);
    const status_table made = status_of(std::move(*said), group, what_.json, absent);
    const std::lock_guard whole(printing_);
    out_.add((is_first_ || what_.json ? "" : "\n") + made.text);
    is_first_ = false;
    if (!out_.flush() && out_.failure() != EPIPE)
      return log_.said(broken, std::string("cannot write the answer: ") + std::strerror(out_.failure()));
    return made.is_well ? done : incomplete;
  }

  /// Until somebody ends it, or nobody reads it any more.
  int watch() {
    const signals watched(
        [this] {
          const std::lock_guard whole(printing_);
          std::_Exit(done);
        },
        {});
    for (;;) {
      const int code = once();
      if (code == bad_usage || code == bad_material || code == broken) return code;
      pollfd reader = {STDOUT_FILENO, 0, 0};
      if (out_.is_closed() || ::poll(&reader, 1, what_.watch_seconds * 1000) > 0) return done;
    }
  }

 private:
  int say(int code, const std::string& line) {
    const std::lock_guard whole(printing_);
    return log_.said(code, line);
  }

  const status_request& what_;
  const logger log_{"info"};
  std::mutex printing_;  ///< a signal ends the process between two answers, never within one
  output out_{STDOUT_FILENO};
  bool is_first_ = true;
};

}  // namespace

int run_status(const status_request& what) {
  status_reader reader(what);
  return what.watch_seconds > 0 ? reader.watch() : reader.once();
}

}  // namespace hauberk::tool
