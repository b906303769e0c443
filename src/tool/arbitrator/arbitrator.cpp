// `hauberk arbitrator`: a member with a vote and no database, as a service.
#include <algorithm>
#include <atomic>
#include <csignal>
#include <filesystem>
#include <future>

#include "base/format.hpp"
#include "hauberk/group.hpp"
#include "tool/admin/server_message.hpp"
#include "tool/arbitrator/service_status.hpp"
#include "tool/commands.hpp"
#include "tool/exit_codes.hpp"
#include "tool/log.hpp"
#include "tool/node/reloader.hpp"
#include "tool/node/signals.hpp"
#include "tool/options.hpp"

namespace hauberk::tool {
namespace {

using namespace std::chrono_literals;

void tell_systemd(const view& now, const std::string& own_name, service_status& service) {
  if (!now.primary) return service.show_waiting("has no quorum, and waits for other members");
  const auto own = std::ranges::find(now.members, own_name, &member::name);
  const bool is_in = own != now.members.end() && !own->catching_up;
  service.show(fmt::format("{}; members: {}", is_in && own->weight > 0 ? "votes" : "has no vote",
                           base::join(now.members, ", ", &member::name)));
  if (is_in) service_status::say_started();
}

struct wishes {
  std::atomic<bool> is_member = false, to_leave = false, to_reload = false;
};

/// Its history file, unless that is encrypted or meant to be in clear.
std::filesystem::path unprotected_history(const config& options) {
  const std::filesystem::path folder = *options.get("gcache.dir");
  const bool is_unprotected = !folder.empty() && options.get("gcache.encryption")->empty();
  return is_unprotected ? folder / *options.get("gcache.name") : "";
}

/// Nothing if no server in this view encrypts its tables.
std::optional<error> demand_for_key(const view& now) {
  const auto server = std::ranges::find_if(now.members, encrypts_tables, &member::card);
  if (server == now.members.end()) return std::nullopt;
  return error(
      errc::bad_option,
      "the server " + server->name +
          " encrypts its tables, and this arbitrator has no key for its history file, which holds the "
          "newest rows. Make one with 'openssl rand -hex 32' in a file that only its account can read, "
          "and set gcache.encryption_key_file to that file. To keep that history in clear, set "
          "gcache.encryption=no");
}

struct key_check {
  bool is_needed = false;  ///< its history is in clear
  bool is_first_view = true;
  std::optional<error> failure{};
};

/// Until its farewell, or until it has left for lack of a key.
int arbitrate(group& seat, const std::string& name, key_check& key, reloader& files, wishes& asked,
              service_status& service, const logger& log) {
  std::future<result<void>> leaving;
  for (;;) {
    const bool has_left = leaving.valid() && leaving.wait_for(0s) == std::future_status::ready;
    const auto next = seat.receive(100ms);
    if (!next && has_left) return done;
    if (asked.to_leave && !leaving.valid())
      leaving = std::async(std::launch::async, [&] { return seat.leave(10s); });
    if (asked.to_reload.exchange(false) && !files.begin(seat)) asked.to_reload = true;
    if (!next) continue;
    if (const auto* now = std::get_if<view>(&*next)) {
      if (key.is_needed) key.failure = demand_for_key(*now);
      if (key.failure) {
        static_cast<void>(seat.leave(10s));
        return bad_usage;
      }
      key.is_first_view = false;
      tell_systemd(*now, name, service);
    }
    if (const auto* last = std::get_if<farewell>(&*next)) {
      if (!last->reason) return done;
      return log.said(exit_code_of(last->reason), last->text.empty() ? last->reason.message() : last->text);
    }
  }
}

}  // namespace

int run_arbitrator(const arbitrator_request& what) {
  const logger log(what.log_level, what.log_json);
  service_status service;
  const auto failed = [&](const error& problem) {
    service.show(problem.text);
    return log.said(problem);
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

  service.say_started_after(10s);
  service.show_waiting("waits for the cluster " + *options->get("group.name"));
  host hooks;
  hooks.write = [&](const log_line& line) {
    log(line);
    service.handle_log(line);
  };
  const std::filesystem::path unprotected = unprotected_history(*options);
  std::error_code unknown;
  const bool had_history = std::filesystem::exists(unprotected, unknown) || unknown;
  key_check key{.is_needed = !unprotected.empty()};
  {
    auto seat = group::join(*options, std::nullopt, std::move(hooks));
    if (!seat) {
      failed(seat.error());
      return exit_code_of_service(seat.error(), *options);
    }
    asked.is_member = true;
    reloader files(read, log);
    const int code = arbitrate(*seat, *options->get("node.name"), key, files, asked, service, log);
    if (!key.failure) return code;
  }
  // Only a view tells of the servers, and rows may have come with the first one. The file is closed by now.
  if (key.is_first_view && !had_history) std::filesystem::remove(unprotected, unknown);
  return failed(*key.failure);
}

}  // namespace hauberk::tool
