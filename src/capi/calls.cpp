// The calls on a group: each checks what C cannot, finds the group, and asks the C++ face.
#include <algorithm>
#include <cstdlib>
#include <cstring>
#include <functional>
#include <mutex>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "capi/barrier.hpp"
#include "capi/calls.hpp"
#include "capi/ledger.hpp"
#include "hauberk/hauberk.h"

namespace hauberk::capi {
namespace {

constexpr std::size_t payloads_max = std::size_t{1} << 20U;  // of one call: more is a number gone wrong

std::vector<std::span<const std::byte>> list_of(const hauberk_bytes* some, std::size_t count,
                                                const char* what) {
  if (some == nullptr || count == 0 || count > payloads_max)
    throw misuse{"1 to " + std::to_string(payloads_max) + " " + what + " are expected, got " +
                 (some == nullptr ? "NULL" : std::to_string(count))};
  std::vector<std::span<const std::byte>> all;
  all.reserve(count);
  for (const hauberk_bytes& one : std::span(some, count)) all.push_back(bytes(one.data, one.size));
  return all;
}

std::optional<recovered_position> recovered_from(const hauberk_position* told) {
  if (told == nullptr) return std::nullopt;
  const auto history = parse_uuid(text(told->history, "the recovered history"));
  if (!history) throw misuse{"the recovered history is no uuid: pass what hauberk_view had"};
  return recovered_position{*history, told->position};
}

std::unique_lock<std::mutex> receive_alone(stay& here) {
  std::unique_lock alone(here.receiving, std::try_to_lock);
  if (!alone) throw misuse{"another thread receives from this group now: one at a time"};
  return alone;
}

std::function<void()> word_to(stay& here, void (*then)(void*), void* context) {
  expect_function(then, "then");
  return hooks::word(here.host(), then, context);
}

}  // namespace
}  // namespace hauberk::capi

using namespace hauberk::capi;  // the calls are its face

int hauberk_join(const char* options, const hauberk_position* recovered, const hauberk_host* host,
                 hauberk_group** group, hauberk_error* error) {
  return guarded(error, [&] {
    hauberk_group*& to = place(group, "group");
    hooks::refuse_call_from_within();
    const hauberk::config parsed = config_of(options);
    const auto functions = ledger::here().new_host(host);
    auto seat = must(hauberk::group::join(parsed, recovered_from(recovered), hooks::as_host(functions),
                                          hooks::as_replay(functions)));
    to = ledger::here().open(std::make_shared<stay>(std::move(seat), functions));
    // After each join: `exit` then comes here before it ends that group in its own way (api/held_engine.hpp),
    // which would still call the host.
    (void)std::atexit([] { ledger::here().end_all(); });
  });
}

int hauberk_prepare(const char* options, const hauberk_host* host, void (*work)(void*), void* context,
                    hauberk_error* error) {
  return guarded(error, [&] {
    expect_function(work, "work");
    hooks::refuse_call_from_within();
    const hauberk::config parsed = config_of(options);
    const auto functions = ledger::here().new_host(host);
    return hauberk::group::prepare(parsed, hooks::as_host(functions), [&] { work(context); });
  });
}

int hauberk_interrupt(const void* context) {
  return guarded(nullptr, [&] {
    for (const auto& host : ledger::here().hosts_of(context)) host->interrupt();
  });
}

int hauberk_noted_generation(const char* state_file, uint64_t* generation, hauberk_error* error) {
  return give(generation, "generation", error, [&] {
    return hauberk::noted_generation(std::string(text(state_file, "state_file"))).value_or(0);
  });
}

int hauberk_force_waiting(const void* context, hauberk_error* error) {
  return guarded(error, [&] {
    for (const auto& host : ledger::here().hosts_of(context))
      if (const auto force = host->force())
        if (const auto end = force(); end || end.error().code != hauberk::errc::closed)
          return report(error, end);
    return report(error, HAUBERK_CLOSED, "no hauberk_join waits whose host has `waits` and this context");
  });
}

int hauberk_isolate(hauberk_group* group) {
  return crash_exit::isolate(reinterpret_cast<std::uintptr_t>(group)) ? HAUBERK_OK : HAUBERK_MISUSE;
}

int hauberk_leave(hauberk_group* group, int64_t timeout, hauberk_error* error) {
  return on_group(group, error, [&](stay& here) { return here->leave(patience(timeout)); });
}

int hauberk_begin_leaving(hauberk_group* group, hauberk_error* error) {
  return on_group(group, error, [](stay& here) { return here->begin_leaving(); });
}

int hauberk_begin_leaving_within(hauberk_group* group, int64_t timeout, hauberk_error* error) {
  return on_group(group, error, [&](stay& here) { return here->begin_leaving(patience(timeout)); });
}

int hauberk_reconnect(hauberk_group* group, hauberk_error* error) {
  return on_group(group, error, [](stay& here) { return here->reconnect(); });
}

int hauberk_saved(hauberk_group* group, uint64_t position, hauberk_error* error) {
  return on_group(group, error, [&](stay& here) { return here->saved(position); });
}

int hauberk_set_desynced(hauberk_group* group, int is_desynced, hauberk_error* error) {
  return on_group(group, error, [&](stay& here) { return here->set_desynced(is_desynced != 0); });
}

int hauberk_save_left_out(hauberk_group* group, uint64_t first, hauberk_error* error) {
  return on_group(group, error, [&](stay& here) { return here->save_left_out(first); });
}

int hauberk_save_left_out_range(hauberk_group* group, uint64_t first, uint64_t last, hauberk_error* error) {
  return on_group(group, error, [&](stay& here) { return here->save_left_out(first, last); });
}

int hauberk_report_problem(hauberk_group* group, const char* problem, hauberk_error* error) {
  return on_group(group, error, [&](stay& here) { return here->report_problem(text(problem, "problem")); });
}

int hauberk_report_task(hauberk_group* group, const char* task, int is_finished, hauberk_error* error) {
  return on_group(group, error,
                  [&](stay& here) { return here->report_task(text(task, "task"), is_finished != 0); });
}

int hauberk_close(hauberk_group* group) {
  return guarded(nullptr, [&] { stay::close(ledger::here().take(group)).wait(); });
}

int hauberk_broadcast(hauberk_group* group, const void* payload, size_t size, uint64_t* ticket,
                      hauberk_error* error) {
  return on_group(group, ticket, error, [&](stay& here) { return here->broadcast(bytes(payload, size)); });
}

int hauberk_broadcast_all(hauberk_group* group, const hauberk_bytes* payloads, size_t count,
                          uint64_t* first_ticket, hauberk_error* error) {
  return on_group(group, first_ticket, error,
                  [&](stay& here) { return here->broadcast(list_of(payloads, count, "payloads")); });
}

int hauberk_broadcast_gathered(hauberk_group* group, const hauberk_bytes* parts, size_t count,
                               uint64_t cookie, uint64_t* ticket, hauberk_error* error) {
  return on_group(group, ticket, error, [&](stay& here) {
    return here->broadcast_gathered(list_of(parts, count, "parts"), cookie);
  });
}

int hauberk_broadcast_urgent(hauberk_group* group, const void* payload, size_t size, uint64_t cookie,
                             uint64_t* ticket, hauberk_error* error) {
  return on_group(group, ticket, error,
                  [&](stay& here) { return here->broadcast_urgent(bytes(payload, size), cookie); });
}

int hauberk_broadcast_from(hauberk_group* group, int64_t (*read)(void* context, void* into, size_t size),
                           void* context, int64_t timeout, uint64_t* position, hauberk_error* error) {
  return on_group(group, position, error, [&](stay& here) {
    if (read == nullptr) throw misuse{"`read` is NULL: it has to bring the payload"};
    const auto source = [&](std::span<std::byte> into) -> hauberk::result<std::size_t> {
      const within_function here_now;
      const int64_t got = read(context, into.data(), into.size());
      if (got < 0) return hauberk::error(hauberk::errc::interrupted, "the source has given up");
      return static_cast<std::size_t>(got);
    };
    return here->broadcast_from(source, patience(timeout));
  });
}

int hauberk_wait_writable(hauberk_group* group, size_t size, int64_t timeout, hauberk_error* error) {
  return on_group(group, error, [&](stay& here) { return here->wait_writable(size, patience(timeout)); });
}

int hauberk_wait_primary(hauberk_group* group, int64_t timeout, hauberk_error* error) {
  return on_group(group, error, [&](stay& here) { return here->wait_primary(patience(timeout)); });
}

int hauberk_fence(hauberk_group* group, int64_t timeout, uint64_t* position, hauberk_error* error) {
  return give(position, "position", error,
              [&] { return must((*ledger::here().find(group))->fence(patience(timeout))); });
}

int hauberk_receive(hauberk_group* group, int64_t timeout, const hauberk_event** event,
                    hauberk_error* error) {
  return guarded(error, [&] {
    const hauberk_event*& to = place(event, "event");
    const auto here = ledger::here().find(group);
    const auto alone = receive_alone(*here);
    here->told.end();
    auto next = (*here)->receive(patience(timeout));
    if (next && !here->is_closing()) {
      to = here->told.tell(std::move(*next));
      return report(error, HAUBERK_OK, {});
    }
    if (here->is_closing()) throw misuse{"this group was closed meanwhile", HAUBERK_CLOSED};
    if ((*here)->closed()) return report(error, HAUBERK_CLOSED, "the farewell was the last event");
    return report(error, HAUBERK_TIMED_OUT, "no event came in time");
  });
}

int hauberk_hold(hauberk_group* group, const void** held, hauberk_error* error) {
  return give(held, "held", error, [&] {
    const auto here = ledger::here().find(group);
    const auto alone = receive_alone(*here);
    const std::shared_ptr<const void> owner = (*here)->hold();
    if (!owner) throw misuse{"the last event from hauberk_receive was no message"};
    return ledger::here().lend(owner.get(), owner);
  });
}

int hauberk_get_applied(hauberk_group* group, hauberk_position* applied, hauberk_error* error) {
  return give(applied, "applied", error, [&] {
    const auto here = ledger::here().find(group);
    const hauberk::recovered_position at = (*here)->applied();
    return hauberk_position{here->name_of(at.history), at.position};
  });
}

int hauberk_call_when_receivable(hauberk_group* group, void (*then)(void*), void* context,
                                 hauberk_error* error) {
  return on_group(group, error, [&](stay& here) {
    auto word = word_to(here, then, context);
    const auto alone = receive_alone(here);
    here->call_when_receivable(std::move(word));
  });
}

int hauberk_call_when_writable(hauberk_group* group, size_t size, void (*then)(void*), void* context,
                               hauberk_error* error) {
  return on_group(group, error,
                  [&](stay& here) { here->call_when_writable(size, word_to(here, then, context)); });
}

int hauberk_call_when_primary(hauberk_group* group, void (*then)(void*), void* context,
                              hauberk_error* error) {
  return on_group(group, error, [&](stay& here) { here->call_when_primary(word_to(here, then, context)); });
}

int hauberk_force_primary(hauberk_group* group, int64_t timeout, hauberk_error* error) {
  return on_group(group, error, [&](stay& here) { return here->force_primary(patience(timeout)); });
}

int hauberk_force_half(hauberk_group* group, int64_t timeout, hauberk_error* error) {
  return on_group(group, error, [&](stay& here) { return here->force_half(patience(timeout)); });
}

int hauberk_set_weight(hauberk_group* group, const char* name, uint32_t weight, int64_t timeout,
                       hauberk_error* error) {
  return on_group(group, error, [&](stay& here) {
    return here->set_weight(text(name, "name"), weight, patience(timeout));
  });
}

int hauberk_transfer_leadership(hauberk_group* group, const char* name, int64_t timeout,
                                hauberk_error* error) {
  return on_group(group, error, [&](stay& here) {
    return here->transfer_leadership(text(name, "name"), patience(timeout));
  });
}

int hauberk_evict(hauberk_group* group, const char* name, const char* why, int64_t timeout,
                  hauberk_error* error) {
  return on_group(group, error, [&](stay& here) {
    return here->evict(text(name, "name"), text(why, "why"), patience(timeout));
  });
}

int hauberk_allow(hauberk_group* group, const char* name, int64_t timeout, hauberk_error* error) {
  return on_group(group, error,
                  [&](stay& here) { return here->allow(text(name, "name"), patience(timeout)); });
}

int hauberk_set_option(hauberk_group* group, const char* key, const char* value, int64_t timeout,
                       hauberk_error* error) {
  return on_group(group, error, [&](stay& here) {
    return here->set_option(text(key, "key"), text(value, "value"), patience(timeout));
  });
}

int hauberk_set_options(hauberk_group* group, const char* options, int64_t timeout, hauberk_error* error) {
  return on_group(group, error,
                  [&](stay& here) { return here->set_options(text(options, "options"), patience(timeout)); });
}

int hauberk_reload(hauberk_group* group, int64_t timeout, hauberk_error* error) {
  return on_group(group, error, [&](stay& here) { return here->reload(patience(timeout)); });
}

int hauberk_get_option_now(hauberk_group* group, const char* key, const char** value, hauberk_error* error) {
  return lend_text(value, "value", error,
                   [&] { return must((*ledger::here().find(group))->get_option(text(key, "key"))); });
}

int hauberk_get_options_now(hauberk_group* group, const char** options, hauberk_error* error) {
  return lend_text(options, "options", error, [&] { return (*ledger::here().find(group))->options(); });
}

int hauberk_change_policy(hauberk_group* group, const char* options, int is_trial, int64_t timeout,
                          const char** answer, hauberk_error* error) {
  return guarded(error, [&] {
    if (answer != nullptr) *answer = nullptr;
    const auto here = ledger::here().find(group);
    const std::string end =
        must((*here)->change_policy(text(options, "options"), is_trial != 0, patience(timeout)));
    if (answer != nullptr) *answer = lend(end);
  });
}

int hauberk_get_view(hauberk_group* group, const hauberk_view** view, hauberk_error* error) {
  return give(view, "view", error, [&] {
    auto now = (*ledger::here().find(group))->current_view();
    if (!now) throw misuse{"no view was received yet", HAUBERK_NOT_PRIMARY};
    return lend<told_view>(std::move(*now));
  });
}

int hauberk_get_links(hauberk_group* group, const hauberk_links** links, hauberk_error* error) {
  return give(links, "links", error,
              [&] { return lend<told_links>((*ledger::here().find(group))->links()); });
}

// The struct has whatever size the caller was built with.
int hauberk_get_metrics(hauberk_group* group, hauberk_metrics* metrics, hauberk_error* error) {
  return guarded(error, [&] {
    constexpr std::size_t least = sizeof(std::size_t), most = 65536;
    const std::size_t size = metrics == nullptr ? 0 : metrics->struct_size;
    if (size < least || size > most)
      throw misuse{metrics == nullptr ? "metrics is NULL: say where to write it"
                                      : "struct_size of hauberk_metrics is " + std::to_string(size) +
                                            ": set it to sizeof(hauberk_metrics)"};
    std::memset(reinterpret_cast<char*>(metrics) + least, 0, size - least);
    hauberk_metrics now{};
    hauberk::fill_c_struct((*ledger::here().find(group))->metrics(), now);
    now.struct_size = size;
    std::memcpy(metrics, &now, std::min(size, sizeof now));
  });
}

int hauberk_get_metric(hauberk_group* group, const char* name, double* value, hauberk_error* error) {
  return give(value, "value", error,
              [&] { return must((*ledger::here().find(group))->metric(text(name, "name"))); });
}

int hauberk_get_prometheus(hauberk_group* group, const char** text, hauberk_error* error) {
  return lend_text(text, "text", error, [&] { return (*ledger::here().find(group))->prometheus(); });
}

int hauberk_get_port(hauberk_group* group, uint16_t* port, hauberk_error* error) {
  return give(port, "port", error, [&] { return (*ledger::here().find(group))->port(); });
}

int hauberk_free(const void* what) {
  return guarded(nullptr, [&] {
    if (what != nullptr && !ledger::here().take_back(what)) return HAUBERK_MISUSE;
    return HAUBERK_OK;
  });
}
