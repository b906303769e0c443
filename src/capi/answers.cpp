// The calls on a group that return at once, and give a result to a function of the program, or ask it for
// one.
#include <utility>

#include "capi/calls.hpp"
#include "hauberk/hauberk.h"

using namespace hauberk::capi;  // NOLINT(google-build-using-namespace): the calls are its face

int hauberk_broadcast_async(hauberk_group* group, const void* payload, size_t size,
                            void (*ended)(void*, const hauberk_outcome*), void* context, uint64_t* ticket,
                            hauberk_error* error) {
  return on_group(group, ticket, error, [&](stay& here) {
    expect_function(ended, "ended");
    const auto tell = [host = here.host(), ended, context](const hauberk::outcome& end) {
      const hauberk_outcome told{end.ticket, end.position, static_cast<int32_t>(end.result), end.cookie};
      host->run([&] { ended(context, &told); });
    };
    return here->broadcast(bytes(payload, size), tell);
  });
}

int hauberk_fence_async(hauberk_group* group, void (*then)(void*, uint64_t, const hauberk_error*),
                        void* context, hauberk_error* error) {
  return on_group(group, error, [&](stay& here) {
    here->fence([host = here.host(), tell = completion_of(then, context)](const auto& end) {
      host->run([&] { tell(end); });
    });
  });
}

int hauberk_leave_async(hauberk_group* group, int64_t timeout, void (*then)(void*, const hauberk_error*),
                        void* context, hauberk_error* error) {
  return on_group(group, error, [&](stay& here) {
    here->leave(patience(timeout), [host = here.host(), tell = completion_of(then, context)](
                                       const auto& end) { host->run([&] { tell(end); }); });
  });
}

int hauberk_open_stream_async(hauberk_group* group, const char* member, const char* purpose, int64_t timeout,
                              void (*then)(void*, hauberk_stream*, const hauberk_error*), void* context,
                              hauberk_error* error) {
  return on_group(group, error, [&](stay& here) {
    expect_function(then, "then");
    const auto tell = [host = here.host(), then, context](hauberk::result<hauberk::stream> made) {
      hauberk_error why{};
      hauberk_stream* handle = nullptr;
      guarded(&why, [&] { handle = ledger::here().open(must(std::move(made))); });
      host->run([&] { then(context, handle, &why); });
    };
    here->open_stream(text(member, "member"), text(purpose, "purpose"), patience(timeout), tell);
  });
}

int hauberk_watch_progress(hauberk_group* group, void (*ask)(void*, hauberk_progress*), void* context,
                           hauberk_error* error) {
  return on_group(group, error, [&](stay& here) {
    expect_function(ask, "ask");
    return here->watch_progress([host = here.host(), ask, context] {
      hauberk_progress told{0, 1, 0};
      host->run([&] { ask(context, &told); });
      return hauberk::application_progress{told.applied, told.takes_clients != 0, told.paces_senders != 0};
    });
  });
}
