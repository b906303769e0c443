// What a server looks up in the provider's file, and the way from its table of functions to ours. No
// exception gets through.
#include <array>
#include <atomic>
#include <chrono>
#include <cstring>
#include <exception>
#include <new>
#include <type_traits>

#include "base/format.hpp"
#include "wsrep/calls/status.hpp"
#include "wsrep/options/allow_list.hpp"
#include "wsrep/options/parameters.hpp"
#include "wsrep/provider.hpp"
#include "wsrep/server/capabilities.hpp"

namespace hauberk {
/// In the provider's file, cmake/commit.cmake replaces this with one that also names the commit. Tests that
/// link these parts keep it, so that a new commit does not link them again.
[[gnu::weak]] const char* build_name() { return HAUBERK_VERSION; }
}  // namespace hauberk

namespace hauberk::wsrep {
namespace {

constexpr const char* interface_version = "26";
/// Tools look for the release of Galera's library that has what they need: with this one servers can do the
/// same.
const char* provider_version() {
  static const auto text = [] {
    std::array<char, 32> made{};
    fmt::format_to_n(made.data(), made.size() - 1, "26.4.23({})", build_name());
    return made;
  }();
  return text.data();
}

std::atomic<provider*> in_use{nullptr};  // a server has one

provider* ours(abi::provider* from) { return static_cast<provider*>(from->ours); }

template <typename Call>
auto guarded(abi::provider* from, decltype(std::declval<Call>()(std::declval<provider&>())) otherwise,
             Call call) noexcept {
  if (from->ours == nullptr) return otherwise;
  const auto tell = [&](const char* what) {
    ours(from)->inside().host.log(log_level::error, std::string("a call of the server failed: ") + what);
  };
  try {
    return call(*ours(from));
  } catch (const std::bad_alloc&) {
    tell("out of memory");
  } catch (const std::exception& what) {
    tell(what.what());
  }
  return otherwise;
}

/// For a call that ends with a status. One that returns nothing has succeeded.
template <typename Call>
abi::status guarded(abi::provider* from, Call call) noexcept {
  return guarded(from, abi::node_failed, [&](provider& p) {
    if constexpr (std::is_void_v<decltype(call(p))>) {
      call(p);
      return abi::ok;
    } else {
      return call(p);
    }
  });
}

std::string text_of(const char* from) { return from == nullptr ? "" : from; }

abi::status init(abi::provider* self, const abi::start* from) {
  try {
    auto made = std::make_unique<provider>(*from);
    in_use = made.get();
    self->ours = made.release();
    return abi::ok;
  } catch (const std::exception& what) {
    if (from->log != nullptr) from->log(abi::log_error, what.what());
    return abi::node_failed;
  }
}

// Servers call it twice. While an applier is stuck in the server, the memory stays.
void free_all(abi::provider* self) {
  in_use = nullptr;
  provider* const last = ours(self);
  if (last != nullptr && last->end(std::chrono::seconds(5))) delete last;
  self->ours = nullptr;
}

char* options_get(abi::provider* self) {
  return guarded(self, static_cast<char*>(nullptr),
                 [](provider& p) { return ::strdup(p.options().c_str()); });
}
abi::status options_set(abi::provider* self, const char* text) {
  return guarded(self, [&](provider& p) { return p.set_options(text_of(text)); });
}

abi::status connect(abi::provider* self, const char* group, const char* address, const char* donors,
                    bool founds) {
  return guarded(self, [&](provider& p) {
    return p.connect({text_of(group), text_of(address), founds}, donor_list::parse(text_of(donors)));
  });
}
abi::status disconnect(abi::provider* self) {
  return guarded(self, [](provider& p) { return p.disconnect(); });
}
abi::status recv(abi::provider* self, void* applier) {
  return guarded(self, [&](provider& p) { return p.serve(applier); });
}

// ---- transactions ----

abi::status certify(abi::provider* self, std::uint64_t client, abi::handle* which, std::uint32_t flags,
                    abi::meta* about) {
  return guarded(self, [&](provider& p) { return p.work.certify(client, *which, flags, *about); });
}
abi::status commit_order_enter(abi::provider* self, const abi::handle* which, const abi::meta* about) {
  return guarded(self, [&](provider& p) { return p.work.enter_commit(*which, *about); });
}
abi::status commit_order_leave(abi::provider* self, const abi::handle* which, const abi::meta* about,
                               const abi::buffer* error) {
  return guarded(self, [&](provider& p) { return p.work.leave_commit(*which, *about, error); });
}
abi::status release(abi::provider* self, abi::handle* which) {
  return guarded(self, [&](provider& p) { p.work.release(*which); });
}
abi::status replay_trx(abi::provider* self, const abi::handle* which, void* applier) {
  return guarded(self, [&](provider& p) { return p.work.replay(*which, applier); });
}
abi::status abort_certification(abi::provider* self, abi::seqno by, std::uint64_t victim,
                                abi::seqno* victim_at) {
  return guarded(self, [&](provider& p) { return p.work.abort(by, victim, *victim_at); });
}
abi::status rollback(abi::provider* self, std::uint64_t transaction, const abi::buffer*) {
  return guarded(self, [&](provider& p) { return p.work.roll_back(transaction); });
}
abi::status append_key(abi::provider* self, abi::handle* which, const abi::key* keys, std::size_t count,
                       abi::key_type how, bool) {
  return guarded(self, [&](provider& p) {
    for (std::size_t i = 0; i < count; ++i) p.work.add_key(*which, {keys[i].parts, keys[i].count}, how);
  });
}
abi::status append_data(abi::provider* self, abi::handle* which, const abi::buffer* data, std::size_t count,
                        int type, bool) {
  return guarded(self, [&](provider& p) {
    for (std::size_t i = 0; type == 0 && i < count; ++i) p.work.add_data(*which, data[i]);
  });
}
abi::status to_execute_start(abi::provider* self, std::uint64_t client, const abi::key* keys,
                             std::size_t key_count, const abi::buffer* data, std::size_t count,
                             std::uint32_t flags, abi::meta* about) {
  return guarded(self, [&](provider& p) {
    return p.work.begin_alone(client, {keys, key_count}, {data, count}, flags, *about);
  });
}
abi::status to_execute_end(abi::provider* self, std::uint64_t client, const abi::buffer* error) {
  return guarded(self, [&](provider& p) { return p.work.end_alone(client, error); });
}

// ---- reads, and holding still ----

abi::status sync_wait(abi::provider* self, abi::gtid* upto, int seconds, abi::gtid* at) {
  return guarded(self, [&](provider& p) { return p.wait_for(upto, seconds, at); });
}
abi::status last_committed_id(abi::provider* self, abi::gtid* at) {
  return guarded(self, [&](provider& p) { *at = to_abi(p.inside().position()); });
}
abi::seqno pause(abi::provider* self) {
  return guarded(self, abi::no_seqno, [](provider& p) { return p.pause(); });
}
abi::status resume(abi::provider* self) {
  return guarded(self, [](provider& p) { p.resume(); });
}
abi::status desync(abi::provider* self) {
  return guarded(self, [](provider& p) { return p.desync(); });
}
abi::status resync(abi::provider* self) {
  return guarded(self, [](provider& p) { p.resync(); });
}

// ---- copies of the state ----

abi::status sst_sent(abi::provider* self, const abi::gtid*, int code) {
  return guarded(self, [&](provider& p) { p.end_copy(code); });
}
abi::status sst_received(abi::provider* self, const abi::gtid* at, const abi::buffer*, int code) {
  return guarded(self, [&](provider& p) {
    p.inside().host.lost.clear();
    p.inside().host.lost.collect();
    p.state.taken(from_abi(*at), code);
  });
}

// ---- status, and options one by one ----

abi::stat* stats_get(abi::provider* self) {
  return guarded(self, static_cast<abi::stat*>(nullptr),
                 [](provider& p) { return status_list::give(std::make_unique<status_list>(p.inside())); });
}
void stats_free(abi::provider*, abi::stat* all) { status_list::take_back(all); }
void stats_reset(abi::provider* self) {
  if (self->ours != nullptr) ours(self)->reset_counters();
}

abi::status tell_all_parameters(abi::provider* self, abi::parameter_call call, void* context) {
  return guarded(self, abi::fatal, [&](provider& p) {
    return tell_parameters([&](const std::string& key) { return p.option(key); }, call, context);
  });
}

void fill(abi::provider& to) {
  to.version = interface_version;
  to.init = init;
  to.capabilities = [](abi::provider*) { return capabilities; };
  to.options_set = options_set;
  to.options_get = options_get;
  to.enc_set_key = [](abi::provider*, const void*) { return abi::not_implemented; };
  to.connect = connect;
  to.disconnect = disconnect;
  to.recv = recv;
  to.assign_read_view = [](abi::provider*, abi::handle*, const abi::gtid*) { return abi::not_implemented; };
  to.certify = certify;
  to.commit_order_enter = commit_order_enter;
  to.commit_order_leave = commit_order_leave;
  to.release = release;
  to.replay_trx = replay_trx;
  to.abort_certification = abort_certification;
  to.rollback = rollback;
  to.append_key = append_key;
  to.append_data = append_data;
  to.sync_wait = sync_wait;
  to.last_committed_id = last_committed_id;
  to.free_connection = [](abi::provider*, std::uint64_t) { return abi::ok; };
  to.to_execute_start = to_execute_start;
  to.to_execute_end = to_execute_end;
  to.preordered_collect = [](abi::provider*, void*, const abi::buffer*, std::size_t, bool) {
    return abi::not_implemented;
  };
  to.preordered_commit = [](abi::provider*, void*, const abi::id*, std::uint32_t, int, bool) {
    return abi::not_implemented;
  };
  to.sst_sent = sst_sent;
  to.sst_received = sst_received;
  to.snapshot = [](abi::provider*, const abi::buffer*, const char*) { return abi::not_implemented; };
  to.stats_get = stats_get;
  to.stats_free = stats_free;
  to.stats_reset = stats_reset;
  to.pause = pause;
  to.resume = resume;
  to.desync = desync;
  to.resync = resync;
  to.lock = [](abi::provider*, const char*, bool, std::uint64_t, std::int64_t) {
    return abi::not_implemented;
  };
  to.unlock = [](abi::provider*, const char*, std::uint64_t) { return abi::not_implemented; };
  to.is_locked = [](abi::provider*, const char*, std::uint64_t*, abi::id*) { return false; };
  to.provider_name = "Hauberk";
  to.provider_version = provider_version();
  to.provider_vendor = "Hauberk";
  to.free = free_all;
  to.ours = nullptr;
}

}  // namespace
}  // namespace hauberk::wsrep

#define HAUBERK_PROVIDER_API extern "C" __attribute__((visibility("default")))

HAUBERK_PROVIDER_API const char* const wsrep_interface_version;
const char* const wsrep_interface_version = hauberk::wsrep::interface_version;

HAUBERK_PROVIDER_API int wsrep_loader(hauberk::wsrep::abi::provider* to) {
  hauberk::wsrep::fill(*to);
  return 0;
}

HAUBERK_PROVIDER_API int wsrep_init_allowlist_service_v1(hauberk::wsrep::abi::allow_list* from) {
  hauberk::wsrep::use_allow_list(from);
  return 0;
}
HAUBERK_PROVIDER_API void wsrep_deinit_allowlist_service_v1() { hauberk::wsrep::use_allow_list(nullptr); }

// Servers before 11 do not ask for it.
HAUBERK_PROVIDER_API int wsrep_init_config_service_v1(hauberk::wsrep::abi::parameter_list* to) {
  to->tell_all = hauberk::wsrep::tell_all_parameters;
  return 0;
}
HAUBERK_PROVIDER_API void wsrep_deinit_config_service_v1() {}

// For lines in the server's status file (wsrep_status_file); this provider has none. Servers from 11 on warn
// if it is missing.
HAUBERK_PROVIDER_API int wsrep_init_event_service_v1(void*) { return 0; }
HAUBERK_PROVIDER_API void wsrep_deinit_event_service_v1() {}

// From the server's handler of crashes: the others need not wait until its memory is on the disk.
HAUBERK_PROVIDER_API int wsrep_node_isolation_mode_set_v1(int mode) {
  if (auto* const one = hauberk::wsrep::in_use.load(); one != nullptr && mode != 0) one->isolate();
  return 0;
}
