#include "engine/history_file/history_writer.hpp"

#include <algorithm>
#include <utility>

#include "engine/history_file/history_opening.hpp"

namespace hauberk::engine {

std::string range_text(position_t first, position_t last) {
  return first == 0 ? "nothing yet" : "positions " + std::to_string(first) + " to " + std::to_string(last);
}

std::uint64_t history_batch_bytes(const settings& node) {
  return std::min<std::uint64_t>(1U << 20U, node.replication.window_bytes / 8);
}

bool history_writer::open(std::optional<position_t> end) {
  auto disk = open_history(settings_);
  if (!disk) {
    settings_.log(
        base::level::warning,
        disk.error().text + "; the history is kept only in memory" +
            (settings_.common.is_durable ? ", and this node is no keeper until it is started again" : ""));
    return false;
  }
  disk_ = std::move(*disk);
  ring_.emplace(*disk_, disk_->bytes());
  keeper_.emplace(*ring_, history_batch_bytes(settings_));
  if (ring_->is_end_damaged())
    settings_.log(base::level::warning, "the history file " + settings_.history_file +
                                            " has lost entries that were synced: check its disk");
  // What a killed process has written may not be on the disk yet.
  if (const auto done = end == position_t{0} ? keeper_->forget() : keeper_->sync(0); !done) {
    fail(done.error());
    return false;
  }
  if (end && !keeper_->has_id() && !ring_->cut(*end)) ring_->clear({});
  last_ = ring_->last();
  settings_.log(base::level::info, "the history file " + settings_.history_file + " has " +
                                       range_text(ring_->first(), ring_->last()) + ", and room for " +
                                       std::to_string(disk_->bytes() >> 20U) + " MiB");
  return true;
}

result<void> history_writer::change_key(const std::string& key_file) {
  return change_history_key(disk_.get(), key_file, settings_);
}

void history_writer::forget() {
  if (const auto done = keeper_ ? keeper_->forget() : result<void>(); !done) fail(done.error());
  hide();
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
  if (const auto done = keeper_->has_id() ? keep_as_keeper(std::move(what)) : keep(std::move(what)); !done)
    return fail(done.error());
  if (const auto loss = ring_->take_loss(); loss && !std::exchange(is_loss_told_, true))
    settings_.log(base::level::warning,
                  loss->text + ". A node that joins may need another copy of the state");
  first_ = ring_->first();
  last_ = ring_->last();
}

void history_writer::fail(const error& why) {
  settings_.log(base::level::error,
                why.text + "; from now on the history is kept only in memory" +
                    (keeper_->has_id() ? ", and this node is no keeper until it is started again" : ""));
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

result<void> history_writer::keep(history_batch what) {
  ring_->retain_from(0);
  if (std::exchange(settled_by_, what.by) != what.by) {
    if (auto done = history::settle(*ring_, *what.by); !done) {
      if (done.error().code != errc::refused) return done;
      settings_.log(base::level::warning, done.error().text + ": the file begins anew");
      ring_->clear(what.by->history);
    }
  }
  for (replica::past& one : what.records) {
    tell_gap(one.first());
    if (auto done = history::keep(*ring_, std::move(one), *what.by); !done) return done;
  }
  return {};
}

result<void> history_writer::keep_as_keeper(history_batch what) {
  const position_t saved = saved_;
  ring_->retain_from((saved == never_saved ? delivered_.load() : saved) + 1);
  if (!what.is_brought) {
    auto done = keeper_->settle(*what.by);
    if (!done && done.error().code == errc::superseded) return {};  // the replica has yet to hear of a copy
    if (!done) return done;
  }
  for (replica::past& one : what.records) {
    if (what.is_brought && (ring_->first() == 0 || one.first() > ring_->last() + 1)) break;
    tell_gap(one.first());
    if (auto done = keeper_->keep(std::move(one), *what.by, what.by_at); !done) return done;
  }
  return what.is_followed ? result<void>() : keeper_->sync(what.stored);
}

}  // namespace hauberk::engine
