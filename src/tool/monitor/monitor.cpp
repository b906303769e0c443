// `hauberk monitor`: asks all members of a group again and again, and serves a page, JSON and metrics.
#include <cmath>
#include <cstdlib>
#include <mutex>
#include <set>
#include <thread>

#include "api/options/values.hpp"
#include "base/options.hpp"
#include "tool/commands.hpp"
#include "tool/exit_codes.hpp"
#include "tool/http/server.hpp"
#include "tool/log.hpp"
#include "tool/monitor/credentials.hpp"
#include "tool/monitor/model/findings.hpp"
#include "tool/monitor/model/group_model.hpp"
#include "tool/monitor/model/poller.hpp"
#include "tool/monitor/web/documents.hpp"
#include "tool/node/signals.hpp"
#include "tool/options.hpp"

namespace hauberk::tool::monitor {
namespace {

/// Each address gets its port, so that it equals the same address as a member reports it.
result<std::vector<std::string>> with_ports(const std::vector<std::string>& addresses) {
  std::vector<std::string> complete;
  for (const std::string& address : addresses) {
    const auto parts = base::options::parse_address(address);
    if (!parts || parts->host.empty() || parts->host == "*")
      return error(errc::bad_option, "--peer: '" + address + "' is no address: expected host or host:port");
    complete.push_back(base::options::join_address(parts->host, parts->port.value_or(usual_port)));
  }
  return complete;
}

class service {
 public:
  service(const monitor_request& request, const config& options, credentials& certificates,
          const std::vector<std::string>& peers)
      : interval_(static_cast<std::int64_t>(request.interval_seconds * 1000)),
        credentials_(certificates),
        poller_(request.peers.empty() ? certificates.identity().address : "", peers),
        model_({options.inside().group, options.inside().is_server, request.members, request.warn_days,
                interval_.count()}) {}

  /// Asks the members once, and publishes the result.
  void update() {
    if (credentials_.refresh(log_)) poller_.retry_all();
    poller_.poll(credentials_.identity().who, std::min(interval_, std::chrono::milliseconds(1000)));
    auto next = std::make_shared<snapshot>(model_.update(poller_.contacts(), unix_milliseconds()));
    next->own_files = credentials_.files();
    next->findings = findings_of(*next);
    log_findings(next->findings);
    const std::lock_guard lock(mutex_);
    published_ = std::move(next);
  }

  /// The other threads use this object, so it never returns, not even by an exception.
  [[noreturn]] void run() noexcept {
    for (auto due = std::chrono::steady_clock::now();;) {
      due = std::max(due + interval_, std::chrono::steady_clock::now());
      std::this_thread::sleep_until(due);
      update();
    }
  }

  /// From any thread, after the first `update`.
  [[nodiscard]] std::optional<http::document> find(const std::string& path) {
    if (path == "/status.json")
      return http::document{"application/json", json_of(*latest(), unix_milliseconds())};
    if (path == "/metrics") return http::document{"text/plain; version=0.0.4", prometheus_of(*latest())};
    for (const page_file& file : page_files())
      if (file.path == path) return http::document{std::string(file.type), std::string(file.content)};
    return std::nullopt;
  }

 private:
  std::shared_ptr<const snapshot> latest() {
    const std::lock_guard lock(mutex_);
    return published_;
  }

  /// One line when a problem appears, and one when the last has gone.
  void log_findings(const std::vector<finding>& findings) {
    std::set<std::string> present;
    for (const finding& found : findings) {
      if (found.level == severity::notice) continue;
      const std::string key = found.kind + ' ' + found.subject + ' ' + name_of(found.level);
      present.insert(key);
      if (!logged_.contains(key)) log_(log_level::warning, found.title + ". " + found.detail);
    }
    if (present.empty() && !logged_.empty()) log_(log_level::info, "all is well again");
    logged_ = std::move(present);
  }

  const logger log_{"info"};
  const std::chrono::milliseconds interval_;
  credentials& credentials_;
  poller poller_;
  group_model model_;
  std::set<std::string> logged_;
  std::mutex mutex_;
  std::shared_ptr<const snapshot> published_;
};

}  // namespace
}  // namespace hauberk::tool::monitor

namespace hauberk::tool {

int run_monitor(const monitor_request& request) {
  const logger log("info");
  const signals watched([] { std::_Exit(done); }, {});  // there is nothing to save, and nobody to tell

  if (std::isnan(request.interval_seconds)) return log.said(bad_usage, "--interval: expected a number");
  const auto options = read_options(request.config_file, request.options);
  if (!options) return log.said(options.error());
  const auto peers = monitor::with_ports(request.peers.empty() ? options->inside().peers : request.peers);
  if (!peers) return log.said(peers.error());
  monitor::credentials certificates(*options, request);
  if (const auto loaded = certificates.load(); !loaded)
    return log.said(exit_code_of_service(loaded.error(), *options), loaded.error().text);
  using enum http::server::access;
  http::server web;
  if (const auto bound =
          web.listen("--listen", request.listen, request.tls_cert.empty() ? this_machine : by_certificate);
      !bound)
    return log.said(bound.error());

  monitor::service service(request, *options, certificates, *peers);
  service.update();
  web.serve([&](const std::string& path) { return service.find(path); },
            [&] { return certificates.web_context(); });
  log(log_level::info, "the page is at " + web.url());
  service.run();
}

}  // namespace hauberk::tool
