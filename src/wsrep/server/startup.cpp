#include "wsrep/server/startup.hpp"

#include <chrono>
#include <string_view>

#include "wsrep/os/threads.hpp"
#include "wsrep/server/shutdown.hpp"

namespace hauberk::wsrep {

void await_main_thread(const server& host) {
  using namespace std::chrono_literals;
  const server_exports& names = host.names;
  const volatile int* const has_started = names.replication.has_started;
  if (names.state_condition == nullptr || has_started == nullptr || *has_started != 0) return;
  if (names.sst_method == nullptr || *names.sst_method == nullptr) return;
  const std::string_view method = *names.sst_method;
  if (method != "mysqldump" && method != "skip") return;
  const auto until = os::now() + 10s;  // another version of the server may wait in another way
  while (!os::main_thread_waits_for(names.state_condition) && !is_shutting_down(host) && os::now() < until)
    os::sleep(1ms);
}

}  // namespace hauberk::wsrep
