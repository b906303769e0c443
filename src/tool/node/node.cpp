// `hauberk node`: one member of a group as a process.
// Threads: this one receives and prints; one reads input and broadcasts, then leaves; one takes signals.
#include <fcntl.h>
#include <signal.h>
#include <unistd.h>

#include <array>
#include <atomic>
#include <boost/endian/conversion.hpp>
#include <cerrno>
#include <cstring>
#include <functional>
#include <memory>
#include <mutex>
#include <thread>
#include <utility>
#include <vector>

#include "base/format.hpp"
#include "base/options.hpp"
#include "hauberk/group.hpp"
#include "inspection/digest.hpp"
#include "tool/commands.hpp"
#include "tool/exit_codes.hpp"
#include "tool/http/server.hpp"
#include "tool/log.hpp"
#include "tool/node/feed.hpp"
#include "tool/node/printer.hpp"
#include "tool/node/reloader.hpp"
#include "tool/node/signals.hpp"
#include "tool/node/source.hpp"
#include "tool/options.hpp"
#include "tool/output.hpp"
#include "tool/stop.hpp"

namespace hauberk::tool {
namespace {

using namespace std::chrono_literals;

result<std::unique_ptr<source>> open_source(const node_request& what, const config& options) {
  using made = std::unique_ptr<source>;
  if (what.count > 0)
    return made(std::make_unique<generated_source>(options.get("node.name").value(), what.count,
                                                   static_cast<std::size_t>(what.size), what.rate));
  const auto line_bytes_max = base::options::parse_size(options.get("repl.max_ws_size").value()).value();
  if (what.send_file.empty())
    return made(std::make_unique<line_source>(::dup(STDIN_FILENO), "standard input", line_bytes_max));
  const int file = ::open(what.send_file.c_str(), O_RDONLY | O_CLOEXEC);
  if (file < 0)
    return error{errc::bad_file,
                 "cannot open the file to send '" + what.send_file + "': " + std::strerror(errno)};
  return made(std::make_unique<line_source>(file, what.send_file, line_bytes_max));
}

constexpr const char* cannot_force = "this member cannot be made the group: ";

/// USR2 at a node that still waits for its group: `join` has not returned yet, so the thread that takes
/// signals has to call `force_primary`.
class waiting_force {
 public:
  void set(std::function<result<void>()> force) {
    const std::lock_guard hold(mutex_);
    force_ = std::move(force);
  }
  /// False when the node does not wait: then it is for `node` to do it.
  bool run(logger& log) {
    std::function<result<void>()> force;
    {
      const std::lock_guard hold(mutex_);
      force = force_;
    }
    const result<void> done = force ? force() : result<void>(error(errc::closed, ""));
    if (!done && done.error().code == errc::closed) return false;
    if (!done) log(log_level::warning, cannot_force + done.error().text);
    return true;
  }

 private:
  std::mutex mutex_;
  std::function<result<void>()> force_;
};

/// What the threads tell each other.
struct shared {
  stop leave;  // requested: stop sending and leave
  std::atomic<source*> input = nullptr;
  std::atomic<bool> wants_digest = false, wants_reload = false, wants_force = false, is_member = false;
};

/// What the stream lacks of the input, in words; nothing when it has all of it.
std::string words_of(const feed::balance& what, bool has_unread) {
  std::vector<std::string> parts;
  const auto add = [&](std::uint64_t count, const char* one, const char* more) {
    if (count != 0) parts.push_back(std::to_string(count) + (count == 1 ? one : more));
  };
  add(what.missing, " message of the input is not in the stream",
      " messages of the input are not in the stream");
  add(what.unknown, " message may be in the stream or not: no member knows",
      " messages may be in the stream or not: no member knows");
  add(what.misplaced, " message stands after later ones", " messages stand after later ones");
  if (has_unread) parts.emplace_back("there is more input that was not read");
  return base::join(parts, "; ");
}

class node {
 public:
  node(const node_request& what, shared& state, logger& log)
      : what_(what), state_(state), log_(log), out_(STDOUT_FILENO), print_(what.json) {}

  /// An exception cannot pass the sender's thread: see `end_on_exceptions`.
  int run(group& seat, source& input) noexcept {  // NOLINT(bugprone-exception-escape)
    std::thread sender([&] { send_and_leave(seat, input); });
    const int code = receive(seat);
    state_.leave.request();
    sender.join();
    feed::balance lacks = feed_.count();
    if (what_.count > 0) lacks.missing = 0;  // what was only generated is nobody's loss
    const std::string words = words_of(lacks, input.has_unread());
    const int balance = words.empty() ? done : log_.said(incomplete, words);
    return code != done ? code : send_failure_ != done ? send_failure_.load() : balance;
  }

 private:
  void send_and_leave(group& seat, source& input) {
    const auto sent = send_all(seat, input);
    if (!sent) send_failure_ = log_.said(sent.error());
    while (what_.stay && sent && state_.leave.wait()) continue;
    // Who asked to leave by a signal does not wait long; the end of the input may, for what is in flight.
    const auto limit = state_.leave.requested() ? 10s : 60s;
    if (const auto left = seat.leave(limit); !left && left.error().code != errc::closed)
      log_(log_level::warning, "leaving: " + left.error().text);
  }

  /// Broadcasts with back-pressure, until the input has ended and with it every broadcast (see `feed`), the
  /// node is to leave, or the group is closed. Errors: those of the input, once all before is in the stream,
  /// and of `broadcast` but for those that waiting cures.
  result<void> send_all(group& seat, source& input) {
    result<void> reading;
    while (!state_.leave.requested() && !seat.closed()) {
      switch (feed_.next(!reading || input.is_over())) {
        case feed::step::read:
          if (const auto payloads = input.next(state_.leave))
            feed_.add(*payloads);
          else
            reading = payloads.error();
          break;
        case feed::step::send:
          if (auto offered = offer(seat); !offered)
            return offered.error().code == errc::closed ? result<void>() : offered;
          break;
        case feed::step::wait:
          (void)state_.leave.wait();
          break;
        case feed::step::done:
          return reading;
      }
    }
    return {};
  }

  result<void> offer(group& seat) {
    std::size_t bytes = 0;
    const auto accepted = feed_.offer([&](const batch& payloads) {
      for (const auto& one : payloads) bytes += one.size();
      return seat.broadcast(payloads);
    });
    if (accepted) {
      if (*accepted && std::exchange(lacks_quorum_, false))
        log_(log_level::info, "primary again: sending goes on");
    } else if (accepted.error().code == errc::window_full) {
      auto waited = seat.wait_writable(bytes, 100ms);
      if (!waited && waited.error().code == errc::closed) return waited.error();
    } else if (accepted.error().code == errc::not_primary) {
      if (!std::exchange(lacks_quorum_, true))
        log_(log_level::warning, "not primary: sending waits until there is a quorum again");
      (void)state_.leave.wait(50ms);
    } else {
      return accepted.error();
    }
    return {};
  }

  /// Prints events until the farewell, and writes whenever there is nothing more to print at once.
  int receive(group& seat) {
    while (true) {
      auto next = seat.receive(0ms);
      if (!next) {
        flush();
        next = seat.receive(100ms);
        if (!next && seat.closed()) return log_.said(broken, "left, but without a farewell");
      }
      if (state_.wants_digest.exchange(false)) print_digest();
      if (state_.wants_reload.exchange(false) && !files_.begin(seat)) state_.wants_reload = true;
      if (state_.wants_force.exchange(false)) force(seat);
      if (!next) continue;
      if (const auto* last = std::get_if<farewell>(&*next)) return finish(*last);
      if (const auto* one = std::get_if<message>(&*next)) {
        add_to_digest(*one);
        if (one->mine()) feed_.end(one->ticket, outcome_kind::committed);
      } else if (const auto* end = std::get_if<outcome>(&*next)) {
        feed_.end(end->ticket, end->result);
      } else if (const auto* now = std::get_if<view>(&*next); now != nullptr && !now->primary) {
        feed_.doubt();
      }
      out_.add(std::visit(print_, *next));
      check_output();
    }
  }

  /// The engine answers at once: nothing has to be agreed on.
  void force(group& seat) {
    if (const auto done = seat.force_primary(); !done)
      log_(log_level::warning, cannot_force + done.error().text);
  }

  [[nodiscard]] std::function<result<config>()> file_reader() const {
    if (what_.config_file.empty()) return {};
    return [this] { return read_options(what_.config_file, what_.options); };
  }

  int finish(const farewell& last) {
    out_.add(print_(last));
    if (what_.digest) print_digest();
    flush();
    if (last.reason) log_.said(done, last.text.empty() ? last.reason.message() : last.text);
    return exit_code_of(last.reason);
  }

  /// The sum over messages: position and length, each as 8 bytes big-endian, then the payload.
  void add_to_digest(const message& one) {
    using boost::endian::native_to_big;
    const std::array head{native_to_big(one.position), native_to_big(std::uint64_t{one.payload.size()})};
    sum_.add(std::as_bytes(std::span(head)));
    sum_.add(one.payload);
    summed_upto_ = one.position;
  }

  void print_digest() {
    out_.add(print_.digest(summed_upto_, sum_.hex()));
    flush();
  }

  void flush() {
    (void)out_.flush();
    check_output();
  }

  /// That the events cannot be written is said once, and ends the stay.
  void check_output() {
    if (!out_.is_closed() || std::exchange(is_output_lost_, true)) return;
    if (out_.failure() == EPIPE)
      log_(log_level::warning, "nobody reads standard output any more: leaving the group");
    else
      send_failure_ =
          log_.said(broken, std::string("cannot write the events: ") + std::strerror(out_.failure()));
    state_.leave.request();
  }

  const node_request& what_;
  shared& state_;
  logger& log_;
  output out_;
  printer print_;
  tls::digest sum_;
  position_t summed_upto_ = 0;
  feed feed_{state_.leave};
  std::atomic<int> send_failure_ = done;
  bool is_output_lost_ = false;
  bool lacks_quorum_ = false;  // as the sending thread has last logged
  reloader files_{file_reader(), log_};
};

}  // namespace

int run_node(const node_request& what) {
  logger log(what.log_level, what.log_json);
  shared state;
  waiting_force waiting;
  const signals watched(
      [&] {
        // Before it is a member nobody needs a farewell.
        if (source* const input = state.input; !state.is_member)
          std::_Exit(input != nullptr && input->has_unread()
                         ? log.said(incomplete, "ended before it was a member: nothing of the input was sent")
                         : done);
        state.leave.request();
      },
      {{SIGUSR1, [&] { state.wants_digest = true; }},
       {SIGHUP, [&] { state.wants_reload = true; }},
       {SIGUSR2, [&] { state.wants_force = !waiting.run(log); }}});

  const auto options =
      read_options(what.config_file, what.options, what.bootstrap ? "pc.bootstrap=yes" : "", purpose::run);
  if (!options) return log.said(options.error());
  if (const auto allowed = check_beside_server(*options); !allowed) return log.said(allowed.error());
  auto input = open_source(what, *options);
  if (!input) return log.said(input.error());
  state.input = input->get();

  host hooks;
  hooks.write = log;
  hooks.waits = [&](std::function<result<void>()> force) { waiting.set(std::move(force)); };
  std::optional<group> seat;  // outlives the server that asks it
  http::server metrics;       // in plaintext, as Prometheus expects by default
  if (!what.metrics.empty())
    if (const auto bound = metrics.listen("--metrics", what.metrics, http::server::access::anybody); !bound)
      return log.said(bound.error());
  auto joined = group::join(*options, std::nullopt, std::move(hooks));
  if (!joined) return log.said(joined.error());
  seat.emplace(std::move(*joined));
  state.is_member = true;
  if (!what.metrics.empty()) {
    metrics.serve([&seat](const std::string& path) -> std::optional<http::document> {
      if (path != "/metrics") return std::nullopt;
      return http::document{"text/plain; version=0.0.4", seat->prometheus()};
    });
    log(log_level::info, "metrics at " + metrics.url() + "metrics");
  }
  return node(what, state, log).run(*seat, **input);
}

}  // namespace hauberk::tool
