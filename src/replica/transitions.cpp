// Every change of this member's role, epoch and seat, with all that follows from it for the parts. And what a
// member does when it gets a new view or history; a joiner that catches up only passes through these
// (`catch_up`).
#include "replica/core.hpp"

#include <algorithm>
#include <memory>
#include <string>
#include <utility>
#include <variant>

#include "base/assert.hpp"
#include "replica/recovery/obstacles.hpp"
#include "replica/write_ahead.hpp"

namespace hauberk::replica {

void core::carry_out(next_step what) {
  if (std::holds_alternative<std::monostate>(what)) return;
  end_calm();
  std::visit(by_kind{
                 [](std::monostate) {},
                 [&](const step::end_seat& how) { end_seat(how); },
                 [&](step::take_new_seat) { take_new_seat(); },
                 [&](step::say_farewell& how) { farewell(how.reason, std::move(how.text)); },
                 [&](step::catch_up& how) { begin_catch_up(std::move(how)); },
                 [&](const step::enter_epoch& how) { enter_epoch(how.epoch); },
                 [&](const step::stand& how) { stand(how.is_handover); },
                 [&](step::win) { win(); },
             },
             what);
}

void core::judge_primacy() {
  if (primacy_.judge() && my_.is_leader()) step_down("no quorum in reach");
}

void core::note_dead(const seat_id& seat) {
  if (!deaths_.prove(seat)) return;
  judge_primacy();
  step_down_for_the_dead();
}

// Half of the weight can elect if the rest is proven dead, but only in a new epoch that names the dead.
void core::step_down_for_the_dead() {
  if (my_.is_leader() && !my_.wins(my_.live_seats(), my_.epoch_dead))
    step_down("a member is proven dead: a new epoch must say so");
}

void core::cut(position_t upto) {
  log_.cut(upto);
  fetching_.note_cut();
  serving_.note_cut(upto);
}

// ---- epochs ----

// All that lasts for one epoch.
void core::forget_epoch() {
  election_.forget_epoch();
  pledges_.forget_epoch();
  read_lease_.forget_epoch();
  fences_.forget_epoch();
  roll_call_.forget();
  requests_.forget_epoch();
  leaving_.forget_epoch();
  changes_.forget_epoch();
  rollout_.forget_epoch();
  membership_.forget_epoch();
}

// If it is a later one. Its leader will have to hear all that the last one has not answered.
void core::enter_epoch(epoch_t epoch) {
  if (epoch <= my_.epoch()) return;
  my_.become_leaderless(epoch);
  forget_epoch();
  serving_.drop_all();
  leaving_.ask_again();
  rollout_.tell_again();
  fences_.ask_again();
  requests_.ask_again();
}

// Also leaves its epoch. As long as it seems to lead that, no other member stands, though this one may never
// stand again.
void core::step_down(const char* why) {
  out_.say(base::level::info, "steps down as leader of epoch " + std::to_string(my_.epoch()) + ": " + why);
  enter_epoch(my_.epoch() + 1);
}

// A leader follows a member into a later epoch. True if it has.
bool core::yields_to(const peer& from, epoch_t epoch) {
  if (!my_.is_leader() || epoch <= my_.epoch() || !my_.is_in_current_views({from.process, from.seat}))
    return false;
  step_down("a member has joined a later epoch");
  enter_epoch(epoch);
  return true;
}

void core::stand(bool is_handover) {
  enter_epoch(my_.epoch() + 1);
  my_.become_candidate();
  if (election_.ask_for_votes(is_handover)) win();
}

void core::win() {
  cut(my_.progress.held());  // what was ordered but is not here cannot be offered to anyone
  ++elections_won_;
  out_.say(base::level::info, "leads epoch " + std::to_string(my_.epoch()));
  my_.become_leader(my_.self.process);
  lead();
  if (election_.dead() != my_.dead) step_down_for_the_dead();  // a voter may have died since
}

// A new leader opens its epoch with a no-op, and tells the others.
void core::lead() {
  recorder_.keep_epoch(my_.log.end() + 1);
  election_.stop_standing();
  placement_.begin_leading();
  grants_.begin_leading();
  fetching_.forget_donor();
  spread_.close_holes();
  log_.open_epoch(election_.dead());
  // AHEAD 2. A founder needs no padding, since its fork ends all tails.
  const bool is_founder = my_.log.end() == my_.history.founded_at + 1;
  if (!is_founder && lets_write_ahead(*my_.views.newest))
    for (position_t count = 0; count < tail_entries_max; ++count) log_.append_noop(my_.epoch(), {});
  storing_.note_epoch_opened();
  log_.hold_all();
  heartbeats_.count_rival_echoes();
  for (const auto& [process, p] : my_.peers) {
    followers_.restart(p);
    if (!my_.is_reachable(p) || p.history != my_.history.id) continue;
    followers_.send_epoch_start(p);
    spread_.send_resume(p, asks::payloads);
  }
}

// The leader's log and mine are the same up to `prefix` (PROTOCOL 2).
void core::follow(peer& from, const epoch_start& m, position_t prefix) {
  const bool is_admission = my_.is_joiner();
  enter_epoch(m.epoch);
  cut(prefix);
  my_.become_follower(from.process);
  election_.stop_standing();
  peer_table::note_history(from, m.history);
  if (m.history != my_.history.id) commits_.enter_history(m.history);
  if (is_admission) log_.set_base(0);  // it has been compared, and the leader's counts
  log_.note_matched(m);
  recorder_.forget_pending(m);
  fetching_.begin_anew();
  commits_.note_matched();
  if (!is_admission) return spread_.send_resume(from, asks::payloads);
  joining_.note_matched();
  claims_.note_in_group();
  refounding_.note_in_group();
  reforming_.take_back_promise();
  for (const auto& [process, p] : my_.peers) {
    spread_.begin_with(p);
    if (p.is_up) spread_.send_resume(p, asks::payloads);
  }
  heartbeats_.beat_all();
}

// ---- views ----

// As leader: proposes the next one, if there is one.
void core::consider_view() {
  std::optional<view> next = membership_.consider();
  if (!next) return;
  std::vector<uuid> joined;
  for (const seat_id& seat : next->joined) joined.push_back(seat.process);
  for (const member& m : next->members) {
    if (my_.lacks_its_view(m)) joined.push_back(m.seat.process);
  }
  log_.append_view(my_.epoch(), std::make_shared<const view>(std::move(*next)));
  roll_call_.forget();
  recorder_.hold_view(my_.log.end());
  log_.hold_all();
  for (const uuid& process : joined) {
    admission_.forget(process);
    if (const peer* p = my_.find_peer(process)) followers_.send_epoch_start(*p);
  }
}

// The view at `at` is committed.
void core::put_in_force(position_t at) {
  const view_ptr v = my_.log.view_at(at);
  flow_.note_committed(*v);
  log_.put_in_force(at);
  recorder_.keep_decided(at, v);
  rollout_.note_committed(v);
  for (const auto* gone : {&v->left, &v->lost, &v->evicted}) {
    for (const member& m : *gone) {
      log_.drop_pool(m.seat);
      forget_member(m.seat);
    }
  }
  log_.forget_senders();
  deaths_.note_committed(*v);
  founding_.note_committed(*v);
  keeper_changes_.note_committed(v->keepers);
  storing_.note_committed(*v, at);
  if (seats_.note_committed(*v)) judge_primacy();
}

// The committed view lacks that seat. Its process may be back with another one.
void core::forget_member(const seat_id& seat) {
  leaving_.forget(seat);
  commits_.forget(seat);
  if (seat.process == my_.identity.process || my_.find_member(seat.process) != nullptr) return;
  const peer* p = my_.find_peer(seat.process);
  const bool is_up = p != nullptr && p->is_up;
  if (is_up && my_.is_joiner()) return;  // it may be in a view that this one has yet to get
  out_.emit(forget_peer{seat.process});
  if (p != nullptr && !is_up) my_.peers.erase(*p);
}

// ---- seats ----

void core::begin_joining(const recovered_position& from) {
  my_.become_joiner();
  log_.restart(from.position);
  if (from.position == my_.identity.state_entry.first) log_.set_base(my_.identity.state_entry.epoch);
  joining_.begin(from);
  heartbeats_.have_turn_within({});
}

// What was not ordered never will be. A new seat asks for admission, with the log up to what is committed.
// Broadcasts that were ordered come back while this member catches up.
void core::end_seat(const step::end_seat& how) {
  // Nobody may remember where this seat ended: what does not come back before the next view of mine is
  // unknown.
  if (how.is_known) tickets_.end_above(how.last);
  tickets_.end_stay(how.is_known && !my_.progress.is_durable());  // what is committed may never be stored
  refounding_.note_seat_ended();
  seats_.end();
  outbox_ = {};
  reforming_.take_back_promise();
  primacy_.forget_consent();
  judge_primacy();
  primacy_.await_view();
  cut(my_.committed());
  log_.drop_pool(my_.self);
  joining_.begin_again(my_.progress.is_durable() ? drop_unstored()
                                                 : recovered_position{my_.history.id, my_.progress.held()});
  my_.become_joiner();
  forget_epoch();
  election_.stop_standing();
  admission_.forget_all();
  if (my_.is_leaving) return farewell(errc::ok, "left the group");
  take_new_seat();
}

// Another history may lack what is not stored (DURABLE 2). Returns what the application has, by a name that
// each later history knows.
recovered_position core::drop_unstored() {
  const position_t has = my_.progress.delivered();
  const recovered_position named{
      my_.views.committed && has != 0 ? my_.views.committed->history_at(has) : joining_.recovered().history,
      has};
  // AHEAD 6. A bootstrap may replace a view by a no-op, which costs nobody a copy.
  const bool is_view = my_.log.holds(has) && my_.log.at(has).what == kind::view;
  const epoch_t epoch = is_view || my_.identity.arbitrator ? 0 : my_.log.epoch_at(has);
  log_.skip_to(has + 1);
  log_.set_base(epoch);
  serving_.drop_all();
  commits_.enter_history({});
  return named;
}

void core::take_new_seat() {
  seats_.take_new();
  tickets_.begin_stay();
  if (!catch_up_.is_under_way()) joining_.ask_now();
  for (const auto& [process, p] : my_.peers) {
    if (p.is_up) spread_.send_resume(p, asks::payloads);
  }
  heartbeats_.beat_all();
}

void core::begin_catch_up(step::catch_up how) {
  if (catch_up_.is_under_way()) return;
  // An arbitrator needs nothing of what it missed: it begins anew.
  if (my_.identity.arbitrator && !my_.is_joiner() && !my_.is_leaving) return end_seat({});
  if (!catch_up_.is_possible()) return farewell(errc::state_transfer_needed, std::move(how.text));
  my_.is_joiner() ? take_new_seat() : end_seat({});
  catch_up_.begin(std::move(how.text), how.leader);
}

void core::handle_past_end(const uuid& history) {
  if (refounding_.planned() && !my_.is_gone()) {
    (void)catch_up_.end({});
    return refound();
  }
  catch_up::ending end = catch_up_.end(history);
  for (const seat_id& seat : end.gone) forget_member(seat);
  carry_out(std::move(end.instead));
}

void core::farewell(errc reason, std::string text) {
  if (my_.is_gone()) return;
  tickets_.end_all(std::max({commits_.heard_committed(), seats_.removed_at(), my_.progress.commit_known()}));
  end_ = farewell_event{reason, std::move(text), seats_.is_overruled()};
  out_.tell(*end_);
  my_.become_gone();
  primacy_.note_gone();
}

// ---- histories ----

// Says what this member knows, while it is in no live group, and goes on with the others when all are there.
void core::consider_reforming() {
  if (my_.primary.is_held) reforming_.note_primary();
  claims_.say();
  if (!claims_.mine().is_open) return;
  if (refounding::decision decided = refounding_.consider(); decided.is_durable)
    return decided.founds ? fill_from_file() : carry_out(std::move(decided.step));
  const std::optional<reform_plan> plan = reforming_.make_plan();
  if (!plan && !reforming_.has_promised()) my_.thaw();  // it was to be me
  if (!plan) return;
  if (!my_.is_joiner()) my_.freeze();  // what the claims say must stay so: this history cannot go on anyway
  reforming::decision decided = reforming_.act_on(*plan);
  decided.founds ? reform(*plan) : carry_out(std::move(decided.instead));
}

void core::reform(const reform_plan& plan) {
  if (my_.is_joiner()) log_.set_base(0);  // its epoch need not be above those in the file
  cut(founding_.kept_by(plan));
  found(founding_.by_plan(plan), plan.epoch + 1);
}

// With a new seat, no leader that has heard of the old one can make this node its follower meanwhile.
void core::fill_from_file() {
  const refounding::plan& plan = *refounding_.planned();
  log_.set_durable(true);
  log_.store_upto(plan.stored);
  // The file may have become a copy of another since this node started.
  const bool ends_with_state = my_.file.end == plan.end && plan.end.position == my_.log.end();
  log_.set_base(ends_with_state ? my_.file.last_epoch : 0);
  if (plan.end.position == my_.log.end()) return refound();
  catch_up_.begin_here(plan.end, plan.lender, plan.stored);
  take_new_seat();
}

void core::refound() {
  const refounding::plan plan = refounding_.take_plan();
  if (my_.log.end() == joining_.recovered().position && my_.log.end() != plan.end.position &&
      refounding_.may_try_again())
    return;  // the file was still being changed
  if (my_.log.end() != plan.end.position && !refounding_.is_insisting())
    return farewell(errc::bad_file,
                    "the group is to go on from this node's history file, which cannot be read "
                    "after position " +
                        std::to_string(my_.log.end()) + ". Check its disk, and start this node again");
  view first = founding_.by_plan(plan.history);
  first.keepers = plan.keepers;
  found(std::move(first), plan.history.epoch + 1);
}

void core::bootstrap(const beginning& how) {
  my_.file.is_of_keeper() ? join_group(how.from) : begin_history(how, 0);
}

// The only way to a history that others have not agreed to. Each kind of node continues what it has, and all
// raise the view number by `forced_step`, by which the others see that they have to give way.
result<void> core::force(const force_order& order) {
  if (my_.is_gone() || my_.is_leaving)
    return hauberk::error(errc::closed, "this member is leaving or has left the group");
  if (const std::string why = order.needs_half ? obstacle_to_half(my_) : ""; !why.empty())
    return hauberk::error(errc::refused, why);

  keeper_changes_.await({});

  // A durable group continues from the highest history file in reach, which need not be this node's.
  const bool starts_as_keeper = order.at_start && my_.file.is_of_keeper();
  const bool waits_for_keepers =
      my_.is_joiner() && !my_.identity.arbitrator && file_assembly(claims_.all(claims_.mine())).is_durable();
  if (starts_as_keeper || waits_for_keepers) {
    refounding_.insist();
    if (order.at_start) join_group(order.at_start->from);
    return {};
  }
  // Any other node that starts has asked its peers already (START 4 and 6).
  if (order.at_start) {
    begin_history(*order.at_start, forced_step);
    return {};
  }
  // One that waits to re-form its group does so with those that are there, unless one of them has more.
  if (my_.is_joiner() && !recorder_.known().is_empty()) {
    const result<reform_plan> plan = reforming_.force_plan();
    if (!plan) return plan.error();
    reform(*plan);
    return {};
  }
  // A member without a quorum continues its log. No operator is behind a half: the program says what it does.
  if (const std::string why = obstacle_to_force(my_); !why.empty())
    return hauberk::error(errc::refused, "pc.bootstrap is refused: " + why);
  cut(my_.progress.held());
  found(founding_.by_force(order.needs_half ? base::level::info : base::level::warning),
        my_.epoch() + forced_step);
  return {};
}

void core::begin_history(const beginning& how, std::uint64_t numbers_skipped) {
  HAUBERK_ASSERT(my_.is_idle(), "a replica starts once");
  HAUBERK_ASSERT(!my_.identity.arbitrator, "an arbitrator cannot begin a history: it would not keep it");
  const epoch_t epoch = recorder_.known().epoch + 1;
  // Members that left earlier lack only views: no-ops in their place let them join without a copy.
  constexpr position_t empty_entries_max = 65536;
  const position_t end = how.from.position, views = end - std::min(how.last_message.value_or(end), end);
  log_.restart(end, std::min(views, empty_entries_max), epoch);
  view first = founding_.by_bootstrap(how.history, how.from);
  first.number += numbers_skipped;
  found(std::move(first), epoch);
}

void core::found(view first, epoch_t epoch) {
  my_.become_founder(my_.self.process, epoch);
  forget_epoch();
  commits_.enter_history(first.history, my_.log.end() + 1);
  primacy_.await_view();
  deaths_.forget_all();
  fetching_.begin_anew();
  reforming_.take_back_promise();
  heartbeats_.have_turn_within(my_.settings.keepalive_period);
  joining_.stop();
  log_.append_view(epoch, std::make_shared<const view>(std::move(first)));
  recorder_.hold_view(my_.log.end());
  lead();
  // Before the claim is taken back, or the others would choose another founder. And a joiner hears of force
  // before it is refused.
  if (my_.views.newest->keepers.is_on() || my_.views.newest->number >= forced_step) heartbeats_.beat_all();
  claims_.note_in_group();
  refounding_.note_in_group();
  claims_.say();
}

}  // namespace hauberk::replica
