// A mark is on the disk before its view, and marks behind the last entry are void. So the newest mark that
// counts is always that of the newest view in the file.
#include "history/keeper.hpp"

#include <algorithm>
#include <iterator>
#include <memory>
#include <utility>
#include <variant>

#include "base/limits.hpp"
#include "wire/codec.hpp"

namespace hauberk::history {
namespace {

bool drop_marks_behind(replica::file_state& label, position_t last) {
  label.stored = std::min(label.stored, last);
  if (label.disputed_from > last) label.disputed_from = 0;
  return std::erase_if(label.marks, [&](const replica::file_mark& one) { return one.at > last; }) != 0;
}

}  // namespace

bool may_be_acknowledged(const replica::file_state& file, position_t delivered, const replica::view& by,
                         position_t shared) {
  if (file.marks.empty())
    return !file.id.is_nil() || delivered > shared;  // its id is new: it could not follow
  const replica::view& own = file.newest();
  const bool is_reformed = by.origin() == own.origin() && by.keepers.era > file.era() &&
                           by.number > own.number && by.number - own.number < replica::forced_step / 2;
  const bool has_forgotten = shared == 0 && by.forks.size() >= base::limits::forks_max;
  return !is_reformed || (!has_forgotten && std::max(delivered, file.stored) > shared);
}

keeper::keeper(durable_store& in, std::uint64_t note_bytes) : in_(in), note_bytes_(note_bytes) {
  if (auto read = wire::file_state_from(in.label())) label_ = std::move(*read);
  const position_t noted = label_.stored, lost = in.lost_upto();
  if (lost != 0 && has_id()) {
    (void)drop_marks_behind(label_, lost);
    label_.lost = std::max(label_.lost, {label_.era(), lost});
  }
  is_label_stale_ = drop_marks_behind(label_, in.first() == 0 ? 0 : in.last()) || label_.stored != noted;
  // The damage may have undone a cut.
  if (lost != 0 && !label_.marks.empty() && label_.newest().history != in.history()) label_ = {};
}

replica::file_state keeper::state() const {
  if (!has_id()) return {};
  replica::file_state made = label_;
  made.first = in_.first();
  made.end = {in_.history(), made.first == 0 ? 0 : in_.last()};
  made.may_have_tail = in_.may_have_tail();
  made.last_epoch = in_.last_epoch();
  return made;
}

// A forced history may have other entries under the name of the one before it, but not in the same epoch.
bool keeper::goes_on_with(const replica::past& what, const uuid& before) const {
  const position_t last = in_.last();
  if (in_.first() == 0 || in_.last_epoch() == 0 || what.first() > last + 1 || what.last() <= last)
    return false;
  if (what.first() == last + 1)
    return before == in_.history() && what.what.previous_epoch == in_.last_epoch();
  return what.until(last).history_after(before) == in_.history() && what.what.entry_epoch == in_.last_epoch();
}

result<void> keeper::relabel(const replica::label_file& what, const uuid& fresh) {
  if (what.does == replica::label_file::step::promise) {
    if (!has_id() || what.era <= label_.promised) return {};
    label_.promised = what.era;
    label_.promised_to = what.to;
  } else {
    const replica::file_state old = state();
    label_ = {};
    if (what.does == replica::label_file::step::take_new_id) {
      label_.id = fresh;
      label_.former_id = old.knows_its_past() ? old.id : old.former_id;
      label_.former_rank = old.knows_its_past() ? std::max(old.rank(), old.lost) : old.former_rank;
    }
  }
  return sync_label();
}

result<void> keeper::forget() {
  if (has_id()) {
    label_ = {};
    if (auto done = sync_label(); !done) return done;
  }
  in_.clear({});
  return in_.allow_tail(false);
}

result<void> keeper::settle(const replica::view& by) {
  if (!has_id()) return history::settle(in_, by);
  if (is_later_than(by)) return error(errc::superseded, "the history file is of a later era");
  // Marks may be dropped, so they alone would not keep it from following a lower era later.
  if (by.keepers.era > label_.promised) {
    label_.promised = by.keepers.era;
    label_.promised_to = {};
    if (auto done = sync_label(); !done) return done;
  }
  const position_t shared = state().shared_with(by);
  if (in_.first() == 0 || shared == in_.last()) return {};
  return cut(shared, by.history);
}

position_t keeper::certain() const {
  replica::file_state known = label_;
  known.first = in_.first();
  return known.certain_of(in_.last());
}

result<position_t> keeper::first_difference(const replica::past& what) const {
  const position_t last = in_.last(), contact = std::min(what.last(), last);
  if (in_.first() == 0 || in_.last_epoch() == 0 || what.first() > last + 1) return position_t{0};
  const auto theirs = [&](position_t at) {
    return at < what.first() ? what.what.previous_epoch : what.what.entry_epoch;
  };
  if (theirs(contact) == 0 || theirs(contact) == in_.last_epoch()) return position_t{0};
  const position_t first = std::max(certain() + 1, what.first() - 1);
  if (first > contact) return position_t{0};
  const auto epochs = in_.epochs_from(first);
  if (!epochs) return epochs.error();
  for (position_t at = first; at <= contact; ++at) {
    const auto next = std::ranges::upper_bound(*epochs, at, {}, &replica::boundary::first);
    if (theirs(at) != 0 && theirs(at) != std::prev(next)->epoch) return at;
  }
  return position_t{0};
}

// What precedes `what` is stored. If this file differs there, that was stored without it, so it may give up
// more than it has to (DURABLE 10).
result<bool> keeper::match(const replica::past& what, const saver& save) {
  if (!has_id() && !in_.may_have_tail()) return true;
  const auto differs = first_difference(what);
  if (!differs) return differs.error();
  if (*differs == 0) return true;
  const bool is_exact = *differs >= what.first();
  const position_t noted = label_.stored < *differs ? label_.stored : 0;
  const position_t shared = is_exact ? *differs - 1 : std::max(certain(), noted);
  if (auto done = label_.stored > shared ? save(shared) : result<void>(); !done) return done.error();
  if (auto done = cut(shared, in_.history()); !done) return done.error();
  return is_exact;
}

result<void> keeper::drop_tail_for(const replica::past& what, const uuid& before) {
  if (!in_.may_have_tail() || what.first() > in_.last()) return {};
  const auto differs = first_difference(what);
  if (!differs) return differs.error();
  const bool is_padding = *differs == what.first() && before == in_.history() &&
                          std::holds_alternative<replica::order_noop>(what.what.items.front());
  return is_padding && label_.stored < *differs ? cut(*differs - 1, before) : note_dispute(what);
}

// Only the group's view can show whether what this file has instead was ever stored, so nothing is cut yet.
result<void> keeper::note_dispute(const replica::past& what) {
  const base::epoch_t theirs = what.what.entry_epoch;
  const position_t first = std::max({what.first(), label_.stored + 1, in_.first()});
  const position_t last = std::min(what.last(), in_.last());
  if (!has_id() || label_.disputed_from != 0 || theirs == in_.last_epoch() || first > last) return {};
  const auto epochs = in_.epochs_from(first);
  if (!epochs) return epochs.error();
  const auto other =
      std::ranges::find_if(*epochs, [&](const replica::boundary& one) { return one.epoch != theirs; });
  if (other == epochs->end() || other->first > last) return {};
  label_.disputed_from = std::max(other->first, first);
  return sync_label();
}

result<void> keeper::allow_tail(bool is_allowed) { return in_.allow_tail(is_allowed && has_id()); }

// The application gets entries without waiting for this file. So a later leader may have replaced its end.
state_entry keeper::entry_of(const recovered_position& applied, base::epoch_t newest) const {
  const replica::file_state file = state();
  const position_t at = applied.position;
  if (!file.can_claim() || at < file.first || at > file.end.position || !file.newest().continues(applied))
    return {};
  const auto entry = in_.entry_at(at);
  if (!entry) return {};
  const replica::order_item& item = entry->what.items.front();
  const bool may_be_replaced = at > std::max(file.stored, certain()) && newest > file.last_epoch;
  const bool is_disputed = file.disputed_from != 0 && at >= file.disputed_from;
  if (may_be_replaced || is_disputed)
    return {.may_lack_messages = std::holds_alternative<replica::order_noop>(item)};
  // A bootstrap may replace a view by a no-op, which costs nobody a copy.
  return {.epoch = std::holds_alternative<replica::order_view>(item) ? 0 : entry->what.entry_epoch};
}

result<void> keeper::cut(position_t shared, const uuid& history) {
  if (shared < in_.first()) return begin_anew(uuid(history));
  if (auto done = in_.cut(shared); !done) return done;
  if (auto done = in_.sync(); !done) return done;
  (void)drop_marks_behind(label_, shared);
  return has_id() ? sync_label() : result<void>();
}

// Without marks it makes no claim, so nobody takes it for a file that never had more.
result<void> keeper::begin_anew(const uuid& history) {
  (void)drop_marks_behind(label_, 0);
  if (auto done = has_id() ? sync_label() : result<void>(); !done) return done;
  in_.clear(history);
  return in_.sync();
}

result<void> keeper::keep(replica::past what, const replica::view& by, position_t by_at) {
  if (!has_id()) return history::keep(in_, std::move(what), by);
  const position_t last = in_.first() == 0 ? 0 : in_.last();
  if (what.last() <= last) return {};
  if (last == 0 || what.first() > last + 1) {  // what is missing has left the log
    if (auto done = begin_anew(by.history_at(what.first() - 1)); !done) return done;
  } else if (what.first() <= last) {
    what = what.from(last + 1);
  }
  position_t at = what.first();
  bool is_marked = label_.marks.empty() && by_at != 0 && by_at < at && mark(by_at, by);
  for (const replica::order_item& item : what.what.items) {
    const auto* view = std::get_if<replica::order_view>(&item);
    // By a first mark of an earlier history or era it could claim less than it has been counted for.
    const bool may_be_first = view != nullptr && by_at != 0 && view->what->history == by.history &&
                              view->what->keepers.era >= by.keepers.era;
    if (may_be_first || (view != nullptr && !label_.marks.empty()))
      is_marked = mark(at, *view->what) || is_marked;
    at += replica::count_of(item);
  }
  if (is_marked || is_label_stale_) {
    if (auto done = sync_label(); !done) return done;
  }
  for (const base::buffer& payload : what.payloads) unnoted_bytes_ += payload.size() + sizeof payload;
  return in_.append(std::move(what));
}

result<void> keeper::mark_if_unmarked(const replica::view& by, position_t by_at) {
  const bool has_that_view =
      in_.first() != 0 && by_at != 0 && by_at <= in_.last() && in_.history() == by.history;
  return label_.marks.empty() && has_that_view && mark(by_at, by) ? sync_label() : result<void>();
}

bool keeper::mark(position_t at, const replica::view& what) {
  if (!label_.marks.empty() && label_.newest().history == what.history &&
      label_.newest().keepers == what.keepers)
    return false;
  replica::view kept;
  kept.history = what.history;
  kept.root = what.root;
  kept.forks = what.forks;
  kept.number = what.number;
  kept.keepers = what.keepers;
  label_.marks.push_back({at, std::make_shared<const replica::view>(std::move(kept))});
  return true;
}

result<void> keeper::sync(position_t stored) {
  if (in_.lost_upto() != 0) return sync_label();
  if (!has_id()) return {};
  if (label_.is_damaged() && state().rank() >= label_.lost) {
    label_.lost = {};
    return sync_label();  // behind the entries
  }
  const bool is_due = unnoted_bytes_ >= note_bytes_ || label_.lacks_note(stored);
  if (is_due && std::min(stored, in_.last()) > label_.stored) {
    label_.stored = std::min(stored, in_.last());
    unnoted_bytes_ = 0;
    const std::size_t marks = label_.marks.size();
    const bool was_stale = is_label_stale_;
    const std::string bytes = next_label();
    // An older position is still true, and opening cuts one that is ahead of the entries.
    const bool may_be_lost = !was_stale && label_.marks.size() == marks;
    if (auto done = may_be_lost ? in_.amend_label(bytes) : in_.relabel(bytes); !done) return done;
  }
  return in_.sync();
}

// What is stored is never cut, so the newest mark up to there is the oldest that is needed. One more stays,
// in case the newest entries are lost before they are synced.
std::string keeper::next_label() {
  auto& marks = label_.marks;
  while (marks.size() > replica::file_state::marks_max || (marks.size() > 2 && marks[2].at <= label_.stored))
    marks.erase(marks.begin());
  while (wire::bytes_of(label_).size() > durable_store::label_bytes_max) marks.erase(marks.begin());
  is_label_stale_ = false;
  return wire::bytes_of(label_);
}

result<void> keeper::sync_label() {
  if (auto done = in_.relabel(next_label()); !done) return done;
  return in_.sync();
}

}  // namespace hauberk::history
