// The part of `history_file` for a file with an id, in a durable group. One batch is on its way at a time and
// ends with a sync, so the next one has all that was committed meanwhile. The strand goes by what the thread
// reports.
#include <algorithm>
#include <utility>

#include "engine/draw_uuid.hpp"
#include "engine/history_file/history_file.hpp"

namespace hauberk::engine {
namespace {

constexpr auto slow_words_gap = std::chrono::seconds(10);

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
  gap_ = gap::found;
  follow_as_keeper(*what.by);
  hand_over({.by = what.by});
}

bool history_file::take_as_keeper() {
  const replica::view_ptr by = work_.count == 0 ? strand_.replica->view_for_file() : nullptr;
  if (!by || kept_.id.is_nil()) return false;
  const replica::status now = strand_.replica->current();
  writer_.note_delivered(now.delivered);
  batch made{.by = by, .by_at = now.view_at, .stored = now.released};
  follow_as_keeper(*by);
  const bool is_cut = fed_ != kept_.end && kept_.first != 0;
  gather(made);
  if (made.records.empty() && !is_cut) return false;
  hand_over(std::move(made));
  return true;
}

void history_file::follow_as_keeper(const replica::view& by) {
  const position_t shared = last_of(by);
  fed_ = shared == kept_.end.position ? kept_.end : recovered_position{by.history_at(shared), shared};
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

void history_file::warn_if_slow(base::duration patience) {
  if (work_.count == 0 || strand_.now < std::max(work_.since + patience, work_.warns_at)) return;
  work_.warns_at = strand_.now + slow_words_gap;
  settings_.log(base::level::warning,
                "a sync of the history file " + settings_.history_file + " has taken " +
                    std::to_string((strand_.now - work_.since) / std::chrono::seconds(1)) +
                    " s so far: check its disk. Meanwhile commits need a quorum of the other keepers");
}

// What lies behind the noted position may never have been stored.
recovered_position history_file::stored_beyond(const recovered_position& from) const {
  const bool has_more = kept_.can_claim() && !from.history.is_nil() && kept_.newest().continues(from) &&
                        kept_.first <= from.position + 1 && kept_.stored > from.position;
  return has_more ? recovered_position{kept_.newest().history_at(kept_.stored), kept_.stored}
                  : recovered_position{};
}

// ---- its thread ----

void history_file::report(std::uint64_t answers, base::duration took) {
  strand_.post([this, state = writer_.state(), end = writer_.end(), answers, took] {
    numbers_.count.sync_time.add(took);
    hear(state, end, answers);
  });
}

}  // namespace hauberk::engine
