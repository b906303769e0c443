#include "simulator/machine.hpp"

#include <algorithm>
#include <array>
#include <cstring>
#include <utility>

#include "replica/write_ahead.hpp"
#include "simulator/codec_check.hpp"
#include "simulator/describe.hpp"

namespace hauberk::simulator {
namespace {

/// Inputs that one step takes; the rest waits for the next, as in the engine.
constexpr std::size_t batch_max = 64;
/// Deadlines that have passed when they are asked for, one after the other.
constexpr int haste_max = 100;
/// No clock starts at zero, and none agrees with another.
constexpr duration uptime = 3600s;
/// Of a history file: none, little, or all of a run.
constexpr std::array<std::size_t, 4> archive_bytes{0, 1U << 20U, 8U << 20U, 1U << 30U};

}  // namespace

machine::machine(surroundings& around, machine_index index, std::int64_t drift_ppm)
    : around_(around),
      index_(index),
      name_("n" + std::to_string(index + 1)),
      clock_(around.time, uptime * (index + 1), drift_ppm),
      chance_(0),
      voice_(around.time.stream(part::hostile, index)),
      protection_(around.time, index),
      archive_(archive_bytes.at(around.time.stream(part::archive, index).below(archive_bytes.size()))) {}

void machine::start(const start_mode& how) {
  ++generation_;
  is_brought_ = false;
  sought_.reset();
  farewell_.reset();
  effects_to_live_ = 0;
  appetite_ = spooled_ = spool_room_ = 0;
  chance_ = around_.time.stream(part::process, generation_ * machines_max + index_);
  const uuid id = chance_.id();
  if (how.copy_of != nullptr) {
    name_ = how.copy_of->name_;
    file_ = how.has_state_file ? how.copy_of->file_ : replica::record();
  }
  replica::identity me;
  me.process = id;
  me.name = name_;
  me.address = name_ + ":4567";
  me.card = card_of(id);
  me.weight = how.weight;
  me.arbitrator = how.is_arbitrator;
  me.needs_copy = needs_copy_ = how.needs_copy;
  me.has_unplaced_state = how.has_unplaced_state;
  me.lets_last_member_go_on = lets_last_member_go_on_.value_or(id.bytes[0] % 2 == 0);
  if (how.is_next_release) ++me.speaks.max;
  read_lease_ = how.read_lease;
  me.catches_up = around_.has_files;
  if (how.copied_in) (void)file_.note_copy(how.copied_in.get());
  if (how.has_state_file) me.past = file_;
  decided_ = me.past.decided;
  if (how.policy) protection_.configure(*how.policy);
  me.file = open_keeper(how);
  me.state_entry = {keeper_->entry_of(how.recovered, me.past.epoch).epoch, how.recovered.position};
  me.can_replay = !how.is_arbitrator && !how.needs_copy;
  if (around_.has_files && me.can_replay) me.on_file = beyond(how.recovered);
  protection_.start(me.past);
  me.policy = protection_.known();
  const seat_id before = me.past.seat();
  if (!before.is_nil()) around_.seen.reach(state::proof_of_death);
  base::logger words;
  if (around_.time.is_traced()) {
    words = base::logger([this](base::level, std::string_view line) { around_.time.say(name_, line); },
                         base::level::debug);
  }
  // What a copy says of the seats in its file is not so: the judges do not hear it.
  const auto succeeds = how.copy_of == nullptr ? me.past.seats : std::vector<seat_id>();
  witness& who = around_.record.start(id, name_, index_, how.recovered, succeeds, how.is_arbitrator);
  around_.homes[id] = index_;
  tuned_by_ = protection_.texts();
  process_.reset(new process{id, replica::replica(settings(), me, chance_.next(), words), &who});
  around_.time.say(name_, "starts as " + to_string(id).substr(0, 8) + ", recovered " +
                              std::to_string(how.recovered.position) +
                              (before.is_nil() ? "" : ", succeeds " + base::to_string(before)));
  const time_point now = local();
  if (how.is_bootstrap) {
    const uuid history = chance_.id();
    who.is_rival = !around_.record.seen().history.is_nil();
    if (!who.is_rival) around_.record.set_history(history);
    process_->core.bootstrap(now, {history});
  } else {
    process_->core.join_group(now, how.recovered);
  }
  finish_step(now);
  around_.mesh.poke_all(index_);
}

// As the engine does it: before this machine says that it has proved what is prepared.
replica::settings machine::settings() const {
  replica::settings made = around_.settings;
  made.segment = around_.wires.segment_of(index_);
  if (chunk_bytes_ != 0) made.chunk_bytes = chunk_bytes_;
  made.read_lease = read_lease_.value_or(made.read_lease);
  const duration usual = made.suspect_timeout;
  for (const std::string& policy : protection_.texts()) {
    made.suspect_timeout = std::min(made.suspect_timeout, suspect_timeout_of(policy, usual));
    made.suspect_longest = std::max(made.suspect_longest, suspect_timeout_of(policy, usual));
  }
  return made;
}

void machine::tune(std::uint32_t chunk_bytes) {
  chunk_bytes_ = chunk_bytes;
  process_->core.tune(local(), settings());
  finish_step(local());
}

void machine::tune(replica::lease_policy read_lease) {
  read_lease_ = read_lease;
  tune(chunk_bytes_);
}

recovered_position machine::state() const {
  if (!is_running()) return durable_;
  const witness& who = *process_->who;
  // Not the replica's: it may die in the step that founds a history, of which no application has heard.
  const uuid lived = who.history.is_nil() ? who.recovered.history : who.history;
  // The chronicle has no name for what force has given up (seeds 100133, 631064).
  const uuid had = who.view ? who.view->history : who.recovered.history;
  const bool is_beyond = who.view || who.delivered() > around_.record.seen().newest();
  if (const chronicle& seen = around_.record.seen();
      keeper_->has_id() && is_beyond && seen.forced.contains(had) && seen.is_void(had, who.delivered()))
    return {had, who.delivered()};
  // A joiner may follow a durable history that comes to nothing, also before its file has an id.
  const bool is_unseen =
      replica::wants_durability(protection_.known().text) && !around_.record.seen().histories.contains(lived);
  if ((keeper_->has_id() || is_unseen) && who.delivered() > who.recovered.position)
    return who.stranded.position == who.delivered() ? who.stranded
                                                    : around_.record.seen().named(who.delivered());
  return who.delivered() > who.recovered.position ? recovered_position{lived, who.delivered()}
                                                  : who.recovered;
}

void machine::end_process(bool is_silent) {
  witness& who = *process_->who;
  durable_ = state();
  lose_newest(is_silent);
  lose_writes();
  around_.record.handle_views(who, process_->core, process_->core.current());
  around_.record.handle_crash(who, process_->core.current());
  ++generation_;
  process_.reset();
  clock_.run();
  around_.mesh.set_power(index_, !is_silent);
  around_.wires.handle_gone(index_, is_silent);
  around_.mesh.handle_gone(index_);
  around_.mesh.poke_all(index_);
}

void machine::crash(bool is_silent) {
  if (!process_) return;
  around_.time.say(name_, is_silent ? "is switched off" : "crashes");
  around_.time.mix(7);
  end_process(is_silent);
}

void machine::pause() {
  if (!process_) return;
  around_.time.say(name_, "freezes");
  process_->is_paused = process_->who->is_paused = true;
}

void machine::pause_with_clock() {
  if (!process_) return;
  pause();
  around_.time.say(name_, "its clock stands still");
  clock_.stop();
  around_.record.handle_clock_stopped();
}

void machine::resume() {
  if (!process_ || !process_->is_paused) return;
  clock_.run();
  around_.time.say(name_, "thaws");
  process_->is_paused = false;  // what it believes shows only after its first step
  soon();
}

void machine::set_appetite(std::size_t events, duration period, std::size_t spool_room) {
  appetite_ = events;
  spool_room_ = spool_room;
  meal_ = period;
  eaten_ = 0;
  if (events == 0) soon();
}

std::optional<errc> machine::broadcast(std::vector<base::buffer> payloads) {
  const time_point now = local();
  const auto made = process_->core.broadcast(now, payloads);
  if (made) {
    around_.record.handle_accepted(*process_->who, *made, payloads);
    around_.time.mix(*made);
    if (around_.time.is_traced()) {
      around_.time.say(
          name_, "broadcasts " + std::to_string(payloads.size()) + " from ticket " + std::to_string(*made));
    }
  }
  finish_step(now);
  if (made) return std::nullopt;
  const auto why = static_cast<errc>(made.error().code.value());
  if (why == errc::window_full) around_.seen.reach(state::window_full);
  if (why == errc::not_primary) around_.seen.reach(state::not_primary);
  return why;
}

bool machine::broadcast_filled(std::size_t bytes) {
  if (!is_running() || is_paused()) return false;
  // What the integrity oracle knows a broadcast by stands first.
  const std::uint64_t mark = who()->broadcasts.size() | static_cast<std::uint64_t>(index_ + 1) << 56U;
  std::string payload(std::max(bytes, sizeof mark), '.');
  std::memcpy(payload.data(), &mark, sizeof mark);
  return !broadcast({base::buffer::copy(payload)}).has_value();
}

void machine::leave() {
  around_.time.say(name_, "leaves");
  process_->who->is_leaving = true;
  process_->core.leave_group(local());
  finish_step(local());
}

std::optional<errc> machine::force(bool only_half) {
  const time_point now = local();
  // In a durable group it would found later, and the judges could not tell that it was forced.
  const replica::view_ptr known = file_.newest();
  const bool is_durable = keeper_->has_id() || (known && known->keepers.is_on()) ||
                          replica::wants_durability(protection_.known().text);
  if (is_durable && process_->core.current().as == replica::role::joiner) return errc::refused;
  around_.time.say(name_, "is forced by the operator");
  const auto done = process_->core.force(now, {.needs_half = only_half});
  if (done) {
    around_.record.handle_forced(*process_->who, *process_->core.newest_view());
  } else {
    around_.time.say(name_, done.error().text);
    around_.seen.reach(state::force_refused);
  }
  finish_step(now);
  if (done) return std::nullopt;
  return static_cast<errc>(done.error().code.value());
}

void machine::fence() {
  const std::uint64_t id = ++process_->fence_id;
  around_.record.handle_fence_asked(*process_->who, id,
                                    settings().read_lease != replica::lease_policy::never);
  const time_point now = local();
  const replica::fence_lease lease = process_->core.lease_on_fences();
  if (now < lease.until && lease.at != 0) {  // as the engine does it, on the caller's thread
    around_.record.handle_event(*process_->who, replica::fence_event{id, lease.at});
    around_.seen.reach(state::fence_leased);
    process_->core.note_leased_fences(1);
    if (now >= lease.renew_from) process_->core.renew_fence_lease(now);
  } else {
    process_->core.fence(now, id);
  }
  finish_step(now);
}

void machine::ask(const replica::change& what) {
  const std::uint64_t id = ++process_->change_id;
  around_.record.handle_asked(*process_->who, id, what);
  if (around_.time.is_traced()) around_.time.say(name_, "asks for a change: " + describe(what));
  process_->core.ask(local(), id, what);
  finish_step(local());
}

void machine::arrive(input what) {
  if (!process_) return;
  process_->inbox.push_back(std::move(what));
  soon();
}

void machine::soon() {
  if (!process_ || process_->is_paused || process_->is_step_due) return;
  process_->is_step_due = true;
  around_.time.after(0us, [this, generation = generation_] {
    if (generation_ != generation) return;
    process_->is_step_due = false;
    if (process_->is_paused) return;
    step();
    if (generation_ == generation && !process_->inbox.empty()) soon();
  });
}

void machine::step() {
  const time_point now = local();
  if (writes_.recorded != 0) process_->core.handle_recorded(now, std::exchange(writes_.recorded, 0));
  const bool is_time_first = now >= process_->core.next_deadline() && chance_.percent(50);
  if (is_time_first) process_->core.handle_time(now);
  for (std::size_t i = 0; i < batch_max && !process_->inbox.empty(); ++i) {
    const input what = std::move(process_->inbox.front());
    process_->inbox.pop_front();
    hand_in(what, now);
  }
  if (auto news = std::exchange(keeping_.news, std::nullopt))
    process_->core.handle_file(now, std::move(*news), keeping_.answered);
  if (now >= process_->core.next_deadline()) process_->core.handle_time(now);
  finish_step(now);
}

void machine::hand_in(const input& what, time_point now) {
  auto& time = around_.time;
  time.mix(static_cast<std::uint64_t>(what.kind) + 8 * index_ + 64 * what.from);
  switch (what.kind) {
    case input::what::link_up:
      time.say(name_, time.is_traced() ? "link up with n" + std::to_string(what.from + 1) : "");
      around_.mesh.handle_linked(index_, what.from, what.process);
      around_.record.handle_link(*process_->who, what.process, true);
      process_->core.handle_link_up(now, what.process, around_.record.seen().find(what.process)->name,
                                    around_.wires.segment_of(what.from));
      break;
    case input::what::link_down:
      time.say(name_, time.is_traced() ? "link down with n" + std::to_string(what.from + 1) : "");
      around_.record.handle_link(*process_->who, what.process, false);
      process_->core.handle_link_down(now, what.process);
      break;
    case input::what::refused:
      time.say(name_, time.is_traced() ? "n" + std::to_string(what.from + 1) + " refuses for " +
                                             to_string(what.process).substr(0, 8)
                                       : "");
      process_->core.handle_refused(now, what.process);
      break;
    case input::what::message:
      around_.wires.consumed(what, index_);
      // A link that is closed: what came over it is as lost as what did not come.
      if (protection_.has_retired(around_.wires.policy_of(what.connection))) break;
      if (time.is_traced())
        time.say(name_, "<- n" + std::to_string(what.from + 1) + " " + describe(*what.message));
      time.mix(what.message->what.index() + what.bytes);
      process_->core.handle_message(now, what.process, *what.message);
      break;
    case input::what::written:
      process_->core.handle_written(now, what.process, what.bytes);
      break;
  }
}

void machine::finish_step(time_point now) {
  if (!protection_.has_texts(tuned_by_)) {
    tuned_by_ = protection_.texts();
    process_->core.tune(now, settings());
    around_.seen.reach(state::retimed);
  }
  prove(now);
  process_->core.flush(now);
  if (process_->core.is_calm()) around_.seen.reach(state::calm);
  process_->core.check_calm();
  if (!drain_effects()) return;
  take_events(now);
  if (!drain_effects()) return;
  keep_past();
  process_->core.check();
  process_->who->is_paused = false;
  const replica::status status = process_->core.current();
  show_moments(status);
  around_.record.handle_views(*process_->who, process_->core, status);
  around_.record.handle_step(*process_->who, status, process_->core.newest_view());
  if (around_.after_step) around_.after_step();
  if (farewell_) {
    end_process(false);
    return;
  }
  set_timer(now);
}

bool machine::drain_effects() {
  while (auto what = process_->core.next_effect()) {
    carry_out(*what);
    const bool is_write = std::holds_alternative<replica::persist>(*what);
    if (effects_to_live_ == 0 || (effects_to_live_ == until_write && !is_write)) continue;
    effects_to_live_ = is_write && effects_to_live_ == until_write ? 0 : effects_to_live_ - 1;
    if (effects_to_live_ == 0 && may_die_()) {
      around_.seen.reach(state::crash_between_effects);
      // Nothing that follows from a write has left the process yet: it may as well have been torn.
      if (is_write && file_before_.seat() == file_.seat() && chance_.percent(50)) {
        file_ = file_before_;
        around_.seen.reach(state::torn_file);
      }
      crash(false);
      return false;
    }
  }
  return true;
}

void machine::carry_out(const replica::effect& what) {
  if (const auto* out = std::get_if<replica::send>(&what)) {
    count_message(*out);
    send_out(*out);
  } else if (const auto* keep = std::get_if<replica::persist>(&what)) {
    this->keep(*keep);
  } else if (const auto* drop = std::get_if<replica::drop_link>(&what)) {
    close(*drop);
  } else if (const auto* next = std::get_if<replica::apply_policy>(&what)) {
    apply(next->what->policy);
  } else if (const auto* wanted = std::get_if<replica::bring_history>(&what)) {
    wanted->is_own ? bring_own(*wanted) : bring_past(wanted->from, wanted->may_use_own);
  } else if (const auto* label = std::get_if<replica::label_file>(&what)) {
    keeping_.requests.push_back(*label);
  } else if (const auto* copy = std::get_if<replica::copy_file>(&what)) {
    keeping_.copy = *copy;
  }
}

void machine::apply(const replica::group_policy& policy) {
  const replica::group_policy before = protection_.known();
  protection_.apply(policy);
  if (before.text == policy.text && before.prepared == policy.prepared) return;  // as it started
  show(moment::policy);
  if (!policy.prepared.empty() && protection_.can()) {
    around_.time.after(protection_.loading_time(),
                       [this, generation = generation_, view = policy.prepared_in] {
                         if (generation_ != generation) return;
                         protection_.finish_loading(view);
                         around_.mesh.poke_all(index_);
                         soon();
                       });
  }
  around_.mesh.handle_policy(index_);
}

void machine::configure(const replica::group_policy& policy) {
  around_.time.say(name_, "is given policy " + std::to_string(policy.number));
  protection_.configure(policy);
  around_.mesh.handle_policy(index_);
}

// Every other member is linked with this one by what is prepared.
void machine::prove(time_point now) {
  const replica::group_policy& known = protection_.known();
  const auto view = process_->core.current_view();
  if (known.prepared.empty() || !view || view->policy.prepared_in != known.prepared_in) return;
  auto state = protection_.is_ready() ? replica::proof::proved : replica::proof::pending;
  std::string words = protection_.is_ready() ? "" : "it is not loaded yet";
  if (!protection_.can()) {
    state = replica::proof::cannot;
    words = "it has no such cipher";
  }
  for (const auto& each : view->members) {
    const auto& links = process_->who->links;
    const auto link = links.find(each.seat.process);
    const bool is_linked =
        link != links.end() && link->second &&
        around_.wires.policy_of(index_, around_.homes.at(each.seat.process)) == known.prepared;
    if (each.seat.process == process_->id || is_linked || state != replica::proof::proved) continue;
    state = replica::proof::pending;
    words = "no link with " + each.name;
  }
  if (state == replica::proof::proved) around_.record.handle_proved(*process_->who, known.prepared);
  process_->core.handle_policy_proof(now, known.prepared_in, state, words);
}

void machine::send_out(const replica::send& out) {
  message_ptr message = out.message;
  const bool is_drawn = around_.with_codec && chance_.below(16) == 0;
  if (is_drawn || around_.is_wired) {
    message = through_codec(message);
    around_.seen.reach(state::codec_round_trip);
  }
  for (const auto& to : out.to) {
    const auto home = around_.homes.find(to);
    if (home == around_.homes.end()) continue;
    if (around_.hostile != index_) {
      around_.wires.send(index_, to, home->second, message, out.credit_bytes);
      continue;
    }
    for (const message_ptr& each : voice_.speak(message)) {
      if (each == nullptr) around_.wires.reset(index_, home->second);
      if (each == nullptr) continue;
      if (each != message) around_.seen.reach(state::hostile_message);
      around_.wires.send(index_, to, home->second, each, out.credit_bytes);
    }
  }
}

void machine::close(const replica::drop_link& what) {
  const machine_index there = around_.homes.at(what.process);
  if (!around_.hostile) {
    throw violation("honest_peers", name_ + " drops its link to n" + std::to_string(there + 1) +
                                        ", which told no lie: " + what.reason);
  }
  around_.seen.reach(state::hostile_refused);
  around_.wires.reset(index_, there);
}

void machine::count_message(const replica::send& out) {
  const replica::envelope& what = *out.message;
  auto& seen = around_.seen;
  if (what.by.is_set()) seen.reach(state::frame_relayed);
  if (const auto* data = std::get_if<replica::data>(&what.what)) {
    if (data->total != 0) seen.reach(state::chunked_payload);
    if (what.by.is_set()) seen.reach(state::payload_relayed);
  } else if (const auto* vote = std::get_if<replica::vote>(&what.what)) {
    if (!vote->granted) seen.reach(state::vote_denied);
  } else if (const auto* order = std::get_if<replica::order>(&what.what)) {
    for (const auto& each : order->items) {
      const auto* noop = std::get_if<replica::order_noop>(&each);
      if (noop != nullptr && !noop->dead.empty()) seen.reach(state::half_quorum_by_death);
    }
  } else if (std::holds_alternative<replica::handover>(what.what)) {
    seen.reach(state::handover_sent);
    if (!process_->who->is_leaving) seen.reach(state::handed_over_for_speed);
  } else if (std::holds_alternative<replica::join_refused>(what.what)) {
    seen.reach(state::join_refused);
    if (std::get<replica::join_refused>(what.what).text.find("change its policy") != std::string::npos)
      seen.reach(state::joiner_put_off);
  } else if (const auto* resume = std::get_if<replica::resume>(&what.what)) {
    if (resume->partial != 0) seen.reach(state::chunks_resumed);
  } else if (const auto* fetch = std::get_if<replica::fetch>(&what.what)) {
    const bool is_continued =
        fetch->epoch == asked_.epoch && asked_.first <= fetch->first && fetch->first <= asked_.last;
    if (is_continued && out.to.front() != donor_) seen.reach(state::donor_replaced);
    if (fetch->offset != 0) seen.reach(state::chunks_resumed);
    asked_ = *fetch;
    donor_ = out.to.front();
  } else if (const auto* fetched = std::get_if<replica::fetched>(&what.what)) {
    if (fetched->payloads.empty()) seen.reach(state::window_left_behind);
  }
}

void machine::take_events(time_point now) {
  const replica::status last = process_->core.current();
  process_->who->history = last.history;
  const bool is_durable = delivers_durably(last);
  constexpr std::uint64_t event_bytes = 1000;
  const auto is_hungry = [this] { return appetite_ == 0 || eaten_ < appetite_; };
  for (; spooled_ != 0 && is_hungry(); --spooled_) ++eaten_;
  process_->core.handle_spooled(spooled_ * event_bytes);
  while (is_hungry() || spooled_ < spool_room_) {
    auto what = process_->core.next_event(now);
    if (!what && spooled_ == 0) return;
    if (!what) break;
    ++(is_hungry() ? eaten_ : spooled_);
    if (const auto* got = std::get_if<replica::message_event>(&*what); got != nullptr && is_durable)
      acknowledged_[last.history] = got->position;
    if (const auto* end = std::get_if<replica::farewell_event>(&*what)) farewell_ = *end;
    if (farewell_) judge_copy(*farewell_);
    around_.record.handle_event(*process_->who, *what);
    if (farewell_) return;
  }
  if (is_meal_due_) return;
  is_meal_due_ = true;
  around_.time.after(meal_, [this] {
    is_meal_due_ = false;
    eaten_ = 0;
    soon();
  });
}

void machine::set_timer(time_point now) {
  const time_point next = process_->core.next_deadline();
  if (next == base::never) return;
  // A deadline that has passed comes again a little later: time must not stand still. One that stays is a
  // process that does nothing else.
  if (next > now) process_->haste = 0;
  if (std::exchange(process_->looked_at, now) != now && next <= now) ++process_->haste;
  if (process_->haste > haste_max) throw violation("bounds", name_ + " wakes without end");
  const time_point when = next > now ? clock_.when_it_shows(next) : around_.time.now() + 10us;
  if (process_->wake > around_.time.now() && process_->wake <= when) return;  // that one looks again
  process_->wake = when;
  around_.time.at(when, [this, generation = generation_] {
    if (generation_ != generation) return;
    soon();
  });
}

}  // namespace hauberk::simulator
