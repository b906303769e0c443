// The transport itself: threads, the engine's strand and alarm, and the way from the public calls to
// connections, dials and listeners.
#include "net/transport.hpp"

#include <time.h>

#include <boost/asio/dispatch.hpp>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/post.hpp>

#include "net/connection.hpp"
#include "net/dialling.hpp"
#include "net/listener.hpp"

namespace hauberk::net {
namespace {

using namespace std::chrono_literals;

// A little longer than a connection may linger.
constexpr base::duration stop_max = 700ms;

}  // namespace

struct transport::inside {
  inside(settings how, std::function<link::settings()> make, handler& owner, base::logger words)
      : shared(std::move(how), std::move(make), owner, std::move(words)),
        context(static_cast<int>(threads())),
        engine(asio::make_strand(context)),
        long_tasks(asio::make_strand(context)),
        alarm(engine) {}

  hub shared;  // first: whatever the context still holds when it ends refers to it
  asio::io_context context;
  strand engine, long_tasks;
  timer alarm;
  std::uint64_t alarm_number = 0;  // on the engine's strand: tells an alarm from the one that replaced it
  std::vector<std::shared_ptr<listener>> listeners;
  std::optional<asio::executor_work_guard<asio::io_context::executor_type>> work;

  result<void> listen(const std::string& written);
  /// One more than links may work side by side: for handshakes.
  [[nodiscard]] unsigned threads() const { return std::max(1U, shared.how.io_threads) + 1; }
};

result<void> transport::inside::listen(const std::string& written) {
  auto found = endpoints_of(context, written);
  if (!found) return found.error();
  for (tcp::endpoint at : *found) {
    if (at.port() == 0) at.port(shared.port);  // a name with two addresses gets one port
    auto made = std::make_shared<listener>(shared, context);
    if (auto opened = made->open(at, written); !opened) {
      const bool any_v6 = at.address().is_v6() && at.address().is_unspecified();
      const bool may_lack_ipv6 = any_v6 && opened.error().code != errc::address_in_use;
      if (!may_lack_ipv6 || !made->open({asio::ip::address_v4::any(), at.port()}, written)) return opened;
    }
    if (shared.port == 0) shared.port = made->port();
    shared.listening.push_back(at.address());
    listeners.push_back(std::move(made));
  }
  return {};
}

transport::transport(settings how, std::function<link::settings()> make_link_settings, handler& owner,
                     base::logger words)
    : inside_(
          std::make_shared<inside>(std::move(how), std::move(make_link_settings), owner, std::move(words))) {}

transport::~transport() { stop(); }

void transport::stop() {
  hub& shared = inside_->shared;
  shared.stop();
  stop_listening();
  for (const auto& each : shared.everyone()) {
    each->close(hauberk::error(errc::closed, "this node is shutting down"));
  }
  if (shared.threads.is_started()) (void)shared.wait_until_empty(stop_max);
  inside_->context.stop();
  shared.threads.join();
  shared.names.stop();
  shared.clear();
}

result<void> transport::start() {
  for (const std::string& each : inside_->shared.how.listen) {
    if (auto listening = inside_->listen(each); !listening) {
      inside_->listeners.clear();
      return listening.error();
    }
  }
  inside_->work.emplace(inside_->context.get_executor());
  inside_->shared.threads.start(inside_->shared.how.threads, inside_->context, inside_->threads());
  for (const auto& each : inside_->listeners) each->start();
  return {};
}

void transport::stop_listening() {
  for (const auto& each : inside_->listeners) each->stop();
}

std::uint16_t transport::port() const { return inside_->shared.port; }

void transport::dial(std::uint64_t token, std::string address, adaption adapt) {
  std::make_shared<dialling>(inside_->shared, inside_->context, token, std::move(address), std::move(adapt))
      ->start();
}

void transport::send(connection_id id, std::vector<outgoing> frames) {
  if (frames.empty()) return;
  if (const auto to = inside_->shared.find(id)) to->send(std::move(frames));
}

void transport::send_now(connection_id id, std::vector<outgoing> frames) {
  if (const auto to = inside_->shared.find(id)) to->send_now(std::move(frames));
}

void transport::close(connection_id id, hauberk::error why) {
  if (const auto which = inside_->shared.find(id)) which->close(std::move(why));
}

void transport::pause_reading(connection_id id, base::duration span) {
  if (const auto which = inside_->shared.find(id)) which->pause_reading(now() + span);
}

std::optional<round_trip_times> transport::round_trip(connection_id id) const {
  const auto which = inside_->shared.find(id);
  return which ? which->round_trip() : std::nullopt;
}

void transport::review() {
  for (const auto& each : inside_->shared.everyone()) each->review();
}

void transport::review(connection_id id) {
  if (const auto which = inside_->shared.find(id)) which->review();
}

void transport::set_door(door_rules how) { inside_->shared.entry.set(std::move(how)); }

void transport::set_dial_timeout(base::duration longest) { inside_->shared.dial_timeout = longest; }

void transport::set_silence(base::duration longest) {
  if (inside_->shared.silence_max.exchange(longest) == longest) return;
  for (const auto& each : inside_->shared.everyone()) each->set_silence();
}

void transport::isolate() noexcept { inside_->shared.cut.cut(); }

void transport::end_isolation() { inside_->shared.cut.mend(); }

bool transport::is_isolated() const { return inside_->shared.cut.is_cut(); }

net::turned_away transport::turned_away() const { return inside_->shared.entry.counted(); }

void transport::post(std::function<void()> task) {
  asio::post(inside_->engine, [inside = inside_.get(), task = std::move(task)] {
    if (!inside->shared.is_stopping()) task();
  });
}

void transport::dispatch(std::function<void()> task) {
  asio::dispatch(inside_->engine, [inside = inside_.get(), task = std::move(task)] {
    if (!inside->shared.is_stopping()) task();
  });
}

void transport::post_long(std::function<void()> task) {
  asio::post(inside_->long_tasks, [inside = inside_.get(), task = std::move(task)] {
    if (inside->shared.is_stopping()) return;
    const pool::long_work working(inside->shared.threads);
    task();
  });
}

void transport::set_alarm(base::time_point when, std::function<void()> task) {
  asio::dispatch(inside_->engine, [inside = inside_.get(), when, task = std::move(task)]() mutable {
    const std::uint64_t number = ++inside->alarm_number;
    inside->alarm.cancel();
    if (when == base::never) return;
    set(inside->alarm, when);
    inside->alarm.async_wait([inside, number, due = std::move(task)](const auto& problem) {
      if (!problem && number == inside->alarm_number && !inside->shared.is_stopping()) due();
    });
  });
}

void transport::call_after(base::duration pause, std::function<void()> task) {
  const auto alarm = std::make_shared<timer>(asio::make_strand(inside_->context));
  alarm->expires_after(pause);
  alarm->async_wait([alarm, inside = inside_.get(), task = std::move(task)](const auto& problem) {
    if (!problem && !inside->shared.is_stopping()) task();
  });
}

base::time_point transport::now() {
  timespec boot{};
  clock_gettime(CLOCK_BOOTTIME, &boot);
  return base::time_point(std::chrono::seconds(boot.tv_sec) + std::chrono::nanoseconds(boot.tv_nsec));
}

}  // namespace hauberk::net
