#include "wsrep/commit/open_changes.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

#include "wsrep/server/view_image.hpp"

namespace hauberk::wsrep {
namespace {

/// A joiner asks each server twice a second, and then its donor's script has to begin.
constexpr auto gap_for_joiner = std::chrono::seconds(3);

wire::Progress progress_of(position_t change, wire::Progress::Stage stage, const ddl_outcome& outcome = {}) {
  wire::Progress made;
  made.set_change(change);
  made.set_stage(stage);
  made.set_has_failed(outcome.has_failed);
  made.set_error(outcome.error);
  return made;
}

// grastate.dat has room for one change. And the statement may abort a streamed transaction that only reads
// its table, which no crash must interrupt.
bool follows_any_change(std::uint32_t flags, bool creates_table) {
  return (flags & abi::isolated) != 0 || creates_table || is_part(flags);
}

}  // namespace

void open_changes::note_change() {
  has_any_ = !open_.empty();
  may_owe_ = true;
  changed_.notify_all();
}

void open_changes::start(position_t here) {
  const std::lock_guard hold(mutex_);
  open_.clear();
  servers_.clear();
  said_.clear();
  is_member_ = false;
  started_at_ = here;
  last_ended_ = last_end_ = last_closed_ = unended_ = unknown_ = 0;
  note_change();
}

void open_changes::begin(position_t at, std::span<const std::uint64_t> closed) {
  const std::lock_guard hold(mutex_);
  open_[at] = {closed_tables(closed)};
  unended_ = at;
  said_.clear();
  own_.reset();
  is_end_sent_ = false;
  note_change();
}

void open_changes::take_view(const view& now, bool is_own) {
  std::unique_lock hold(mutex_);
  servers_.clear();
  for (const member& one : now.members)
    if (!one.arbitrator && server_card::of(one).lets_commits_pass != passing::unknown)
      servers_.insert(one.name);
  std::erase_if(said_, [&](const auto& each) {
    return !servers_.contains(each.first) || std::ranges::count(now.joined, each.first) != 0;
  });
  if (unended_ != 0 && !open_.at(unended_).verdict) open_.at(unended_).verdict = count_outcomes();
  is_member_ = is_own;
  hold.unlock();
  repeat();
}

// A server that has said nothing is paused, lags, or runs the statement as plain DDL. It is awaited only for
// a majority. As in a vote, successes win a tie.
std::optional<ddl_outcome> open_changes::count_outcomes() const {
  std::size_t voters = servers_.size(), successes = 0, failures = 0;
  ddl_outcome success, failure{.has_failed = true};
  for (const auto& [server, said] : said_) {
    if (said.stage() == wire::Progress::RUNNING) return std::nullopt;
    if (said.stage() == wire::Progress::ABSENT) --voters;
    if (said.stage() != wire::Progress::DONE) continue;
    ++(said.has_failed() ? failures : successes);
    if (said.error() != 0) (said.has_failed() ? failure : success) = outcome_of(said);
  }
  if (successes != 0 && 2 * successes >= voters) return success;
  return 2 * failures > voters ? std::optional(failure) : std::nullopt;
}

bool open_changes::is_needed_by(const received_set& set) const {
  if (!has_any_) return false;
  const std::lock_guard hold(mutex_);
  return unended_ != 0 && (follows_any_change(set.said.flags(), set.said.creates_table()) ||
                           open_.at(unended_).tables.are_touched_by(set));
}

// Messages that were on their way at the END are late. A sender that has read further has older files beside
// its tables, and would wait for ever.
open_changes::news open_changes::hear(position_t at, std::string_view sender, const wire::Progress& said) {
  const std::lock_guard hold(mutex_);
  const bool is_end = said.stage() == wire::Progress::END;
  may_owe_ = true;
  if (unended_ == 0 || said.change() != unended_) {
    const bool began_within = said.change() <= started_at_ && started_at_ <= said.read();
    if (is_end) return began_within && said.change() > last_ended_ ? news::missed : news::none;
    if (said.stage() != wire::Progress::ABSENT && said.read() >= std::max(started_at_, last_end_))
      unknown_ = said.change();
    return news::none;
  }
  change& last = open_.at(unended_);
  if (!is_end) {
    if (servers_.contains(sender)) said_[std::string(sender)] = said;
    if (!last.verdict) last.verdict = count_outcomes();
    return news::none;
  }
  last.verdict = outcome_of(said);
  last_ended_ = std::exchange(unended_, 0);
  last_end_ = at;
  note_change();
  return news::ends;
}

void open_changes::note_own(position_t change, const std::optional<ddl_outcome>& outcome) {
  const std::lock_guard hold(mutex_);
  if (outcome && open_.contains(change)) open_.at(change).has_ended_here = true;
  changed_.notify_all();
  if (change != unended_) return;
  own_ = outcome ? progress_of(change, wire::Progress::DONE, *outcome)
                 : progress_of(change, wire::Progress::RUNNING);
  is_own_sent_ = false;
  note_change();
}

void open_changes::close(position_t change) {
  const std::lock_guard hold(mutex_);
  open_.erase(change);
  last_closed_ = change;
  if (std::exchange(has_joiner_, false)) gap_ends_at_ = os::now() + gap_for_joiner;
  note_change();
}

void open_changes::note_joiner() {
  const std::lock_guard hold(mutex_);
  has_joiner_ = !open_.empty();
}

bool open_changes::is_in_gap() const {
  const std::lock_guard hold(mutex_);
  return os::now() < gap_ends_at_;
}

position_t open_changes::unended() const {
  const std::lock_guard hold(mutex_);
  return unended_;
}

std::optional<wire::Progress> open_changes::take_owed() {
  const std::lock_guard hold(mutex_);
  if (unknown_ != 0) return progress_of(std::exchange(unknown_, 0), wire::Progress::ABSENT);
  if (unended_ != 0 && own_ && !std::exchange(is_own_sent_, true)) return own_;
  const std::optional<ddl_outcome> verdict = unended_ != 0 ? open_.at(unended_).verdict : std::nullopt;
  if (verdict && !std::exchange(is_end_sent_, true))
    return progress_of(unended_, wire::Progress::END, *verdict);
  may_owe_ = false;
  return std::nullopt;
}

void open_changes::repeat() {
  const std::lock_guard hold(mutex_);
  is_own_sent_ = is_end_sent_ = false;
  may_owe_ = true;
}

std::optional<ddl_outcome> open_changes::verdict_on(position_t change) const {
  const std::lock_guard hold(mutex_);
  const auto found = open_.find(change);
  return found == open_.end() ? std::nullopt : found->second.verdict;
}

position_t open_changes::blocker_of(transaction& one) const {
  if (!has_any_ || one.is_echo()) return 0;
  const std::lock_guard hold(mutex_);
  const bool follows_any = follows_any_change(one.flags, one.creates_table);
  for (const auto& [at, each] : open_)
    if (follows_any || each.tables.are_touched_by(one.content)) return at;
  return 0;
}

position_t open_changes::statement_in_way_of(transaction& one) const {
  if (!has_any_ || one.is_echo() || follows_any_change(one.flags, one.creates_table)) return 0;
  const std::lock_guard hold(mutex_);
  for (const auto& [at, each] : open_)
    if (!each.has_ended_here && each.tables.are_touched_by(one.content)) return at;
  return 0;
}

bool open_changes::await_statement(position_t change, os::instant until) {
  std::unique_lock hold(mutex_);
  return changed_.wait(
      hold, [&] { return !open_.contains(change) || open_.at(change).has_ended_here; }, until);
}

bool open_changes::await_closing(position_t change, os::instant until) {
  std::unique_lock hold(mutex_);
  return changed_.wait(
      hold, [&] { return !open_.contains(change); }, until);
}

bool open_changes::is_closed(position_t change) const {
  const std::lock_guard hold(mutex_);
  return last_closed_ >= change && change > started_at_;
}

}  // namespace hauberk::wsrep
