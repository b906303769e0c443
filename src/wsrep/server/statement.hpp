// What the server does not tell a provider about the statement of the calling thread.
#pragma once

#include <cstdint>

#include "wsrep/server/exports.hpp"

namespace hauberk::wsrep {

/// By KILL, `max_statement_time` or a stop: it would fail at once.
[[nodiscard]] bool is_statement_killed(const server_exports& names);

/// At the end of one that was killed: its error if it has failed for that, else 0. The server passes on no
/// error of DDL by default (`wsrep_ignore_apply_errors`), since most are the same at all servers. This one is
/// not.
[[nodiscard]] std::uint32_t error_of_kill(const server_exports& names);

/// For the same reason: from now on, errors of this thread that come from a lack of room or memory are noted.
void watch_for_machine_errors(const server_exports& names);
/// Ends that. The first such error; 0 if there was none.
[[nodiscard]] std::uint32_t take_machine_error();

}  // namespace hauberk::wsrep
