// What a server looks up in the provider's file, and the way from its table of functions to ours. No
// exception gets through.
#include "wsrep/provider.hpp"

#include <array>
#include <atomic>
#include <chrono>
#include <cstring>
#include <exception>
#include <functional>
#include <new>
#include <type_traits>

#include "base/format.hpp"
#include "wsrep/calls/status.hpp"
#include "wsrep/options/allow_list.hpp"
#include "wsrep/options/parameters.hpp"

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

template <typename Answer, typename Call>
Answer guarded(abi::provider* from, Answer otherwise, Call call) noexcept {
  if (from->ours == nullptr) return otherwise;
  const auto tell = [&](const char* what) {
    ours(from)->inside().host.log(log_level::error, std::string("a call of the server failed: ") + what);
  };
  try {
    return std::invoke(call, *ours(from));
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
    if constexpr (std::is_void_v<std::invoke_result_t<Call, provider&>>) {
      std::invoke(call, p);
      return abi::ok;
    } else {
      return std::invoke(call, p);
    }
  });
}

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

abi::status tell_all_parameters(abi::provider* self, abi::parameter_call call, void* context) {
  return guarded(self, abi::fatal, [&](provider& p) {
    return tell_parameters([&](const std::string& key) { return p.option(key); }, call, context);
  });
}

void fill_life(abi::provider& to) {
  to.version = interface_version;
  to.provider_name = "Hauberk";
  to.provider_version = provider_version();
  to.provider_vendor = "Hauberk";
  to.ours = nullptr;
  to.init = init;
  to.free = free_all;
  to.capabilities = [](abi::provider*) { return abi::own_capabilities; };
  to.options_get = [](abi::provider* self) {
    return guarded(self, static_cast<char*>(nullptr),
                   [](provider& p) { return ::strdup(p.options().c_str()); });
  };
  to.options_set = [](abi::provider* self, const char* text) {
    return guarded(self, [&](provider& p) { return p.set_options(text_or_empty(text)); });
  };
  to.connect = [](abi::provider* self, const char* group, const char* address, const char* donors,
                  bool founds) {
    return guarded(self, [&](provider& p) {
      return p.connect({text_or_empty(group), text_or_empty(address), founds},
                       donor_list::parse(text_or_empty(donors)));
    });
  };
  to.disconnect = [](abi::provider* self) { return guarded(self, &provider::disconnect); };
  to.recv = [](abi::provider* self, void* applier) {
    return guarded(self, [&](provider& p) { return p.serve(applier); });
  };
  to.stats_get = [](abi::provider* self) {
    return guarded(self, static_cast<abi::stat*>(nullptr),
                   [](provider& p) { return give_status(p.inside()); });
  };
  to.stats_free = [](abi::provider*, abi::stat* all) { take_back_status(all); };
  to.stats_reset = [](abi::provider* self) {
    if (self->ours != nullptr) ours(self)->reset_counters();
  };
}

void fill_clients(abi::provider& to) {
  to.certify = [](abi::provider* self, std::uint64_t client, abi::handle* which, std::uint32_t flags,
                  abi::meta* about) {
    return guarded(self, [&](provider& p) { return p.work.certify(client, *which, flags, *about); });
  };
  to.commit_order_enter = [](abi::provider* self, const abi::handle* which, const abi::meta* about) {
    return guarded(self, [&](provider& p) { return p.work.enter_commit(*which, *about); });
  };
  to.commit_order_leave = [](abi::provider* self, const abi::handle* which, const abi::meta* about,
                             const abi::buffer* error) {
    return guarded(self, [&](provider& p) { return p.work.leave_commit(*which, *about, error); });
  };
  to.release = [](abi::provider* self, abi::handle* which) {
    return guarded(self, [&](provider& p) { p.work.release(*which); });
  };
  to.replay_trx = [](abi::provider* self, const abi::handle* which, void* applier) {
    return guarded(self, [&](provider& p) { return p.work.replay(*which, applier); });
  };
  to.abort_certification = [](abi::provider* self, abi::seqno by, std::uint64_t victim,
                              abi::seqno* victim_at) {
    return guarded(self, [&](provider& p) { return p.work.abort(by, victim, *victim_at); });
  };
  to.rollback = [](abi::provider* self, std::uint64_t transaction, const abi::buffer*) {
    return guarded(self, [&](provider& p) { return p.work.roll_back(transaction); });
  };
  to.append_key = [](abi::provider* self, abi::handle* which, const abi::key* keys, std::size_t count,
                     abi::key_type how, bool) {
    return guarded(self, [&](provider& p) {
      for (std::size_t i = 0; i < count; ++i) p.work.add_key(*which, {keys[i].parts, keys[i].count}, how);
    });
  };
  to.append_data = [](abi::provider* self, abi::handle* which, const abi::buffer* data, std::size_t count,
                      int type, bool) {
    return guarded(self, [&](provider& p) {
      for (std::size_t i = 0; type == 0 && i < count; ++i) p.work.add_data(*which, data[i]);
    });
  };
  to.to_execute_start = [](abi::provider* self, std::uint64_t client, const abi::key* keys,
                           std::size_t key_count, const abi::buffer* data, std::size_t count,
                           std::uint32_t flags, abi::meta* about) {
    return guarded(self, [&](provider& p) {
      return p.work.begin_alone(client, {keys, key_count}, {data, count}, flags, *about);
    });
  };
  to.to_execute_end = [](abi::provider* self, std::uint64_t client, const abi::buffer* error) {
    return guarded(self, [&](provider& p) { return p.work.end_alone(client, error); });
  };
  to.sync_wait = [](abi::provider* self, abi::gtid* upto, int seconds, abi::gtid* at) {
    return guarded(self, [&](provider& p) { return p.wait_for(upto, seconds, at); });
  };
  to.last_committed_id = [](abi::provider* self, abi::gtid* at) {
    return guarded(self, [&](provider& p) { *at = to_abi(p.inside().position()); });
  };
  to.free_connection = [](abi::provider*, std::uint64_t) { return abi::ok; };
}

void fill_copies(abi::provider& to) {
  to.pause = [](abi::provider* self) { return guarded(self, abi::no_seqno, &provider::pause); };
  to.resume = [](abi::provider* self) { return guarded(self, &provider::resume); };
  to.desync = [](abi::provider* self) { return guarded(self, &provider::desync); };
  to.resync = [](abi::provider* self) { return guarded(self, &provider::resync); };
  to.sst_sent = [](abi::provider* self, const abi::gtid*, int code) {
    return guarded(self, [&](provider& p) { p.end_copy(code); });
  };
  to.sst_received = [](abi::provider* self, const abi::gtid* at, const abi::buffer*, int code) {
    return guarded(self, [&](provider& p) {
      p.inside().host.lost.clear();
      p.inside().host.lost.collect();
      p.state.taken(from_abi(*at), code);
    });
  };
}

void fill_unsupported(abi::provider& to) {
  const auto refuse = [](auto... /*arguments*/) { return abi::not_implemented; };
  to.enc_set_key = refuse;
  to.assign_read_view = refuse;
  to.preordered_collect = refuse;
  to.preordered_commit = refuse;
  to.snapshot = refuse;
  to.lock = refuse;
  to.unlock = refuse;
  to.is_locked = [](abi::provider*, const char*, std::uint64_t*, abi::id*) { return false; };
}

}  // namespace
}  // namespace hauberk::wsrep

#define HAUBERK_PROVIDER_API extern "C" __attribute__((visibility("default")))

HAUBERK_PROVIDER_API const char* const wsrep_interface_version;
const char* const wsrep_interface_version = hauberk::wsrep::interface_version;

HAUBERK_PROVIDER_API int wsrep_loader(hauberk::wsrep::abi::provider* to) {
  hauberk::wsrep::fill_life(*to);
  hauberk::wsrep::fill_clients(*to);
  hauberk::wsrep::fill_copies(*to);
  hauberk::wsrep::fill_unsupported(*to);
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
