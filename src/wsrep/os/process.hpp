// What the provider asks of the process that has loaded it. The simulator links its own definitions.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace hauberk::wsrep::os {

// For an operator whose server may be confined. A confined process is seldom allowed to find that out, so
// each text states its condition. Both follow the text of an error.
inline constexpr const char* apparmor_advice =
    ". If AppArmor confines this server, add the line 'include \"/usr/lib/hauberk/apparmor-rules\"' to "
    "/etc/apparmor.d/local/mariadbd, and run: systemctl reload apparmor";
inline constexpr const char* selinux_advice =
    ". If SELinux confines this server, let the script connect: setsebool -P mysql_connect_any on";

/// Ends it by a signal, after which service managers start it again, and without a core dump.
[[noreturn]] void end_for_restart();
/// Ends it at once: nothing else runs.
[[noreturn]] void end_with(int exit_code);

/// SIGTERM or SIGQUIT has come, and no thread has taken it.
[[nodiscard]] bool has_stop_signal();
/// One runs, as the script that takes a copy does.
[[nodiscard]] bool has_child_process();
/// The main thread is blocked on this `pthread_cond_t`. A process that has changed its user may not learn
/// from the kernel what blocks a thread, and then any blocking counts.
[[nodiscard]] bool main_thread_waits_for(const void* condition);
// Of a `pthread_mutex_t` of the program.
[[nodiscard]] bool try_lock(void* mutex);
/// For the thread that holds it.
[[nodiscard]] bool has_waiter(void* mutex);
void unlock(void* mutex);

/// Runs this program again with these arguments after its own, and returns the end of what that has printed.
/// Nothing if a stop signal has come meanwhile. It is killed if it still runs so long after its `last_words`.
[[nodiscard]] std::optional<std::string> run_own_program(const std::vector<std::string>& more_arguments,
                                                         std::string_view last_words,
                                                         std::chrono::seconds patience);
/// The address of a name that the program exports, or null.
[[nodiscard]] void* find_symbol(const char* name);
/// InnoDB's, on whichever volume it is. Nothing: this process does not have it open.
[[nodiscard]] std::optional<bool> sync_redo_log();

[[nodiscard]] unsigned cores();
[[nodiscard]] std::uint32_t random_number();
[[nodiscard]] std::uint64_t milliseconds_since_1970();

}  // namespace hauberk::wsrep::os
