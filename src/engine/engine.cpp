// The calls of the application, on its own threads.
#include <algorithm>
#include <future>
#include <utility>

#include "engine/calls/waiting.hpp"
#include "engine/engine.hpp"

namespace hauberk::engine {
namespace {

error only_votes() {
  return {errc::refused, "this node is an arbitrator (pc.arbitrator): it votes, but broadcasts nothing"};
}

}  // namespace

result<std::unique_ptr<engine>> engine::start(settings of) {
  std::unique_ptr<engine> made(new engine(std::move(of)));
  if (auto started = made->core::start(); !started) return started.error();
  made->on_stop_.emplace(made->settings_.stop, [one = made.get()] { one->interrupt(); });
  if (made->settings_.watches_files && made->guard_.current()->security)
    if (auto watched = made->watch(true); !watched) return watched.error();
  return made;
}

engine::~engine() {
  streams_.table().end(error(errc::closed, "this node has shut down"));
  submissions_.close();
  worker_.stop();
  fences_.end();
  stop();
  (void)files_.watch(false);
}

// Whoever waits hears of it, unless a function of the host holds up the strand.
void engine::halt() {
  streams_.table().end(error(errc::closed, "this process is ending"));
  submissions_.close();
  abandon();
  (void)waits_.wait_out(std::chrono::milliseconds(500), false);
  stop();
  worker_.stop();
  (void)files_.watch(false);
}

void engine::interrupt() {
  submissions_.interrupt();
  if (settings_.is_guest) streams_.table().end(interrupted());
  waits_.look_again();
}

result<std::uint64_t> engine::broadcast(std::span<const std::span<const std::byte>> payloads,
                                        const std::function<void(std::uint64_t ticket)>& note) {
  if (settings_.arbitrator) return only_votes();
  auto first = submissions_.add(payloads, note);
  if (first) wake();
  return first;
}

result<std::uint64_t> engine::broadcast_gathered(std::span<const std::span<const std::byte>> parts,
                                                 const std::function<void(std::uint64_t ticket)>& note,
                                                 bool is_urgent) {
  if (settings_.arbitrator) return only_votes();
  auto ticket = submissions_.add_gathered(parts, note, is_urgent);
  if (ticket) wake();
  return ticket;
}

result<std::uint64_t> engine::broadcast(std::span<const std::byte> payload, ticket_ends::listener ended) {
  return broadcast({&payload, 1}, [&](std::uint64_t ticket) { ticket_ends_.add(ticket, std::move(ended)); });
}

bool engine::take(batch& into, std::chrono::milliseconds timeout) {
  past_.own.note_receiving();
  const auto got = delivery_.take(into, timeout);
  if (got.was_starved) wake();
  return got.any;
}

// The last member with data leaves without a view, so nobody is left to let an arbitrator go.
void engine::give_up_leaving() {
  if (!settings_.arbitrator || is_primary()) return abandon();
  abandon(errc::timed_out,
          "the group did not let this node leave in time: this arbitrator has no quorum, as when the "
          "members with data have stopped first. To avoid the wait, stop it before the last of them");
}

result<void> engine::begin_leaving() {
  if (submissions_.is_closed()) return left_group();
  submissions_.close();
  strand_.post([this] { is_leaving_ = !strand_.is_out; });  // once what was broadcast has been ordered
  return {};
}

result<void> engine::begin_leaving(std::chrono::milliseconds timeout) {
  const bool has_begun = !begin_leaving();
  if (has_begun && waits_.wait_out(std::chrono::milliseconds(0), false)) return left_group();
  strand_.transport->call_after(bounded(timeout), [this] { give_up_leaving(); });
  return {};
}

void engine::leave(std::chrono::milliseconds timeout, std::function<void(result<void>)> answer) {
  const result<void> begun = begin_leaving(timeout);
  begun ? waits_.call_when_out(std::move(answer)) : answer(begun);
}

// It may have begun before: whoever waits now may lose patience.
result<void> engine::leave(std::chrono::milliseconds timeout) {
  const bool was_stopping = waits_.is_stopping();  // then this is how it stops, and has its time
  const bool has_begun = !begin_leaving();
  if (has_begun && waits_.wait_out(std::chrono::milliseconds(0), false)) return left_group();
  if (waits_.wait_out(timeout, !was_stopping)) return waits_.end();
  give_up_leaving();
  (void)waits_.wait_out(std::chrono::milliseconds::max(), false);
  if (waits_.is_stopping() && !was_stopping)
    return waits_.too_late("the group did not let this node leave in time: it is out as if it had crashed");
  return error(errc::timed_out, "the group did not let this node leave within " +
                                    std::to_string(timeout.count()) + " ms: it is out as if it had crashed");
}

result<position_t> engine::fence(std::chrono::milliseconds timeout) {
  if (submissions_.is_closed()) return left_group();
  if (!is_primary()) return not_primary();
  if (const auto at = fences_.leased()) return *at;
  auto answer = waits_.wait_answer<position_t>(
      timeout, [this](fences::answer_t then) { fences_.ask(std::move(then)); });
  if (answer) return std::move(*answer);
  return waits_.too_late("no quorum has confirmed the fence within " + std::to_string(timeout.count()) +
                         " ms");
}

void engine::fence(fences::answer_t answer) {
  if (submissions_.is_closed()) return answer(left_group());
  if (const auto at = fences_.leased()) return answer(*at);
  fences_.ask(std::move(answer));
}

result<void> engine::force_primary(std::chrono::milliseconds timeout, bool only_half) {
  if (submissions_.is_closed()) return left_group();
  auto answer = strand_.answer_to([this, only_half]() -> result<void> {
    if (strand_.is_out) return error(errc::closed, "this node has left the group");
    return strand_.replica->force(strand_.now, {.needs_half = only_half});
  });
  if (answer.wait_for(bounded(timeout)) != std::future_status::ready)
    return error(errc::timed_out, "this node did not begin with it within " +
                                      std::to_string(timeout.count()) + " ms; it may still happen");
  return answer.get();
}

result<std::string> engine::change(changes::maker_t make, std::chrono::milliseconds timeout) {
  if (submissions_.is_closed()) return left_group();
  if (!is_primary()) return not_primary();
  auto answer = waits_.wait_answer<std::string>(timeout, [&](changes::answer_t then) {
    strand_.post([this, make = std::move(make), then = std::move(then)] { changes_.ask(make, then); });
  });
  if (answer) return std::move(*answer);
  return waits_.too_late("no view made the change within " + std::to_string(timeout.count()) +
                         " ms; it may still come: look at the next views");
}

result<std::string> engine::change_policy(const wish& wanted, bool is_trial,
                                          std::chrono::milliseconds timeout) {
  if (submissions_.is_closed()) return error(errc::closed, "the group was left: join again");
  const auto end = std::chrono::steady_clock::now() + bounded(timeout);
  for (;;) {
    const auto made = guard_.propose(wanted);
    if (!made) return made.error();
    const auto left = std::max(end - std::chrono::steady_clock::now(), std::chrono::steady_clock::duration{});
    auto answer =
        change([made = *made, is_trial](const replica::view& in) { return made.as_change(is_trial, in); },
               std::chrono::ceil<std::chrono::milliseconds>(left));
    const bool is_stale = !answer && answer.error().code == errc::superseded;
    if (!is_stale || !guard_.wait_for_another(made->from, end)) return answer;
  }
}

result<void> engine::reload(std::chrono::milliseconds timeout) {
  const auto loaded = files_.load(true);
  if (!loaded) return loaded.error();
  if (loaded->proposal.empty()) return {};
  settings_.log(
      base::level::info,
      "socket.ssl_ca has other trust anchors than the group: this node proposes them to the group" +
          (loaded->now != nullptr ? std::string()
                                  : "; until then the old certificates stay in force: " + loaded->obstacle));
  const auto answer = change_policy({{"socket.ssl_anchors", "file"}}, false, timeout);
  if (answer) return {};
  if (answer.error().code == errc::timed_out) return answer.error();  // it may still come: the log will tell
  const std::string why = guard_.with_names(answer.error().text);
  settings_.log(base::level::warning, "the trust anchors stay as they were: " + why);
  return error(
      answer.error().code,
      "socket.ssl_ca has other trust anchors than the group, and the group has not accepted them: " + why);
}

result<void> engine::may_tune(const settings& wanted) const {
  const std::uint64_t taken = settings_.replication.payload_bytes_max;
  if (wanted.replication.payload_bytes_max > taken)
    return error(
        errc::bad_option,
        "option repl.max_ws_size=" + std::to_string(wanted.replication.payload_bytes_max) +
            " is not allowed while the node runs: at most " + std::to_string(taken) +
            ", its value at the start. To raise it, set it at all nodes and restart them one by one: "
            "members with a lower value would close their links");
  return {};
}

result<void> engine::tune(settings wanted) {
  if (auto allowed = may_tune(wanted); !allowed) return allowed;
  if (submissions_.is_closed()) return error(errc::closed, "the group was left: join again");
  auto done = strand_.answer_to([&] {
    use(wanted);
    return result<void>();
  });
  return done.get();
}

result<void> engine::change_history_key(const std::string& key_file) {
  if (submissions_.is_closed()) return left_group();
  return past_.own.change_key(key_file);
}

bool engine::was_keeper() const {
  const replica::record& past = kept_.begun_with();
  const bool is_named = past.is_empty() ? has_keepers_file_ : past.newest()->keepers.is_on();
  return is_named && !past.given_up && settings_.weight > 0;
}

void engine::invite(std::string name) {
  strand_.post([this, name = std::move(name)] { roster_.invite(strand_.now, name); });
}

void engine::note_keeps_position() {
  if (!keeps_position_.load(std::memory_order_relaxed) && !keeps_position_.exchange(true))
    strand_.post([this] { kept_.save_keeps_position(); });
}

result<void> engine::post(task one) {
  if (submissions_.is_closed()) return left_group();
  strand_.post(std::move(one));
  return {};
}

result<void> engine::watch_progress(std::function<application_progress()> ask) {
  return post([this, ask = std::move(ask)] { ask_progress_ = ask; });
}

result<void> engine::set_desynced(bool is_desynced) {
  return post([this, is_desynced] { spool_.set_desynced(is_desynced); });
}

result<void> engine::save_left_out(position_t first, position_t last) {
  return post([this, first, last] { past_.own.save_left_out(first, last); });
}

result<void> engine::report_problem(std::string text) {
  return post([this, text = std::move(text)] { report_.problem = text; });
}

result<void> engine::report_task(std::string_view text, bool is_finished) {
  // A statement can have megabytes, and no more than this is ever sent.
  const wire::task_report made{.text = std::string(text.substr(0, base::limits::reason_bytes_max)),
                               .is_finished = is_finished && !text.empty()};
  return post([this, made] { report_.task = made; });
}

snapshot engine::counted() const {
  snapshot made = numbers_.published();
  made.reloads = files_.loads();
  made.reloads_failed = files_.failures();
  const auto broadcasts = submissions_.counted();
  made.broadcast_messages = broadcasts.messages;
  made.broadcast_bytes = broadcasts.bytes;
  made.in_flight_bytes = submissions_.in_flight_bytes();
  made.fences_at_once = fences_.answered_by_lease();
  made.group.primary = is_primary();
  const net::turned_away away = strand_.transport->turned_away();
  made.refused_by[static_cast<std::size_t>(tls::check::crowded)] += away.crowded;
  made.refused_by[static_cast<std::size_t>(tls::check::not_allowed)] += away.not_allowed;
  made.links_refused += away.crowded + away.not_allowed;
  return made;
}

}  // namespace hauberk::engine
