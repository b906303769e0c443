// The calls on a service.
#include <cstdio>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "capi/calls.hpp"
#include "capi/told_view.hpp"
#include "hauberk/service.h"
#include "hauberk/service.hpp"

namespace hauberk::capi {
namespace {

class told_bytes {
 public:
  explicit told_bytes(std::string from) : bytes_(std::move(from)) {}
  [[nodiscard]] const hauberk_bytes* face() const { return &face_; }

 private:
  const std::string bytes_;
  const hauberk_bytes face_{bytes_.c_str(), bytes_.size()};
};

std::string_view command_at(const void* data, std::size_t size) {
  return {bytes_at<const char>(data, size, "command").data(), size};
}

}  // namespace

struct held_service {
  std::unique_ptr<state_machine> state;
  std::shared_ptr<hooks> host;
  std::optional<service> member;
};

namespace {

template <typename Ask>
int on_service(const hauberk_service* handle, hauberk_error* error, Ask ask) noexcept {
  return guarded(error, [&] { return ask(*ledger::here().find(handle)->member); });
}

// A service applies its history file itself, so the program would get those commands twice. It is no error,
// since released versions have started with such a host.
void warn_of_replay(const host& to) {
  constexpr const char* text =
      "a service applies its history file itself, and never calls the host's `replay`: leave it out";
  if (to.write)
    to.write({log_level::warning, text, {}});
  else if (to.log)
    to.log(log_level::warning, text);
  else
    static_cast<void>(std::fprintf(stderr, "hauberk: warning: %s\n", text));
}

/// `start`: `service::start` or `service::launch`.
int open_service(decltype(&hauberk::service::start) start, const char* options,
                 const hauberk_state_machine* state, const hauberk_host* host, hauberk_service** service,
                 hauberk_error* error) {
  return give(service, "service", error, [&] {
    hooks::refuse_call_from_within();
    const hauberk::config parsed = config_of(options);
    const auto held = std::make_shared<held_service>();
    held->state = state_of(state);
    held->host = ledger::here().new_host(host);
    hauberk::host of_program = hooks::as_host(held->host);
    if (hooks::as_replay(held->host)) warn_of_replay(of_program);
    held->member = must(start(parsed, *held->state, std::move(of_program)));
    return ledger::here().open(held);
  });
}

service::until until_of(int what) {
  static_assert(static_cast<int>(service::until::ended) == HAUBERK_UNTIL_ENDED);
  if (what < 0 || what > HAUBERK_UNTIL_ENDED)
    throw misuse{"what is none of HAUBERK_UNTIL_…: " + std::to_string(what)};
  return static_cast<service::until>(what);
}

}  // namespace
}  // namespace hauberk::capi

using namespace hauberk::capi;  // NOLINT(google-build-using-namespace): the calls are its face

int hauberk_service_start(const char* options, const hauberk_state_machine* state, const hauberk_host* host,
                          hauberk_service** service, hauberk_error* error) {
  return open_service(hauberk::service::start, options, state, host, service, error);
}

int hauberk_service_launch(const char* options, const hauberk_state_machine* state, const hauberk_host* host,
                           hauberk_service** service, hauberk_error* error) {
  return open_service(hauberk::service::launch, options, state, host, service, error);
}

int hauberk_service_submit(hauberk_service* service, const hauberk_command_id* id, const void* command,
                           size_t size, int64_t timeout, const hauberk_bytes** result, hauberk_error* error) {
  if (result != nullptr) *result = nullptr;
  return on_service(service, error, [&](hauberk::service& here) -> hauberk::result<void> {
    const std::string_view what = command_at(command, size);
    auto end = id != nullptr ? here.submit({id->session, id->number}, what, patience(timeout))
                             : here.submit(what, patience(timeout));
    if (!end) return end.error();
    if (result != nullptr) *result = lend<told_bytes>(std::move(*end));
    return {};
  });
}

int hauberk_service_submit_async(hauberk_service* service, const hauberk_command_id* id, const void* command,
                                 size_t size, void (*then)(void*, const hauberk_bytes*, const hauberk_error*),
                                 void* context, hauberk_error* error) {
  return hauberk_service_submit_async_within(service, id, command, size, HAUBERK_FOREVER, then, context,
                                             error);
}

int hauberk_service_submit_async_within(hauberk_service* service, const hauberk_command_id* id,
                                        const void* command, size_t size, int64_t timeout,
                                        void (*then)(void*, const hauberk_bytes*, const hauberk_error*),
                                        void* context, hauberk_error* error) {
  return on_service(service, error, [&](hauberk::service& here) {
    expect_function(then, "then");
    const auto tell = [then, context](const hauberk::result<std::string>& end) {
      hauberk_error why;
      report(&why, end ? hauberk::result<void>() : end.error());
      const hauberk_bytes told = end ? hauberk_bytes{end->c_str(), end->size()} : hauberk_bytes{};
      then(context, end ? &told : nullptr, &why);
    };
    const std::string_view what = command_at(command, size);
    return id != nullptr ? here.submit_async({id->session, id->number}, what, tell, patience(timeout))
                         : here.submit_async(what, tell, patience(timeout));
  });
}

int hauberk_service_open_session(hauberk_service* service, int64_t timeout, uint64_t* session,
                                 hauberk_error* error) {
  return give(session, "session", error,
              [&] { return must(ledger::here().find(service)->member->open_session(patience(timeout))); });
}

int hauberk_service_open_session_async(hauberk_service* service, int64_t timeout,
                                       void (*then)(void*, uint64_t, const hauberk_error*), void* context,
                                       hauberk_error* error) {
  return on_service(service, error, [&](hauberk::service& here) {
    return here.open_session_async(completion_of(then, context), patience(timeout));
  });
}

int hauberk_service_read(hauberk_service* service, void (*look)(void*), void* context, int64_t timeout,
                         hauberk_error* error) {
  return on_service(service, error, [&](hauberk::service& here) {
    expect_function(look, "look");
    return here.read([&] { look(context); }, patience(timeout));
  });
}

int hauberk_service_read_with(hauberk_service* service, const hauberk_read_mode* how, void (*look)(void*),
                              void* context, int64_t timeout, hauberk_error* error) {
  return on_service(service, error, [&](hauberk::service& here) {
    if (how == nullptr) throw misuse{"how is NULL: a hauberk_read_mode is expected"};
    expect_function(look, "look");
    return here.read_with(
        {how->is_shared != 0, how->is_local != 0}, [&] { look(context); }, patience(timeout));
  });
}

int hauberk_service_read_async(hauberk_service* service, void (*look)(void*),
                               void (*then)(void*, const hauberk_error*), void* context,
                               hauberk_error* error) {
  constexpr int64_t ten_seconds = 10'000;
  return hauberk_service_read_async_within(service, look, ten_seconds, then, context, error);
}

int hauberk_service_read_async_within(hauberk_service* service, void (*look)(void*), int64_t timeout,
                                      void (*then)(void*, const hauberk_error*), void* context,
                                      hauberk_error* error) {
  return on_service(service, error, [&](hauberk::service& here) {
    expect_function(look, "look");
    return here.read_async([look, context] { look(context); }, completion_of(then, context),
                           patience(timeout));
  });
}

uint64_t hauberk_service_get_position(void) { return hauberk::service::position(); }

int64_t hauberk_service_get_time(void) { return hauberk::service::time().time_since_epoch().count(); }

int hauberk_service_back_up(hauberk_service* service, const char* path, int64_t timeout, uint64_t* position,
                            hauberk_error* error) {
  if (position != nullptr) *position = 0;
  return on_service(service, error, [&](hauberk::service& here) {
    const auto at = must(here.back_up(std::string(text(path, "path")), patience(timeout)));
    if (position != nullptr) *position = at.position;
  });
}

int hauberk_service_wait(hauberk_service* service, hauberk_error* error) {
  return on_service(service, error, [](hauberk::service& here) { return here.wait(); });
}

int hauberk_service_wait_until(hauberk_service* service, int what, int64_t timeout, hauberk_error* error) {
  return on_service(service, error,
                    [&](hauberk::service& here) { return here.wait(until_of(what), patience(timeout)); });
}

int hauberk_service_wait_async(hauberk_service* service, int what, int64_t timeout,
                               void (*then)(void*, const hauberk_error*), void* context,
                               hauberk_error* error) {
  return on_service(service, error, [&](hauberk::service& here) {
    return here.wait_async(until_of(what), completion_of(then, context), patience(timeout));
  });
}

int hauberk_service_begin_stopping(hauberk_service* service, int64_t timeout, hauberk_error* error) {
  return on_service(service, error,
                    [&](hauberk::service& here) { return here.begin_stopping(patience(timeout)); });
}

int hauberk_service_stop(hauberk_service* service, int64_t timeout, hauberk_error* error) {
  return on_service(service, error, [&](hauberk::service& here) { return here.stop(patience(timeout)); });
}

int hauberk_service_close(hauberk_service* service) {
  return guarded(nullptr, [&] {
    const auto end = ledger::here().find(service)->member->stop();
    if (!end && end.error().code == hauberk::errc::refused) return HAUBERK_REFUSED;
    ledger::here().close(service);
    return HAUBERK_OK;
  });
}

int hauberk_service_get_view(hauberk_service* service, const hauberk_view** view, hauberk_error* error) {
  return give(view, "view", error, [&] {
    auto now = ledger::here().find(service)->member->current_view();
    if (!now) throw misuse{"this member is in no group now", HAUBERK_NOT_PRIMARY};
    return lend<told_view>(std::move(*now));
  });
}

int hauberk_service_get_prometheus(hauberk_service* service, const char** text, hauberk_error* error) {
  return lend_text(text, "text", error, [&] { return ledger::here().find(service)->member->prometheus(); });
}

int hauberk_service_set_options(hauberk_service* service, const char* options, int64_t timeout,
                                hauberk_error* error) {
  return on_service(service, error, [&](hauberk::service& here) {
    return here.set_options(text(options, "options"), patience(timeout));
  });
}

int hauberk_service_evict(hauberk_service* service, const char* name, const char* why, int64_t timeout,
                          hauberk_error* error) {
  return on_service(service, error, [&](hauberk::service& here) {
    return here.evict(text(name, "name"), text(why, "why"), patience(timeout));
  });
}

int hauberk_service_allow(hauberk_service* service, const char* name, int64_t timeout, hauberk_error* error) {
  return on_service(service, error, [&](hauberk::service& here) {
    return here.allow(text(name, "name"), patience(timeout));
  });
}

int hauberk_service_transfer_leadership(hauberk_service* service, const char* name, int64_t timeout,
                                        hauberk_error* error) {
  return on_service(service, error, [&](hauberk::service& here) {
    return here.transfer_leadership(text(name, "name"), patience(timeout));
  });
}

int hauberk_service_report_problem(hauberk_service* service, const char* problem, hauberk_error* error) {
  return on_service(service, error,
                    [&](hauberk::service& here) { return here.report_problem(text(problem, "problem")); });
}

int hauberk_service_report_task(hauberk_service* service, const char* task, int is_finished,
                                hauberk_error* error) {
  return on_service(service, error, [&](hauberk::service& here) {
    return here.report_task(text(task, "task"), is_finished != 0);
  });
}
