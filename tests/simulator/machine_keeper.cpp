// What a machine does with a history file that has an id, as the engine does it: one batch at a time, and a
// sync that takes its time.
#include <algorithm>
#include <limits>
#include <utility>

#include "simulator/machine.hpp"

namespace hauberk::simulator {
namespace {

/// So long a gap in the file waits for somebody who can fill it.
constexpr duration gap_patience = 15s;

}  // namespace

// What a killed process had written is still in the kernel's memory, so the next one syncs it.
replica::file_state machine::open_keeper(const start_mode& how) {
  keeping_ = {};
  archive_.mend();
  keeper_.emplace(archive_, around_.settings.window_bytes / 8);
  saved_ = how.recovered.position;
  (void)keeper_->sync(0);
  return keeper_->state();
}

void machine::lose_history() {
  archive_.clear({});
  (void)archive_.relabel({});
  (void)archive_.sync();
}

bool machine::delivers_durably(const replica::status& now) const {
  const replica::view_ptr in = keeper_->has_id() && now.primary ? process_->core.current_view() : nullptr;
  return in && in->history == now.history && in->keepers.is_binding() && !in->keepers.is_ending();
}

// P23. The engine saves what `may_be_acknowledged`, so all else that is cut must have reached no application.
void machine::judge_cut(const replica::view& by) const {
  const replica::file_state file = keeper_->state();
  const position_t shared = file.shared_with(by);
  if (around_.hostile || file.marks.empty() || shared >= file.end.position || keeper_->is_later_than(by))
    return;
  position_t acknowledged = 0;
  for (const machine& other : *around_.machines)
    for (const auto& [history, upto] : other.acknowledged_)
      acknowledged =
          std::max(acknowledged, std::min(file.newest().shares({history, upto}), file.end.position));
  for (position_t at = std::max(shared + 1, file.first); at <= acknowledged; ++at) {
    if (archive_.at(at).from(at).until(at).payloads.empty()) continue;
    if (history::may_be_acknowledged(file, 0, by, shared)) return around_.seen.reach(state::lost_saved);
    throw violation("silent_loss", name_ + " drops the acknowledged message at " + std::to_string(at) +
                                       " from its history file, and does not save it");
  }
}

void machine::work_keeper() {
  for (; keeping_.is_closed && !keeping_.requests.empty(); keeping_.requests.pop_front()) {
    keeping_.answered = keeping_.requests.front().number;
    keeping_.news = replica::file_state{};
    soon();
  }
  if (keeping_.is_syncing || keeping_.has_failed || keeping_.hangs) return;
  if (!keeping_.requests.empty()) {
    const replica::label_file asked = keeping_.requests.front();
    keeping_.requests.pop_front();
    show(moment::label);
    return after_sync([this, asked] {
      keeping_.answered = asked.number;
      return keeper_->relabel(asked, chance_.id());
    });
  }
  if (!keeper_->has_id()) return;
  if (const auto copy = std::exchange(keeping_.copy, std::nullopt)) return copy_file(*copy);
  const replica::view_ptr by = process_->core.view_for_file();
  if (!by || is_brought_) return;
  const auto has_more = [&] {
    const replica::file_comparison compared = process_->core.compare(keeper_->state());
    return process_->core.next_past(compared.after, compared.upto).has_value();
  };
  const bool is_idle = by == keeping_.idle_in && !has_more();
  if (is_idle && !keeper_->state().lacks_note(std::numeric_limits<position_t>::max())) return;
  const replica::status now = process_->core.current();
  constexpr position_t saved_lag_max = 200;
  const position_t lag = chance_.percent(10) ? 0 : chance_.below(saved_lag_max);
  saved_ = std::max(saved_, std::min(now.delivered - std::min(now.delivered, lag), keeping_.saves_upto));
  if (who()->is_arbitrator) saved_ = std::min(saved_, process_->core.safe_without_arbitrators());
  process_->core.handle_first_unsaved(saved_ + 1);
  archive_.retain_from(history::first_retained(saved_ + 1));
  const replica::file_state before = keeper_->state();
  judge_cut(*by);
  result<void> done = keeper_->settle(*by);
  if (!done && done.error().code == errc::superseded) return;  // the replica has yet to hear of a copy
  if (done && by->keepers.is_on()) done = keeper_->allow_tail(true);
  for (position_t compared_upto = 0; done;) {
    const replica::file_state file = keeper_->state();
    const position_t last = file.end.position;
    const replica::file_comparison compared = process_->core.compare(file);
    const auto one =
        process_->core.next_past(std::min(last, std::max(compared.after, compared_upto)), compared.upto);
    if (!one) break;
    compared_upto = one->last();
    if (one->last() > now.committed) around_.seen.reach(state::written_ahead);
    const bool is_gap = last != 0 && one->first() > last + 1;
    const auto donor = is_gap ? find_archive(keeper_->state().end, last + 1) : std::nullopt;
    keeping_.gap_since = is_gap && !donor ? std::min(keeping_.gap_since, around_.time.now()) : base::never;
    const bool is_one_away =
        is_gap && std::ranges::any_of(*around_.machines, [&](const machine& other) {
          return !other.is_running() || other.is_paused() || !other.core()->current().is_committing;
        });
    if (is_one_away && !donor && around_.time.now() < keeping_.gap_since + gap_patience) break;
    done = donor ? match_and_keep((*around_.machines)[*donor].served(last + 1), *by, 0)
                 : match_and_keep(*one, *by, now.view_at);
  }
  if (!done) return fail_keeper();
  const position_t stored = std::min(now.released, process_->core.compare(keeper_->state()).agreed);
  if (keeper_->state() == before && !before.lacks_note(stored)) return void(keeping_.idle_in = by);
  show(moment::sync);
  after_sync([this, stored] { return keeper_->sync(stored); });
}

result<void> machine::match_and_keep(const replica::past& what, const replica::view& by, position_t by_at) {
  const position_t before = archive_.last(), last_message = archive_.last_message();
  const auto matched = keeper_->match(what, [this](position_t /*shared*/) {
    if (around_.record.seen().forced.empty() && !around_.hostile)
      throw violation("false_loss", name_ + " replaces stored entries, and nobody has forced the group");
    return result<void>();
  });
  if (!matched) return matched.error();
  if (archive_.last() < before)
    around_.seen.reach(archive_.last() < last_message ? state::written_ahead_cut : state::padding_cut);
  return *matched ? keeper_->keep(what, by, by_at) : result<void>();
}

// What is brought for the application. Records that come during a sync share it.
void machine::keep_brought(const replica::past& what, const replica::view& line) {
  if ((keeping_.is_syncing && !keeping_.has_brought) || keeping_.has_failed || keeping_.hangs) return;
  if (!keeper_->drop_tail_for(what, filed_.history)) return fail_keeper();
  if (!keeper_->goes_on_with(what, filed_.history)) return;
  around_.seen.reach(state::brought_kept);
  archive_.retain_from(history::first_retained(saved_ + 1));
  if (!keeper_->keep(what, line, 0)) return fail_keeper();
  if (std::exchange(keeping_.has_brought, true)) return;
  after_sync([this] {
    keeping_.has_brought = false;
    return keeping_.has_failed ? result<void>(error(errc::bad_file, "it has failed")) : keeper_->sync(0);
  });
}

// Some records at a time, as long as the other file stays what it was.
void machine::copy_file(const replica::copy_file& what) {
  const auto from = std::ranges::find(*around_.machines, what.from, &machine::name);
  const machine_index there = from->index();
  if (!from->is_running() || from->is_paused() || around_.wires.is_blocked(there, index_)) return;
  result<void> done = keeper_->settle(*what.by);
  if (!done && done.error().code == errc::superseded) return;
  if (done && what.may_have_tail) done = keeper_->allow_tail(true);
  position_t copied =
      std::max(keeper_->state().certain_of(archive_.last()), std::max<position_t>(what.first, 1) - 1);
  for (std::uint64_t left = chance_.percent(70) ? ~0U : chance_.below(4); done && left != 0;) {
    const replica::file_state mine = keeper_->state(), its = from->keeper_->state();
    copied = std::min(copied, mine.end.position);
    if (!its.can_claim() || !its.newest().continues(mine.end) || !from->archive_.covers(copied + 1)) break;
    around_.seen.reach(state::file_copied);
    archive_.retain_from(history::first_retained(saved_ + 1));
    const replica::past& next = from->archive_.at(copied + 1);
    done = match_and_keep(next, *what.by, 0);
    copied = next.last();
    if (copied > mine.end.position) --left;
  }
  if (!done) return fail_keeper();
  show(moment::copy);
  after_sync([this] { return keeper_->sync(0); });
}

void machine::after_sync(std::function<result<void>()> sync) {
  keeping_.is_syncing = true;
  keeping_.idle_in = nullptr;
  const bool is_stuck = chance_.below(2000) < around_.keeping.percent_stuck;
  const duration takes = 100us + std::exchange(keeping_.stalled_for, {}) +
                         chance_.below(is_stuck ? around_.keeping.stuck : around_.keeping.usual);
  around_.time.after(takes, [this, sync = std::move(sync), generation = generation_] {
    if (generation_ != generation) return;
    if (!sync()) return fail_keeper();
    keeping_.is_syncing = false;
    keeping_.news = keeper_->state();
    soon();
  });
}

// The power fails between two calls to the disk, or the disk alone does.
void machine::fail_keeper() {
  keeping_.has_failed = true;
  around_.time.after(0us, [this, generation = generation_] {
    if (generation_ != generation) return;
    if (chance_.percent(70)) {
      around_.seen.reach(state::cut_between_writes);
      return crash(true);
    }
    around_.seen.reach(state::keeper_failed);
    around_.time.say(name_, "cannot write its history file");
    keeping_.is_closed = true;
    keeping_.news = replica::file_state{};
    soon();
    around_.time.after(1s + chance_.below(duration(3s)), [this, generation] {
      if (generation_ == generation) reopen_keeper();
    });
  });
}

// What was not synced may be on the disk or not.
void machine::reopen_keeper() {
  around_.time.say(name_, "opens its history file again");
  archive_.cut_power(chance_);
  keeper_.emplace(archive_, around_.settings.window_bytes / 8);
  (void)keeper_->sync(0);
  keeping_ = {.requests = std::move(keeping_.requests), .news = keeper_->state()};
  soon();
}

void machine::show(moment what) {
  if (around_.watch) around_.watch(index_, what);
}

void machine::show_moments(const replica::status& now) {
  const replica::status& before = process_->who->status;
  if (now.history != before.history && !now.history.is_nil())
    show(now.as == replica::role::leader ? moment::founding : moment::new_history);
  if (now.epoch != before.epoch && now.history == before.history && keeper_->has_id()) show(moment::election);
  if (now.self != before.self && !before.self.is_nil()) show(moment::seat_ended);
  if (now.are_keepers_changing != before.are_keepers_changing) show(moment::keepers);
}

replica::past machine::served(position_t from) const {
  const replica::past& kept = archive_.at(from);
  if (!keeper_->has_id()) return kept;
  // The file may not have been cut for this history yet.
  const position_t most = std::min(process_->core.current().released, agreed_upto());
  return kept.last() > most ? kept.until(most) : kept;
}

position_t machine::agreed_upto() const { return process_->core.compare(keeper_->state()).agreed; }

}  // namespace hauberk::simulator
