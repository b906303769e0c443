// The library's order gate, on the provider's own locks and futexes.
#pragma once

#include "hauberk/gate.hpp"
#include "wsrep/os/threads.hpp"

namespace hauberk::wsrep {

struct provider_threads {
  using mutex = os::mutex;
  static os::wake_word* own_sleeper() { return &os::wake_word::mine(); }
};

using gate = basic_order_gate<provider_threads>;

}  // namespace hauberk::wsrep
