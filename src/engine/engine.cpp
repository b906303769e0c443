// The calls of the application, on its own threads.
#include <algorithm>
#include <utility>

#include "engine/calls/waiting.hpp"
#include "engine/delivery/page_out.hpp"
#include "engine/engine.hpp"

namespace hauberk::engine {
namespace {

error only_votes() {
  return {errc::refused, "this node is an arbitrator (pc.arbitrator): it votes, but broadcasts nothing"};
}

// The last member with data leaves without a view, so nobody is left to let an arbitrator go.
void give_up_leaving(core& node, bool is_arbitrator_without_quorum) {
  if (!is_arbitrator_without_quorum) return node.abandon();
  node.abandon(errc::timed_out,
               "the group did not let this node leave in time: this arbitrator has no quorum, as when the "
               "members with data have stopped first. To avoid the wait, stop it before "
               "the last of them");
}

}  // namespace

engine::engine(settings of)
    : settings_(std::move(of)),
      worker_(settings_.sockets.threads, "hauberk-work"),
      submissions_(settings_.replication.send_window_bytes,
                   settings_.broadcast_bytes_max.value_or(settings_.replication.payload_bytes_max),
                   pager_of(settings_)),
      delivery_(settings_.delivery_entries_max, settings_.delivery_bytes_max) {}

result<std::unique_ptr<engine>> engine::start(settings of) {
  std::unique_ptr<engine> made(new engine(std::move(of)));
  if (auto started = made->core_.start(); !started) return started.error();
  made->on_stop_.emplace(made->settings_.stop, [one = made.get()] { one->interrupt(); });
  if (made->settings_.watches_files && made->guard_.current()->security)
    if (auto watched = made->watch(true); !watched) return watched.error();
  return made;
}

engine::~engine() {
  core_.streams().end(error(errc::closed, "this node has shut down"));
  submissions_.close();
  worker_.stop();
  fences_.end();
  core_.stop();
  (void)core_.files().watch(false);
}

// Whoever waits hears of it, unless a function of the host holds up the strand.
void engine::halt() {
  core_.streams().end(error(errc::closed, "this process is ending"));
  submissions_.close();
  core_.abandon();
  (void)waits_.wait_out(std::chrono::milliseconds(500), false);
  core_.stop();
  worker_.stop();
  (void)core_.files().watch(false);
}

void engine::interrupt() {
  submissions_.interrupt();
  if (settings_.is_guest) core_.streams().end(interrupted());
  waits_.look_again();
}

result<void> engine::wait_primary(std::chrono::milliseconds timeout) { return waits_.wait_primary(timeout); }

result<std::uint64_t> engine::broadcast(std::span<const std::span<const std::byte>> payloads,
                                        const std::function<void(std::uint64_t ticket)>& note) {
  if (settings_.arbitrator) return only_votes();
  auto first = submissions_.add(payloads, note);
  if (first) core_.wake();
  return first;
}

result<std::uint64_t> engine::broadcast_gathered(std::span<const std::span<const std::byte>> parts,
                                                 const std::function<void(std::uint64_t ticket)>& note,
                                                 bool is_urgent) {
  if (settings_.arbitrator) return only_votes();
  auto ticket = submissions_.add_gathered(parts, note, is_urgent);
  if (ticket) core_.wake();
  return ticket;
}

result<std::uint64_t> engine::broadcast(std::span<const std::byte> payload, ticket_ends::listener ended) {
  return broadcast({&payload, 1}, [&](std::uint64_t ticket) { ticket_ends_.add(ticket, std::move(ended)); });
}

result<void> engine::wait_writable(std::uint64_t bytes, std::chrono::milliseconds timeout) {
  return submissions_.wait_writable(bytes, timeout);
}

bool engine::take(batch& into, std::chrono::milliseconds timeout) {
  core_.note_receiving();
  const auto got = delivery_.take(into, timeout);
  if (got.was_starved) core_.wake();
  return got.any;
}

result<void> engine::begin_leaving() {
  if (submissions_.is_closed()) return left_group();
  submissions_.close();
  core_.leave();
  return {};
}

result<void> engine::begin_leaving(std::chrono::milliseconds timeout) {
  const bool has_begun = !begin_leaving();
  if (has_begun && waits_.wait_out(std::chrono::milliseconds(0), false)) return left_group();
  strand_.transport->call_after(bounded(timeout),
                                [this] { give_up_leaving(core_, settings_.arbitrator && !is_primary()); });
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
  give_up_leaving(core_, settings_.arbitrator && !is_primary());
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

void engine::fence(fence_answer answer) {
  if (submissions_.is_closed()) return answer(left_group());
  if (const auto at = fences_.leased()) return answer(*at);
  fences_.ask(std::move(answer));
}

result<void> engine::force_primary(std::chrono::milliseconds timeout, bool only_half) {
  if (submissions_.is_closed()) return left_group();
  const auto asked = std::make_shared<std::promise<result<void>>>();
  auto answer = asked->get_future();
  strand_.post([this, asked, only_half] {
    if (strand_.is_out) return asked->set_value(error(errc::closed, "this node has left the group"));
    asked->set_value(strand_.replica->force(strand_.now, {.needs_half = only_half}));
  });
  if (answer.wait_for(bounded(timeout)) != std::future_status::ready)
    return error(errc::timed_out, "this node did not begin with it within " +
                                      std::to_string(timeout.count()) + " ms; it may still happen");
  return answer.get();
}

result<std::string> engine::change(changes::maker_t make, std::chrono::milliseconds timeout) {
  if (submissions_.is_closed()) return left_group();
  if (!is_primary()) return not_primary();
  auto answer = waits_.wait_answer<std::string>(
      timeout, [&](changes::answer_t then) { core_.ask(std::move(make), std::move(then)); });
  if (answer) return std::move(*answer);
  return waits_.too_late("no view made the change within " + std::to_string(timeout.count()) +
                         " ms; it may still come: look at the next views");
}

result<std::shared_ptr<byte_stream>> engine::open_stream(const std::string& member,
                                                         const std::string& purpose,
                                                         std::chrono::milliseconds timeout) {
  return core_.streams().open(member, purpose, timeout, false);
}

void engine::open_stream(const std::string& member, const std::string& purpose,
                         std::chrono::milliseconds timeout, const stream_answer& answer) {
  core_.streams().open(member, purpose, timeout, answer);
}

result<std::shared_ptr<byte_stream>> engine::ask_for_state(const donor_wishes& wishes,
                                                           std::chrono::milliseconds timeout,
                                                           std::chrono::milliseconds patience) {
  return core_.copies().ask(wishes, timeout, patience);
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
  const auto done = std::make_shared<std::promise<void>>();
  strand_.post([this, done, &wanted] {
    core_.use(wanted);
    done->set_value();
  });
  done->get_future().get();
  return {};
}

result<void> engine::change_history_key(const std::string& key_file) {
  if (submissions_.is_closed()) return left_group();
  return core_.change_history_key(key_file);
}

void engine::set_entry(entry_rules rules) { core_.entry().set_entry(std::move(rules)); }

void engine::isolate() noexcept { strand_.transport->isolate(); }

void engine::set_isolated(bool wanted) { core_.set_isolated(wanted); }

result<void> engine::watch_progress(std::function<application_progress()> ask) {
  if (submissions_.is_closed()) return left_group();
  core_.watch_progress(std::move(ask));
  return {};
}

result<void> engine::set_desynced(bool is_desynced) {
  if (submissions_.is_closed()) return left_group();
  core_.set_desynced(is_desynced);
  return {};
}

result<void> engine::save_left_out(position_t first, position_t last) {
  if (submissions_.is_closed()) return left_group();
  core_.save_left_out(first, last);
  return {};
}

result<void> engine::report_problem(std::string text) {
  if (submissions_.is_closed()) return left_group();
  core_.report_problem(std::move(text));
  return {};
}

result<void> engine::report_task(std::string_view text, bool is_finished) {
  if (submissions_.is_closed()) return left_group();
  // A statement can have megabytes, and no more than this is ever sent.
  core_.report_task({.text = std::string(text.substr(0, base::limits::reason_bytes_max)),
                     .is_finished = is_finished && !text.empty()});
  return {};
}

snapshot engine::counted() const {
  snapshot made = numbers_.published();
  made.reloads = core_.files().loads();
  made.reloads_failed = core_.files().failures();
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

link_knowledge_ptr engine::linked() const { return numbers_.links(); }

}  // namespace hauberk::engine
