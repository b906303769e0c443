#include "wsrep/stream_reader.hpp"

#include <algorithm>
#include <chrono>
#include <numeric>
#include <thread>
#include <utility>

namespace hauberk::wsrep {
namespace {

/// A smaller payload is copied: held, it would keep many times its size in memory.
constexpr std::size_t held_bytes_min = 64U << 10U;

std::vector<server_card> sorted_cards(const view& from) {
  std::vector<server_card> made;
  for (const member& one : from.members) made.push_back(server_card::of(one));
  std::ranges::sort(made, [](const server_card& a, const server_card& b) { return a.is_before(b); });
  return made;
}

std::set<uuid> servers_in(const std::vector<server_card>& cards) {
  std::set<uuid> made;
  for (const server_card& one : cards) made.insert(one.server);
  return made;
}

/// A transaction of another server, applied here.
struct remote_set {
  position_t at = 0;
  std::uint32_t flags = 0;
  abi::meta about{};
  lasting_bytes data;
};

void apply(node& at, void* applier, const remote_set& set, bool& is_last) {
  if (at.has_failed) return at.lose(set.at);
  const position_t ahead = set.at - std::min(set.at, at.applied.passed());
  at.counted.apply_window.add(ahead);
  if (ahead > 1) ++at.counted.began_early;
  const abi::handle handle{set.about.from.transaction, nullptr};
  const abi::buffer data{set.data.bytes.data(), set.data.bytes.size()};
  if (at.host.apply(applier, handle, set.flags, data, set.about, is_last) == 0) {
    at.pass(set.at);
    if (at.applied.passed() < set.at) ++at.counted.ended_early;
    return at.errors.pay(at.applied.passed());
  }
  at.lose(set.at);
  at.fail_for_good(
      "the transaction at position " + std::to_string(set.at) +
      " could not be applied here, though other servers did so: the data here differ. The error is above");
}

}  // namespace

void stream_reader::start(const std::optional<recovered_position>& here) {
  founds_ = !here;
  of_.last = last_ = here ? here->position : 0;
  certifier_.start(last_);
  heard_.start();
  of_.out.refusals.start(here.value_or(recovered_position()));
  of_.committed.start(last_);
  of_.applied.start(last_);
  of_.set_history(here ? here->history : uuid{});
}

void stream_reader::run(group& from) {
  from_ = &from;
  reading_duty& duty = of_.duty;
  duty.begin([&] { return read_next(from); }, [&] { from.call_when_receivable([&duty] { duty.call(); }); });
  for (;;) {
    while (auto one = from.receive(std::chrono::milliseconds(0))) handle(*one);
    if (from.closed()) break;
    if (!is_owing()) {
      duty.give_away();
      continue;
    }
    // There was no room for it, and perhaps no event comes that would try it again.
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
    of_.turn.acquire();
    pay();
    of_.turn.release();
  }
  if (!is_over_) end({make_error_code(errc::closed), "the group was closed"});
}

void stream_reader::handle(event& one) {
  of_.turn.acquire();
  take(one);
  pay();
  of_.turn.release();
}

// For who must not wait for others: an applier may need its locks.
reading_duty::found stream_reader::read_next(group& from) noexcept {
  using found = reading_duty::found;
  if (of_.queue.is_full() || !of_.turn.try_acquire()) return found::obstacle;
  auto one = from.receive(std::chrono::milliseconds(0));
  if (one) {
    may_wait_ = false;
    take(*one);
    pay();
    may_wait_ = true;
  }
  of_.turn.release();
  if (from.closed() || is_owing()) return found::obstacle;
  return one ? found::event : found::nothing;
}

// What this server has to tell the others.
void stream_reader::pay() {
  if (owes_note_) pay_note();
  if (of_.owes_rollbacks && is_primary_) of_.pay_rollbacks();
  of_.errors.pay(of_.applied.passed());
}

void stream_reader::take(event& one) {
  if (const auto* got = std::get_if<message>(&one)) return take(*got);
  if (auto* now = std::get_if<view>(&one)) {
    foresee(*now);
    return keep(std::move(*now));
  }
  if (const auto* step = std::get_if<policy>(&one)) return keep(passed_position{step->position});
  if (const auto* none = std::get_if<filler>(&one)) {
    if (none->past) of_.out.refusals.follow(none->past->history, none->position);
    const bool catches_up = none->past && !is_primary_;  // else it is the one that lets this server go
    if (catches_up) return keep(past_view{*none->past});
    return keep(passed_position{none->position});
  }
  if (const auto* mine = std::get_if<outcome>(&one)) return of_.out.lose(mine->cookie);
  if (auto* asked = std::get_if<state_request>(&one)) return give_(std::move(*asked));
  if (const auto* last = std::get_if<farewell>(&one)) return end(*last);
}

void stream_reader::take(const message& one) {
  of_.last_message = one.position;
  if (!read(one.payload, got_)) {
    of_.host.log(log_level::warning, "a message of " + std::string(one.sender) + " at position " +
                                         std::to_string(one.position) +
                                         " is not from a provider: it is ignored");
    return keep(passed_position{one.position});
  }
  catch_up();
  if (!certifier_.is_whole()) heard_.hear(one.sender, got_.said);
  got_.number = one.cookie;
  if (one.payload.size() >= held_bytes_min) got_.owner = from_->hold();
  if (!kept_.empty() || !handle(one.position, one.sender, one.mine(), got_))
    keep(kept_message{one.position, std::string(one.sender), one.mine(), one.cookie,
                      lasting_bytes::of(got_, one.payload)});
  got_.owner.reset();
}

// The group went on without this server: views that it does not get may have made the others forget.
void stream_reader::catch_up() {
  if (is_primary_ || !certifier_.is_whole()) return;
  certifier_.start(last_);
  heard_.start();
}

void stream_reader::keep(kept one) {
  kept_.push_back(std::move(one));
  const auto handle_one = [this](const auto& what) { return handle(what); };
  while (!kept_.empty() && std::visit(handle_one, kept_.front())) kept_.pop_front();
}

bool stream_reader::handle(const kept_message& one) {
  received_set again;
  again.number = one.number;
  again.owner = one.payload.owner;
  return read(one.payload.bytes, again) && handle(one.at, one.sender, one.is_mine, again);
}

void stream_reader::note(position_t at, bool is_refused) {
  of_.last = last_ = at;
  of_.index_size = certifier_.size();
  of_.out.refusals.note(at, is_refused);
}

bool stream_reader::handle(passed_position one) {
  catch_up();
  note(one.at, false);
  of_.pass(one.at);
  return true;
}

bool stream_reader::handle(position_t at, std::string_view sender, bool is_mine, const received_set& got) {
  const wire::Message& said = got.said;
  const bool rolls_back = (said.flags() & abi::rolls_back) != 0;
  if (is_mine && rolls_back && !of_.end_rollback(said.transaction())) return handle(passed_position{at});
  if (is_mine && returned_ && said.returned() == returned_->number) return show_returned(at);
  if (said.has_ballot())
    of_.errors.count(sender, said.ballot().position(), said.ballot().code(), of_.applied.passed());
  if (said.flags() == 0 && got.data.empty()) return handle(passed_position{at});  // nothing to apply
  const auto found = judge(at, sender, said);
  if (!found) return false;
  const judgement& judged = *found;
  const bool has_passed = judged.what == verdict::passed;
  note(at, !has_passed);
  if (has_passed) {
    of_.counted.distance.add(at - judged.after);
    of_.counted.interval.add(at - 1 - std::min(at - 1, said.seen()));
  }

  // A part that nobody waits for any more: the server takes back what it has of that transaction, or all have
  // ended it. It does not know of a first one.
  const bool is_void = is_mine && is_part(said.flags());
  if (const auto mine = is_mine ? of_.out.take(got.number) : nullptr) {
    const fate end = has_passed                        ? fate::passed
                     : judged.what == verdict::too_old ? fate::too_old
                                                       : fate::refused;
    const bool is_awaited = mine->settle(end, at, has_passed ? judged.after : certifier_.known_after());
    if (end == fate::refused) ++of_.counted.refused;
    if (has_passed && is_awaited) return true;  // who waits for it passes its position
  }
  if (has_passed && is_void && (said.flags() & abi::begins) != 0) of_.roll_back(said.transaction(), false);
  if (!has_passed || is_void) {
    of_.pass(at);
    return true;
  }
  ++of_.counted.received;
  of_.counted.received_bytes += got.data.size();
  remote_set set;
  set.at = at;
  set.flags = said.flags();
  const auto from = servers_.find(sender);
  abi::id server = from == servers_.end() ? abi::id{} : from->second;
  if (said.server().size() == server.bytes.size()) std::ranges::copy(said.server(), server.bytes.begin());
  set.about = {{to_abi(of_.history()), static_cast<abi::seqno>(at)},
               {server, said.transaction(), said.client()},
               static_cast<abi::seqno>(judged.after)};
  set.data = lasting_bytes::of(got, got.data);
  task one;
  one.at = at;
  one.after = judged.after;
  one.bytes = got.data.size();
  one.run = [&at = of_, set = std::move(set)](void* applier, bool& is_last) {
    apply(at, applier, set, is_last);
  };
  of_.counted.queued.add(of_.queue.size());
  if (!of_.queue.push(std::move(one), may_wait_)) of_.lose(at);
  return true;
}

std::optional<judgement> stream_reader::judge(position_t at, std::string_view sender,
                                              const wire::Message& said) {
  const std::uint32_t from = number_of(sender, said.lapses());
  if (certifier_.is_whole()) return certifier_.judge(at, from, said);
  auto is_refused = heard_.is_refused(at);
  if (!is_refused) is_refused = of_.out.refusals.is_refused(at);
  const judgement made = certifier_.judge(at, from, said, is_refused);
  if (made.what != verdict::unknown) return made;
  if (heard_.has_heard_all())
    of_.fail_for_good("nobody remembers any more whether the transaction at position " + std::to_string(at) +
                      " was refused, and this server's data lack it");
  return std::nullopt;
}

// ---- views ----

void stream_reader::foresee(const view& now) {
  const bool is_back = !std::exchange(may_tell_, now.primary);  // what it said last may be lost
  if (!now.primary) return;
  of_.out.refusals.follow(now.history, now.start);
  heard_.begin(now);
  if (is_back || !now.joined.empty()) of_.out.refusals.answer(now.number);
  if ((is_back || !now.joined.empty()) && (now.members.size() > 1 || !kept_.empty())) owes_note_ = true;
}

bool stream_reader::handle(const view& now) {
  if (!now.primary) {
    is_primary_ = false;
    returned_.reset();
    of_.out.lose_quorum();
    of_.state = local_state::undefined;
    of_.desyncs = 0;
    view_image alone;
    alone.status = abi::non_primary;
    alone.members = {of_.host.card};
    queue(std::move(alone), 0, false);
    return true;
  }
  const bool is_back = !std::exchange(is_primary_, true);
  const bool is_known = now.start <= last_;
  if (is_back || is_known) of_.lose_rollbacks();
  if (is_known) {  // the one that it had before, and which has no position to be shown at
    returned_ = {now.number, of_.members()};
    owes_note_ = true;
    return true;
  }
  const bool is_owed = is_back || std::exchange(returned_, std::nullopt);
  begin_view(now);
  if (is_owed || is_told(now)) {
    show(now, true);
  } else {
    of_.pass(now.start);
  }
  if (is_owed) of_.queue_synced();
  return true;
}

// From before this server came back. It ends what was sent in parts by those who left, itself among them.
bool stream_reader::handle(const past_view& one) {
  if (!is_told(one.what)) return handle(passed_position{one.what.start});
  catch_up();
  // What was sent before it was removed is here by now, or was never ordered.
  const auto is_own = [&](const member& each) {
    return server_card::of(each).server == of_.host.card.server;
  };
  if (std::ranges::none_of(one.what.members, is_own)) of_.out.end_parts();
  note(one.what.start, false);
  learn_servers(one.what);
  show(one.what, false);
  return true;
}

bool stream_reader::show_returned(position_t at) {
  note(at, false);
  const auto [number, members] = *std::exchange(returned_, std::nullopt);
  show({{of_.history(), at}, number, abi::primary, members}, true);
  of_.queue_synced();
  return true;
}

// A view in which only weights are others is none for servers.
bool stream_reader::is_told(const view& now) {
  return !now.joined.empty() || !now.left.empty() || !now.lost.empty() || !now.evicted.empty();
}

void stream_reader::show(const view& now, bool has_quorum) {
  show({{now.history, now.start}, now.number, abi::primary, sorted_cards(now)}, has_quorum);
}

// A server takes a primary view with the same members as the one before for a group that had died, and ends
// all transactions that are sent in parts. So it is shown another one in between.
void stream_reader::show(view_image image, bool has_quorum) {
  const std::set<uuid> servers = servers_in(image.members);
  if (std::exchange(shown_, servers) == servers) {
    view_image between = image;
    between.members.emplace_back();
    queue(std::move(between), 0, std::nullopt);
  }
  const position_t at = image.at.position;
  queue(std::move(image), at, has_quorum ? std::optional(true) : std::nullopt);
}

// Who joins does not know what was before: from here on nobody may judge by it.
void stream_reader::begin_view(const view& now) {
  if (founds_) {
    of_.committed.start(now.start - 1);
    of_.applied.start(now.start - 1);
    if (of_.last_message == 0) of_.last_message = now.start;
  }
  // A founder goes on behind the views that it left with, and gets none of them again.
  for (position_t at = last_ + 1; !founds_ && at < now.start; ++at) of_.pass(at);
  const bool is_known = certifier_.is_whole();
  if (!is_known || !now.joined.empty()) {
    certifier_.forget(now.start);
    senders_.clear();
  }
  const bool is_new = now.history != of_.history();
  of_.set_history(now.history);
  if (is_new && of_.has_moved) of_.has_moved();
  of_.errors.begin(now);
  note(now.start, false);
  of_.weight = std::accumulate(now.members.begin(), now.members.end(), 0U,
                               [](unsigned sum, const member& one) { return sum + one.weight; });
  learn_servers(now);
  of_.set_members(sorted_cards(now));
}

void stream_reader::learn_servers(const view& from) {
  servers_.clear();
  for (const member& one : from.members) servers_[one.name] = to_abi(server_card::of(one).server);
}

/// `passes`: it is applied with that position; 0: it has none of its own, or another one follows there.
void stream_reader::queue(view_image image, position_t passes, std::optional<bool> has_quorum) {
  const bool is_first = has_quorum == true && std::exchange(founds_, false);
  task one;
  one.is_alone = true;
  one.at = passes;
  one.after = image.at.position - std::min<position_t>(image.at.position, 1);
  one.run = [&at = of_, is_first, passes, has_quorum, refusals = of_.out.part_refusals(),
             image = std::move(image)](void* applier, bool&) {
    if (at.has_failed) return;
    if (is_first && !at.host.connected(image))
      return at.fail("the server did not accept the group's first view");
    if (!at.host.show(image, applier)) return at.fail("the server did not accept a view");
    if (image.status == abi::primary) at.set_shown(image.members);
    if (has_quorum) at.has_quorum = *has_quorum;
    if (has_quorum == true) at.out.take_parts(refusals);
    if (passes != 0) at.pass(passes);
  };
  if (!of_.queue.push(std::move(one), may_wait_) && passes != 0) of_.lose(passes);
}

void stream_reader::end(const farewell& last) {
  is_over_ = true;
  of_.out.use(nullptr);
  of_.out.lose_all();
  of_.errors.stop();
  if (last.reason && !of_.is_leaving) return of_.fail("this server is out of the group: " + last.text);
  of_.queue.push(of_.farewell_task(), may_wait_);
  of_.queue.close();
}

// A server whose locks did not keep the order of its transactions is another one from then on.
std::uint32_t stream_reader::number_of(std::string_view sender, std::uint32_t lapses) {
  auto at = senders_.find(sender);
  if (at == senders_.end()) at = senders_.emplace(sender, sender_number{}).first;
  if (at->second.number == 0 || at->second.lapses != lapses) at->second = {lapses, ++numbers_};
  return at->second.number;
}

// What was refused before a view, for who joined with it: perhaps nobody has anything else to say. And a
// position to show a view at that has come back.
void stream_reader::pay_note() {
  write_set nothing;
  wire::Message rest;
  if (returned_) rest.set_returned(returned_->number);
  nothing.seal(rest);
  owes_note_ = of_.out.send(nothing) == abi::connection_failed && may_tell_;
}

}  // namespace hauberk::wsrep
