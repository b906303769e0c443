#include "wsrep/server/statement.hpp"

#include <atomic>

namespace hauberk::wsrep {
namespace {

/// No operator can set this bit. So a value that has it is ours, and a SET GLOBAL in between is not undone.
constexpr unsigned set_by_provider = 8;

unsigned without_ddl(ignored_errors setting) {
  return (setting.bits & ~(ignored_errors::needless_drops | ignored_errors::all_ddl)) | set_by_provider;
}

thread_local reported_errors* reported_on_this_thread = nullptr;
std::atomic<server_exports::error_hook> servers_hook{nullptr};
std::atomic<void (*)(unsigned)> after_error{nullptr};

}  // namespace

bool is_statement_killed(const server_exports& names) {
  const void* const session = names.own_session == nullptr ? nullptr : names.own_session();
  return session != nullptr && names.kill_level(session) != 0;
}

statement_error error_of_statement(const server_exports& names) {
  const void* const session = names.own_session == nullptr ? nullptr : names.own_session();
  const std::uint32_t code = session == nullptr ? 0 : names.error_number(session);
  if (code == 0 || names.error_text == nullptr) return {code};
  return {code, names.error_text(session)};
}

ignored_errors ignored_errors::of(const server_exports& names) {
  if (!names.is_mariadb) return {};
  return {names.ignored_errors == nullptr ? all_ddl : std::atomic_ref(*names.ignored_errors).load()};
}

// The hook stays: this library is never unloaded.
void watch_errors(const server_exports& names, void (*then)(unsigned code)) {
  if (then != nullptr) after_error = then;
  if (names.on_error == nullptr || *names.on_error == reported_errors::before_error) return;
  servers_hook = *names.on_error;
  std::atomic_ref(*names.on_error).store(reported_errors::before_error);
}

reported_errors::reported_errors(const server_exports& names)
    : names_(names), setting_(ignored_errors::of(names)) {
  if (names.ignored_errors == nullptr) return;
  stop_ignoring();
  has_skipped_ = names.skips_errors != nullptr && std::atomic_ref(*names.skips_errors).exchange(false);
  reported_on_this_thread = this;
  watch_errors(names);
}

reported_errors::~reported_errors() {
  if (names_.ignored_errors == nullptr) return;
  reported_on_this_thread = nullptr;
  if (has_skipped_) std::atomic_ref(*names_.skips_errors).store(true);
  unsigned ours = without_ddl(setting_);
  std::atomic_ref(*names_.ignored_errors).compare_exchange_strong(ours, setting_.bits);
}

void reported_errors::stop_ignoring() {
  const std::atomic_ref variable(*names_.ignored_errors);
  for (unsigned now = variable.load(); (now & set_by_provider) == 0;) {
    setting_ = {now};
    if (!setting_.has_needless_drops() || variable.compare_exchange_strong(now, without_ddl(setting_)))
      return;
  }
}

// An operator may have set the variable during a long statement.
void reported_errors::before_error(unsigned code, const char* text, unsigned long flags) {
  if (reported_errors* const reported = reported_on_this_thread) reported->stop_ignoring();
  servers_hook.load()(code, text, flags);
  if (const auto then = after_error.load()) then(code);
}

bool can_compare_ddl(const server_exports& names) {
  return names.ignored_errors != nullptr && names.skips_errors != nullptr &&
         !names.has_replication_filter().value_or(true);
}

}  // namespace hauberk::wsrep
