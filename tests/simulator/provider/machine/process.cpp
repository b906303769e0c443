#include "simulator/provider/machine/process.hpp"

#include <sys/mman.h>

#include <boost/context/fiber.hpp>

#include <algorithm>
#include <utility>

#include "base/assert.hpp"
#include "wsrep/os/threads.hpp"

// Null unless AddressSanitizer is linked, which has to know of each change of the stack.
// NOLINTBEGIN(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp,readability-identifier-naming)
extern "C" {
[[gnu::weak]] void __sanitizer_start_switch_fiber(void** saved, const void* bottom, std::size_t size);
[[gnu::weak]] void __sanitizer_finish_switch_fiber(void* saved, const void** bottom, std::size_t* size);
[[gnu::weak]] void __asan_unpoison_memory_region(const volatile void* begin, std::size_t size);
int __lsan_is_turned_off() { return 1; }  // see `process::kill`
}
// NOLINTEND(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp,readability-identifier-naming)

namespace hauberk::simulator::provider {

namespace context = boost::context;

struct fiber {
  process* owner = nullptr;
  char* stack = nullptr;  ///< null: it has ended
  context::fiber itself, scheduler;
  const void* blocked_on = nullptr;
  std::uint64_t turn = 0;  ///< a wake-up for an earlier one is void
  wsrep::os::wake_word word;
};

namespace {

constexpr std::size_t stack_bytes = 512U << 10U, guard_bytes = 64U << 10U;

struct scheduler_state {
  fiber* running = nullptr;
  std::vector<char*> free_stacks;
  const void* own_stack = nullptr;
  std::size_t own_stack_bytes = 0;
};
scheduler_state& scheduler() {
  static scheduler_state one;
  return one;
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
  fiber& me = *scheduler().running;
  void* saved = nullptr;
  leave_stack(&saved, scheduler().own_stack, scheduler().own_stack_bytes);
  me.scheduler = std::move(me.scheduler).resume();
  enter_stack(saved);
}

}  // namespace

void fail(const std::string& oracle, const std::string& text) {
  if (scheduler().running == nullptr) throw violation(oracle, text);
  process::current().stop_with([oracle, text] { throw violation(oracle, text); });
}

process::process(server& its_home, world& time, base::random its_chance, const scheduling& how)
    : home(its_home), chance(its_chance), time_(time), how_(how) {}

process::~process() { kill(); }

process& process::current() { return *scheduler().running->owner; }

void process::start_thread(std::function<void()> work) {
  const auto ended = std::ranges::find(fibers_, nullptr, &fiber::stack);
  fiber& one = ended == fibers_.end() ? *fibers_.emplace_back(std::make_unique<fiber>()) : **ended;
  one.owner = this;
  one.stack = take_stack();
  one.itself = context::fiber(std::allocator_arg, lent_stack{one.stack},
                              [&one, work = std::move(work)](context::fiber&& caller) mutable {
                                enter_stack(nullptr, &scheduler().own_stack, &scheduler().own_stack_bytes);
                                one.scheduler = std::move(caller);
                                std::exchange(work, nullptr)();
                                leave_stack(nullptr, scheduler().own_stack, scheduler().own_stack_bytes);
                                return std::move(one.scheduler);
                              });
  run_at(now() + chance.below(how_.wake_max), one);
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
  scheduler().running = &one;
  void* saved = nullptr;
  leave_stack(&saved, one.stack, stack_bytes);
  one.itself = std::move(one.itself).resume();
  enter_stack(saved);
  scheduler().running = nullptr;
  if (!one.itself) scheduler().free_stacks.push_back(std::exchange(one.stack, nullptr));
  if (last_act_) std::exchange(last_act_, nullptr)();
}

void process::wake(const void* key) {
  for (const auto& one : fibers_) {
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
  for (const auto& one : fibers_) {
    if (one->stack == nullptr) continue;
    ++one->turn;
    one->blocked_on = nullptr;
    std::construct_at(&one->itself);  // its destructor would unwind the stack
    scheduler().free_stacks.push_back(std::exchange(one->stack, nullptr));
  }
}

void process::block(const void* key, time_point until) {
  fiber& me = *scheduler().running;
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

}  // namespace hauberk::simulator::provider

namespace hauberk::wsrep::os {
namespace {

using simulator::provider::process;

/// No clock starts at zero.
constexpr instant booted{std::chrono::hours(1)};

base::time_point in_world(instant when) {
  return when == never ? base::never : base::time_point(when - booted);
}

}  // namespace

instant now() noexcept { return booted + process::current().now().time_since_epoch(); }

void sleep(std::chrono::nanoseconds span) { process::current().sleep(span); }

void sleep_on(word& on, std::uint32_t value, instant until) noexcept {
  if (on == value) process::current().block(&on, in_world(until));
}

void wake_one(word& on) noexcept { process::current().wake(&on); }

wake_word& wake_word::mine() { return simulator::provider::scheduler().running->word; }

void mutex::lock() {
  process::current().preempt_perhaps();
  while (!inner_.try_lock()) process::current().block(this);
}

void mutex::unlock() {
  inner_.unlock();
  process::current().wake(this);
}

void condition::notify_all() noexcept { process::current().wake(this); }

void condition::sleep(mutex& held, instant until) {
  held.unlock();
  process::current().block(this, in_world(until));
  held.lock();
}

struct thread::running {
  bool is_done = false;
};

thread::thread(std::function<void()> work) : running_(std::make_unique<running>()) {
  process::current().start_thread([work = std::move(work), one = running_.get()]() mutable {
    std::exchange(work, nullptr)();
    one->is_done = true;
    process::current().wake(one);
  });
}

thread::~thread() {
  process::current().wait(running_.get(), [this] { return is_done(); });
}

bool thread::is_done() const noexcept { return running_->is_done; }

}  // namespace hauberk::wsrep::os
