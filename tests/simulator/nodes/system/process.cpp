#include "simulator/nodes/system/process.hpp"

#include <cxxabi.h>
#include <link.h>
#include <sys/mman.h>

#include <boost/context/fiber.hpp>

#include <algorithm>
#include <cerrno>
#include <span>
#include <utility>

#include "base/assert.hpp"

// Null unless AddressSanitizer is linked, which has to know of each change of the stack.
// NOLINTBEGIN(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp,readability-identifier-naming)
extern "C" {
[[gnu::weak]] void __sanitizer_start_switch_fiber(void** saved, const void* bottom, std::size_t size);
[[gnu::weak]] void __sanitizer_finish_switch_fiber(void* saved, const void** bottom, std::size_t* size);
[[gnu::weak]] void __asan_unpoison_memory_region(const volatile void* begin, std::size_t size);
int __lsan_is_turned_off() { return 1; }  // see `process::kill`
}
// NOLINTEND(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp,readability-identifier-naming)

namespace hauberk::simulator::nodes {

namespace context = boost::context;

/// The first members of the ABI's `__cxa_eh_globals`: what a thread has caught, and is throwing.
struct exception_state {
  void* caught = nullptr;
  unsigned uncaught = 0;
};

struct fiber {
  process* owner = nullptr;
  char* stack = nullptr;  ///< null: it has ended
  context::fiber itself, scheduler;
  const void* blocked_on = nullptr;
  std::uint64_t turn = 0;    ///< a wake-up for an earlier one is void
  std::vector<char> locals;  ///< its `thread_local` variables, while those of another one are in place
  std::vector<std::function<void()>> at_end;
  exception_state exceptions;
};

namespace {

constexpr std::size_t stack_bytes = 512U << 10U, guard_bytes = 64U << 10U;

// Not in `scheduler_state`: libraries take locks before `main` has begun.
constinit fiber* running_fiber = nullptr;

struct scheduler_state {
  fiber* has_locals = nullptr;  ///< whose `thread_local` variables are in place
  std::vector<char*> free_stacks;
  const void* own_stack = nullptr;
  std::size_t own_stack_bytes = 0;
};
scheduler_state& scheduler() {
  static scheduler_state one;
  return one;
}

/// The `thread_local` variables of this program lie in one block, and a new thread gets a copy of an image.
struct thread_locals {
  std::span<char> block;
  std::vector<char> initial;
};
const thread_locals& locals_of_program() {
  static const thread_locals found = [] {
    thread_locals made;
    const auto look_at_program = [](dl_phdr_info* program, std::size_t /*size*/, void* into) {
      auto& [block, initial] = *static_cast<thread_locals*>(into);
      for (const auto& segment : std::span(program->dlpi_phdr, program->dlpi_phnum)) {
        if (segment.p_type != PT_TLS) continue;
        // NOLINTNEXTLINE(performance-no-int-to-ptr)
        const auto* const image = reinterpret_cast<const char*>(program->dlpi_addr + segment.p_vaddr);
        block = {static_cast<char*>(program->dlpi_tls_data), segment.p_memsz};
        initial.assign(image, image + segment.p_filesz);
        initial.resize(segment.p_memsz);
      }
      return 1;  // the libraries follow
    };
    ::dl_iterate_phdr(look_at_program, &made);
    return made;
  }();
  return found;
}

void put_locals_in_place(fiber& of) {
  fiber* const before = std::exchange(scheduler().has_locals, &of);
  if (before == &of) return;
  const std::span<char> block = locals_of_program().block;
  if (before != nullptr && before->stack != nullptr) std::ranges::copy(block, before->locals.begin());
  std::ranges::copy(of.locals, block.begin());
}

void swap_exceptions(exception_state& with) {
  std::swap(*reinterpret_cast<exception_state*>(__cxxabiv1::__cxa_get_globals()), with);
}

char* take_stack() {
  std::vector<char*>& free = scheduler().free_stacks;
  if (free.empty()) {
    void* const made = ::mmap(nullptr, guard_bytes + stack_bytes, PROT_READ | PROT_WRITE,
                              MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    HAUBERK_ASSERT(made != MAP_FAILED && ::mprotect(made, guard_bytes, PROT_NONE) == 0,
                   "no memory for a stack");
    return static_cast<char*>(made) + guard_bytes;
  }
  char* const stack = free.back();
  free.pop_back();
  if (__asan_unpoison_memory_region != nullptr) __asan_unpoison_memory_region(stack, stack_bytes);
  return stack;
}

/// For Boost, which would else allocate.
struct lent_stack {
  char* stack;
  [[nodiscard]] context::stack_context allocate() const {
    context::stack_context made;
    made.size = stack_bytes;
    made.sp = stack + stack_bytes;
    return made;
  }
  void deallocate(context::stack_context& /*which*/) const {}
};

void leave_stack(void** saved, const void* next, std::size_t bytes) {
  if (__sanitizer_start_switch_fiber != nullptr) __sanitizer_start_switch_fiber(saved, next, bytes);
}

void enter_stack(void* saved, const void** last = nullptr, std::size_t* bytes = nullptr) {
  if (__sanitizer_finish_switch_fiber != nullptr) __sanitizer_finish_switch_fiber(saved, last, bytes);
}

void yield() {
  fiber& me = *running_fiber;
  const int cause = errno;
  void* saved = nullptr;
  leave_stack(&saved, scheduler().own_stack, scheduler().own_stack_bytes);
  me.scheduler = std::move(me.scheduler).resume();
  enter_stack(saved);
  errno = cause;
}

}  // namespace

void fail(const std::string& oracle, const std::string& text) {
  if (running_fiber == nullptr) throw violation(oracle, text);
  process::current().stop_with([oracle, text] { throw violation(oracle, text); });
}

process::process(machine& its_home, world& time, base::random its_chance, const scheduling& how)
    : home(its_home), chance(its_chance), time_(time), how_(how) {}

process::~process() { kill(); }

process* process::running() { return running_fiber == nullptr ? nullptr : running_fiber->owner; }
fiber& process::this_thread() { return *running_fiber; }

process::outside::outside() : suspended_(std::exchange(running_fiber, nullptr)) {}
process::outside::~outside() { running_fiber = suspended_; }

void process::at_end_of_thread(std::function<void()> call) {
  running_fiber->at_end.push_back(std::move(call));
}

fiber& process::start_thread(std::function<void()> work) {
  fiber& one = *living_.emplace_back(fibers_.emplace_back(std::make_unique<fiber>()).get());
  one.owner = this;
  one.stack = take_stack();
  one.locals = locals_of_program().initial;
  auto life = [&one, work = std::move(work)](context::fiber&& caller) mutable {
    enter_stack(nullptr, &scheduler().own_stack, &scheduler().own_stack_bytes);
    one.scheduler = std::move(caller);
    std::exchange(work, nullptr)();
    for (; !one.at_end.empty(); one.at_end.pop_back()) one.at_end.back()();
    leave_stack(nullptr, scheduler().own_stack, scheduler().own_stack_bytes);
    return std::move(one.scheduler);
  };
  one.itself = context::fiber(std::allocator_arg, lent_stack{one.stack}, std::move(life));
  run_at(now() + chance.below(how_.wake_max), one);
  return one;
}

void process::join(const fiber& other) {
  wait(&other, [&] { return other.stack == nullptr; });
}

void process::run_at(time_point when, fiber& one) {
  time_.at(when, [&one, turn = one.turn] {
    if (one.turn == turn) one.owner->run(one);
  });
}

void process::run(fiber& one) {
  ++one.turn;
  one.blocked_on = nullptr;
  if (is_paused_) return overdue_.push_back(&one);
  running_fiber = &one;
  put_locals_in_place(one);
  swap_exceptions(one.exceptions);
  void* saved = nullptr;
  leave_stack(&saved, one.stack, stack_bytes);
  one.itself = std::move(one.itself).resume();
  enter_stack(saved);
  swap_exceptions(one.exceptions);
  running_fiber = nullptr;
  if (!one.itself) {
    scheduler().free_stacks.push_back(std::exchange(one.stack, nullptr));
    one.locals = std::vector<char>();
    std::erase(living_, &one);
    wake(&one);
  }
  if (last_act_) std::exchange(last_act_, nullptr)();
}

void process::wake(const void* key) {
  for (fiber* one : living_) {
    if (one->blocked_on != key) continue;
    one->blocked_on = nullptr;
    run_at(now() + chance.below(how_.wake_max), *one);
  }
}

void process::resume() {
  is_paused_ = false;
  for (fiber* one : std::exchange(overdue_, {})) run_at(now() + chance.below(how_.wake_max), *one);
}

void process::kill() {
  is_alive_ = false;
  overdue_.clear();
  for (fiber* one : std::exchange(living_, {})) {
    ++one->turn;
    one->blocked_on = nullptr;
    std::construct_at(&one->itself);  // its destructor would unwind the stack
    scheduler().free_stacks.push_back(std::exchange(one->stack, nullptr));
  }
}

void process::block(const void* key, time_point until) {
  fiber& me = *running_fiber;
  me.blocked_on = key;
  if (until != base::never) run_at(until, me);
  yield();
}

void process::preempt_perhaps() {
  if (how_.permille_preempted != 0 && chance.below(1000) < how_.permille_preempted)
    sleep_below(how_.preempted_max);
}

void process::stop_with(std::function<void()> then) {
  last_act_ = std::move(then);
  for (;;) yield();
}

}  // namespace hauberk::simulator::nodes
