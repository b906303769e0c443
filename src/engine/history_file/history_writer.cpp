#include "engine/history_file/history_writer.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "base/format.hpp"
#include "engine/delivery/page_out.hpp"
#include "engine/history_file/history_opening.hpp"
#include "engine/history_file/lost_entries.hpp"

namespace hauberk::engine {
namespace {

constexpr std::uint64_t scrubbed_bytes = 1U << 20U;
constexpr const char* until_mended =
    ", and this node is no keeper. It counts again by itself once that is mended";

/// Else its group begins again at position 0 after each crash of all. A founder has no position in its first
/// run, and a database may have lost it.
bool keeps_data(const settings& node) {
  const bool has_position = node.recovered && !node.recovered->history.is_nil();
  return !node.arbitrator && (has_position || node.needs_copy);
}

bool is_volume_full(const std::string& file) {
  std::error_code unknown;
  return std::filesystem::space(std::filesystem::path(file).parent_path(), unknown).available <
         2 * history_disk::last_bytes;
}

}  // namespace

std::string range_text(position_t first, position_t last) {
  return first == 0 ? "nothing yet" : "positions " + std::to_string(first) + " to " + std::to_string(last);
}

std::uint64_t history_batch_bytes(const settings& node) {
  return std::min<std::uint64_t>(1U << 20U, node.replication.window_bytes / 8);
}

void history_writer::tell(base::level level, const std::string& words) const {
  settings_.log(level, "the history file " + settings_.history_file + " " + words);
}

result<void> history_writer::open_ring() {
  keeper_.reset();
  ring_.reset();
  disk_.reset();
  spool_.release(history::spool::everything);
  settled_by_ = nullptr;
  is_damaged_ = false;
  hide();
  auto disk = open_history(settings_, keys_);
  if (!disk) return disk.error();
  disk_ = std::move(*disk);
  disk_->page_out = pager_of(settings_);
  ring_.emplace(*disk_, disk_->bytes());
  disk_->on_put_back = [this] {
    tell(base::level::warning, "was deleted while it was in use. This node has made it again");
  };
  keeper_.emplace(*ring_, history_batch_bytes(settings_));
  if (ring_->is_end_damaged())
    tell(base::level::warning,
         "has lost entries that were synced" +
             (ring_->lost_upto() == 0 ? "" : ", " + range_text(ring_->last() + 1, ring_->lost_upto())) +
             ": check its disk. It gets them again from the other nodes");
  if (const auto& has = settings_.recovered; has && has->history == ring_->history())
    ring_->note_delivered(has->position);
  return keeper_->sync(0);  // what a killed process has written may not be on the disk yet
}

bool history_writer::open(std::optional<position_t> end, const replica::view_ptr& decided) {
  if (const auto done = open_ring(); !done) {
    if (keeper_) {
      fail(done.error());
      return false;
    }
    told_failure_ = done.error().text;
    settings_.log(base::level::warning, told_failure_ + "; the history is kept only in memory" +
                                            (settings_.common.is_durable ? until_mended : ""));
    return false;
  }
  // The last run may have had no access to this file, and begun a history whose positions say nothing of it.
  const uuid& own = ring_->history();
  const bool has_missed_fork =
      decided && !own.is_nil() && own != decided->history && decided->goes_on_from(own);
  if (end && !keeper_->has_id() && !has_missed_fork) {
    // A member has weight only after it has written its state file. That view may have left the ring since.
    is_from_later_run_ = ring_->first() > *end + 1 || ring_->has_voter_after(*end, settings_.name);
    if (!is_from_later_run_ && !ring_->cut(*end)) ring_->clear({});
  }
  check_after_state();
  last_ = readable_upto();
  tell(ring_->first() == 0 ? base::level::debug : base::level::info,
       fmt::format("has {}, and room for {} MiB", range_text(ring_->first(), ring_->last()),
                   disk_->bytes() >> 20U));
  return true;
}

// A keeper claims that its file leads on from its state, and the others would wait for it to found the group.
// One that is forced goes on up to the damage instead.
void history_writer::check_after_state() {
  if (!keeper_->has_id() || !settings_.recovered || settings_.intent == startup::intent::force) return;
  const position_t first = ring_->first(), from = std::max(first, settings_.recovered->position + 1);
  if (first == 0 || from > ring_->last()) return;
  ring_->pass_over_damage(from);
  note_damage();
  if (ring_->first() != first)
    tell(base::level::warning, "is damaged before position " + std::to_string(ring_->first()) +
                                   ": check its disk. This node needs that part from another one");
}

void history_writer::give_up_damaged() {
  tell(base::level::warning, "is damaged: check its disk. It goes on without that part");
  if (const auto done = ring_->give_up_damaged(); !done) fail(done.error());
}

// After a failed sync the system has dropped its pages of the file, so this reads what the disk has.
bool history_writer::reopen() {
  if (ring_ && !ring_->is_damaged()) return false;  // it was closed, since its node ends
  if (ring_) give_up_damaged();
  if (!ring_ && is_volume_full(settings_.history_file)) return false;
  if (const auto done = open_ring(); !done) fail(done.error());
  if (const std::optional<voided> wanted = to_forget_) forget(wanted->shared, wanted->why);
  if (!ring_) return false;
  told_failure_.clear();
  first_ = ring_->first();
  last_ = readable_upto();
  tell(base::level::info, "is in use again, with " + range_text(ring_->first(), ring_->last()));
  return true;
}

result<void> history_writer::change_key(const std::string& key_file) {
  auto done = change_history_key(disk_.get(), key_file, settings_);
  if (done) keys_.key_file = key_file;
  return done;
}

void history_writer::forget(position_t shared, const std::string& why) {
  hide();
  to_forget_ = {shared, why};
  if (!ring_) return;
  if (keeper_->has_id() || keeps_data(settings_))
    if (auto done = save_lost(*ring_, shared, ring_->last(), why, settings_, keys_); !done)
      return fail(done.error());
  if (const auto done = keeper_->forget(); !done) return fail(done.error());
  to_forget_.reset();
}

void history_writer::save_left_out(position_t first, position_t last) {
  if (!ring_) return;
  const position_t applied = std::max<position_t>(first, 1) - 1;
  const std::string why = "this node's history file has entries that the group has decided to skip:";
  const auto done = save_lost(*ring_, applied, std::min(last, ring_->last()), why, settings_, keys_);
  if (!done) fail(done.error());
}

void history_writer::sync_the_proof(position_t delivered) {
  if (!ring_ || !keeper_->has_id()) return;
  ring_->note_delivered(delivered);
  if (const auto done = ring_->sync_the_proof(); !done) fail(done.error());
}

position_t history_writer::readable_upto() const {
  const position_t last = ring_->last();
  const bool is_unmatched = ring_->may_have_tail() && !keeper_->has_id();
  return is_unmatched ? last - std::min(last, replica::tail_entries_max) : last;
}

void history_writer::scrub() {
  if (ring_) ring_->scrub(scrubbed_bytes);
  note_damage();
}

void history_writer::relabel(const replica::label_file& what, const uuid& fresh) {
  if (const auto done = keeper_ ? keeper_->relabel(what, fresh) : result<void>(); !done) fail(done.error());
}

void history_writer::keep_wanted() {
  if (!ring_) return;
  ring_->keep_from(wanted_from_, spool_);
  first_ = ring_->first();
  is_loss_told_ = false;
}

void history_writer::write(history_batch what) {
  if (!ring_) return;
  ring_->keep_from(wanted_from_, spool_);
  if (const auto done = keeper_->has_id() ? keep_as_keeper(std::move(what)) : keep(std::move(what)); !done) {
    // A cut has to read the file. Opened anew with that damage, it would fail at the same place for ever.
    const bool has_met_damage = done.error().code == errc::refused && ring_->is_damaged();
    if (has_met_damage) give_up_damaged();
    return fail(done.error());
  }
  if (const auto loss = ring_->take_loss(); loss && !std::exchange(is_loss_told_, true))
    settings_.log(base::level::warning,
                  loss->text + ". A node that joins may need another copy of the state");
  first_ = ring_->first();
  last_ = readable_upto();
}

void history_writer::fail(const error& why) {
  const bool is_keeper = settings_.common.is_durable || (keeper_ && keeper_->has_id());
  if (std::exchange(told_failure_, why.text) != why.text)
    settings_.log(base::level::error, why.text + "; from now on the history is kept only in memory" +
                                          (is_keeper ? until_mended : ""));
  is_damaged_ = false;
  is_open_ = false;
  first_ = 0;
  keeper_.reset();
  ring_.reset();
  spool_.release(history::spool::everything);
}

void history_writer::tell_gap(position_t next) {
  if (ring_->last() != 0 && next > ring_->last() + 1 && !std::exchange(is_gap_told_, true))
    settings_.log(base::level::info, "the history file begins anew at position " + std::to_string(next) +
                                         ": no node in reach has the events before that");
}

// Such a group goes on from its newest file, unless somebody has interfered, or a database cannot apply it.
// Nothing shows whether the tables of that one had more before. A service without its copy has acknowledged
// nothing.
bool history_writer::counts_in_memory(const replica::view& by, position_t shared) const {
  const bool awaits_copy = settings_.needs_copy && !settings_.checks_state() && !settings_.copied_in;
  return keeps_data(settings_) && (!awaits_copy || by.may_be_chosen_at(shared));
}

result<void> history_writer::save_what_is_cut(const replica::view& by, position_t shared) {
  const bool is_durable = settings_.common.is_durable || keeper_->has_id() || by.keepers.is_on();
  const bool may_be_acknowledged =
      is_durable ? history::may_be_acknowledged(keeper_->state(), ring_->delivered(), by, shared)
                 : counts_in_memory(by, shared);
  return shared < ring_->last() && may_be_acknowledged ? save_behind(shared) : result<void>();
}

result<bool> history_writer::match(const replica::past& what) {
  return keeper_->match(what, [this](position_t shared) { return save_behind(shared); });
}

result<void> history_writer::save_behind(position_t shared) {
  return save_lost(*ring_, shared, ring_->last(),
                   "this node has messages that its group lacks, after a force, a restore, or a crash after "
                   "which they could not be applied:",
                   settings_, keys_);
}

position_t history_writer::first_unsaved() const {
  if (const position_t saved = saved_; saved != never_saved) return saved + 1;
  if (is_received_ || settings_.arbitrator) return delivered_ + 1;
  return (settings_.recovered ? settings_.recovered->position : 0) + 1;
}

result<void> history_writer::keep(history_batch what) {
  // A joiner's file becomes a keeper's with what it has by then (DURABLE 11). Brought entries come without
  // the group's view.
  const bool retains = what.is_brought ? settings_.common.is_durable : what.by->keepers.is_on();
  if (auto done = retains ? ring_->allow_retaining() : result<void>(); !done) return done;
  ring_->retain_from(retains ? first_unsaved() : 0);
  const bool is_settled =
      what.is_brought && !settings_.common.is_durable;  // see `history_file::take_brought`
  if (!is_settled && std::exchange(settled_by_, what.by) != what.by) {
    if (auto done = save_what_is_cut(*what.by, history::kept_by(*what.by, end())); !done) return done;
    if (auto done = history::settle(*ring_, *what.by); !done) {
      if (done.error().code != errc::refused) return done;
      settings_.log(base::level::warning, done.error().text + ": the file begins anew");
      ring_->clear(what.by->history);
    }
  }
  for (replica::past& one : what.records) {
    if (const auto matched = match(one); !matched) return matched.error();
    tell_gap(one.first());
    const bool goes_on = one.last() > ring_->last();
    if (auto done = history::keep(*ring_, std::move(one), *what.by); !done) return done;
    if (auto done = goes_on ? keeper_->allow_tail(false) : result<void>(); !done) return done;
  }
  return {};
}

result<void> history_writer::keep_as_keeper(history_batch what) {
  ring_->retain_from(history::first_retained(first_unsaved()));
  if (!what.is_brought) {
    if (keeper_->is_later_than(*what.by)) return {};  // the replica has yet to hear of a copy
    const position_t kept = what.is_end_kept ? ring_->last() : keeper_->state().shared_with(*what.by);
    if (auto done = save_what_is_cut(*what.by, kept); !done) return done;
    if (auto done = keeper_->settle(*what.by); !done) return done;
    if (auto done = keeper_->mark_if_unmarked(*what.by, what.by_at); !done) return done;
  }
  const bool needs_version_3 = what.may_have_tail || what.by->keepers.is_on();
  if (auto done = needs_version_3 ? keeper_->allow_tail(true) : result<void>(); !done) return done;
  position_t agreed = what.agreed;
  for (replica::past& one : what.records) {
    if (what.is_brought && (ring_->first() == 0 || one.first() > ring_->last() + 1)) break;
    if (what.before) {
      if (auto done = keeper_->drop_tail_for(one, *what.before); !done) return done;
      if (!keeper_->goes_on_with(one, *what.before)) break;
    }
    const auto matched = match(one);
    if (!matched) return matched.error();
    if (!*matched) break;
    agreed = one.last();
    tell_gap(one.first());
    if (auto done = keeper_->keep(std::move(one), *what.by, what.by_at); !done) return done;
  }
  const position_t stored = std::min(what.stored, agreed);
  if (what.is_primary) ring_->note_delivered(stored);
  return what.is_followed ? result<void>() : keeper_->sync(stored);
}

}  // namespace hauberk::engine
