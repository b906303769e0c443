// The public face over the engine: translates types, and lets no exception out.
#include "hauberk/group.hpp"

#include <algorithm>
#include <functional>
#include <mutex>
#include <thread>
#include <utility>

#include "api/callbacks.hpp"
#include "api/events.hpp"
#include "api/fragments.hpp"
#include "api/group_impl.hpp"
#include "api/guarded.hpp"
#include "api/held_engine.hpp"
#include "api/metrics/metrics.hpp"
#include "api/stream.hpp"
#include "base/limits.hpp"
#include "engine/calls/members.hpp"
#include "engine/calls/waiting.hpp"
#include "engine/engine.hpp"
#include "net/signals.hpp"

namespace hauberk {
namespace {

error too_long() { return {errc::bad_option, "a member's name and a purpose have at most 255 bytes each"}; }

result<void> without_words(const result<std::string>& answer) {
  return answer ? result<void>() : result<void>(answer.error());
}

/// Runs a call that waits for the library's threads.
template <typename Inside, typename Call>
auto blocking(const std::unique_ptr<Inside>& of, const char* name, Call call) -> decltype(call()) {
  if (!is_usable(of)) return closed_handle(of);
  if (net::needed_thread::is_this()) return would_deadlock(name);
  return guarded(call);
}

/// A closed handle calls the function, too. It has no log but standard error.
template <typename Inside, typename Function>
Function guard(const std::unique_ptr<Inside>& of, const char* name, Function function) {
  if (is_usable(of)) return of->program->guard(name, std::move(function));
  host none;
  return callbacks::adopt(none)->guard(name, std::move(function));
}

}  // namespace

group::group(std::unique_ptr<impl> inside) noexcept : impl_(std::move(inside)) {}
group::group(group&&) noexcept = default;
group& group::operator=(group&& other) noexcept {
  const group before(std::exchange(impl_, std::move(other.impl_)));
  return *this;
}
group::~group() {
  if (impl_ && !impl_->is_here()) held_engine::forget(impl_.release());
  if (!impl_ || !net::needed_thread::is_this()) return;
  // The end waits for this thread, so another one carries it out.
  impl_->program->silence();
  impl* const inside = impl_.release();
  try {
    const net::signals_left_to_host while_it_starts;
    std::thread([inside] { const group ends{std::unique_ptr<impl>(inside)}; }).detach();
  } catch (const std::exception&) {
    inside->inside().isolate();
    held_engine::forget(inside);
  }
}

result<ticket_t> group::broadcast(std::span<const std::byte> payload) {
  return broadcast(std::span<const std::span<const std::byte>>(&payload, 1));
}

result<ticket_t> group::broadcast(std::span<const std::span<const std::byte>> payloads) {
  return guarded(impl_, [&] {
    // One that is too large is refused by its size, before anybody looks at its bytes.
    const std::uint64_t most = impl_->inside().payload_bytes_max();
    const auto is_ours = [&](std::span<const std::byte> one) {
      return one.size() <= most && needs_head(one);
    };
    if (std::ranges::none_of(payloads, is_ours)) return impl_->inside().broadcast(payloads);
    std::vector<std::vector<std::byte>> headed;
    std::vector<std::span<const std::byte>> all(payloads.begin(), payloads.end());
    headed.reserve(all.size());
    for (auto& one : all)
      if (is_ours(one)) one = headed.emplace_back(with_head(one));
    return impl_->inside().broadcast(all);
  });
}

result<ticket_t> group::broadcast_gathered(std::span<const std::span<const std::byte>> parts,
                                           cookie_t cookie) {
  return guarded(impl_, [&] { return impl_->broadcast_gathered(parts, cookie, false); });
}

result<ticket_t> group::broadcast_urgent(std::span<const std::byte> payload, cookie_t cookie) {
  return guarded(impl_, [&] { return impl_->broadcast_gathered({&payload, 1}, cookie, true); });
}

result<position_t> group::broadcast_from(const payload_source& source, std::chrono::milliseconds timeout) {
  return blocking(impl_, "broadcast_from", [&]() -> result<position_t> {
    const std::unique_lock alone(impl_->one_source, engine::bounded(timeout));
    if (!alone)
      return error(errc::timed_out, "another payload from a source took longer than " +
                                        std::to_string(timeout.count()) + " ms");
    return send_fragments(impl_->inside(),
                          named("the source of broadcast_from", payload_source(std::cref(source))), timeout);
  });
}

result<void> group::wait_writable(std::size_t bytes, std::chrono::milliseconds timeout) {
  return wait_if_allowed(impl_, "wait_writable", timeout, [&](std::chrono::milliseconds most) {
    return impl_->inside().wait_writable(bytes, most);
  });
}

result<void> group::wait_primary(std::chrono::milliseconds timeout) {
  return wait_if_allowed(impl_, "wait_primary", timeout,
                         [&](std::chrono::milliseconds most) { return impl_->inside().wait_quorum(most); });
}

std::optional<event> group::receive() {
  for (;;) {
    auto one = receive(std::chrono::milliseconds::max());
    if (one || closed() || net::needed_thread::is_this()) return one;
  }
}

std::optional<event> group::receive(std::chrono::milliseconds timeout) {
  if (!is_usable(impl_)) return std::nullopt;
  // Without the memory for one event nothing could be answered, and skipping it would be a gap: stop.
  return [&]() noexcept {
    if (timeout.count() <= 0 || !net::needed_thread::is_this()) return impl_->receive(timeout);
    auto one = impl_->receive({});
    if (!one && !closed()) impl_->program->fail(would_deadlock("receive").text);
    return one;
  }();
}

std::shared_ptr<const void> group::hold() const { return is_usable(impl_) ? impl_->hold() : nullptr; }

// Also in a process that ends: what was applied stays so.
recovered_position group::applied() const {
  if (is_usable(impl_)) impl_->inside().note_keeps_position();
  return impl_ ? impl_->applied() : recovered_position{};
}

result<void> group::leave(std::chrono::milliseconds timeout) {
  return blocking(impl_, "leave", [&] { return impl_->inside().leave(timeout); });
}

result<stream> group::open_stream(std::string_view member, std::string_view purpose,
                                  std::chrono::milliseconds timeout) {
  if (std::max(member.size(), purpose.size()) > base::limits::name_bytes_max) return too_long();
  return blocking(impl_, "open_stream", [&]() -> result<stream> {
    auto made = impl_->inside().open_stream(std::string(member), std::string(purpose), timeout);
    if (!made) return made.error();
    return stream(std::make_unique<stream::impl>(std::move(*made)));
  });
}

result<void> group::force_primary(std::chrono::milliseconds timeout) {
  return blocking(impl_, "force_primary", [&] { return impl_->inside().force_primary(timeout); });
}

result<void> group::force_half(std::chrono::milliseconds timeout) {
  return blocking(impl_, "force_half", [&] { return impl_->inside().force_primary(timeout, true); });
}

result<position_t> group::fence(std::chrono::milliseconds timeout) {
  return blocking(impl_, "fence", [&] { return impl_->inside().fence(timeout); });
}

result<void> group::set_weight(std::string_view name, unsigned weight, std::chrono::milliseconds timeout) {
  if (weight > 255)
    return error(errc::bad_option, "weight " + std::to_string(weight) + " is not allowed: expected 0 to 255");
  return blocking(impl_, "set_weight", [&] {
    const auto make = [name = std::string(name), weight](const replica::view& in) {
      return engine::weigh(in, name, static_cast<std::uint8_t>(weight));
    };
    return without_words(impl_->inside().change(make, timeout));
  });
}

result<void> group::transfer_leadership(std::string_view name, std::chrono::milliseconds timeout) {
  return blocking(impl_, "transfer_leadership", [&] {
    const auto make = [name = std::string(name)](const replica::view& in) { return engine::lead(in, name); };
    return without_words(impl_->inside().change(make, timeout));
  });
}

result<void> group::evict(std::string_view name, std::string_view why, std::chrono::milliseconds timeout) {
  return blocking(impl_, "evict", [&] {
    const auto make = [name = std::string(name), why = std::string(why),
                       is_known = impl_->inside().knows(std::string(name))](const replica::view& in) {
      return engine::evict(in, name, why, is_known);
    };
    return without_words(impl_->inside().change(make, timeout));
  });
}

result<void> group::allow(std::string_view name, std::chrono::milliseconds timeout) {
  if (name.size() > base::limits::name_bytes_max)
    return error(errc::bad_option, "a name has at most 255 bytes, got " + std::to_string(name.size()));
  return blocking(impl_, "allow", [&] {
    impl_->inside().invite(std::string(name));
    const auto make = [name = std::string(name)](const replica::view&) -> result<replica::change> {
      return replica::change(replica::permission{name});
    };
    return without_words(impl_->inside().change(make, timeout));
  });
}

result<void> group::set_option(std::string_view key, std::string_view value,
                               std::chrono::milliseconds timeout) {
  return blocking(impl_, "set_option", [&] {
    return impl_->settled.change({{std::string(key), std::string(value)}}, impl_->inside(), timeout);
  });
}

result<void> group::set_options(std::string_view options, std::chrono::milliseconds timeout) {
  return blocking(impl_, "set_options", [&]() -> result<void> {
    const auto wanted = impl_->settled.changes_in(options, impl_->inside());
    return wanted ? impl_->settled.change(*wanted, impl_->inside(), timeout) : wanted.error();
  });
}

result<std::string> group::get_option(std::string_view key) const {
  return guarded(impl_, [&] { return impl_->settled.get(key, impl_->inside()); });
}

std::string group::options() const {
  return is_usable(impl_) ? impl_->settled.all(impl_->inside()) : std::string();
}

void group::isolate() noexcept {
  if (is_usable(impl_)) impl_->inside().isolate();
}

result<void> group::reconnect() {
  return guarded(impl_, [&] {
    return impl_->settled.change({{"gmcast.isolate", "0"}}, impl_->inside(), {});
  });
}

result<void> group::saved(position_t position) {
  if (!is_usable(impl_)) return closed_handle(impl_);
  impl_->inside().note_keeps_position();
  impl_->inside().note_saved(position);
  return {};
}

result<void> group::watch_progress(std::function<application_progress()> ask) {
  return guarded(impl_, [&] {
    return impl_->inside().watch_progress(guard(impl_, "the function for watch_progress", std::move(ask)));
  });
}

result<void> group::save_left_out(position_t first) { return save_left_out(first, ~position_t{0}); }

result<void> group::save_left_out(position_t first, position_t last) {
  return guarded(impl_, [&] { return impl_->inside().save_left_out(first, last); });
}

result<void> group::report_problem(std::string_view text) {
  return guarded(impl_, [&] { return impl_->inside().report_problem(std::string(text)); });
}

result<void> group::report_task(std::string_view text, bool is_finished) {
  return guarded(impl_, [&] { return impl_->inside().report_task(text, is_finished); });
}

result<void> group::set_desynced(bool is_desynced) {
  return guarded(impl_, [&] { return impl_->inside().set_desynced(is_desynced); });
}

result<void> group::reload(std::chrono::milliseconds timeout) {
  return set_option("socket.ssl_reload", "1", timeout);
}

result<std::string> group::change_policy(std::string_view options, bool is_trial,
                                         std::chrono::milliseconds timeout) {
  return blocking(impl_, "change_policy", [&]() -> result<std::string> {
    const auto wanted = engine::read_wish(options);
    if (!wanted) return wanted.error();
    return impl_->inside().change_policy(*wanted, is_trial, timeout);
  });
}

void group::call_when_receivable(std::function<void()> then) noexcept {
  then = guard(impl_, "the function for call_when_receivable", std::move(then));
  is_usable(impl_) ? impl_->call_when_receivable(std::move(then)) : then();
}

void group::call_when_writable(std::size_t bytes, std::function<void()> then) noexcept {
  then = guard(impl_, "the function for call_when_writable", std::move(then));
  is_usable(impl_) ? impl_->inside().call_when_writable(bytes, std::move(then)) : then();
}

void group::call_when_primary(std::function<void()> then) noexcept {
  then = guard(impl_, "the function for call_when_primary", std::move(then));
  is_usable(impl_) ? impl_->inside().call_when_quorum(std::move(then)) : then();
}

result<ticket_t> group::broadcast(std::span<const std::byte> payload,
                                  std::function<void(const outcome&)> ended) {
  return guarded(impl_, [&] {
    const bool is_ours = payload.size() <= impl_->inside().payload_bytes_max() && needs_head(payload);
    const std::vector<std::byte> headed = is_ours ? with_head(payload) : std::vector<std::byte>();
    return impl_->inside().broadcast(
        headed.empty() ? payload : std::span<const std::byte>(headed),
        [ended = guard(impl_, "the function for the end of a broadcast", std::move(ended))](
            const engine::outcome_item& how) { ended(std::get<outcome>(event_of(how))); });
  });
}

void group::fence(std::function<void(result<position_t>)> answer) noexcept {
  answer = guard(impl_, "the function for the answer to a fence", std::move(answer));
  is_usable(impl_) ? impl_->inside().fence(std::move(answer)) : answer(closed_handle(impl_));
}

void group::open_stream(std::string_view member, std::string_view purpose, std::chrono::milliseconds timeout,
                        std::function<void(result<stream>)> answer) noexcept {
  answer = guard(impl_, "the function for the answer to open_stream", std::move(answer));
  if (!is_usable(impl_)) return answer(closed_handle(impl_));
  if (std::max(member.size(), purpose.size()) > base::limits::name_bytes_max) return answer(too_long());
  impl_->inside().open_stream(
      std::string(member), std::string(purpose), timeout,
      [answer = std::move(answer)](result<std::shared_ptr<engine::byte_stream>> made) {
        answer(made ? result<stream>(stream(std::make_unique<stream::impl>(std::move(*made))))
                    : made.error());
      });
}

void group::leave(std::chrono::milliseconds timeout, std::function<void(result<void>)> answer) noexcept {
  answer = guard(impl_, "the function for the answer to leave", std::move(answer));
  is_usable(impl_) ? impl_->inside().leave(timeout, std::move(answer)) : answer(closed_handle(impl_));
}

result<void> group::begin_leaving() {
  return guarded(impl_, [&] { return impl_->inside().begin_leaving(); });
}

result<void> group::begin_leaving(std::chrono::milliseconds timeout) {
  return guarded(impl_, [&] { return impl_->inside().begin_leaving(timeout); });
}

bool group::closed() const noexcept { return !is_usable(impl_) || impl_->closed(); }

std::optional<view> group::current_view() const {
  return is_usable(impl_) ? impl_->current_view() : std::nullopt;
}

std::vector<link_row> group::links() const {
  return is_usable(impl_) ? impl_->links() : std::vector<link_row>();
}

hauberk::metrics group::metrics() const {
  if (!is_usable(impl_)) return {};
  const engine::engine& node = impl_->inside();
  return metrics_of(node.counted(), node.group(), node.name());
}

result<double> group::metric(std::string_view name) const {
  if (!is_usable(impl_)) return closed_handle(impl_);
  return metric_named(name, impl_->inside().counted());
}

std::string group::prometheus() const {
  if (!is_usable(impl_)) return prometheus_of({}, {}, {});
  const engine::engine& node = impl_->inside();
  return prometheus_of(node.counted(), node.group(), node.name());
}

std::uint16_t group::port() const noexcept {
  return is_usable(impl_) ? impl_->inside().port() : std::uint16_t{0};
}

}  // namespace hauberk
