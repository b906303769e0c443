// Before clang 18, AddressSanitizer lets a forked child inherit locks of its allocator that another thread
// holds, and the child then hangs in `malloc`. Including this takes those locks around each fork.
#pragma once

#if defined(HAUBERK_SANITIZED) && !defined(HAUBERK_SANITIZED_THREAD) && defined(__clang__) && \
    __clang_major__ < 18
#include <pthread.h>

// NOLINTBEGIN(bugprone-reserved-identifier, readability-identifier-naming): the runtime's names
namespace __asan {
void asan_mz_force_lock();
void asan_mz_force_unlock();
}  // namespace __asan
namespace __sanitizer {
void StackDepotLockAll();
void StackDepotUnlockAll();
}  // namespace __sanitizer
// NOLINTEND(bugprone-reserved-identifier, readability-identifier-naming)

namespace hauberk::test {

inline void lock_sanitizer() {
  __asan::asan_mz_force_lock();
  __sanitizer::StackDepotLockAll();
}
inline void unlock_sanitizer() {
  __sanitizer::StackDepotUnlockAll();
  __asan::asan_mz_force_unlock();
}
/// Registered before the library's handlers, so those run outside of the locks.
inline const int sanitized_fork = ::pthread_atfork(lock_sanitizer, unlock_sanitizer, unlock_sanitizer);

}  // namespace hauberk::test
#endif
