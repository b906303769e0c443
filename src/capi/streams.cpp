// The calls on a stream.

#include <string>

#include "capi/barrier.hpp"
#include "capi/calls.hpp"
#include "capi/ledger.hpp"
#include "hauberk/hauberk.h"

using namespace hauberk::capi;  // the calls are its face

int hauberk_open_stream(hauberk_group* group, const char* member, const char* purpose, int64_t timeout,
                        hauberk_stream** stream, hauberk_error* error) {
  return give(stream, "stream", error, [&] {
    const auto here = ledger::here().find(group);
    return ledger::here().open(
        must((*here)->open_stream(text(member, "member"), text(purpose, "purpose"), patience(timeout))));
  });
}

int hauberk_stream_read(hauberk_stream* stream, void* into, size_t size, int64_t wait, size_t* count,
                        hauberk_error* error) {
  return guarded(error, [&] {
    std::size_t& to = place(count, "count");
    const auto here = ledger::here().find(stream);
    const auto got = here->bytes.read(bytes_at<std::byte>(into, size, "into"), patience(wait));
    return report(error, got, &to);
  });
}

int hauberk_stream_write(hauberk_stream* stream, const void* data, size_t size, int64_t wait,
                         hauberk_error* error) {
  return guarded(error, [&] {
    const auto here = ledger::here().find(stream);
    return here->bytes.write(bytes_at<const std::byte>(data, size, "data"), patience(wait));
  });
}

int hauberk_stream_finish(hauberk_stream* stream, int64_t wait, hauberk_error* error) {
  return guarded(error, [&] { return ledger::here().find(stream)->bytes.finish(patience(wait)); });
}

int hauberk_stream_get_peer(hauberk_stream* stream, const char** name, hauberk_error* error) {
  return lend_text(name, "name", error, [&] { return ledger::here().find(stream)->bytes.peer(); });
}

int hauberk_stream_get_purpose(hauberk_stream* stream, const char** purpose, hauberk_error* error) {
  return lend_text(purpose, "purpose", error, [&] { return ledger::here().find(stream)->bytes.purpose(); });
}

int hauberk_stream_write_some(hauberk_stream* stream, const void* data, size_t size, size_t* count,
                              hauberk_error* error) {
  return guarded(error, [&] {
    std::size_t& to = place(count, "count");
    const auto here = ledger::here().find(stream);
    return report(error, here->bytes.write_some(bytes_at<const std::byte>(data, size, "data")), &to);
  });
}

int hauberk_stream_call_when(hauberk_stream* stream, int wait, void (*then)(void*), void* context,
                             hauberk_error* error) {
  using kind = hauberk::stream::wait;
  static_assert(static_cast<int>(kind::read) == HAUBERK_WAIT_READ &&
                static_cast<int>(kind::write) == HAUBERK_WAIT_WRITE &&
                static_cast<int>(kind::finish) == HAUBERK_WAIT_FINISH);
  return guarded(error, [&] {
    const auto here = ledger::here().find(stream);
    expect_function(then, "then");
    if (wait < HAUBERK_WAIT_READ || wait > HAUBERK_WAIT_FINISH)
      throw misuse{"wait is " + std::to_string(wait) + ": pass HAUBERK_WAIT_READ, _WRITE or _FINISH"};
    here->bytes.call_when(static_cast<kind>(wait), [then, context] {
      const within_function here_now;
      then(context);
    });
  });
}

int hauberk_stream_set_rate(hauberk_stream* stream, uint64_t bytes_per_second) {
  return guarded(nullptr, [&] { ledger::here().find(stream)->bytes.set_rate(bytes_per_second); });
}

int hauberk_stream_close(hauberk_stream* stream, const char* why) {
  return guarded(nullptr, [&] {
    ledger::here().take(stream)->bytes.close(why == nullptr ? std::string_view() : std::string_view(why));
  });
}
