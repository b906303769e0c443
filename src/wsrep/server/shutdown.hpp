// A server that starts, or is told to stop while it waits for its cluster. It does not tell the provider of
// that stop: before its tables are open it leaves SIGTERM blocked, and later its main thread is the one that
// waits.
#pragma once

#include "wsrep/server/server.hpp"

namespace hauberk::wsrep {

/// SIGTERM or SIGQUIT has come, and no thread of the server takes it.
[[nodiscard]] bool is_stop_signal_pending(const server& host);
/// The server has taken such a signal, and will shut down when its main thread returns.
[[nodiscard]] bool is_shutting_down(const server& host);
/// It takes no connections yet.
[[nodiscard]] bool is_starting(const server& host);
/// Both. Its main thread may never return.
[[nodiscard]] bool is_stopped_in_start(const server& host);
/// Ends the process with success, as any stop does. For its tables that is a crash.
[[noreturn]] void end_for_stop_signal(const server& host);

/// For the first applier, before it shows a view. Returns at once after the start, and for most SST methods.
void await_main_thread(const server& host);
/// A server that gives up its start would wait for ever for an applier that waits for that start.
void end_if_not_started(const server& host);

/// Ends the process as a crash would. The statement is undone, and the tables keep their position.
[[noreturn]] void end_within_statement(const server& host);

}  // namespace hauberk::wsrep
