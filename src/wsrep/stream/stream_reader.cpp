#include "wsrep/stream/stream_reader.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

#include "wsrep/options/live_options.hpp"
#include "wsrep/stream/applying.hpp"

namespace hauberk::wsrep {
namespace {

using namespace std::chrono_literals;

/// A smaller payload is copied: held, it would keep many times its size in memory.
constexpr std::size_t held_bytes_min = 64U << 10U;
/// Those of transactions count up from 1.
constexpr cookie_t skip_cookie = ~cookie_t{0};

std::optional<binlog_gtid> source_of(const wire::Message& said) {
  if (!said.has_source()) return std::nullopt;
  return binlog_gtid{{said.source().domain(), said.source().server()}, said.source().number()};
}

}  // namespace

void stream_reader::tell_wait(const std::string& why) {
  if (!why.empty()) warn(why);
  problems_.set_wait(why);
}

void stream_reader::start(const std::optional<recovered_position>& here, std::optional<rebuilt_index> index,
                          bool takes_over) {
  of_.is_durable = keeps_history();
  const recovered_position at = here.value_or(recovered_position());
  const bool is_apart = of_.folder.with(&folder_state::is_apart);
  order_.start(at.position, is_apart);
  const bool has_unconfirmed_ddl = of_.folder.with([&](const folder_state& data) {
    return data.cut_table() && data.presumed() == table_effect::whole && !data.open_one();
  });
  of_.decide(&ddl_votes::start, at.position,
             is_apart              ? ddl_votes::data::apart
             : has_unconfirmed_ddl ? ddl_votes::data::unconfirmed
                                   : ddl_votes::data::sound);
  const bool is_copy =
      of_.decide(&stays::enter, here, !of_.folder.with(&folder_state::servers_with_parts).empty(),
                 of_.folder.with(&folder_state::members));
  awaits_take_over_ = takes_over && here && !is_copy;
  is_copy ? of_.out.refusals.forget(at) : of_.out.refusals.start(at);
  const bool may_go_on = is_chosen_ || !is_unverified();
  std::optional<cut_change> cause = may_go_on ? of_.folder.with(&folder_state::cut_in) : std::nullopt;
  if (index && !is_copy) {
    // Only the record says whether DDL has begun. Without it the first statement may have.
    if (is_apart && !cause) cause = cut_change{index->first_possible_change, {}};
    order_.resume(std::move(*index));
  }
  if (cause) order_.resume(*cause, is_chosen_);
  began_apart_ = is_apart;
  resume_open_change(at.position);
}

bool stream_reader::run() {
  static_cast<void>(from_.saved(of_.folder.replays_after()));
  reading_duty& duty = of_.duty;
  duty.begin([&] { return read_next(); }, [&] { from_.call_when_receivable([&duty] { duty.call(); }); });
  for (;;) {
    while (auto one = from_.receive(0ms)) {
      of_.turn.acquire();
      take(*one);
      of_.turn.release();
    }
    if (from_.closed()) break;
    if (!is_owing()) {
      duty.give_away();
      continue;
    }
    // There was no room for it, or no quorum, and perhaps no event comes that would try it again.
    os::sleep(10ms);
    of_.turn.acquire();
    if (of_.life().awaits_quorum()) of_.decide(&views::handle_time, look_around(from_));
    if (order_.awaits_joiners()) order_.go_on();
    pay();
    of_.turn.release();
  }
  if (!takes_copy_) end({make_error_code(errc::closed), "the group was closed"});
  return takes_copy_ == true;
}

// For who must not wait for others: an applier may need its locks.
reading_duty::found stream_reader::read_next() noexcept {
  using found = reading_duty::found;
  if (of_.queue.is_full() || !of_.turn.try_acquire()) return found::obstacle;
  auto one = from_.receive(0ms);
  if (one) {
    may_wait_ = false;
    take(*one);
    may_wait_ = true;
  }
  of_.turn.release();
  if (from_.closed() || is_owing()) return found::obstacle;
  return one ? found::event : found::nothing;
}

// A joiner may first look for its own group. And if it asks for the history file before that is ready, it
// asks again a second later.
bool stream_reader::expects_joiners() const {
  const auto suspect_timeout = duration_of(option_of(from_, "evs.suspect_timeout"));
  return suspect_timeout && os::now() < began_at_ + 2 * *suspect_timeout + 3s;
}

bool stream_reader::is_owing() const {
  const server_life life = of_.life();
  return owes_note_ || life.awaits_quorum() || (of_.voided.are_owed() && life.counts_on_quorum());
}

// A vote on DDL goes first: it explains the position that an answer tells.
void stream_reader::pay() {
  if (of_.has_ddl_votes()) of_.decide(&ddl_votes::forget, of_.applied.passed());
  const bool holds_vote = of_.has_ddl_votes() && of_.ask(&ddl_votes::awaits_joiners);
  if (holds_vote && !expects_joiners()) of_.decide(&ddl_votes::stop_expecting_joiners);
  const bool owes_vote = (!of_.tell_ddl_votes() || holds_vote) && of_.life().counts_on_quorum();
  const views::news news = of_.decide(&views::end_event, order_.is_sound(), of_.applied.passed());
  const wire::Message* const note = order_.note();
  bool owes = note != nullptr || news.is_owed;
  if (owes) {
    wire::Message rest = note != nullptr ? *note : wire::Message();
    rest.set_returned(news.returned);
    if (std::ranges::count(of_.folder.with(&folder_state::part_senders), of_.host.card.server) == 0)
      rest.set_no_parts_before(news.view);
    owes = of_.out.send_note(rest, rest.has_skip() ? skip_cookie : 0) == abi::connection_failed;
    if (!owes) {
      order_.note_sent();
      of_.decide(&views::note_sent);
    }
  }
  if (!of_.tell_progress() && of_.life().counts_on_quorum()) owes = true;
  owes = owes || owes_vote || order_.awaits_joiners();
  if (owes != owes_note_) owes_note_ = owes;
  if (of_.life().counts_on_quorum()) of_.voided.pay();
}

// The cluster keeps Galera's UUID, so a position behind the take-over has two meanings. Data from Galera are
// the cluster's only if its very first view follows them.
void stream_reader::check_take_over(const event& next) {
  const auto* const none = std::get_if<filler>(&next);
  const view* const first = none != nullptr ? none->past.get() : std::get_if<view>(&next);
  const bool has_content =
      first != nullptr || std::holds_alternative<message>(next) || std::holds_alternative<policy>(next);
  if (!has_content) return;
  awaits_take_over_ = false;
  const bool is_founder = none == nullptr && first != nullptr && first->members.size() == 1;
  if (is_founder || (first != nullptr && first->number == 1)) return;
  const std::string why =
      "this server has run with Galera beyond the position at which the cluster took over";
  of_.host.log(log_level::error,
               why + ". It gives up the transactions that only it has, which may have been acknowledged");
  order_.give_up(why);
}

void stream_reader::take(event& one) {
  if (awaits_take_over_) check_take_over(one);
  if (const auto* got = std::get_if<message>(&one)) take(*got);
  if (std::holds_alternative<view>(one) || std::holds_alternative<policy>(one))
    of_.is_durable = keeps_history();
  if (const auto* now = std::get_if<view>(&one)) {
    // The server may never be shown this view, as when an unknown option ends it while it opens its tables.
    if (servers_of(*now).size() > 1) of_.keep(&folder_state::meet_other_server);
    if (now->primary) count_ddl_votes(&ddl_votes::take_view, *now, true);
    order_.take(*now);
  }
  if (const auto* step = std::get_if<policy>(&one)) order_.take(filler{step->position});
  if (const auto* none = std::get_if<filler>(&one)) {
    if (none->past) count_ddl_votes(&ddl_votes::take_view, *none->past, false);
    order_.take(*none);
  }
  if (const auto* mine = std::get_if<outcome>(&one)) {
    if (mine->cookie == 0) of_.voided.lose_sent();  // it may have been a rollback, for which clients wait
    if (mine->cookie == skip_cookie && mine->result == outcome_kind::never) order_.lose_skip();
    of_.out.lose(mine->cookie, mine->result);
  }
  if (const auto* last = std::get_if<farewell>(&one)) end(*last);
  if (auto* tool = std::get_if<stream>(&one)) comparisons_.serve(std::move(*tool));
  if (auto* asked = std::get_if<state_request>(&one))
    if (order_.take_request(asked->to.peer(), asked->has, says_given_up(asked->to.purpose())))
      copies_.give(std::move(*asked));
  pay();
}

template <typename Input, typename... Arguments>
void stream_reader::count_ddl_votes(Input input, const Arguments&... arguments) {
  const bool had_open_ddl = of_.ask(&ddl_votes::has_open);
  of_.decide(input, arguments...);
  if (had_open_ddl && !of_.ask(&ddl_votes::has_open)) of_.turn.grant_claim();  // of a pause
  if (!of_.ask(&ddl_votes::is_refuted)) return;
  of_.keep(&folder_state::mark_in_doubt);
  order_.give_up(
      "DDL may have ended otherwise here than in the cluster, which a crash kept from this server");
}

void stream_reader::take(const message& one) {
  if (of_.life().is(quorum::hiccup) &&
      !of_.decide(&views::note_missed, from_.wait_primary(0ms).has_value(), os::now()))
    of_.decide(&views::lose_quorum, look_around(from_), true);
  last_message_ = one.position;
  if (!read(one.payload, got_)) {
    of_.host.log(log_level::warning, "a message of " + std::string(one.sender) + " at position " +
                                         std::to_string(one.position) +
                                         " is not from a provider: it is ignored");
    return order_.take(filler{one.position});
  }
  got_.number = one.cookie;
  if (one.payload.size() >= held_bytes_min) got_.owner = from_.hold();
  order_.index().set_optimistic(options_.is_optimistic());
  const ordered next{one.position, one.sender, one.mine()};
  if (const position_t since = got_.said.open_since(); since != 0 && !next.is_mine)
    check_open_stream(server_of(next, got_.said), since);
  if (of_.has_ddl_votes() || got_.said.has_ddl() || got_.said.has_vote())
    count_ddl_votes(&ddl_votes::take_message, one.position, one.sender, got_.said);
  order_.take(next, got_, one.payload);
  got_.owner.reset();
}

// MariaDB ignores the end of a transaction whose fragments it has dropped, and would differ in silence.
void stream_reader::check_open_stream(const uuid& server, position_t since) {
  bool is_dropped = false;
  of_.keep([&](folder_state& data) {
    is_dropped = data.has_dropped_part(server, since);
    return is_dropped ? data.mark_in_doubt() : data.add_part_sender(server);
  });
  of_.decide(&views::note_open_stream);
  if (is_dropped)
    order_.give_up(
        "the tables came without their record, so this server has dropped the fragments of an open "
        "transaction");
}

void stream_reader::end(const farewell& last) {
  takes_copy_ = of_.decide(&stays::end, last, last_message_, of_.look_at_data());
}

// ---- the sequence ----

void stream_reader::take_nothing(position_t at) {
  if (has_parted()) return;
  of_.decide(&views::take_nothing, at);
  of_.pass(at);
}

void stream_reader::take_note(const ordered& one, const received_set& got) {
  if (const auto echo = one.is_mine && got.number != 0 ? of_.out.take(got.number) : nullptr)
    echo->settle(fate::passed, one.at, 0);
  if (has_parted()) return;
  const bool is_queued = got.said.has_progress() && take_progress(one, got.said.progress());
  if (of_.decide(&views::take_note, one, got.said, of_.applied.passed()) || is_queued) return;
  if (auto snapshot = comparisons_.take_note(got.said.comparison(), one.at))
    return push(std::move(*snapshot));
  auto checkpoint = order_.take_checkpoint();
  static_cast<void>(from_.saved(of_.folder.replays_after()));
  if (!checkpoint) return of_.pass(one.at);
  push(checkpoint_task(of_, std::move(*checkpoint), {of_.history(), one.at}));
}

void stream_reader::take_set(const ordered& one, const received_set& got, const judgement& judged) {
  if (has_parted()) return;
  const wire::Message& said = got.said;
  const position_t at = one.at;
  if (is_part(said.flags())) of_.keep(&folder_state::add_part_sender, server_of(one, said));
  const bool has_passed = judged.what == verdict::passed;
  const bool is_ddl = (said.flags() & abi::isolated) != 0 || said.creates_table();
  if (is_ddl) comparisons_.note_ddl();
  const bool may_commit = has_passed && (said.flags() & abi::rolls_back) == 0;
  if (may_commit && !std::exchange(has_had_transaction_, true) && !is_ddl)
    of_.keep(&folder_state::rule_out_ddl);
  if (one.is_mine && has_passed) of_.out.note_passed(said, at);
  if (one.is_mine && (said.flags() & abi::rolls_back) != 0 && !of_.voided.end(said.transaction()))
    return take_nothing(at);
  of_.counted.index_size = order_.index().size();
  if (has_passed && is_part(said.flags()) && (said.flags() & abi::ends) != 0 &&
      !of_.folder.with(&folder_state::spare, aborted_stream{server_of(one, said), said.transaction()})) {
    of_.fail("a streamed transaction commits whose fragments this server has dropped after its crash");
    return of_.lose(at);
  }
  if (of_.decide(&views::take_set, one, has_passed, is_part(said.flags()), said.seen()) && of_.has_failed())
    return of_.lose(at);
  if (has_passed) {
    of_.counted.distance.add(at - judged.after);
    of_.counted.interval.add(at - 1 - std::min(at - 1, said.seen()));
  }

  ddl_order among = has_passed ? order_among_ddl(one, got) : ddl_order();

  // A part that nobody waits for any more: the server takes back what it has of that transaction, or all have
  // ended it. It does not know of a first one.
  const bool is_void = one.is_mine && is_part(said.flags());
  if (const auto mine = one.is_mine ? of_.out.take(got.number) : nullptr) {
    const fate end = has_passed                        ? fate::passed
                     : judged.what == verdict::too_old ? fate::too_old
                                                       : fate::refused;
    const bool may_void_parts = (said.flags() & abi::isolated) != 0 &&
                                (of_.running.has_one_with_parts() || !of_.voided.unapplied().empty());
    mine->is_ended_by_applier = said.creates_table() || may_void_parts;
    mine->history = of_.history();
    mine->needs_statement = among.needs_statement;
    mine->nonblocking = among.nonblocking;
    const bool is_awaited = mine->settle(end, at, has_passed ? judged.after : order_.index().known_after());
    if (end == fate::refused) ++of_.counted.refused;
    if (has_passed && is_awaited) {  // who waits for it passes its position
      std::optional<task> rest;
      if (mine->is_ended_by_applier) rest = ending_task(of_, mine, {of_.history(), at});
      if (mine->has_standby)
        rest = standby_task(of_, mine, task_of(one, got, judged.after, std::move(among)), std::move(rest));
      if (rest) push(std::move(*rest));
      return;
    }
  }
  const bool is_first = (said.flags() & abi::begins) != 0;
  if (has_passed && is_void && is_first) of_.voided.add(said.transaction(), false);
  if (has_passed && is_void && !is_first && !of_.note_void_part(said.transaction())) return of_.lose(at);
  if (!has_passed || is_void) return of_.pass(at);
  // From an earlier stay of this process. No view need lack this server, so none would end that transaction.
  if (is_part(said.flags()) && is_first && server_of(one, said) == of_.host.card.server)
    of_.voided.add(said.transaction(), true);
  ++of_.counted.received;
  of_.counted.received_bytes += got.data.size();
  of_.counted.queued.add(of_.queue.size());
  push(task_of(one, got, judged.after, std::move(among)));
}

task stream_reader::task_of(const ordered& one, const received_set& got, position_t after, ddl_order among) {
  const wire::Message& said = got.said;
  remote_set set{one.at,
                 said.flags(),
                 said.creates_table(),
                 said.is_compared(),
                 said.has_name_case() ? std::optional(said.name_case()) : std::nullopt,
                 source_of(said),
                 {{to_abi(of_.history()), static_cast<abi::seqno>(one.at)},
                  {to_abi(server_of(one, said)), said.transaction(), said.client()},
                  static_cast<abi::seqno>(after)},
                 lasting_bytes::of(got, got.data),
                 said.open_since(),
                 among.needs_statement,
                 std::move(among.nonblocking),
                 said.has_ddl() ? std::optional(said.ddl()) : std::nullopt};
  return {.at = one.at,
          .after = after,
          .bytes = got.data.size(),
          .run = [&at = of_, set = std::move(set)](void* applier, bool& is_last) {
            apply(at, applier, set, is_last);
          }};
}

void stream_reader::push(task one) {
  const position_t at = one.at;
  if (!of_.queue.push(std::move(one), may_wait_)) of_.lose(at);
  if (of_.life().is_holding() && of_.queue.holds_much()) of_.decide(&server_life::end_holding);
}

uuid stream_reader::server_of(const ordered& one, const wire::Message& said) const {
  const auto from = servers_.find(one.sender);
  uuid server = from == servers_.end() ? uuid() : from->second;
  if (said.server().size() == server.bytes.size()) std::ranges::copy(said.server(), server.bytes.begin());
  return server;
}

void stream_reader::take_view(const view& now) {
  if (has_parted()) return;
  if (now.primary) learn_servers(now);
  of_.decide(&views::take_view, now, look_around(from_));
  if (!now.primary) return;
  of_.out.changes.take_view(now, true);
  start_postponed(of_.ask(&views::last));
}

void stream_reader::take_past_view(const view& then) {
  if (has_parted()) return;
  learn_servers(then);
  of_.out.changes.take_view(then, false);
  of_.decide(&views::take_past_view, then, look_around(from_));
}

void stream_reader::learn_servers(const view& now) {
  of_.counted.index_size = order_.index().size();
  servers_.clear();
  for (const member& one : now.members) servers_[one.name] = server_card::of(one).server;
  const member* const own = find_own(now, of_.host.card);
  const bool is_new = now.start > std::exchange(view_at_, now.start);
  if (is_new && (own == nullptr || std::ranges::count(now.joined, own->name) != 0)) of_.out.forget_streams();
}

// ---- non-blocking DDL ----

// Whether the statement has to run again is known only once the server has opened its tables.
void stream_reader::resume_open_change(position_t here) {
  last_change_ = here;
  of_.out.changes.start(here);
  const std::optional<open_change> open = of_.folder.with(&folder_state::change_to_finish);
  of_.commits.enter(open ? commit_hold::stage::postponed : commit_hold::stage::none);
  if (!open) return;
  postponed_ = open->at;
  of_.out.changes.begin(open->at, of_.folder.statements.load(open->at).value_or(saved_statement()).closed);
}

stream_reader::ddl_order stream_reader::order_among_ddl(const ordered& one, const received_set& got) {
  const position_t at = one.at;
  const wire::Message& said = got.said;
  ddl_order made{of_.out.changes.is_needed_by(got)};
  if (made.needs_statement) start_postponed(at - 1);
  if ((said.flags() & abi::isolated) == 0 && !said.creates_table()) return made;
  if (!said.has_nonblocking()) last_change_ = at;
  if (!said.has_nonblocking() || made.needs_statement) return made;
  made.nonblocking =
      nonblocking_terms{.closed = {said.exclusive().begin(), said.exclusive().end()},
                        .with_binlog = said.nonblocking().with_binlog(),
                        .may_lack_relatives = last_change_ > said.nonblocking().looked_at(),
                        .is_past = !of_.out.changes.is_member() && !one.is_mine,
                        .settings = {said.ddl().settings().begin(), said.ddl().settings().end()}};
  of_.out.changes.begin(at, made.nonblocking->closed);
  of_.decide(&ddl_votes::leave_to_end, at);
  postponed_ = made.nonblocking->is_past ? at : 0;
  return made;
}

void stream_reader::start_postponed(position_t after) {
  if (postponed_ != 0) push(late_statement_task(of_, std::exchange(postponed_, 0), after));
}

// Data that were apart have come so far only if all other servers take a copy of them.
bool stream_reader::take_progress(const ordered& one, const wire::Progress& said) {
  using news = open_changes::news;
  const recovered_position where{of_.history(), one.at};
  const news heard = of_.out.changes.hear(one.at, one.sender, said);
  if (heard == news::missed && !began_apart_) {
    of_.lose(one.at);
    of_.keep(&folder_state::mark_in_doubt);
    of_.fail_and_restart(
        "these tables are from the middle of the DDL at position " + std::to_string(said.change()) +
        ", and their record is not. This server ends, and takes a copy of the state at its next start");
    return true;
  }
  if (heard == news::ends) {
    start_postponed(one.at - 1);
    push(closing_task(of_, said.change(), outcome_of(said), where));
    of_.turn.grant_claim();  // of a pause
    return true;
  }
  const bool is_own_end = one.is_mine && said.stage() == wire::Progress::DONE;
  if (is_own_end) push(restoring_task(of_, where));
  return is_own_end;
}

// Tables that are open go on from their position, so they have to be marked.
void stream_reader::need_copy(const std::string& why) {
  if (!of_.life().is_holding()) set_apart(true);
  of_.decide(&stays::need_copy, why, of_.look_at_data());
}

}  // namespace hauberk::wsrep
