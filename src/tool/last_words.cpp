#include "tool/last_words.hpp"

#include <unistd.h>

#include <atomic>
#include <cstdio>
#include <cstdlib>
#include <exception>
#include <new>
#include <system_error>

#include "tool/exit_codes.hpp"

namespace hauberk::tool {

// It allocates nothing, and unwinds nothing: other threads still use what lies on the stack.
void end_on_exceptions() {
  std::set_terminate([] {
    static std::atomic<bool> has_begun{false};
    if (has_begun.exchange(true))
      for (;;) ::pause();
    try {
      if (std::current_exception()) throw;
      std::abort();
    } catch (const std::bad_alloc&) {
      std::fputs(
          "hauberk: out of memory: the input is too large for this process. Make it smaller, or raise the "
          "limit (ulimit -v, MemoryMax)\n",
          stderr);
    } catch (const std::system_error& problem) {
      const bool lacks_thread = problem.code() == std::errc::resource_unavailable_try_again;
      std::fprintf(stderr, "hauberk: %s%s\n", problem.what(),
                   lacks_thread ? ": no thread can be started. Check ulimit -v and -u, or TasksMax" : "");
    } catch (const std::exception& problem) {
      std::fprintf(stderr, "hauberk: %s\n", problem.what());
    } catch (...) {
      std::abort();
    }
    ::_exit(broken);
  });
}

}  // namespace hauberk::tool
