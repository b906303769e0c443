#include "wsrep/certify/sequencer.hpp"

#include <algorithm>
#include <utility>

namespace hauberk::wsrep {

void sequencer::start(position_t upto, bool is_apart) {
  last_ = newest_ = upto;
  is_apart_ = is_apart;
  certifier_.start(upto);
}

void sequencer::resume(rebuilt_index from) {
  certifier_ = std::move(from.index);
  senders_ = std::move(from.senders);
  checkpoints_.resume(from.checkpoint_at);
  others_.resume(from.admitting_view);
  known_.recall(from.verdicts);
}

void sequencer::resume(const cut_change& cause, bool is_forced) {
  cut_at_ = cause.at;
  others_.expect(cause.servers, last_ + 1);
  if (is_forced) others_.give_up_absent();
}

wire::Stand sequencer::stand() const {
  if (is_apart_) return wire::APART;
  return certifier_.is_whole() && kept_.empty() ? wire::SOUND : wire::BEHIND;
}

// ---- as it is received ----

void sequencer::take(const ordered& one, const received_set& got, std::span<const std::byte> payload) {
  if (is_over_) return;
  newest_ = one.at;
  // Whether that skip counts is not known, and so neither which data this transaction continues.
  if (is_behind_unsure_skip_ && !got.is_note() && cut_at_ <= last_) cut_at_.reset();
  if (cut_at_ && !got.is_note()) untold_.push_back(one.at);
  if (got.said.answers() != 0) others_.hear(one.at, one.sender, one.is_mine, got.said);
  if (got.said.has_skip()) hear_skip(one, got.said.skip());
  if (!certifier_.is_whole()) heard_.hear(got.said);
  if (!kept_.empty() || !handle(one, got))
    kept_.emplace_back(kept_message{one.at, std::string(one.sender), one.is_mine, got.number,
                                    lasting_bytes::of(got, payload)});
  consider_checkpoint(one, got, payload.size());
  go_on();
}

void sequencer::give_up(const std::string& why) {
  if (!std::exchange(is_over_, true)) to_.need_copy(why);
}

void sequencer::take(const view& now) {
  if (is_over_) return;
  const bool is_back = view_ == 0;  // what it said last may be lost
  foresee(now, now.primary);
  if (now.primary && (is_back || !now.joined.empty())) answered_ = wire::UNTOLD;
  if (!now.joined.empty()) note_.reset();  // a skip would be void
  if (!now.joined.empty() && !certifier_.is_whole()) whole_from_ = now.start;
  kept_.emplace_back(now);
  go_on();
}

void sequencer::take(const filler& none) {
  if (is_over_) return;
  if (none.past) foresee(*none.past, false);
  newest_ = none.position;
  kept_.emplace_back(none);
  go_on();
}

bool sequencer::take_request(const std::string& name, const std::optional<recovered_position>& has,
                             bool has_given_up) {
  if (is_over_) return false;
  // One that has lost its data, or their position, may have acknowledged what would be skipped.
  if (has || has_given_up || cut_at_.value_or(0) <= last_)
    others_.hear_request(newest_, name, has ? known_.shares(*has) : 0);
  go_on();
  return stand() == wire::SOUND;
}

void sequencer::foresee(const view& now, bool is_own) {
  others_.begin(now, is_own);
  view_ = is_own ? now.number : 0;
  is_alone_ = servers_of(now).size() == 1;
  if (!now.primary || now.start <= newest_) return;
  newest_ = now.start;
  known_.follow(now);
  checkpoints_.begin(now);
}

// Who has gone beyond its first position was away, and has judged by itself what the others gave up.
void sequencer::hear_skip(const ordered& one, const wire::Skip& said) {
  if (others_.asked() != 0 && others_.asked() != said.view()) return;
  // Nothing behind it was acknowledged, unless a server has newer data than this one.
  if (cut_at_ && said.alone() && !one.is_mine && others_.asked() != 0) {
    const position_t from = std::max<position_t>(said.from(), last_ + 1);
    cut_at_ = *cut_at_ <= last_ ? from : std::min(*cut_at_, from);
  }
  if (!one.is_mine && others_.asked() == 0) is_behind_unsure_skip_ = true;
  if (said.alone() && !one.is_mine && others_.asked() != 0 && to_.keeps_history())
    others_.hear_skip(std::max<position_t>(said.from(), 1), one.at);
  if (!said.alone()) cut_at_.reset();  // it would apply what the others have given up
  if (said.alone() ? one.is_mine : !is_apart_ && last_ < said.from()) {
    skips_[said.from()] = one.at;
    return;
  }
  const bool has_gone_beyond = !one.is_mine && last_ >= said.from();
  // Without the skip itself, for which `hauberk log` would hide these transactions.
  if (has_gone_beyond && said.may_lose() && !is_apart_) to_.save_left_out(said.from(), one.at - 1);
  if (has_gone_beyond)
    to_.warn("this server has read up to position " + std::to_string(last_) + ", and " +
             std::string(one.sender) + " has decided to skip all transactions from position " +
             std::to_string(said.from()) + " on. That server's log says whether it has saved them");
  if (!std::exchange(is_apart_, true)) {
    skips_.clear();
    to_.set_apart(true);
    to_.take_view({});
  }
}

void sequencer::go_on() {
  awaits_joiners_ = false;
  if (is_over_) return;
  const auto handle_one = [this](const auto& what) { return handle(what); };
  while (!kept_.empty() && std::visit(handle_one, kept_.front())) kept_.pop_front();
  if (view_ != 0 && answered_ != stand()) answer();
  if (!kept_.empty()) return find_way_out();
  if (awaited_.whom.empty()) return;
  awaited_ = {};
  to_.tell_wait({});
}

// Another server may have newer tables, and no index. So this one finds the verdicts on what it holds back,
// and answers with them. That uses the index up: it goes by these verdicts, too.
void sequencer::judge_ahead() {
  if (newest_ - last_ > refusals_to_tell::told_max) return;
  sender_numbers senders = senders_;
  const view* members = nullptr;
  std::uint64_t admitting_view = 0;
  const auto forget = [&](position_t at) {
    certifier_.forget(at);
    senders.forget();
    senders.learn(*members);
  };
  for (const kept& each : kept_) {
    const auto* const none = std::get_if<filler>(&each);
    const view* const then = none != nullptr && none->past ? &*none->past : std::get_if<view>(&each);
    if (then != nullptr && then->primary) members = then;
    if (then != nullptr && then->primary && !then->joined.empty()) {
      admitting_view = then->number;
      forget(then->start);
    }
    const auto* const one = std::get_if<kept_message>(&each);
    received_set got;
    if (one == nullptr) continue;
    if (!read(one->payload.bytes, got) || (got.said.has_skip() && admitting_view == 0)) break;
    // The verdicts behind it serve only those that have followed that skip: this server would void it.
    if (got.said.has_skip() && got.said.skip().view() == admitting_view) forget(one->at);
    if (got.is_note()) continue;
    const verdict made =
        certifier_.judge(one->at, senders.number_of(one->sender, got.said.lapses()), got.said).what;
    if (made == verdict::unknown) break;
    known_.note(one->at, made != verdict::passed);
  }
  certifier_.start(last_);
}

void sequencer::answer() {
  if (cut_at_ && is_stuck() && certifier_.is_whole()) judge_ahead();
  answered_ = stand();
  known_.answer(view_, answered_, void_from().value_or(1) - 1);
  if (!note_ && (!is_alone_ || answered_ != wire::SOUND)) note_.emplace();
}

void sequencer::find_way_out() {
  const position_t next = last_ + 1;
  way_out way = others_.decide(next, is_apart_);
  std::optional<position_t> from = void_from();
  const bool is_to_go_on_unverified =
      way.what == way_out::kind::skip && !to_.is_chosen() && to_.is_unverified();
  if (is_to_go_on_unverified) way = {way_out::kind::wait_away, "a server with verified tables"};
  const bool may_skip_unjudged = to_.is_chosen() || !to_.keeps_history();
  if (way.what == way_out::kind::skip && !from && may_skip_unjudged) from = next;
  const bool is_unjudged = way.what == way_out::kind::skip && !from;
  if (is_unjudged)
    way = {to_.tries_again() ? way_out::kind::copy : way_out::kind::wait_away,
           "a server that can certify it (pc.durable=yes)"};
  if (way.what == way_out::kind::wait) return;
  const std::string lack = is_apart_ ? "the data here may differ from the cluster's"
                                     : "no member remembers whether the transaction at position " +
                                           std::to_string(next) + " failed certification";
  if (way.what == way_out::kind::copy) {
    give_up(lack + ", and " +
            (is_unjudged ? "no member can certify what follows"
                         : "the cluster goes on from the data of " + way.whom));
  } else if (way.what == way_out::kind::wait_away) {
    if (std::exchange(awaited_, way) == way) return;
    const std::string step =
        is_unjudged
            ? ". No running server can, so start any server that is down"
            : ", whose data may be newer: start it if it is down, or put back its files if it has lost them";
    to_.tell_wait(
        lack + ". This server waits for " + way.whom + step +
        (way.may_be_renamed ? ". If that server was only renamed, start it once more under its old name"
                            : "") +
        ". If no such server can return, stop all servers, write safe_to_bootstrap: 1 to grastate.dat at the "
        "newest one (hauberk position compares them), and start it with --wsrep-new-cluster");
  } else if (skipped_for_ != others_.asked()) {
    send_skip(*from, lack);
  }
}

// A chosen server has begun the group at the end of its history file, so no server with newer tables has
// stopped its bootstrap. It does not wait for those that are down. One that runs would spare the loss.
void sequencer::send_skip(position_t from, const std::string& lack) {
  const bool may_be_acknowledged =
      to_.is_chosen() && (to_.keeps_history() || is_apart_) && holds_transaction_from(from);
  // The log has those transactions, so no server that has applied them would refuse to join.
  if (may_be_acknowledged && !to_.may_overrule()) {
    const way_out way{way_out::kind::wait_away, "a server that has them"};
    if (std::exchange(awaited_, way) != way)
      to_.tell_wait(
          "this server cannot apply the transactions from position " + std::to_string(from) +
          " on, and its bootstrap must not give them up (pc.overrule=no, a cluster manager's choice, or "
          "grastate.dat was missing). Start the other servers. If they are gone for good, stop all servers, "
          "write safe_to_bootstrap: 1 to grastate.dat at the newest one (hauberk position compares them), "
          "and start it with --wsrep-new-cluster and without pc.overrule=no");
    return;
  }
  // A server in doubt may also have re-formed the group, with no more than those whose data are sound.
  const bool may_replace_sound_data = is_apart_ && !to_.is_chosen() && !to_.keeps_history();
  awaits_joiners_ = (may_be_acknowledged || may_replace_sound_data) && to_.expects_joiners();
  if (awaits_joiners_) return;
  skipped_for_ = others_.asked();
  to_.warn(lack + ", and no running server has newer data: the cluster continues from this server's data");
  if (may_be_acknowledged) to_.save_left_out(from, newest_);
  wire::Skip& skip = *note_.emplace().mutable_skip();
  skip.set_from(from);
  skip.set_view(others_.asked());
  skip.set_alone(is_apart_);
  skip.set_may_lose(may_be_acknowledged);
}

void sequencer::lose_skip() {
  skipped_for_ = 0;
  go_on();
}

bool sequencer::holds_transaction_from(position_t first) const {
  return std::ranges::any_of(kept_, [first](const kept& each) {
    const auto* const one = std::get_if<kept_message>(&each);
    received_set got;
    return one != nullptr && one->at >= first && read(one->payload.bytes, got) && !got.is_note();
  });
}

// A server finishes a change of the schema on its disk before it acknowledges anything behind it. So if the
// newest tables lack its position, all from there on is void. If they have it, nothing is.
std::optional<position_t> sequencer::void_from() {
  if (!cut_at_) return std::nullopt;
  const position_t from = *cut_at_ <= last_ ? newest_ + 1 : std::min(*cut_at_, newest_ + 1);
  while (!untold_.empty() && verdict_told(untold_.front()).has_value()) untold_.pop_front();
  const bool can_judge = certifier_.is_whole() || untold_.empty() || from <= untold_.front();
  return can_judge ? std::optional(from) : std::nullopt;
}

// ---- in order ----

std::optional<bool> sequencer::verdict_told(position_t at) const {
  const std::optional<bool> told = heard_.is_refused(at);
  return told ? told : known_.is_refused(at);
}

void sequencer::advance(position_t at, bool is_refused) {
  last_ = at;
  known_.note(at, is_refused);
}

bool sequencer::handle(const kept_message& one) {
  received_set again;
  again.number = one.number;
  again.owner = one.payload.owner;
  return read(one.payload.bytes, again) && handle({one.at, one.sender, one.is_mine}, again);
}

bool sequencer::handle(const ordered& one, const received_set& got) {
  if (is_skipped(one.at)) {
    skip(one, got);
    return true;
  }
  if (is_stuck()) return false;
  if (got.is_note()) {
    advance(one.at, false);
    to_.take_note(one, got);
    return true;
  }
  const std::optional<bool> told = certifier_.is_whole() ? std::nullopt : verdict_told(one.at);
  const judgement made =
      certifier_.judge(one.at, senders_.number_of(one.sender, got.said.lapses()), got.said, told);
  if (made.what == verdict::unknown) return false;
  advance(one.at, made.what != verdict::passed);
  to_.take_set(one, got, made);
  return true;
}

bool sequencer::handle(const view& now) {
  const bool is_new = now.primary && now.start > last_;
  const bool is_void = is_skipped(is_new ? now.start : last_ + 1);
  if (!is_void && is_stuck()) return false;
  is_in_last_view_ = now.primary;
  if (is_new) last_view_ = now;
  if (is_void) {
    if (is_new) last_ = now.start;
    return true;
  }
  if (is_new) enter(now);
  to_.take_view(now);
  return true;
}

bool sequencer::handle(const filler& none) {
  const bool is_void = is_skipped(none.position);
  if (!is_void && is_stuck()) return false;
  if (none.past) {
    last_view_ = *none.past;
    is_in_last_view_ = false;
  }
  if (is_void) {
    last_ = none.position;
  } else if (none.past) {
    enter(*none.past);
    to_.take_past_view(*none.past);
  } else {
    advance(none.position, false);
    to_.take_nothing(none.position);
  }
  return true;
}

// Who joins does not know what was before: from there on nobody may judge by it.
void sequencer::enter(const view& now) {
  if (!now.joined.empty() && now.start >= whole_from_) {
    certifier_.forget(now.start);
    senders_.forget();
    senders_.learn(now);
    heard_ = {};
  }
  advance(now.start, false);
}

bool sequencer::is_skipped(position_t at) const { return !skips_.empty() && at >= skips_.begin()->first; }

// The server is shown one view for all of it, at its end. So no data have a position in between, and those
// that do are known to be others.
void sequencer::skip(const ordered& one, const received_set& got) {
  last_ = one.at;
  if (one.at < skips_.begin()->second) {
    if (one.is_mine) to_.take_skipped(got);
    return;
  }
  skips_.erase(skips_.begin());
  view shown = last_view_;
  shown.start = one.at;
  shown.joined.clear();
  for (const member& each : shown.members) shown.joined.push_back(each.name);
  known_.forget({shown.history, one.at});
  enter(shown);
  if (is_apart_) to_.begin_alone(one.at);
  is_in_last_view_ ? to_.take_view(shown) : to_.take_past_view(shown);
  cut_at_.reset();
  untold_.clear();
  others_.expect_no_more();
  if (std::exchange(is_apart_, false)) to_.set_apart(false);
}

void sequencer::consider_checkpoint(const ordered& one, const received_set& got, std::size_t bytes) {
  if (!checkpoints_.count(one.at, one.sender, got, bytes) || !is_sound() || !skips_.empty()) return;
  wire::Checkpoint& made = checkpoint_.emplace();
  made.set_position(one.at);
  made.set_message(fingerprint_of(senders_.id_of(one.sender), got.said));
  made.set_admitting_view(others_.asked());
  certifier_.describe(made);
  senders_.describe(made);
  checkpoints_.complete(made, certifier_, to_.keeps_history());
  if (!note_) note_.emplace();
}

}  // namespace hauberk::wsrep
