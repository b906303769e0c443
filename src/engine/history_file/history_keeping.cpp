// The part of `history_file` for a file with an id, in a durable group. One batch is on its way at a time and
// ends with a sync, so the next one has all that was committed meanwhile. The strand goes by what the thread
// reports.
#include <algorithm>
#include <utility>

#include "engine/draw_uuid.hpp"
#include "engine/history_file/history_file.hpp"

namespace hauberk::engine {
namespace {

using namespace std::chrono_literals;

constexpr auto slow_words_gap = 10s, scrub_period = 10s;
constexpr base::duration care_period = 250ms, retry_least = 1s, retry_most = 16s;
/// Longer than the pause between two batches, so that under load the next sync takes the proof along.
constexpr base::duration proof_delay = 50ms;

}  // namespace

void history_file::relabel(const replica::label_file& what) {
  if (!thread_ && settings_.arbitrator) (void)open_now({}, {});
  if (!writer_.is_open()) return strand_.replica->handle_file(strand_.now, {}, what.number);
  begin_work();
  thread_->run([this, what, fresh = draw_uuid()] {
    const auto began = net::transport::now();
    writer_.relabel(what, fresh);
    report(what.number, net::transport::now() - began);
  });
}

void history_file::begin_copy(const replica::copy_file& what) {
  if (!writer_.is_open() || !is_keeper() || work_.count != 0 || gap_ != gap::none) return;
  copied_from_ = what.from;
  copy_source_first_ = what.first;
  gap_ = gap::found;
  follow_as_keeper(*what.by);
  hand_over({.by = what.by, .may_have_tail = what.may_have_tail});
}

void history_file::take_as_keeper() {
  const replica::view_ptr by = work_.count == 0 ? strand_.replica->view_for_file() : nullptr;
  if (!by || kept_.id.is_nil()) return;
  const replica::status now = strand_.replica->current();
  writer_.note_delivered(settings_.arbitrator
                             ? std::min(now.delivered, strand_.replica->safe_without_arbitrators())
                             : now.delivered);
  strand_.replica->handle_first_unsaved(writer_.first_unsaved());
  const replica::file_comparison compared = strand_.replica->compare(kept_);
  batch made{.by = by,
             .by_at = now.view_at,
             .stored = now.released,
             .agreed = compared.agreed,
             .is_end_kept = compared.is_end_kept,
             .is_primary = now.primary};
  follow_as_keeper(*by);
  const bool is_cut = fed_ != kept_.end && kept_.first != 0;
  const position_t shared = fed_.position;
  if (compared.after < shared) fed_ = {by->history_at(compared.after), compared.after};
  gather(made, compared.upto, shared);
  const bool has_that_view =
      kept_.end.history == by->history && now.view_at != 0 && now.view_at <= kept_.end.position;
  const bool lacks_mark = kept_.marks.empty() && has_that_view && kept_.promised <= by->keepers.era;
  const bool lacks_note = kept_.lacks_note(std::min(now.released, compared.agreed));
  if (made.records.empty() && !is_cut && !lacks_mark && !lacks_note) return;
  hand_over(std::move(made));
}

void history_file::follow_as_keeper(const replica::view& by) {
  const position_t shared = last_of(by);
  fed_ = shared == kept_.end.position ? kept_.end : recovered_position{by.history_at(shared), shared};
}

// The two files may differ in their last entries, so those are brought again (AHEAD 4).
recovered_position history_file::start_of_copy() const {
  const position_t end = kept_.end.position;
  const position_t after = std::max(kept_.certain_of(end), std::max<position_t>(copy_source_first_, 1) - 1);
  return kept_.can_claim() && after < end ? recovered_position{kept_.newest().history_at(after), after}
                                          : fed_;
}

position_t history_file::stored_upto() const {
  const replica::status now = strand_.replica->current();
  return strand_.replica->current_view() ? std::min(now.released, strand_.replica->compare(kept_).agreed) : 0;
}

void history_file::begin_work() {
  if (work_.count++ == 0) work_.since = strand_.now;
}

void history_file::hear(const replica::file_state& state, const recovered_position& end,
                        std::uint64_t answers) {
  const bool had_id = !kept_.id.is_nil();
  kept_ = state;
  work_.since = strand_.now;
  if (--work_.count == 0 && had_id && state.id.is_nil()) fed_ = end;
  // Nothing may be brought to a file that was not cut as expected.
  if (work_.count == 0 && gap_ == gap::found && !state.id.is_nil() && fed_ != state.end) note_filled(true);
  if (!strand_.is_out) strand_.replica->handle_file(strand_.now, state, answers);
}

// The proof's sync and the scrub change nothing that `kept` says, so the file stays at rest.
void history_file::handle_time() {
  if (strand_.now < next_care()) return;
  care_.looks_at = strand_.now + care_period;
  const bool is_proof_due = strand_.now >= care_.proves_at;
  if (is_proof_due) care_.proves_at = base::never;
  if (!thread_ || !is_at_rest()) return;
  if (!writer_.is_open() || writer_.is_damaged()) return reopen();
  if (kept_.id.is_nil()) return;
  if (is_proof_due) {
    const replica::status now = strand_.replica->current();
    const position_t delivered = now.primary && now.history == kept_.end.history ? stored_upto() : 0;
    thread_->run([this, delivered] { writer_.sync_the_proof(delivered); });
  } else if (strand_.now >= care_.scrubs_at && strand_.is_primary) {
    // Not earlier: it gives up all that precedes any damage, and a node that waits may yet be forced.
    care_.scrubs_at = strand_.now + scrub_period;
    thread_->run([this] { writer_.scrub(); });
  }
}

// Only a durable group needs the file enough to try a failing disk again.
void history_file::reopen() {
  if (!writer_.is_open() && !kept_.id.is_nil()) strand_.replica->handle_file(strand_.now, kept_ = {}, 0);
  const replica::view_ptr view = strand_.replica->newest_view();
  const bool is_wanted = writer_.is_open() || (view ? view->keepers.is_on() : settings_.common.is_durable);
  if (!is_wanted || strand_.now < care_.reopens_at) return;
  begin_work();
  thread_->run([this] {
    const bool is_open = writer_.reopen();
    strand_.post([this, is_open, state = writer_.state(), end = writer_.end()] {
      hear_reopened(is_open, state, end);
    });
  });
}

// It is open only from here on: before, the replica might have asked for an id in the place of the one it
// has.
void history_file::hear_reopened(bool is_open, const replica::file_state& state,
                                 const recovered_position& end) {
  const bool is_soon_again = strand_.now < care_.reopens_at + 2 * retry_most;
  if (is_open) care_.rest = is_soon_again ? std::clamp(2 * care_.rest, retry_least, retry_most) : retry_least;
  care_.reopens_at = strand_.now + (is_open ? care_.rest : retry_least);
  if (is_open && !strand_.is_out) writer_.begin();
  fed_ = end;
  hear(state, end, 0);
}

void history_file::warn_if_slow(base::duration patience) {
  if (work_.count == 0 || strand_.now < std::max(work_.since + patience, work_.warns_at)) return;
  work_.warns_at = strand_.now + slow_words_gap;
  settings_.log(base::level::warning,
                "a sync of the history file " + settings_.history_file + " has taken " +
                    std::to_string((strand_.now - work_.since) / std::chrono::seconds(1)) +
                    " s so far: check its disk. Meanwhile commits need a quorum of the other keepers");
}

// ---- its thread ----

void history_file::report(std::uint64_t answers, base::duration took) {
  strand_.post_for_commit([this, state = writer_.state(), end = writer_.end(), answers, took] {
    numbers_.count.sync_time.add(took);
    care_.proves_at = strand_.now + proof_delay;
    hear(state, end, answers);
  });
}

}  // namespace hauberk::engine
