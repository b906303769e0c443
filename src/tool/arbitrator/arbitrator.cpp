#include "tool/arbitrator/arbitrator.hpp"

#include <algorithm>
#include <atomic>
#include <csignal>
#include <filesystem>
#include <future>

#include "base/format.hpp"
#include "hauberk/group.hpp"
#include "tool/arbitrator/service_status.hpp"
#include "tool/exit_codes.hpp"
#include "tool/garb_file.hpp"
#include "tool/log.hpp"
#include "tool/node/reloader.hpp"
#include "tool/node/signals.hpp"
#include "tool/options.hpp"

namespace hauberk::tool {
namespace {

using namespace std::chrono_literals;

void tell_systemd(const view& now, const std::string& own_name, waiting_status& waiting) {
  if (!now.primary) return waiting.begin("has no quorum, and waits for other members");
  waiting.end();
  const auto own = std::ranges::find(now.members, own_name, &member::name);
  const bool is_in = own != now.members.end() && !own->catching_up;
  service_status::show(fmt::format("{}; members: {}", is_in && own->weight > 0 ? "votes" : "has no vote",
                                   base::join(now.members, ", ", &member::name)));
  if (is_in) service_status::say_started();
}

struct wishes {
  std::atomic<bool> is_member = false, to_leave = false, to_reload = false;
};

/// Until its farewell.
int arbitrate(group& seat, const std::string& name, reloader& files, wishes& asked, waiting_status& waiting,
              const logger& log) {
  std::future<result<void>> leaving;
  for (;;) {
    const bool has_left = leaving.valid() && leaving.wait_for(0s) == std::future_status::ready;
    const auto next = seat.receive(100ms);
    if (!next && has_left) return done;
    if (asked.to_leave && !leaving.valid())
      leaving = std::async(std::launch::async, [&] { return seat.leave(10s); });
    if (asked.to_reload.exchange(false) && !files.begin(seat)) asked.to_reload = true;
    if (!next) continue;
    if (const auto* now = std::get_if<view>(&*next)) tell_systemd(*now, name, waiting);
    if (const auto* last = std::get_if<farewell>(&*next)) {
      if (!last->reason) return done;
      return log.said(exit_code_of(last->reason), last->text.empty() ? last->reason.message() : last->text);
    }
  }
}

}  // namespace

result<std::string> file_of_service() {
  const std::string own = "/etc/hauberk/arbitrator.cnf", of_garbd = "/etc/default/garb";
  std::error_code unknown;
  if (std::filesystem::exists(own, unknown) || unknown) return own;
  if (garb_text_of(of_garbd)) return of_garbd;
  return error(errc::bad_option,
               "there is no " + own + ", and no settings in " + of_garbd +
                   ": hauberk setup --arbitrator makes the file, or name one with --config");
}

int run_arbitrator(const arbitrator_request& what) {
  const logger log(what.log_level, what.log_json);
  waiting_status waiting;
  const auto failed = [&](const error& problem) {
    waiting.end();
    service_status::show(problem.text);
    return log.said(exit_code_of(problem.code), problem.text);
  };
  wishes asked;
  const signals watched(
      [&] {
        if (!asked.is_member) std::_Exit(done);  // nobody needs a farewell yet
        asked.to_leave = true;
      },
      {{SIGHUP, [&] { asked.to_reload = true; }}});

  const bool has_options = !what.config_file.empty() || !what.options.empty();
  const result<std::string> file = has_options ? what.config_file : file_of_service();
  if (!file) return failed(file.error());
  const auto read = [&] {
    return read_options(*file, what.options, "pc.arbitrator=yes", purpose::arbitrate);
  };
  const auto options = read();
  if (!options) return failed(options.error());
  if (const auto allowed = check_beside_server(*options); !allowed) return failed(allowed.error());

  const service_status service(10s);
  waiting.begin("waits for the cluster " + *options->get("group.name"));
  host hooks;
  hooks.write = [&](const log_line& line) {
    log(line);
    waiting.handle_log(line);
  };
  auto seat = group::join(*options, std::nullopt, std::move(hooks));
  if (!seat) {
    failed(seat.error());
    return exit_code_of_service(seat.error(), *options);
  }
  asked.is_member = true;
  reloader files(read, log);
  return arbitrate(*seat, *options->get("node.name"), files, asked, waiting, log);
}

}  // namespace hauberk::tool
