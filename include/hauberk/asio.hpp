// For programs that use Boost.Asio 1.74 or later: a group, streams and a service whose calls take a
// completion token.
//
//     hauberk::async_group seat(io.get_executor(), std::move(*hauberk::group::join(options)));
//     while (auto event = co_await seat.async_receive(boost::asio::use_awaitable)) …
//
// No call blocks. A handler runs on its associated executor, or else on the executor of the object. Errors
// are those of `group.hpp`. As usual with Asio, use an object from one strand at a time, and destroy it
// before its execution context. Destroying it ends the calls that wait, and so does cancellation (with
// Boost 1.77 or later).
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/buffer.hpp>
#include <boost/asio/compose.hpp>
#include <boost/asio/error.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/version.hpp>
#if BOOST_VERSION >= 107700
#include <boost/asio/cancellation_state.hpp>
#endif

#include "hauberk/group.hpp"
#include "hauberk/service.hpp"

namespace hauberk {

namespace asio_detail {

using boost::asio::any_io_executor;
using code = boost::system::error_code;

/// Wakes a handler when the library calls back. Unless that has happened, the handler waits for a timer that
/// never expires, and `ring` cancels that timer. So Asio treats it as any other operation: it counts as
/// outstanding work, has its allocator and its cancellation slot, and ends with the execution context.
class bell {
 public:
  explicit bell(any_io_executor on) : on_(std::move(on)) {}

  template <typename Handler>
  void wait(Handler handler) {
    const std::lock_guard hold(mutex_);
    if (has_rung_) return boost::asio::post(on_, std::move(handler));  // a timer would cost system calls
    if (!timer_) timer_.emplace(on_, boost::asio::steady_timer::time_point::max());
    timer_->async_wait(std::move(handler));
  }
  void ring() {
    const std::lock_guard hold(mutex_);
    has_rung_ = true;
    if (timer_) timer_->cancel();
  }
  /// False: the handler was cancelled.
  [[nodiscard]] bool take_ring() {
    const std::lock_guard hold(mutex_);
    return std::exchange(has_rung_, false);
  }
  /// Call it when the handler is gone: the execution context may be destroyed soon after.
  void end() {
    const std::lock_guard hold(mutex_);
    timer_.reset();
    on_ = nullptr;
  }

 private:
  std::recursive_mutex mutex_;  // a `wait` that throws destroys the handler, which calls `end`
  any_io_executor on_;
  std::optional<boost::asio::steady_timer> timer_;
  bool has_rung_ = false;
};

/// An operation that waits for the library. `begin(ring)` asks the library to call `ring` once. Then
/// `look(is_cancelled)` returns the handler's arguments. `Undone` means that a cancelled operation has had no
/// effect (total cancellation). Only then may `look` return nothing, to wait again.
template <bool Undone, typename Begin, typename Look>
class waiting {
 public:
  waiting(const any_io_executor& on, Begin begin, Look look)
      : bell_(std::make_shared<bell>(on)), begin_(std::move(begin)), look_(std::move(look)) {}
  waiting(waiting&&) noexcept = default;
  ~waiting() { bell_ ? bell_->end() : void(); }

  template <typename Self>
  void operator()(Self& self, const code& = {}) {
    if (std::exchange(has_begun_, true)) {
      if (auto found = look_(!bell_->take_ring()))
        return std::apply([&](auto&... one) { self.complete(std::move(one)...); }, *found);
    } else {
#if BOOST_VERSION >= 107700
      using total = boost::asio::enable_total_cancellation;
      using partial = boost::asio::enable_partial_cancellation;
      self.reset_cancellation_state(std::conditional_t<Undone, total, partial>());
#endif
    }
    const auto with = bell_;
    auto begin = Undone ? Begin(begin_) : std::move(begin_);
    // What is awaited is often there already. But answers keep their order only if their handlers wait first.
    if constexpr (Undone) begin([with] { with->ring(); });
    with->wait(std::move(self));  // this moves `*this`, too
    if constexpr (!Undone) begin([with] { with->ring(); });
  }

 private:
  std::shared_ptr<bell> bell_;
  Begin begin_;
  Look look_;
  bool has_begun_ = false;
};

template <typename Signature, bool Undone = true, typename Token, typename Begin, typename Look>
auto wait(const any_io_executor& on, Token& token, Begin begin, Look look) {
  return boost::asio::async_compose<Token, Signature>(
      waiting<Undone, Begin, Look>(on, std::move(begin), std::move(look)), token, on);
}

inline error gone() { return {errc::closed, "the group was destroyed"}; }
inline error cancelled() {
  return {std::make_error_code(std::errc::operation_canceled),
          "cancelled: what was asked for may still come"};
}

/// For calls of the library that take a function for the result: `begin(object, answer)` makes the call.
/// Unless that returns an error, the library calls `answer` once.
template <typename Value, typename Object, typename Token, typename Begin>
auto ask(const any_io_executor& on, const std::shared_ptr<Object>& object, Token& token, Begin begin) {
  auto got = std::make_shared<std::optional<Value>>();  // not const, so that moves do not copy it
  return wait<void(Value), false>(
      on, token,
      [got, weak = std::weak_ptr(object), begin = std::move(begin)](auto ring) {
        const auto answer = [got, ring](Value what) {
          got->emplace(std::move(what));
          ring();
        };
        const auto here = weak.lock();
        if (!here) return answer(gone());
        if (const auto begun = begin(*here, answer); !begun) answer(begun.error());
      },
      [got](bool is_cancelled) -> std::optional<std::tuple<Value>> {
        if (is_cancelled) return Value(cancelled());
        return std::move(**got);
      });
}

#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wnon-virtual-dtor"  // the base class has a protected destructor
struct category final : boost::system::error_category {
  [[nodiscard]] const char* name() const noexcept override { return "hauberk"; }
  [[nodiscard]] std::string message(int value) const override {
    return hauberk::error_category().message(value);
  }
};
#pragma GCC diagnostic pop

/// Converts an error to Boost's type. For the library's own errors `value()` is an `errc`.
inline code code_of(const error& why) {
  static const category ours;
  if (why.code.category() == hauberk::error_category()) return {why.code.value(), ours};
  return {why.code.value(), boost::system::generic_category()};
}

/// The first buffer of the sequence that is not empty.
template <typename Buffer, typename Buffers>
Buffer first_of(const Buffers& all) {
  const auto end = boost::asio::buffer_sequence_end(all);
  for (auto at = boost::asio::buffer_sequence_begin(all); at != end; ++at)
    if (const Buffer one(*at); one.size() != 0) return one;
  return {};
}

}  // namespace asio_detail

/// A `stream` that meets Asio's AsyncReadStream and AsyncWriteStream, so `boost::asio::async_read`,
/// `async_write` and similar functions work with it. At the end of the stream a read gets
/// `boost::asio::error::eof`. Other errors have the category "hauberk" and an `errc` as their value.
class async_stream {
 public:
  using executor_type = boost::asio::any_io_executor;

  async_stream(executor_type on, stream bytes)
      : on_(std::move(on)), bytes_(std::make_shared<stream>(std::move(bytes))) {}

  [[nodiscard]] executor_type get_executor() const noexcept { return on_; }
  /// For calls that do not wait: `peer`, `purpose`, `set_rate`, `close`.
  stream* operator->() const noexcept { return bytes_.get(); }

  /// Handler: void(boost::system::error_code, std::size_t)
  template <typename Buffers, typename Token>
  auto async_read_some(const Buffers& into, Token&& token) {
    const auto to = asio_detail::first_of<boost::asio::mutable_buffer>(into);
    return move_some(stream::wait::read, to.size(), token, [to](stream& from) -> result<std::size_t> {
      return from.read({static_cast<std::byte*>(to.data()), to.size()}, std::chrono::milliseconds(0));
    });
  }
  /// Handler: void(boost::system::error_code, std::size_t)
  template <typename Buffers, typename Token>
  auto async_write_some(const Buffers& bytes, Token&& token) {
    const auto from = asio_detail::first_of<boost::asio::const_buffer>(bytes);
    return move_some(stream::wait::write, from.size(), token, [from](stream& to) {
      return to.write_some({static_cast<const std::byte*>(from.data()), from.size()});
    });
  }
  /// Like `stream::finish`. Handler: void(boost::system::error_code)
  template <typename Token>
  auto async_finish(Token&& token) {
    return asio_detail::wait<void(code)>(
        on_, token,
        [weak = std::weak_ptr(bytes_)](auto ring) {
          const auto here = weak.lock();
          if (!here) return ring();
          (void)here->finish(std::chrono::milliseconds(0));
          here->call_when(stream::wait::finish, ring);
        },
        [weak = std::weak_ptr(bytes_)](bool is_cancelled) -> std::optional<std::tuple<code>> {
          const auto here = weak.lock();
          if (is_cancelled || !here) return code(boost::asio::error::operation_aborted);
          const auto end = here->finish(std::chrono::milliseconds(0));
          return end ? code() : asio_detail::code_of(end.error());
        });
  }

 private:
  using code = asio_detail::code;

  template <typename Token, typename Move>
  auto move_some(stream::wait until, std::size_t size, Token& token, Move move) {
    using values = std::tuple<code, std::size_t>;
    return asio_detail::wait<void(code, std::size_t)>(
        on_, token,
        [weak = std::weak_ptr(bytes_), until, size](auto ring) {
          const auto here = weak.lock();
          here&& size != 0 ? here->call_when(until, ring) : ring();
        },
        [weak = std::weak_ptr(bytes_), until, size, move](bool is_cancelled) -> std::optional<values> {
          const auto here = weak.lock();
          if (is_cancelled || !here) return values(boost::asio::error::operation_aborted, 0);
          const auto moved = move(*here);
          if (!moved) return values(asio_detail::code_of(moved.error()), 0);
          if (*moved != 0 || size == 0) return values(code(), *moved);
          if (until == stream::wait::read) return values(boost::asio::error::eof, 0);
          return std::nullopt;
        });
  }

  executor_type on_;
  std::shared_ptr<stream> bytes_;
};

/// A group for a program that runs on an Asio event loop.
class async_group {
 public:
  using executor_type = boost::asio::any_io_executor;

  /// Takes over a group that was joined. `group::join` blocks until the first view, unless `pc.wait_prim=no`.
  async_group(executor_type on, group seat)
      : on_(std::move(on)), seat_(std::make_shared<group>(std::move(seat))) {}

  [[nodiscard]] executor_type get_executor() const noexcept { return on_; }
  /// For all other calls. Those with a timeout block.
  group* operator->() const noexcept { return seat_.get(); }

  /// Waits for the next event. Only one call may wait at a time. The next call invalidates the previous
  /// event's payload. The result is empty after a farewell, after cancellation, and if the group was
  /// destroyed. Handler: void(std::optional<event>)
  template <typename Token>
  auto async_receive(Token&& token) {
    using values = std::tuple<std::optional<event>>;
    return asio_detail::wait<void(std::optional<event>)>(
        on_, token,
        [weak = std::weak_ptr(seat_)](auto ring) {
          const auto here = weak.lock();
          here ? here->call_when_receivable(ring) : ring();
        },
        [weak = std::weak_ptr(seat_)](bool is_cancelled) -> std::optional<values> {
          const auto here = weak.lock();
          if (is_cancelled || !here) return values();
          auto next = here->receive(std::chrono::milliseconds(0));
          if (!next && !here->closed()) return std::nullopt;
          return values(std::move(next));
        });
  }

  /// Broadcasts `payload`, and completes when it is known how that ended: `outcome::result` says whether the
  /// message is committed. It also comes as an event, which may be earlier or later. The program has to go on
  /// receiving: while the queue of events is full, no broadcast ends. Errors: those of `group::broadcast`,
  /// such as window_full. Handler: void(result<outcome>)
  template <typename Token>
  auto async_broadcast(std::span<const std::byte> payload, Token&& token) {
    return asio_detail::ask<result<outcome>>(
        on_, seat_, token, [payload](group& here, auto answer) { return here.broadcast(payload, answer); });
  }

  /// Waits until a broadcast of `bytes` fits the send window. Handler: void(result<void>)
  template <typename Token>
  auto async_wait_writable(std::size_t bytes, Token&& token) {
    return wait_until(
        token, [bytes](group& here, auto ring) { here.call_when_writable(bytes, ring); },
        [bytes](group& here) { return here.wait_writable(bytes, std::chrono::milliseconds(0)); });
  }
  /// Waits until this node has a quorum. Handler: void(result<void>)
  template <typename Token>
  auto async_wait_primary(Token&& token) {
    return wait_until(
        token, [](group& here, auto ring) { here.call_when_primary(ring); },
        [](group& here) { return here.wait_primary(std::chrono::milliseconds(0)); });
  }

  /// Like `group::fence`, without a timeout. It ends with not_primary if this node loses the quorum.
  /// Handler: void(result<position_t>)
  template <typename Token>
  auto async_fence(Token&& token) {
    return asio_detail::ask<result<position_t>>(on_, seat_, token, [](group& here, auto answer) {
      here.fence(answer);
      return result<void>();
    });
  }

  /// Like `group::leave`. The program has to go on receiving until the farewell.
  /// Handler: void(result<void>)
  template <typename Token>
  auto async_leave(std::chrono::milliseconds timeout, Token&& token) {
    return asio_detail::ask<result<void>>(on_, seat_, token, [timeout](group& here, auto answer) {
      here.leave(timeout, answer);
      return result<void>();
    });
  }

  /// Like `group::open_stream`. For a stream that comes as an event, construct an `async_stream` from it.
  /// Handler: void(result<async_stream>)
  template <typename Token>
  auto async_open_stream(std::string_view member, std::string_view purpose, std::chrono::milliseconds timeout,
                         Token&& token) {
    return asio_detail::ask<result<async_stream>>(
        on_, seat_, token,
        [on = on_, member = std::string(member), purpose = std::string(purpose), timeout](group& here,
                                                                                          auto answer) {
          here.open_stream(member, purpose, timeout, [answer, on](result<stream> made) {
            answer(made ? result<async_stream>(async_stream(on, std::move(*made))) : made.error());
          });
          return result<void>();
        });
  }

 private:
  /// `begin(group, ring)` asks the library to call `ring` once `look(group)` has something else than
  /// timed_out.
  template <typename Token, typename Begin, typename Look>
  auto wait_until(Token& token, Begin begin, Look look) {
    using values = std::tuple<result<void>>;
    return asio_detail::wait<void(result<void>)>(
        on_, token,
        [weak = std::weak_ptr(seat_), begin](auto ring) {
          const auto here = weak.lock();
          here ? begin(*here, ring) : ring();
        },
        [weak = std::weak_ptr(seat_), look](bool is_cancelled) -> std::optional<values> {
          const auto here = weak.lock();
          if (is_cancelled || !here)
            return values(is_cancelled ? asio_detail::cancelled() : asio_detail::gone());
          auto now = look(*here);
          if (!now && now.error().code == errc::timed_out) return std::nullopt;
          return values(std::move(now));
        });
  }

  executor_type on_;
  std::shared_ptr<group> seat_;
};

/// A service for a program that runs on an Asio event loop. Destroying it blocks like `service::stop`, unless
/// `async_stop` has completed.
class async_service {
 public:
  using executor_type = boost::asio::any_io_executor;
  using milliseconds = std::chrono::milliseconds;  ///< type of `timeout`

  /// Takes over a service, usually from `service::launch`, which does not block.
  async_service(executor_type on, service member)
      : on_(std::move(on)), member_(std::make_shared<service>(std::move(member))) {}

  [[nodiscard]] executor_type get_executor() const noexcept { return on_; }
  /// For all other calls. Those with a timeout block.
  service* operator->() const noexcept { return member_.get(); }

  /// Like `service::wait`: for the start, for room, or for the end. Handler: void(result<void>)
  template <typename Token>
  auto async_wait(service::until what, milliseconds timeout, Token&& token) {
    return asio_detail::ask<result<void>>(on_, member_, token, [what, timeout](service& here, auto answer) {
      return here.wait_async(what, answer, timeout);
    });
  }
  /// Like `service::stop`. Handler: void(result<void>)
  template <typename Token>
  auto async_stop(milliseconds timeout, Token&& token) {
    return asio_detail::ask<result<void>>(on_, member_, token, [timeout](service& here, auto answer) {
      const result<void> begun = here.begin_stopping(timeout);
      return begun ? here.wait_async(service::until::ended, answer) : begun;
    });
  }

  /// Like `service::submit`. A cancelled command may still take effect. Handler: void(result<std::string>)
  template <typename Token>
  auto async_submit(std::string_view command, milliseconds timeout, Token&& token) {
    auto begin = [command = std::string(command), timeout](service& here, auto answer) {
      return here.submit_async(command, answer, timeout);
    };
    return asio_detail::ask<result<std::string>>(on_, member_, token, std::move(begin));
  }
  /// The same with an id.
  template <typename Token>
  auto async_submit(const command_id& id, std::string_view command, milliseconds timeout, Token&& token) {
    auto begin = [id, command = std::string(command), timeout](service& here, auto answer) {
      return here.submit_async(id, command, answer, timeout);
    };
    return asio_detail::ask<result<std::string>>(on_, member_, token, std::move(begin));
  }
  /// The same without a time limit.
  template <typename Token>
  auto async_submit(std::string_view command, Token&& token) {
    return async_submit(command, service::no_limit, std::forward<Token>(token));
  }
  /// The same with an id.
  template <typename Token>
  auto async_submit(const command_id& id, std::string_view command, Token&& token) {
    return async_submit(id, command, service::no_limit, std::forward<Token>(token));
  }
  /// Like `service::open_session`. Handler: void(result<std::uint64_t>)
  template <typename Token>
  auto async_open_session(milliseconds timeout, Token&& token) {
    return asio_detail::ask<result<std::uint64_t>>(
        on_, member_, token,
        [timeout](service& here, auto answer) { return here.open_session_async(answer, timeout); });
  }

  /// Like the next call, with 10 seconds.
  template <typename Look, typename Token>
  auto async_read(Look look, Token&& token) {
    return async_read(std::move(look), std::chrono::seconds(10), std::forward<Token>(token));
  }
  /// Like `service::read_async`. `look` runs on a thread of the service, and never after the handler.
  /// Handler: void(result<void>)
  template <typename Look, typename Token>
  auto async_read(Look look, milliseconds timeout, Token&& token) {
    const auto read = std::make_shared<pending_read>();
    read->look = std::move(look);
    // The handler may be destroyed without being called.
    const std::shared_ptr<void> with_handler(nullptr, [read](void*) { read->withdraw(); });
    return asio_detail::wait<void(result<void>), false>(
        on_, token,
        [weak = std::weak_ptr(member_), read, timeout](auto ring) {
          const auto answer = [read, ring](result<void> end) {
            read->end = std::move(end);
            ring();
          };
          const auto here = weak.lock();
          const auto begun =
              here ? here->read_async([read] { read->run(); }, answer, timeout) : asio_detail::gone();
          if (!begun) answer(begun);
        },
        [read, with_handler](bool is_cancelled) -> std::optional<std::tuple<result<void>>> {
          read->withdraw();
          return is_cancelled ? asio_detail::cancelled() : read->end;
        });
  }

 private:
  struct pending_read {
    void run() {
      const std::lock_guard hold(mutex);
      if (look) look();
    }
    void withdraw() {
      const std::lock_guard hold(mutex);
      look = nullptr;
    }

    std::mutex mutex;
    std::function<void()> look;
    result<void> end;
  };

  executor_type on_;
  std::shared_ptr<service> member_;
};

}  // namespace hauberk
