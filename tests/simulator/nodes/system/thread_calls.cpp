// Threads, locks, clocks and randomness of a simulated process: see real_call.hpp. The simulator has one real
// thread, so a lock is a number in the memory of its `pthread_…_t`.
#include <linux/futex.h>
#include <openssl/rand.h>
#include <pthread.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstdarg>
#include <ctime>
#include <random>

#include "simulator/nodes/system/machine.hpp"
#include "simulator/nodes/system/process.hpp"
#include "simulator/nodes/system/real_call.hpp"

namespace hauberk::simulator::nodes {
namespace {

/// What that clock shows when a run begins.
std::chrono::seconds zero_of(clockid_t clock) {
  constexpr std::chrono::seconds year_2030{1'893'456'000}, since_boot{3600};
  return clock == CLOCK_REALTIME ? year_2030 + process::current().home.clock_error : since_boot;
}

duration span_of(const timespec& written) {
  return std::chrono::seconds(written.tv_sec) + std::chrono::nanoseconds(written.tv_nsec);
}

time_point deadline_of(clockid_t clock, const timespec* at) {
  constexpr std::chrono::seconds a_year = std::chrono::days(365);
  if (at == nullptr || at->tv_sec > (zero_of(clock) + a_year).count()) return base::never;
  return time_point(span_of(*at) - zero_of(clock));
}

/// Of a lock. Its initializer sets both to 0.
struct lock_state {
  int holders;  ///< -1: one that has it alone
  int waiters;
};

void take_lock(void* lock, bool is_shared) {
  lock_state& state = *static_cast<lock_state*>(lock);
  while (is_shared ? state.holders < 0 : state.holders != 0) {
    ++state.waiters;
    process::current().block(lock);
    --state.waiters;
  }
  state.holders = is_shared ? state.holders + 1 : -1;
}

void release_lock(void* lock) {
  lock_state& state = *static_cast<lock_state*>(lock);
  state.holders = state.holders < 0 ? 0 : state.holders - 1;
  if (state.waiters != 0) process::current().wake(lock);
}

/// 0, or ETIMEDOUT.
int wait_for_signal(const void* key, time_point until) {
  process::current().block(key, until);
  return process::current().now() >= until ? ETIMEDOUT : 0;
}

int wait_for_condition(pthread_cond_t* condition, pthread_mutex_t* held, time_point until) {
  release_lock(held);
  const int outcome = wait_for_signal(condition, until);
  take_lock(held, false);
  return outcome;
}

long use_futex(const unsigned* word, int operation, unsigned expected, const timespec* timeout) {
  process& self = process::current();
  const int kind = operation & FUTEX_CMD_MASK;
  if (kind == FUTEX_WAKE) {
    self.wake(word);
    return 0;
  }
  time_point until =
      deadline_of((operation & FUTEX_CLOCK_REALTIME) != 0 ? CLOCK_REALTIME : CLOCK_MONOTONIC, timeout);
  if (kind == FUTEX_WAIT && timeout != nullptr) until = self.now() + span_of(*timeout);
  errno = *word != expected ? EAGAIN : wait_for_signal(word, until);
  return errno == 0 ? 0 : -1;
}

}  // namespace

// The C library gives these their signatures, and other names for their parameters.
// NOLINTBEGIN(bugprone-reserved-identifier,readability-identifier-naming,performance-no-int-to-ptr)
extern "C" {

int pthread_create(pthread_t* made, const pthread_attr_t* /*how*/, void* (*work)(void*),
                   void* argument) noexcept {
  *made = reinterpret_cast<pthread_t>(&process::current().start_thread([=] { work(argument); }));
  return 0;
}
int pthread_join(pthread_t other, void** /*result*/) {
  process::current().join(*reinterpret_cast<const fiber*>(other));
  return 0;
}
int pthread_detach(pthread_t /*other*/) noexcept { return 0; }
int pthread_setname_np(pthread_t /*of*/, const char* /*name*/) noexcept { return 0; }
int pthread_sigmask(int /*how*/, const sigset_t* /*wanted*/, sigset_t* /*before*/) noexcept { return 0; }
pthread_t pthread_self() noexcept {
  if (process::running() == nullptr) return HAUBERK_REAL(pthread_self)();
  return reinterpret_cast<pthread_t>(&process::this_thread());
}
// libstdc++ passes the destructors of `thread_local` variables on to this one.
int __cxa_thread_atexit_impl(void (*destroy)(void*), void* variable, void* /*library*/) {
  if (process::running() != nullptr) process::at_end_of_thread([=] { destroy(variable); });
  return 0;
}

int pthread_mutex_lock(pthread_mutex_t* lock) noexcept {
  if (process* const self = process::running()) self->preempt_perhaps();
  take_lock(lock, false);
  return 0;
}
int pthread_mutex_trylock(pthread_mutex_t* lock) noexcept {
  if (reinterpret_cast<lock_state*>(lock)->holders != 0) return EBUSY;
  take_lock(lock, false);
  return 0;
}
int pthread_mutex_unlock(pthread_mutex_t* lock) noexcept {
  release_lock(lock);
  return 0;
}
// No thread is preempted here: all simulated processes share those of OpenSSL.
int pthread_rwlock_rdlock(pthread_rwlock_t* lock) noexcept {
  take_lock(lock, true);
  return 0;
}
int pthread_rwlock_wrlock(pthread_rwlock_t* lock) noexcept {
  take_lock(lock, false);
  return 0;
}
int pthread_rwlock_unlock(pthread_rwlock_t* lock) noexcept {
  release_lock(lock);
  return 0;
}

int pthread_cond_wait(pthread_cond_t* condition, pthread_mutex_t* held) {
  return wait_for_condition(condition, held, base::never);
}
int pthread_cond_timedwait(pthread_cond_t* condition, pthread_mutex_t* held, const timespec* until) {
  return wait_for_condition(condition, held, deadline_of(CLOCK_REALTIME, until));
}
int pthread_cond_clockwait(pthread_cond_t* condition, pthread_mutex_t* held, clockid_t clock,
                           const timespec* until) {
  return wait_for_condition(condition, held, deadline_of(clock, until));
}
int pthread_cond_broadcast(pthread_cond_t* condition) noexcept {
  if (process* const self = process::running()) self->wake(condition);
  return 0;
}
int pthread_cond_signal(pthread_cond_t* condition) noexcept { return pthread_cond_broadcast(condition); }

// As the real one, it takes six arguments however many were given.
[[gnu::no_sanitize_address]] long syscall(long number, ...) noexcept {
  std::array<long, 6> with{};
  std::va_list arguments;
  va_start(arguments, number);
  for (long& one : with) one = va_arg(arguments, long);  // NOLINT(clang-analyzer-valist.*)
  va_end(arguments);
  if (number != SYS_futex || process::running() == nullptr)
    return HAUBERK_REAL(syscall)(number, with[0], with[1], with[2], with[3], with[4], with[5]);
  const auto operation = static_cast<int>(with[1]);
  const bool has_timeout = (operation & FUTEX_CMD_MASK) != FUTEX_WAKE;
  return use_futex(reinterpret_cast<const unsigned*>(with[0]), operation, static_cast<unsigned>(with[2]),
                   has_timeout ? reinterpret_cast<const timespec*>(with[3]) : nullptr);
}

int sched_yield() noexcept {
  if (process* const self = process::running()) self->sleep(10us);
  return 0;
}
int nanosleep(const timespec* span, timespec* left) {
  if (process::running() == nullptr) return HAUBERK_REAL(nanosleep)(span, left);
  process::current().sleep(span_of(*span));
  return 0;
}
int clock_gettime(clockid_t clock, timespec* now) noexcept {
  if (process::running() == nullptr) return HAUBERK_REAL(clock_gettime)(clock, now);
  const duration shown = zero_of(clock) + process::current().now().time_since_epoch();
  *now = {shown / 1s, shown % 1s / 1ns};
  return 0;
}
std::time_t time(std::time_t* also) noexcept {
  timespec now{};
  clock_gettime(CLOCK_REALTIME, &now);
  if (also != nullptr) *also = now.tv_sec;
  return now.tv_sec;
}
}

}  // namespace hauberk::simulator::nodes

// The keys and nonces of an encrypted history file. Where the operator damages it depends on its bytes.
extern "C" int RAND_bytes(unsigned char* bytes, int count) {
  std::random_device source;
  std::generate_n(bytes, count, [&source] { return static_cast<unsigned char>(source()); });
  return 1;
}
extern "C" int RAND_priv_bytes(unsigned char* bytes, int count) { return RAND_bytes(bytes, count); }

// The members through which `std::random_device` calls libstdc++.
void std::random_device::_M_init(const std::string& /*source*/) {}
void std::random_device::_M_fini() {}
std::random_device::result_type std::random_device::_M_getval() {
  return static_cast<result_type>(hauberk::simulator::nodes::process::current().chance.next());
}
// NOLINTEND(bugprone-reserved-identifier,readability-identifier-naming,performance-no-int-to-ptr)
