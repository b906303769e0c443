#include "machine/colleagues.hpp"

#include <algorithm>
#include <span>
#include <utility>

#include "machine/option_values.hpp"

namespace hauberk::machine {

using namespace std::chrono_literals;

colleagues::colleagues(const config& options, state_machine& state, bookkeeping& books, submissions& commands,
                       const surroundings& around)
    : time_step(state.group_time_step() > 0ms ? std::clamp(state.group_time_step(), 10ms, 1000ms) : 0ms),
      name_(*options.get("node.name")),
      compares_(lower_value(options, "service.on_difference") != "ignore"),
      stops_if_outvoted_(compares_ && lower_value(options, "service.on_difference") != "report"),
      has_peers_(!options.get("gmcast.peers")->empty()),
      state_(state),
      books_(books),
      commands_(commands),
      around_(around),
      agreement_(name_, books.results),
      turns_(name_) {
  note_members(0);
}

// A slow member must not hold up the time, or the news that a pause is over.
bool colleagues::send(group& in, note said) const {
  said.sender = name_;
  const std::string bytes = said.encode();
  return in.broadcast_urgent(std::as_bytes(std::span(bytes))).has_value();
}

void colleagues::take(const note& said, bool is_own) {
  switch (said.what) {
    case note::kind::check:
      return take_check(said);
    case note::kind::report:
      agreement_.take_report(said);
      return publish();
    case note::kind::clock:
    case note::kind::lone_clock: {
      books_.time.take(said);
      const std::lock_guard hold(clock_mutex_);
      clock_.hear(said, is_own, books_.time, clock::now());
      return commands_.await_time(time_step != 0ms && !clock_.is_current());
    }
    case note::kind::pause_wanted:
    case note::kind::pause_over:
      return turns_.take(said);
  }
}

void colleagues::take_check(const note& said) {
  if (!compares_) return;
  const clock::time_point began = clock::now();
  std::optional<std::uint64_t> state_hash;
  around_.call([&] { state_hash = state_.hash_of_state(); }, "`hash_of_state`");
  state_hash_took_ = clock::now() - began;
  agreement_.take_check(books_.at.position, said.value, state_hash);
  checks_at_.reset();
}

void colleagues::publish() {
  if (!compares_) return;
  differing_ = agreement_.differing();
  is_outvoted_ = agreement_.is_outvoted();
  is_disputed_ = !agreement_.objection_to_copy({}).empty();
  // Before its own view it applies old reports, whose differences may have been repaired since.
  if (view_at_ == 0 && !is_outvoted_) return;
  const std::string now = agreement_.problem();
  if (std::exchange(problem_, now) != now && !now.empty()) around_.log(log_level::error, now);
}

std::optional<error> colleagues::refusal() const {
  if (!stops_if_outvoted_ || !is_outvoted_) return std::nullopt;
  return error(errc::refused, "this member differs from most others: ask another member");
}

void colleagues::take_view(const view& now, group& in) {
  std::size_t with_data = 0;
  for (const member& one : now.members) {
    if (one.name == name_) rank_ = with_data;
    if (!one.arbitrator) ++with_data;
  }
  note_members(now.primary ? with_data : 0);
  if (std::exchange(view_at_, now.start) != now.start) {
    agreement_.take_view(now, true);
    turns_.take_view(now);
    publish();
  }
  if (checks_at_) checks_at_ = std::min(*checks_at_, clock::now() + 1s);  // it may be lost
  tell_clock(in);
  if (!now.primary) note_lead(false);
  around_.call([&] { state_.view_changed(now); }, "`view_changed`");
}

void colleagues::take_past_view(const view& then) {
  agreement_.take_view(then, false);
  turns_.take_view(then);
}

void colleagues::enter() {
  entered_at_ = clock::now();
  if (!compares_) books_.results.outvoted_at = 0;  // an operator has chosen this state
  publish();
}

void colleagues::leave() {
  note_members(0);
  note_lead(false);
  view_at_ = 0;
  agreement_.leave();
  report_.reset();
}

void colleagues::note_members(std::size_t count) {
  members_ = count;
  const std::lock_guard hold(clock_mutex_);
  clock_.note_members(count, books_.time, clock::now());
  commands_.await_time(time_step != 0ms && !clock_.is_current());
}

void colleagues::note_lead(bool leads) {
  if (std::exchange(leads_, leads) != leads)
    around_.call([&] { state_.leadership_changed(leads); }, "`leadership_changed`");
}

void colleagues::tend(group& in) {
  tended_at_ = clock::now();
  if (members_ == 0) return;
  const std::optional<view> current = in.current_view();
  note_lead(current && current->primary && current->leader == name_);
  if (!report_) report_ = agreement_.take_own_report();
  if (report_ && send(in, *report_)) report_.reset();
  if (!compares_ || members_ < 2 || !agreement_.needs_check()) return;
  // One check is enough, so each member leaves it to those before it. Hashing takes 2% of the time at most.
  const clock::time_point now = clock::now();
  const clock::duration period = std::max<clock::duration>(1s, 50 * state_hash_took_);
  if (!checks_at_) checks_at_ = now + period + static_cast<int>(rank_) * period / 4;
  if (now >= *checks_at_ && send(in, {.what = note::kind::check, .value = members_}))
    checks_at_ = now + 10 * period;
}

void colleagues::tell_clock(group& in) {
  if (time_step == 0ms) return;
  const clock::time_point now = clock::now();
  const bool expects_second_clock = has_peers_ && now < entered_at_.load() + 5s;
  const bool has_commands = !commands_.is_empty();
  const own_clock::circumstances here{.is_needed = !expects_second_clock && (is_time_wanted_ || has_commands),
                                      .is_deaf = now > tended_at_.load() + 200ms};
  const std::lock_guard hold(clock_mutex_);
  if (has_commands) clock_.use(now);
  auto said = clock_.tell(std::chrono::system_clock::now(), now, here);
  commands_.await_time(!clock_.is_current());
  if (said) send(in, std::move(*said));
}

void colleagues::answer_clock(group& in) {
  if (time_step == 0ms) return;
  std::unique_lock hold(clock_mutex_);
  if (!clock_.is_awaited()) return;
  hold.unlock();
  tell_clock(in);
}

bool colleagues::use_time() {
  if (time_step == 0ms) return false;
  const std::lock_guard hold(clock_mutex_);
  return clock_.use(clock::now());
}

bool colleagues::is_in_round() {
  if (time_step == 0ms) return false;
  const std::lock_guard hold(clock_mutex_);
  return clock_.is_in_round();
}

bool colleagues::ask_for_time() {
  if (time_step == 0ms) return true;
  const std::lock_guard hold(clock_mutex_);
  if (!clock_.is_current()) is_time_wanted_ = true;
  return clock_.is_current();
}

bool colleagues::may_pause(group& in, clock::duration pause) {
  constexpr auto unnoticed = 50ms;
  if (members_ < 2 || pause < unnoticed) return true;
  const clock::time_point now = clock::now();
  if (turns_.ask(now)) send(in, {note::kind::pause_wanted});
  return turns_.is_own_turn(now, pause, members_);
}

void colleagues::end_pause(group& in) {
  if (turns_.finish()) send(in, {note::kind::pause_over});
}

}  // namespace hauberk::machine
