// What a machine does with its history file, and with those of others, as the engine does it.
#include <algorithm>

#include "simulator/machine.hpp"
#include "simulator/sometimes.hpp"

namespace hauberk::simulator {

// Written behind the delivery, so a crash costs it something; a power off more.
void machine::lose_newest(bool is_silent) {
  if (!archive_.label().empty()) return is_silent ? archive_.cut_power(chance_) : void();
  const position_t kept = archive_.last();
  if (kept == 0 || is_archive_perfect_ || chance_.percent(40)) return;
  if (is_silent && chance_.percent(10)) return archive_.clear({});
  (void)archive_.cut(kept - chance_.below(std::min<position_t>(kept, is_silent ? 2000 : 100)));
}

void machine::perfect_history_file() {
  is_archive_perfect_ = true;
  archive_.resize(~std::size_t{0});
}

std::vector<const replica::past*> machine::history_around(const recovered_position& point) const {
  std::vector<const replica::past*> records;
  if (!file_.decided || !file_.decided->continues(point) || !archive_.covers(point.position)) return records;
  const position_t last = history::kept_by(*file_.decided, {archive_.history(), archive_.last()});
  for (position_t at = archive_.first(); point.position <= last && at <= last;
       at = records.back()->last() + 1)
    records.push_back(&archive_.at(at));
  return records;
}

void machine::keep_past() {
  work_keeper();
  if (keeper_->has_id() || keeping_.is_syncing || keeping_.has_failed) return;
  const auto by = process_->core.current_view();
  if (!by || is_brought_ || history::is_older(*by, decided_)) return;
  (void)history::settle(archive_, *by);
  while (const auto one = process_->core.next_past(archive_.last())) {
    if (archive_.last() != 0 && one->first() > archive_.last() + 1 && fill_gap(*by)) continue;
    (void)history::keep(archive_, *one, *by);
  }
}

/// Brings the file one record that it lacks before what the log has.
bool machine::fill_gap(const replica::view& by) {
  const auto donor = find_archive({archive_.history(), archive_.last()}, archive_.last() + 1);
  if (!donor) return false;
  around_.seen.reach(state::history_filled);
  return bool(history::keep(archive_, (*around_.machines)[*donor].served(archive_.last() + 1), by));
}

/// Who is reached, is in a group whose history goes on from there, and has what comes next.
std::optional<machine_index> machine::find_archive(const recovered_position& from, position_t next) const {
  for (machine_index i = 0; i < around_.machines->size(); ++i) {
    const machine& there = (*around_.machines)[i];
    const replica::status now =
        there.is_running() && !there.is_paused() ? there.core()->current() : replica::status{};
    const bool is_keeper = there.is_running() && there.keeper_->has_id();
    const bool lives =
        is_keeper ? now.is_committing && now.released >= next && !there.keeping_.has_failed : now.primary;
    const auto view = lives ? there.core()->current_view() : nullptr;
    const bool is_near =
        i != index_ && view && !around_.wires.is_blocked(i, index_) && !around_.wires.is_blocked(index_, i);
    if (is_near && view->continues(from) && there.archive_.covers(next) &&
        (is_keeper ? there.agreed_upto()
                   : history::kept_by(*view, {there.archive_.history(), there.archive_.last()})) >= next)
      return i;
  }
  return std::nullopt;
}

/// A keeper whose file lacks what comes next still says that its log goes on from there.
bool machine::is_confirmed(const recovered_position& end) const {
  for (machine_index i = 0; i < around_.machines->size(); ++i) {
    const machine& there = (*around_.machines)[i];
    if (i == index_ || !there.is_running() || there.is_paused() || around_.wires.is_blocked(i, index_) ||
        around_.wires.is_blocked(index_, i))
      continue;
    const replica::status now = there.core()->current();
    const auto view = there.core()->current_view();
    if (view && view->keepers.is_on() && now.is_committing && view->continues(end) &&
        end.position + 1 >= now.log_start && end.position <= now.committed)
      return true;
  }
  return false;
}

/// Nobody takes a full copy without having looked for what is missing on the disks in reach.
void machine::judge_copy(const replica::farewell_event& why) const {
  if (why.reason != errc::state_transfer_needed || !around_.has_files || around_.hostile ||
      process_->who->is_leaving)
    return;
  const recovered_position had = state();
  if (needs_copy_ && had.history.is_nil()) return;  // messages are of no use to it
  if (sought_ && sought_->position >= had.position) return;
  if (const auto donor = find_archive(had, had.position + 1))
    throw violation("copies", name_ + " takes a full copy, and n" + std::to_string(*donor + 1) +
                                  " has what follows position " + std::to_string(had.position) + " on disk");
}

/// As far as its state file shows that the group went on from there.
recovered_position machine::beyond(const recovered_position& from) const {
  if (keeper_->has_id()) return keeper_->state().stored_beyond(from);
  if (!decided_ || from.history.is_nil() || !decided_->continues(from) || !archive_.covers(from.position + 1))
    return {};
  const position_t upto =
      std::min(history::kept_by(*decided_, {archive_.history(), archive_.last()}), archive_.last_message());
  return upto > from.position ? recovered_position{decided_->history, upto} : recovered_position{};
}

void machine::bring_own(const replica::bring_history& wanted) {
  const recovered_position& from = wanted.from;
  is_brought_ = true;
  around_.seen.reach(state::own_history);
  keeping_.copy.reset();
  const bool is_as_planned = !keeping_.is_syncing && keeper_->state().end == wanted.upto;
  const recovered_position upto = wanted.upto.history.is_nil() ? beyond(from)
                                  : is_as_planned              ? wanted.upto
                                                               : recovered_position{};
  process_->who->filed = upto;
  const bool is_unmarked = !keeping_.is_syncing && !keeper_->state().can_claim();
  if ((is_as_planned || is_unmarked) && !wanted.lender.empty()) {
    process_->who->filed = wanted.upto;
    return bring_lent(wanted);
  }
  bring_own_next(from.position + 1, upto, [this, upto] {
    is_brought_ = false;
    process_->core.handle_past_end(local(), upto.history);
    finish_step(local());
  });
}

// All of it at once, or nothing.
void machine::bring_lent(const replica::bring_history& wanted) {
  const machine& lender = *std::ranges::find(*around_.machines, wanted.lender, &machine::name);
  const bool is_there = lender.is_running() && lender.keeper_->state().end == wanted.upto &&
                        lender.archive_.covers(wanted.from.position + 1);
  std::vector<replica::past> lent;
  for (position_t at = wanted.from.position; is_there && at < wanted.upto.position; at = lent.back().last())
    lent.push_back(lender.archive_.at(at + 1));
  around_.time.after(1ms, [this, lent, history = wanted.upto.history, generation = generation_] {
    if (generation_ != generation) return;
    for (const replica::past& one : lent)
      if (!process_->core.handle_past(local(), one) && !around_.hostile)
        throw violation("archive", name_ + " is lent what does not go on from what its application has");
    is_brought_ = false;
    process_->core.handle_past_end(local(), lent.empty() ? uuid{} : history);
    finish_step(local());
  });
}

void machine::bring_own_next(position_t next, const recovered_position& upto, std::function<void()> then) {
  around_.time.after(500us, [this, next, upto, then = std::move(then), generation = generation_] {
    if (generation_ != generation) return;
    if (next > upto.position) return then();
    if (process_->is_paused || !process_->core.has_room_for_past()) return bring_own_next(next, upto, then);
    const replica::past& kept = archive_.at(next);
    const replica::past one = kept.last() > upto.position ? kept.until(upto.position) : kept;
    if (!process_->core.handle_past(local(), one)) {
      if (!around_.hostile)
        throw violation("archive", name_ + " has what does not go on from what its application has");
      return then();
    }
    filed_ = {one.history_after(filed_.history), one.last()};
    finish_step(local());
    if (generation_ == generation) bring_own_next(one.last() + 1, upto, then);
  });
}

void machine::bring_past(const recovered_position& from, bool may_use_own) {
  around_.time.after(1ms, [this, from, may_use_own, generation = generation_] {
    if (generation_ != generation) return;
    is_brought_ = true;
    filed_ = from;
    if (const recovered_position own = beyond(from);
        may_use_own && !own.history.is_nil() && (find_archive(own, own.position + 1) || is_confirmed(own))) {
      around_.seen.reach(state::own_history_confirmed);
      return bring_own_next(from.position + 1, own, [this, own] { bring_next(own, own.history); });
    }
    if (const auto donor = find_archive(from, from.position + 1)) {
      around_.seen.reach(state::history_brought);
      around_.time.say(name_, "catches up from the file of n" + std::to_string(*donor + 1));
      return bring_next(from, from.history);
    }
    is_brought_ = false;
    sought_ = from;
    process_->core.handle_past_end(local(), {});
    finish_step(local());
  });
}

/// What follows `at`, of whoever has it. `history`: that of who brought it last.
void machine::bring_next(const recovered_position& at, const uuid& history) {
  around_.time.after(500us, [this, at, history, generation = generation_] {
    if (generation_ != generation) return;
    if (process_->is_paused || !process_->core.has_room_for_past()) {
      around_.time.after(5ms, [this, at, history, generation] {
        if (generation_ == generation) bring_next(at, history);
      });
      return;
    }
    const time_point now = local();
    const auto donor = find_archive(at, at.position + 1);
    if (!donor) {  // that was all, or it is gone
      is_brought_ = false;
      process_->core.handle_past_end(now, history);
      return finish_step(now);
    }
    const machine& there = (*around_.machines)[*donor];
    const replica::past one = there.served(at.position + 1);
    const replica::view& its = *there.core()->current_view();
    const uuid lives_in = its.keepers.is_on() ? its.history_at(one.last()) : its.history;
    const recovered_position behind{lives_in, one.last()};
    const replica::view line = history::line_from(lives_in, {at, filed_});
    if (!keeper_->has_id()) {
      (void)history::settle(archive_, line);
      if (archive_.last() == 0 || one.first() <= archive_.last() + 1)
        (void)history::keep(archive_, one, line);
    } else {
      const bool is_compared_first =
          !keeping_.has_failed &&
          keeper_->state().may_differ_from(at.position + 1, one.last(), one.what.entry_epoch);
      const bool is_file_busy = (keeping_.is_syncing && !keeping_.has_brought) || keeping_.hangs;
      keep_brought(one.from(at.position + 1), line);
      if (is_compared_first && (is_file_busy || keeping_.has_failed)) return bring_next(at, history);
    }
    process_->who->filed = behind;
    if (!process_->core.handle_past(now, one)) {
      if (!around_.hostile)
        throw violation("archive", name_ + " is brought what does not go on from what it has");
      is_brought_ = false;  // it has believed a liar
      process_->core.handle_past_end(now, {});
      return finish_step(now);
    }
    filed_ = {one.history_after(filed_.history), one.last()};
    finish_step(now);
    if (generation_ == generation) bring_next(behind, lives_in);
  });
}

}  // namespace hauberk::simulator
