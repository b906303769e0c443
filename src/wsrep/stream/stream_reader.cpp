#include "wsrep/stream/stream_reader.hpp"

#include <algorithm>
#include <chrono>
#include <thread>
#include <utility>

#include "wsrep/server/view_image.hpp"
#include "wsrep/stream/applying.hpp"

namespace hauberk::wsrep {
namespace {

/// A smaller payload is copied: held, it would keep many times its size in memory.
constexpr std::size_t held_bytes_min = 64U << 10U;
/// Of what is held back from a server that has not opened its tables.
constexpr std::size_t held_back_max = 16'384, held_back_bytes_max = 16U << 20U;

}  // namespace

void stream_reader::start(const std::optional<recovered_position>& here, bool is_copy,
                          std::optional<rebuilt_index> index) {
  const recovered_position at = here.value_or(recovered_position());
  founds_ = !here;
  of_.last = at.position;
  order_.start(at.position, of_.folder.with(&folder_state::is_apart));
  is_copy ? of_.out.refusals.forget(at) : of_.out.refusals.start(at);
  if (index) order_.resume(std::move(*index));
  if (const auto cause = of_.folder.with(&folder_state::cut_in)) order_.resume(*cause, is_chosen_);
  members_ = of_.folder.with(&folder_state::members);
  of_.errors.start(at.position);
  of_.committed.start(at.position);
  of_.applied.start(at.position);
  of_.set_history(at.history);
  fragments_.start(is_copy || !of_.folder.with(&folder_state::servers_with_parts).empty());
  if (!here || is_copy) return;
  task one;
  one.is_alone = true;
  one.run = [&of = of_, at](void* applier, bool&) { introduce(of, applier, at); };
  held_.emplace(held_back()).tasks.push_back(std::move(one));
}

bool stream_reader::may_skip() const { return is_chosen_ || !is_durable(*from_); }

bool stream_reader::run(group& from) {
  from_ = &from;
  static_cast<void>(from.saved(of_.folder.replays_after()));
  reading_duty& duty = of_.duty;
  duty.begin([&] { return read_next(from); }, [&] { from.call_when_receivable([&duty] { duty.call(); }); });
  for (;;) {
    while (auto one = from.receive(std::chrono::milliseconds(0))) handle(*one);
    if (from.closed()) break;
    if (!is_owing()) {
      duty.give_away();
      continue;
    }
    // There was no room for it, or no quorum, and perhaps no event comes that would try it again.
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
    of_.turn.acquire();
    if (life().awaits_quorum() && !life().is_leaving()) {
      if (hiccup_.has_lasted(from) && life().is(quorum::hiccup)) lose_quorum();
      if (reach_.is_due()) show_reach();
    }
    if (hiccup_.is_forcing()) half_.note_force();
    pay();
    of_.turn.release();
  }
  if (!is_over_) end({make_error_code(errc::closed), "the group was closed"});
  return takes_copy_;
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

bool stream_reader::is_owing() const {
  return order_.note() != nullptr || life().awaits_quorum() ||
         ((owes_returned_ || of_.voided.are_owed()) && life().counts_on_quorum());
}

// What this server has to tell the others. A view that has come back needs a position to be shown at.
void stream_reader::pay() {
  if (const wire::Message* note = order_.note();
      note != nullptr || (owes_returned_ && life().counts_on_quorum())) {
    write_set nothing;
    wire::Message rest = note != nullptr ? *note : wire::Message();
    if (returned_) rest.set_returned(returned_->number);
    if (!std::ranges::count(of_.folder.with(&folder_state::part_senders), of_.host.card.server))
      rest.set_no_parts_before(view_number_);
    nothing.seal(rest);
    if (of_.out.send(nothing) != abi::connection_failed) {
      order_.note_sent();
      owes_returned_ = false;
    }
  }
  if (life().counts_on_quorum()) of_.voided.pay();
  of_.errors.pay(of_.applied.passed());
  of_.note_read(order_.is_sound());
}

void stream_reader::take(event& one) {
  if (life().is(quorum::hiccup) && std::holds_alternative<message>(one)) {
    of_.life.change(&server_life::fall_behind);
    if (!hiccup_.note_progress(*from_)) lose_quorum();
  }
  if (const auto* got = std::get_if<message>(&one)) return take(*got);
  if (const auto* now = std::get_if<view>(&one)) return order_.take(*now);
  if (const auto* step = std::get_if<policy>(&one)) return order_.take(filler{step->position});
  if (const auto* none = std::get_if<filler>(&one)) return order_.take(*none);
  if (const auto* mine = std::get_if<outcome>(&one)) return of_.out.lose(mine->cookie, mine->result);
  if (auto* asked = std::get_if<state_request>(&one)) {
    if (order_.take_request(asked->to.peer(), asked->has, says_given_up(asked->to.purpose())))
      copies_.give(std::move(*asked));
    return;
  }
  if (const auto* last = std::get_if<farewell>(&one)) return end(*last);
}

void stream_reader::take(const message& one) {
  of_.last_message = one.position;
  if (!read(one.payload, got_)) {
    of_.host.log(log_level::warning, "a message of " + std::string(one.sender) + " at position " +
                                         std::to_string(one.position) +
                                         " is not from a provider: it is ignored");
    return order_.take(filler{one.position});
  }
  got_.number = one.cookie;
  if (one.payload.size() >= held_bytes_min) got_.owner = from_->hold();
  order_.index().set_optimistic(of_.is_optimistic);
  order_.take({one.position, one.sender, one.mine()}, got_, one.payload);
  got_.owner.reset();
}

void stream_reader::end(const farewell& last) {
  is_over_ = true;
  hiccup_.end();
  of_.life.change(&server_life::end_stay);
  of_.out.use(nullptr);
  of_.out.lose_all();
  of_.errors.stop();
  const bool has_failed = last.reason && !life().is_leaving();
  const bool needs_copy = has_failed && last.reason == errc::state_transfer_needed;
  // A service manager would start it at once, and no person would have decided about its data.
  const bool keeps_data =
      needs_copy && (last.is_overruled || of_.folder.with(&folder_state::has_lone_commits));
  const bool can_take = held_ || (copies_.can_refill() && !keeps_data);
  takes_copy_ = (takes_copy_ || (needs_copy && can_take)) && !life().is_leaving();
  if (takes_copy_ && !held_) copies_.prepare_refill();
  if (takes_copy_) return;
  release();
  if (needs_copy && !keeps_data) of_.life.change(&server_life::need_restart);
  if (has_failed && !of_.has_failed())
    of_.host.log(
        log_level::error,
        "this server is out of the group: " + last.text +
            (keeps_data   ? ". The others were forced to go on without it, and may lack transactions that "
                            "it has. It keeps its data: save what is needed, then start it again"
             : needs_copy ? ". It ends, and takes a copy of the state at its next start"
                          : ""));
  of_.queue.push(of_.farewell_task(has_failed), may_wait_);
  of_.queue.close();
}

// ---- the sequence ----

void stream_reader::take_nothing(position_t at) {
  of_.last = at;
  of_.pass(at);
}

void stream_reader::take_note(const ordered& one, const received_set& got) {
  const wire::Message& said = got.said;
  if (fragments_.take_denial(one.sender, said.no_parts_before()))
    queue_change(&folder_state::forget_earlier_parts);
  if (said.answers() != 0) of_.errors.hear_answer(one.sender, said.seen());
  if (one.is_mine && returned_ && said.returned() == returned_->number) return show_returned(one.at);
  if (said.has_ballot()) {
    const wire::Ballot& cast = said.ballot();
    if (one.is_mine) of_.errors.note_counted(cast.position());
    const auto others = cast.others().begin();
    const int count = std::min(cast.others_size(), static_cast<int>(ballot::others_max));
    of_.errors.count(one.sender, cast.position(), {cast.code(), {others, others + count}},
                     of_.applied.passed(), cast.by_code());
  }
  auto checkpoint = order_.take_checkpoint();
  static_cast<void>(from_->saved(of_.folder.replays_after()));
  if (!checkpoint) return take_nothing(one.at);
  of_.last = one.at;
  push(checkpoint_task(of_, std::move(*checkpoint), {of_.history(), one.at}));
}

void stream_reader::take_set(const ordered& one, const received_set& got, const judgement& judged) {
  const wire::Message& said = got.said;
  const position_t at = one.at;
  if (is_part(said.flags()))
    of_.keep([&](folder_state& data) { return data.add_part_sender(from_abi(server_of(one, said))); });
  if (one.is_mine && (said.flags() & abi::rolls_back) != 0 && !of_.voided.end(said.transaction()))
    return take_nothing(at);
  of_.last = at;
  of_.index_size = order_.index().size();
  const bool has_passed = judged.what == verdict::passed;
  if (has_passed) {
    if (!half_.note_commit()) return of_.lose(at);
    of_.counted.distance.add(at - judged.after);
    of_.counted.interval.add(at - 1 - std::min(at - 1, said.seen()));
  }

  // A part that nobody waits for any more: the server takes back what it has of that transaction, or all have
  // ended it. It does not know of a first one.
  const bool is_void = one.is_mine && is_part(said.flags());
  if (const auto mine = one.is_mine ? of_.out.take(got.number) : nullptr) {
    const fate end = has_passed                        ? fate::passed
                     : judged.what == verdict::too_old ? fate::too_old
                                                       : fate::refused;
    const bool is_awaited = mine->settle(end, at, has_passed ? judged.after : order_.index().known_after());
    if (end == fate::refused) ++of_.counted.refused;
    if (has_passed && is_awaited && said.creates_table()) push(creation_task(of_, mine, {of_.history(), at}));
    if (has_passed && is_awaited) return;  // who waits for it passes its position
  }
  if (has_passed && is_void && (said.flags() & abi::begins) != 0) of_.voided.add(said.transaction(), false);
  if (!has_passed || is_void) return of_.pass(at);
  queue_set(one, got, judged.after);
}

void stream_reader::queue_set(const ordered& one, const received_set& got, position_t after) {
  if (!std::exchange(has_applied_, true)) queue_change(&folder_state::run);
  const wire::Message& said = got.said;
  ++of_.counted.received;
  of_.counted.received_bytes += got.data.size();
  remote_set set;
  set.at = one.at;
  set.flags = said.flags();
  set.creates_table = said.creates_table();
  set.about = {{to_abi(of_.history()), static_cast<abi::seqno>(one.at)},
               {server_of(one, said), said.transaction(), said.client()},
               static_cast<abi::seqno>(after)};
  set.data = lasting_bytes::of(got, got.data);
  task next;
  next.at = one.at;
  next.after = after;
  next.bytes = got.data.size();
  next.run = [&at = of_, set = std::move(set)](void* applier, bool& is_last) {
    apply(at, applier, set, is_last);
  };
  of_.counted.queued.add(of_.queue.size());
  push(std::move(next));
}

abi::id stream_reader::server_of(const ordered& one, const wire::Message& said) const {
  const auto from = servers_.find(one.sender);
  abi::id server = from == servers_.end() ? abi::id{} : from->second;
  if (said.server().size() == server.bytes.size()) std::ranges::copy(said.server(), server.bytes.begin());
  return server;
}

bool stream_reader::may_have_parts() const {
  return fragments_.may_have_earlier() || !of_.folder.with(&folder_state::part_senders).empty();
}

void stream_reader::set_apart(bool is_so) {
  const auto change = [is_so](folder_state& data) { return data.set_apart(is_so); };
  if (is_so)
    of_.keep(change);
  else
    queue_change(change);
}

void stream_reader::need_copy(const std::string& why) {
  takes_copy_ =
      held_ || (copies_.can_refill() && of_.keep([](folder_state& data) { return data.set_apart(true); }));
  if (takes_copy_) {
    of_.host.log(log_level::info, why + ": this server takes a copy of the state");
  } else if (of_.keep([](folder_state& data) { return data.set_apart(true); })) {
    of_.host.log(log_level::error,
                 why + ". This server ends, and takes a copy of the state at its next start");
    of_.life.change(&server_life::need_restart);
  }
  of_.out.leave();
}

// ---- views ----

void stream_reader::lose_quorum(bool is_awaited) {
  hiccup_.end();
  of_.life.change(&server_life::lose_quorum, is_awaited);
  returned_.reset();
  of_.out.lose_quorum();
  of_.tell_holders();
  of_.weight = 0;
  reach_.begin();
  show_reach();
}

void stream_reader::show_reach() {
  auto image = reach_.look(*from_, of_.host.card);
  if (!image) return;
  of_.set_in_reach(image->members);
  queue(std::move(*image), 0, false);
}

void stream_reader::take_view(const view& now) {
  if (!now.primary) {
    if (now.members.empty()) return lose_quorum(false);  // the sequencer says that it cannot go on
    if (life().is(quorum::held) && hiccup_.begin(*from_)) of_.life.change(&server_life::begin_hiccup);
    if (!life().is(quorum::hiccup)) lose_quorum();
    return;
  }
  release();
  const bool is_known = now.start <= of_.last;
  if (life().is(quorum::hiccup) && !is_known && !hiccup_.is_forcing() && !is_seamless(now)) lose_quorum();
  const bool was_hiccup = life().is(quorum::hiccup);
  hiccup_.end();
  reach_.end();
  of_.set_in_reach({});
  of_.weight = weight_of(now);
  const bool is_back = of_.life.change(&server_life::gain_quorum);
  if (is_back || is_known || was_hiccup) lose_notes();
  if (was_hiccup && life().state() == local_state::joined) of_.queue_synced();
  if (is_known && was_hiccup) return;
  if (!is_known) view_number_ = now.number;
  if (!is_known) half_.take(now, ignores_split_brain(*from_));
  if (is_known) {  // the one that it had before, and which has no position to be shown at
    returned_ = {now.number, of_.members()};
    owes_returned_ = true;
    return;
  }
  const bool is_owed = is_back || std::exchange(returned_, std::nullopt);
  const bool is_shown = is_owed || is_told(now);
  if (founds_) {
    of_.committed.start(now.start - 1);
    of_.applied.start(of_.last = now.start - 1);
    if (of_.last_message == 0) of_.last_message = now.start;
  }
  begin_view(now, true);
  of_.set_members(sorted_cards(now));
  if (is_shown) {
    show(now, true);
  } else {
    of_.pass(now.start);
  }
  if (fragments_.take_view(now, of_.host.card.text())) queue_change(&folder_state::forget_earlier_parts);
  if (is_owed) of_.queue_synced();
}

// Whether the server can go on behind this view as if it had never been away. If the others have removed it
// meanwhile, they have ended what it had sent in parts.
bool stream_reader::is_seamless(const view& now) const {
  if (now.history != of_.history()) return false;
  const member* const own = find_own(now, of_.host.card);
  const bool has_kept_seat = own != nullptr && std::ranges::find(now.joined, own->name) == now.joined.end();
  return has_kept_seat || (!may_have_parts() && now.joined.size() != now.members.size());
}

// What nobody waits for may have gone with the quorum.
void stream_reader::lose_notes() {
  of_.voided.lose_sent();
  of_.errors.lose_sent();
  owes_returned_ = returned_.has_value();
}

// From before this server came back. It ends what was sent in parts by those who left, itself among them.
void stream_reader::take_past_view(const view& then) {
  if (life().is(quorum::hiccup) && (returned_ || may_have_parts() || !is_seamless(then))) lose_quorum();
  if (life().is(quorum::held)) return take_nothing(of_.parted_at = then.start);
  reach_.end();
  of_.life.change(&server_life::catch_up);
  const bool is_beginning = then.history != of_.history() || then.joined.size() == then.members.size();
  const bool is_shown = is_told(then) && (is_beginning || may_have_parts());
  begin_view(then, false);
  // What was sent before it was removed is here by now, or was never ordered.
  if (find_own(then, of_.host.card) == nullptr) of_.out.end_parts();
  is_shown ? show(then, false) : of_.pass(then.start);
}

void stream_reader::begin_view(const view& now, bool is_own) {
  // What was skipped, and the views that a founder left with.
  before_view_ = of_.last;
  for (position_t at = of_.last + 1; at < now.start; ++at) of_.pass(at);
  of_.last = now.start;
  of_.index_size = order_.index().size();
  of_.set_history(now.history);
  of_.errors.begin(now, is_own);
  if (auto names = is_durable(*from_) ? servers_of(now) : std::vector<std::string>(); names != members_) {
    members_ = std::move(names);
    queue_change([names = members_](folder_state& data) { return data.set_members(names); });
  }
  servers_.clear();
  for (const member& one : now.members) servers_[one.name] = to_abi(server_card::of(one).server);
}

void stream_reader::show_returned(position_t at) {
  of_.last = at;
  const auto [number, members] = *std::exchange(returned_, std::nullopt);
  show({{of_.history(), at}, number, abi::primary, members}, true);
  of_.queue_synced();
}

// A view in which only weights are others is none for servers.
bool stream_reader::is_told(const view& now) const {
  return !now.joined.empty() || !now.left.empty() || !now.lost.empty() || !now.evicted.empty() ||
         now.history != of_.history();
}

void stream_reader::show(const view& now, bool has_quorum) {
  show({{now.history, now.start}, now.number, abi::primary, sorted_cards(now)}, has_quorum);
}

// A server takes a primary view with the same members as the one before for a group that had died, and ends
// all transactions that are sent in parts. So it is shown another one in between.
void stream_reader::show(view_image image, bool has_quorum) {
  const std::set<uuid> servers = servers_in(image.members);
  if (std::exchange(shown_, servers) == servers && (life().is_primary() || may_have_parts())) {
    view_image between = image;
    between.members.push_back(server_card::unknown());
    queue(std::move(between), 0, std::nullopt);
  }
  const position_t at = image.at.position;
  queue(std::move(image), at, has_quorum ? std::optional(true) : std::nullopt);
}

/// `passes`: it is applied with that position; 0: it has none of its own, or another one follows there.
void stream_reader::queue(view_image image, position_t passes, std::optional<bool> has_quorum) {
  const bool is_first = has_quorum == true && std::exchange(founds_, false);
  task one;
  one.is_alone = true;
  one.at = passes;
  one.after = image.at.position - std::min<position_t>(image.at.position, 1);
  one.run = [&at = of_, is_first, passes, has_quorum, behind = before_view_,
             refusals = of_.out.part_refusals(), image = std::move(image)](void* applier, bool& is_last) {
    if (!at.has_failed() && is_first && !at.host.connected(image))
      at.fail("the server did not accept the group's first view");
    if (at.has_failed() || !show_view(at, image, behind, applier, is_last))
      return passes != 0 ? at.lose(passes) : void();
    if (has_quorum) at.life.change(&server_life::show_view, *has_quorum);
    if (has_quorum == true) at.out.take_parts(refusals);
    if (passes != 0) at.pass(passes);
  };
  push(std::move(one));
}

// ---- to the appliers ----

/// Of what grastate.dat says, between two tasks.
template <typename Change>
void stream_reader::queue_change(Change change) {
  task one;
  one.is_alone = true;
  one.run = [&at = of_, change](void*, bool&) {
    if (!at.has_failed()) at.keep(change);
  };
  push(std::move(one));
}

void stream_reader::push(task one) {
  if (held_) {
    held_->bytes += one.bytes;
    held_->tasks.push_back(std::move(one));
    if (held_->tasks.size() >= held_back_max || held_->bytes >= held_back_bytes_max) release();
    return;
  }
  const position_t at = one.at;
  if (!of_.queue.push(std::move(one), may_wait_) && at != 0) of_.lose(at);
}

void stream_reader::release() {
  if (!held_) return;
  std::vector<task> tasks = std::move(held_->tasks);
  held_.reset();
  const bool may_wait = std::exchange(may_wait_, false);
  for (task& one : tasks) push(std::move(one));
  may_wait_ = may_wait;
}

}  // namespace hauberk::wsrep
