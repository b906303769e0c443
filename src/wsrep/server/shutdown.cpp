#include "wsrep/server/shutdown.hpp"

#include <chrono>
#include <cstdlib>

#include "wsrep/os/threads.hpp"

namespace hauberk::wsrep {

bool is_stop_signal_pending(const server& host) {
  if (!os::has_stop_signal()) return false;
  os::sleep(std::chrono::milliseconds(200));  // the server's thread may be about to take it
  return os::has_stop_signal() && !is_shutting_down(host);
}

bool is_shutting_down(const server& host) {
  return host.names.is_shutting_down != nullptr && *host.names.is_shutting_down;
}

bool is_starting(const server& host) {
  const volatile int* const has_started = host.names.replication.has_started;
  return has_started != nullptr && *has_started == 0;
}

bool is_stopped_in_start(const server& host) { return is_shutting_down(host) && is_starting(host); }

void end_for_stop_signal(const server& host) {
  host.log(log_level::info, "this server was told to stop before it had joined its cluster, and ends");
  os::end_with(0);
}

// A race in the server's start with wsrep_sst_method=mysqldump or skip. Its main thread starts the first
// applier, and then waits for the state `joiner`. If the first view has already taken the server past that
// state, the main thread waits for ever, and no client can connect. MariaDB 11.8 lists the provider's options
// between the two steps, so there the applier is often first.
void await_main_thread(const server& host) {
  using namespace std::chrono_literals;
  const void* const condition = host.names.state_condition;
  if (condition == nullptr || !is_starting(host)) return;
  if (host.sst_method() != "mysqldump" && host.sst_method() != "skip") return;
  const auto until = os::now() + 10s;  // another version of the server may wait in another way
  while (!os::main_thread_waits_for(condition) && !is_shutting_down(host) && os::now() < until)
    os::sleep(1ms);
}

void end_if_not_started(const server& host) {
  if (!is_starting(host)) return;
  host.log(log_level::error, "this server could not start, and ends");
  os::end_with(EXIT_FAILURE);
}

void end_within_statement(const server& host) {
  host.log(log_level::error,
           "this server cannot go on, and does not wait for the DDL that it runs. It ends: start it again");
  os::end_for_restart();
}

}  // namespace hauberk::wsrep
