// The calls of `service`: they check who calls, wait for the runner, and let no exception out.
#include "hauberk/service.hpp"

#include <pthread.h>

#include <algorithm>
#include <atomic>
#include <cstdlib>
#include <future>
#include <mutex>
#include <thread>
#include <utility>
#include <vector>

#include "machine/option_values.hpp"
#include "machine/runner.hpp"

namespace hauberk {
namespace {

using machine::runner;

constexpr std::chrono::milliseconds a_century = std::chrono::hours(24 * 365 * 100);

std::chrono::milliseconds within_reason(std::chrono::milliseconds timeout) {
  return std::clamp(timeout, {}, a_century);
}
runner::clock::time_point deadline_in(std::chrono::milliseconds timeout) {
  return runner::clock::now() + within_reason(timeout);
}

/// For a call whose caller does not wait.
runner::clock::time_point alarm_in(std::chrono::milliseconds timeout) {
  return timeout >= a_century ? machine::alarm_thread::never : deadline_in(timeout);
}

result<void> in_no_group() { return error(errc::not_primary, "this member is in no group now"); }

/// Rises in a forked child.
unsigned process_generation() {
  static std::atomic<unsigned> forks{0};
  [[maybe_unused]] static const int once = pthread_atfork(nullptr, nullptr, [] { ++forks; });
  return forks;
}

result<config> service_options(const config& given, const host& hooks) {
  if (hooks.take_state || hooks.needs_copy || hooks.activity)
    return error(errc::bad_option,
                 "a service takes its copies itself: leave out take_state, needs_copy and activity");
  if (machine::is_on(given, "pc.arbitrator"))
    return error(errc::bad_option, "pc.arbitrator: a service has a state. Run `hauberk arbitrator` instead");
  return config::parse(given.given() + "pc.wait_prim=yes");
}

}  // namespace

class service::impl : public runner {
 public:
  using runner::runner;

  /// The thread keeps this alive, since a function that it calls may destroy the handle.
  static void launch(const std::shared_ptr<impl>& one) {
    stop_at_exit(one);
    one->thread_ = one->around.start_thread([one] { one->run([&one] { stop_at_exit(one); }); });
  }

  /// Runs `call`, if this thread may. The copy of `one` outlives a `look` that destroys the handle.
  template <typename Call>  // NOLINTNEXTLINE(performance-unnecessary-value-param)
  static auto guard(std::shared_ptr<impl> one, bool blocks, Call call) -> decltype(call(*one)) {
    if (!one || !one->is_here())
      return error(errc::closed, "this handle was moved from, or belongs to the parent of this process");
    if (blocks && one->around.is_inside())
      return error(errc::refused, "a function that the service calls may not wait for that service");
    return machine::catching([&] { return call(*one); });
  }

  [[nodiscard]] bool is_here() const { return born_ == process_generation(); }

  result<std::string> submit(const std::optional<command_id>& id, std::string_view command,
                             milliseconds timeout) {
    if (auto why = refusal()) return std::move(*why);
    const auto deadline = deadline_in(timeout);
    const auto told = std::make_shared<std::promise<result<std::string>>>();
    auto reply = told->get_future();
    use_time();
    const auto cookie = commands.add(
        id, command, [told](result<std::string> with) { told->set_value(std::move(with)); }, true,
        machine::alarm_thread::never);
    if (!cookie) return cookie.error();
    if (reply.wait_until(deadline) != std::future_status::ready)
      if (auto why = commands.withdraw(*cookie)) return std::move(*why);
    return reply.get();
  }

  result<void> submit_async(const std::optional<command_id>& id, std::string_view command, answer then,
                            milliseconds timeout) {
    if (!then) return error(errc::bad_option, "the function for the answer is empty");
    if (auto why = refusal()) return std::move(*why);
    const auto deadline = alarm_in(timeout);
    use_time();
    const auto cookie = commands.add(id, command, std::move(then), false, deadline);
    if (!cookie) return cookie.error();
    alarm.set(deadline);
    return {};
  }

  result<void> wait_async(until what, completion then, milliseconds timeout) {
    if (!then) return error(errc::bad_option, "the function for the end of the wait is empty");
    const auto deadline = alarm_in(timeout);
    waits.add(what, std::move(then), deadline);
    alarm.set(deadline);
    return {};
  }

  /// `guard` for a call of the group that blocks.
  template <typename Call>
  static result<void> ask_group(const std::shared_ptr<impl>& one, Call call) {
    return guard(one, true, [&](impl& in) { return in.with_group(in_no_group(), call); });
  }

  result<void> wait() {
    result<void> end = await_end(deadline_in(a_century)).value_or(result<void>());
    std::call_once(has_ended_, [this] { thread_.join(); });
    return end;
  }

  /// For a handle that is destroyed on a thread that cannot wait.
  void let_go() {
    std::call_once(has_ended_, [this] { thread_.detach(); });
  }

 private:
  // Also after each join, so that `exit` comes here before it closes that group, and destroys the program's
  // state.
  static void stop_at_exit(const std::shared_ptr<impl>& one) {
    struct list {
      std::mutex mutex;
      std::vector<std::weak_ptr<impl>> all;
      unsigned generation = process_generation();
    };
    static std::atomic<list*> running{new list};  // never destroyed; a child's is new, since it may be locked
    if (list* old = running; old->generation != process_generation())
      running.compare_exchange_strong(old, new list);
    const std::lock_guard hold(running.load()->mutex);
    std::erase_if(running.load()->all,
                  [&](const auto& other) { return other.expired() || other.lock() == one; });
    running.load()->all.push_back(one);
    (void)std::atexit([] {
      if (running.load()->generation != process_generation()) return;
      std::unique_lock taking(running.load()->mutex);
      const auto all = std::exchange(running.load()->all, {});
      taking.unlock();
      for (const auto& other : all)
        if (const auto alive = other.lock()) alive->abandon();
    });
  }

  void abandon() {
    request_stop(std::nullopt);
    if (!around.is_inside()) (void)await_end(deadline_in(std::chrono::seconds(2)));
  }

  const unsigned born_ = process_generation();
  std::once_flag has_ended_;
  std::jthread thread_;
};

service::service(std::shared_ptr<impl> inside) noexcept : impl_(std::move(inside)) {}
service::service(service&&) noexcept = default;
service& service::operator=(service&& other) noexcept {
  const service before(std::exchange(impl_, std::move(other.impl_)));
  return *this;
}

// In a forked child the thread's share of `impl` is never given back, so nothing is destroyed there.
service::~service() {
  if (!impl_ || !impl_->is_here()) return;
  impl_->request_stop(std::chrono::seconds(10));
  if (impl_->around.is_inside())
    impl_->let_go();
  else
    (void)wait();
}

result<service> service::launch(const config& options, state_machine& state, host hooks) {
  return machine::catching([&]() -> result<service> {
    const auto checked = service_options(options, hooks);
    if (!checked) return checked.error();
    const auto inside = std::make_shared<impl>(*checked, state, std::move(hooks));
    impl::launch(inside);
    return service(inside);
  });
}

result<service> service::start(const config& options, state_machine& state, host hooks) {
  result<service> made = launch(options, state, std::move(hooks));
  if (!made) return made;
  if (const auto started = made->impl_->await_start(); !started) return started.error();
  return made;
}

result<std::string> service::submit(std::string_view command, milliseconds timeout) {
  return impl::guard(impl_, true, [&](impl& in) { return in.submit(std::nullopt, command, timeout); });
}

result<std::string> service::submit(const command_id& id, std::string_view command, milliseconds timeout) {
  if (id.number == 0) return error(errc::bad_option, "the numbers of a session's commands begin at 1");
  return impl::guard(impl_, true, [&](impl& in) { return in.submit(id, command, timeout); });
}

result<void> service::submit_async(std::string_view command, answer then, milliseconds timeout) {
  return impl::guard(impl_, false, [&](impl& in) {
    return in.submit_async(std::nullopt, command, std::move(then), timeout);
  });
}

result<void> service::submit_async(const command_id& id, std::string_view command, answer then,
                                   milliseconds timeout) {
  if (id.number == 0) return error(errc::bad_option, "the numbers of a session's commands begin at 1");
  return impl::guard(impl_, false,
                     [&](impl& in) { return in.submit_async(id, command, std::move(then), timeout); });
}

result<std::uint64_t> service::open_session(milliseconds timeout) {
  return impl::guard(impl_, true, [&](impl& in) -> result<std::uint64_t> {
    const std::uint64_t name = machine::draw_session();
    const auto opened = in.submit(command_id{name, 0}, {}, timeout);
    if (!opened) return opened.error();
    return name;
  });
}

result<void> service::open_session_async(std::function<void(result<std::uint64_t>)> then,
                                         milliseconds timeout) {
  if (!then) return error(errc::bad_option, "the function for the answer is empty");
  return impl::guard(impl_, false, [&](impl& in) {
    const std::uint64_t name = machine::draw_session();
    auto tell = [name, then = std::move(then)](const result<std::string>& opened) {
      then(opened ? result<std::uint64_t>(name) : opened.error());
    };
    return in.submit_async(command_id{name, 0}, {}, std::move(tell), timeout);
  });
}

result<void> service::read(const std::function<void()>& look, milliseconds timeout) {
  return read_with({}, look, timeout);
}

result<void> service::read_with(read_mode how, const std::function<void()>& look, milliseconds timeout) {
  return impl::guard(impl_, true, [&](impl& in) { return in.read(how, look, deadline_in(timeout)); });
}

result<void> service::read_async(std::function<void()> look, completion then, milliseconds timeout) {
  if (!look || !then) return error(errc::bad_option, "a function for the read is empty");
  return impl::guard(impl_, false, [&](impl& in) {
    const auto deadline = deadline_in(timeout);
    auto added = in.reads.add(std::move(look), std::move(then), deadline);
    in.alarm.set(deadline);
    return added;
  });
}

position_t service::position() noexcept {
  const machine::bookkeeping* const books = machine::moment::current();
  return books != nullptr ? books->at.position : 0;
}

std::chrono::sys_time<service::milliseconds> service::time() noexcept {
  const machine::bookkeeping* const books = machine::moment::current();
  return std::chrono::sys_time<milliseconds>(milliseconds(books != nullptr ? books->time.now : 0));
}

result<recovered_position> service::back_up(const std::string& path, milliseconds timeout) {
  return impl::guard(impl_, true, [&](impl& in) { return in.back_up(path, deadline_in(timeout)); });
}

result<void> service::wait() {
  return impl::guard(impl_, true, [](impl& in) { return in.wait(); });
}

result<void> service::stop(milliseconds timeout) {
  return impl::guard(impl_, true, [&](impl& in) {
    in.request_stop(within_reason(timeout));
    return in.wait();
  });
}

result<void> service::begin_stopping(milliseconds timeout) {
  return impl::guard(impl_, false, [&](impl& in) -> result<void> {
    in.request_stop(within_reason(timeout));
    return {};
  });
}

result<void> service::wait(until what, milliseconds timeout) {
  return impl::guard(impl_, true, [&](impl& in) {
    const auto told = std::make_shared<std::promise<result<void>>>();
    auto reply = told->get_future();
    const result<void> begun = in.wait_async(
        what, [told](result<void> with) { told->set_value(std::move(with)); }, timeout);
    return begun ? reply.get() : begun;
  });
}

result<void> service::wait_async(until what, completion then, milliseconds timeout) {
  return impl::guard(impl_, false, [&](impl& in) { return in.wait_async(what, std::move(then), timeout); });
}

std::optional<view> service::current_view() const {
  if (!impl_ || !impl_->is_here()) return std::nullopt;
  return impl_->with_group(std::optional<view>(), [](group& in) { return in.current_view(); });
}

std::string service::prometheus() const {
  if (!impl_ || !impl_->is_here()) return {};
  return impl_->prometheus();
}

result<void> service::set_options(std::string_view options, milliseconds timeout) {
  return impl::guard(impl_, true, [&](impl& in) {
    const auto deadline = deadline_in(timeout);
    std::string in_force;
    auto done = in.with_group(in_no_group(), [&](group& now) {
      auto set = now.set_options(options, timeout);
      in_force = now.options();
      return set;
    });
    const bool names_key = base::options::lower(options).find("encryption_key_file") != std::string::npos;
    return done && names_key ? in.change_key(config::parse(in_force).value(), deadline) : done;
  });
}

result<void> service::evict(std::string_view name, std::string_view why, milliseconds timeout) {
  return impl::ask_group(impl_, [&](group& now) { return now.evict(name, why, timeout); });
}

result<void> service::allow(std::string_view name, milliseconds timeout) {
  return impl::ask_group(impl_, [&](group& now) { return now.allow(name, timeout); });
}

result<void> service::transfer_leadership(std::string_view name, milliseconds timeout) {
  return impl::ask_group(impl_, [&](group& now) { return now.transfer_leadership(name, timeout); });
}

result<void> service::report_problem(std::string_view text) {
  return impl::guard(impl_, false, [&](impl& in) -> result<void> {
    in.shown.set_programs_problem(text);
    return {};
  });
}

result<void> service::report_task(std::string_view text, bool is_finished) {
  return impl::guard(impl_, false, [&](impl& in) -> result<void> {
    in.shown.set_task(text, is_finished);
    return {};
  });
}

}  // namespace hauberk
