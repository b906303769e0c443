#include "wsrep/commit/sender.hpp"

#include <algorithm>
#include <chrono>
#include <optional>
#include <utility>
#include <vector>

#include "wsrep/core/hiccup.hpp"
#include "wsrep/server/ddl_support.hpp"
#include "wsrep/server/statement.hpp"
#include "wsrep/server/view_image.hpp"

namespace hauberk::wsrep {
namespace {

using namespace std::chrono_literals;

/// Room for a message without data.
constexpr std::size_t note_bytes = 4096;

abi::status status_of(const error& why) {
  if (why.code == errc::payload_too_large) return abi::too_large;
  if (why.code == errc::interrupted) return abi::transaction_failed;
  return abi::connection_failed;
}

}  // namespace

std::optional<view> minority_of(const group& in) {
  const auto name = in.get_option("node.name");
  std::optional<view> part = name ? in.current_view() : std::nullopt;
  if (!part) return std::nullopt;
  const unsigned whole = weight_of(*part);
  const std::vector<link_row> links = in.links();
  std::erase_if(part->members, [&](const member& one) {
    return one.name != *name && std::ranges::none_of(links, [&](const link_row& link) {
             return link.from == *name && link.to == one.name && link.word != link_row::check::missing;
           });
  });
  return 2 * weight_of(*part) > whole ? std::nullopt : part;
}

bool sender::wait_out_hiccup(group& in, os::instant since) const {
  if (!life_.load().counts_on_quorum() || os::now() > since + hiccup::wait_max) return false;
  const auto back = in.wait_primary(20ms);
  return back || back.error().code == errc::timed_out;
}

void sender::use(std::shared_ptr<group> to) {
  const std::lock_guard hold(group_mutex_);
  group_.swap(to);
  leaves_with_quorum_ = false;
}

std::shared_ptr<group> sender::to() const {
  const std::shared_lock hold(group_mutex_);
  return group_;
}

void sender::leave() {
  const auto group = to();
  if (!group) return;
  leaves_with_quorum_ = has_quorum_to_leave();
  static_cast<void>(group->begin_leaving());
}

bool sender::has_quorum_to_leave() const {
  const auto group = to();
  const auto view = group ? group->current_view() : std::nullopt;
  return !view || view->primary || leaves_with_quorum_;
}

// What it has seen is read first, and then whether it was aborted. So the change that aborts it is either
// later than that, and certification finds it, or it is noticed here. The same holds for DDL that closes its
// table. Appliers may be waiting for what is `of` no transaction.
result<ticket_t> sender::broadcast(group& to, write_set& content, cookie_t number, transaction* of) {
  wire::Message last;
  last.set_seen(committed_.passed());
  if (of != nullptr && of->is_aborted) return error(errc::interrupted, "it was aborted");
  if (of != nullptr && blocker_of(*of) != 0) return error(errc::window_full, "its table is closed");
  // Its keys of rows may not match those of other transactions, so it takes its tables as a whole.
  if (of != nullptr && (of->flags & abi::isolated) == 0 && of->id < first_with_new_keys_) {
    for (const touched& key : content.keys.merged())
      if (key.is_table) last.add_exclusive(key.path);
  }
  last.set_lapses(lapses_);
  refusals.tell(last);
  last.set_open_since(open_since_);
  if (last.open_since() != 0) last.set_server(server_.bytes.data(), server_.bytes.size());
  const auto payload = content.payload(last);
  auto ticket = of != nullptr ? to.broadcast(payload, number) : to.broadcast_urgent(payload, number);
  if (ticket) refusals.told(last);
  return ticket;
}

// Once a change of the schema is sent, its client has to wait for the end, however long the quorum is away.
bool sender::await_link(group& in) const {
  const auto is_alone = [](const std::optional<view>& part) { return part && part->members.size() == 1; };
  for (const auto since = os::now(); is_alone(minority_of(in)); os::sleep(20ms))
    if (is_statement_killed(names_) || !wait_out_hiccup(in, since)) return false;
  return true;
}

// An applier before the END may need the locks of LOCK TABLES, and does not take them away from DDL.
position_t sender::blocker_of(transaction& one) const {
  const position_t change = changes.blocker_of(one);
  return change != 0 && (one.flags & abi::isolated) != 0 && has_table_locks(names_) ? 0 : change;
}

// The statement may wait for the LOCK TABLES of this very session. Nor may a writer keep its row locks until
// the statement aborts it: those behind it would go on just while a copy replaces their parent table. InnoDB
// then finds no parent row, and INSERT IGNORE passes over that.
abi::status sender::await_open_tables(transaction& one) {
  for (;;) {
    const position_t change = blocker_of(one);
    if (change == 0) {
      const bool leaves_gap = (one.flags & abi::isolated) != 0 && changes.is_in_gap();
      if (!leaves_gap) return abi::ok;
      os::sleep(10ms);
      continue;
    }
    if (has_table_locks(names_) || changes.statement_in_way_of(one) != 0) return abi::transaction_failed;
    while (!changes.await_closing(change, os::now() + 10ms)) {
      if (one.is_aborted || is_statement_killed(names_)) return abi::transaction_failed;
      if (!life_.load().goes_on()) return abi::connection_failed;
    }
  }
}

// The server runs a failed statement again at once, and only once. An abort looks like a KILL.
void sender::delay_retry(transaction& one, os::instant until) {
  const position_t change = changes.statement_in_way_of(one);
  if (change == 0 || has_table_locks(names_)) return;
  const bool is_woken_by_others = !one.is_aborted && names_.replication.is_whole;
  const std::uint64_t round = delay_round_;
  while (!changes.await_statement(change, os::now() + 10ms)) {
    const bool is_over = is_woken_by_others ? is_statement_killed(names_) : os::now() >= until;
    if (is_over || delay_round_ != round || !life_.load().goes_on()) return;
  }
}

// An echo waits for no applier: its client holds locks, and an abort of that client would not end the wait.
abi::status sender::send(const std::shared_ptr<transaction>& one) {
  counted_.blocked.add(blocked_);
  std::optional<os::instant> refused_since;
  for (const os::instant since = os::now();;) {
    if (const abi::status waited = await_open_tables(*one); waited != abi::ok) return waited;
    const std::shared_ptr<group> group = to();
    if (!group) return abi::connection_failed;
    if ((one->flags & abi::isolated) != 0 && !await_link(*group)) return abi::connection_failed;
    std::size_t size = note_bytes;
    if (one->is_aborted || one->is_echo() || admit_(since)) {
      const std::lock_guard in_order(sending_);
      // It would fail here alone.
      if ((one->flags & abi::isolated) != 0 && is_statement_killed(names_)) return abi::connection_failed;
      if (!takes_parts_ && is_part(one->flags)) return abi::connection_failed;
      const cookie_t number = ++numbers_;
      {
        const std::lock_guard hold(mutex_);
        waiting_[number] = {one, os::now()};
      }
      const auto ticket = broadcast(*group, one->content, number, one->is_echo() ? nullptr : one.get());
      if (ticket) return abi::ok;
      const std::lock_guard hold(mutex_);
      if (waiting_.erase(number) == 0) return abi::connection_failed;  // given up meanwhile
      if (ticket.error().code != errc::window_full && ticket.error().code != errc::not_primary)
        return status_of(ticket.error());
      size = one->content.size();
    }
    ++blocked_;
    const auto room = group->wait_writable(size, 10ms);  // an applier may abort it, and need its locks
    --blocked_;
    if (room || room.error().code == errc::timed_out) continue;
    if (room.error().code != errc::not_primary) return status_of(room.error());
    if (!refused_since) refused_since = os::now();
    if (!wait_out_hiccup(*group, *refused_since)) return abi::connection_failed;
  }
}

abi::status sender::send_note(wire::Message said, cookie_t cookie) {
  write_set content;
  content.seal(said);
  const std::shared_ptr<group> group = to();
  if (!group) return abi::connection_failed;
  const std::lock_guard in_order(sending_);
  const auto ticket = broadcast(*group, content, cookie, nullptr);
  return ticket ? abi::ok : status_of(ticket.error());
}

std::shared_ptr<transaction> sender::take(cookie_t number) {
  const std::lock_guard hold(mutex_);
  auto found = waiting_.extract(number);
  if (found.empty()) return nullptr;
  const auto now = os::now();
  counted_.round_trip.at(now).add(
      static_cast<std::uint64_t>((now - found.mapped().since) / std::chrono::microseconds(1)));
  return std::move(found.mapped().one);
}

void sender::note_passed(const wire::Message& said, position_t at) {
  const bool is_rollback = (said.flags() & abi::rolls_back) != 0;
  if (!is_rollback && !is_part(said.flags())) return;
  if (is_rollback || (said.flags() & abi::ends) != 0)
    std::erase_if(streams_, [&](const auto& one) { return one.second == said.transaction(); });
  else if ((said.flags() & abi::begins) != 0)
    streams_.emplace(at, said.transaction());
  open_since_ = streams_.empty() ? 0 : streams_.begin()->first;
}

void sender::forget_streams() {
  streams_.clear();
  open_since_ = 0;
}

void sender::lose(cookie_t number, outcome_kind how) {
  std::unique_lock hold(mutex_);
  const auto found = waiting_.extract(number);
  hold.unlock();
  if (!found.empty()) found.mapped().one->settle(how == outcome_kind::never ? fate::never : fate::lost, 0, 0);
}

template <typename Settle>
void sender::settle_waiting(Settle has_settled) {
  const std::lock_guard hold(mutex_);
  std::erase_if(waiting_, [&](const auto& each) { return has_settled(*each.second.one); });
}

void sender::lose_all() {
  settle_waiting([](transaction& one) {
    one.settle(fate::lost, 0, 0);
    return true;
  });
}

void sender::refuse_parts() {
  const std::lock_guard in_order(sending_);  // who is sending one is known as waiting by now
  takes_parts_ = false;
  ++part_refusals_;
}

void sender::take_parts(std::uint64_t refusals_seen) {
  const std::lock_guard in_order(sending_);
  if (refusals_seen == part_refusals_) takes_parts_ = true;
}

void sender::lose_quorum() {
  refuse_parts();
  settle_waiting([](transaction& one) {
    if ((one.flags & abi::isolated) != 0) return false;
    if ((one.flags & abi::ends) != 0) return !is_part(one.flags) && one.lose_unless_aborted();
    one.settle(fate::lost, 0, 0);
    return true;
  });
}

void sender::end_parts() {
  refuse_parts();
  settle_waiting([](transaction& one) {
    if (!is_part(one.flags)) return false;
    one.settle(fate::never, 0, 0);
    return true;
  });
}

}  // namespace hauberk::wsrep
