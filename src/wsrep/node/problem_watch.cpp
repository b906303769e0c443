#include "wsrep/node/problem_watch.hpp"

#include <algorithm>
#include <chrono>
#include <string_view>
#include <utility>
#include <vector>

#include "base/format.hpp"
#include "wsrep/options/advice.hpp"
#include "wsrep/options/live_options.hpp"
#include "wsrep/server/shutdown.hpp"

namespace hauberk::wsrep {
namespace {

std::string as_sentences(std::vector<std::string> problems) {
  std::erase(problems, "");
  return base::join(problems, ". It also ");
}

std::string problem_of_tables(const node& shell) {
  constexpr std::size_t named_max = 3;
  std::vector<std::string> tables = shell.folder.local_tables();
  if (tables.empty()) return {};
  const std::size_t unnamed = tables.size() - std::min(tables.size(), named_max);
  tables.resize(tables.size() - unnamed);
  return fmt::format(
      "has tables whose rows are not replicated, and which an SST replaces: {}{}. Convert them to InnoDB "
      "('Which tables are replicated' in the manual)",
      base::join(tables, ", "), unnamed == 0 ? "" : fmt::format(", and {} more", unnamed));
}

// With an IPv6 address the script listens by IPv6, whatever it is bound to.
std::string problem_of_script(const server& host) {
  if (host.sst_method() != "mariabackup" || !host.configured.backup_bind_address().empty()) return {};
  const bool is_ip6 =
      host.configured.value("wsrep_sst_receive_address").value_or(host.address).starts_with('[');
  return fmt::format(
      "lets any machine write its data directory during an SST. Add sockopt=bind=127.0.0.1 to the section "
      "[sst] of its configuration{}, and restart it",
      is_ip6 ? ", set wsrep_sst_receive_address=127.0.0.1:4444" : "");
}

}  // namespace

void problem_watch::set_wait(const std::string& why) {
  report(wait_, why.empty() ? why : "takes no clients, since " + why);
}

void problem_watch::report(std::string& which, const std::string& text) {
  const std::lock_guard hold(mutex_);
  if (std::exchange(which, text) == text) return;
  static_cast<void>(group_.report_problem(as_sentences({wait_, risks_})));  // it may have left
}

// Tables are also made without the provider's knowledge, so it looks from time to time. With very many tables
// the looks get rarer, and take a hundredth of a core.
void problem_watch::run(os::mailbox<bool>& end) {
  using namespace std::chrono_literals;
  const server& host = node_.host;
  const std::string of_script = problem_of_script(host);
  const bool is_in_clear = keeps_history_in_clear([this](const char* key) { return option_of(group_, key); });
  const void* encryption = nullptr;  // the variable tells of it if the provider could not read the options
  std::string logged;
  for (os::instant next = os::now(); !end.take(next);) {
    const os::instant began = os::now();
    if (is_in_clear && encryption == nullptr && !is_starting(host))
      encryption = host.names.variable("innodb_encrypt_tables");
    const void* const word = is_shutting_down(host) ? nullptr : host.names.value(encryption);
    const bool exposes_rows = word != nullptr && std::string_view(static_cast<const char*>(word)) != "OFF";
    const std::string risks =
        as_sentences({exposes_rows ? history_key_advice : "", of_script, problem_of_tables(node_)});
    report(risks_, risks);
    if (std::exchange(logged, risks) != risks && !risks.empty())
      host.log(log_level::info, "this server " + risks);
    next = began + std::max<os::instant::duration>(2s, 100 * (os::now() - began));
  }
}

}  // namespace hauberk::wsrep
