// The part of `folder_state` that keeps the record true around DDL.
#include <algorithm>
#include <utility>

#include "wsrep/folder/folder_state.hpp"

namespace hauberk::wsrep {

// ---- DDL and votes ----

// What lies before the change should not have to be applied again over half of it. A change does more than
// the table's files show if it aborts streamed transactions, or moves the position of a replica.
bool folder_state::begin_change(position_t at, bool is_of_source, std::optional<table_before> before) {
  if (is_of_source || !servers_with_parts().empty()) before.reset();
  return enter_change(at, is_of_source, std::move(before));
}

bool folder_state::enter_change(position_t at, bool is_of_source, std::optional<table_before> before) {
  if ((!now_.members.empty() || before) && !disk_.sync_tables()) return false;
  if (before) before->at = at;
  now_.before = std::move(before);
  change_before_vote_ = is_apart_ ? now_.change : cut_change::none;
  if (!is_apart_ || now_.change) now_.change = at;
  now_.is_change_of_source = is_of_source || (ddl_cleanups_ != 0 && now_.is_change_of_source);
  is_changing_ = true;
  return save();
}

bool folder_state::begin_vote(position_t at) {
  if (!is_changing_) change_before_vote_ = is_apart_ ? now_.change : cut_change::none;
  if (now_.change != at) now_.change.reset();
  now_.before.reset();
  is_changing_ = true;
  return save();
}

// A disk snapshot may have been taken within that change, and its tables may be restored alone.
bool folder_state::end_change() {
  if (!is_changing_) return true;
  if (!disk_.sync_changes()) return false;
  is_changing_ = false;
  if (now_.change && !is_apart_) now_.lowest = std::max(now_.lowest, *now_.change);
  return save();
}

bool folder_state::take_back_vote() {
  if (!disk_.sync()) return false;
  is_changing_ = false;
  is_apart_ = was_set_back_ = true;
  now_.change = change_before_vote_;
  return save();
}

bool folder_state::pass_change_of_source() {
  return is_changing_ || !std::exchange(now_.is_change_of_source, false) || save();
}

bool folder_state::end_ddl_cleanup() {
  if (ddl_cleanups_ == 1 && !disk_.sync_changes()) return false;
  --ddl_cleanups_;
  return save();
}

// Where changes follow each other closely the doubt never ends. The oldest were then rolled back long ago.
bool folder_state::note_abort(const aborted_stream& stream) {
  constexpr std::size_t aborted_max = 4096;
  if (std::ranges::find(now_.aborted, stream) != now_.aborted.end()) return true;
  if (now_.aborted.size() >= aborted_max) now_.aborted.erase(now_.aborted.begin());
  now_.aborted.push_back(stream);
  now_.before.reset();
  return save();
}

std::vector<aborted_stream> folder_state::take_aborted() {
  dropped_ = now_.aborted;
  dropped_.insert(dropped_.end(), now_.void_streams.begin(), now_.void_streams.end());
  return dropped_;
}

bool folder_state::spare(const aborted_stream& stream) {
  std::erase(now_.aborted, stream);
  std::erase(now_.void_streams, stream);
  return std::ranges::find(dropped_, stream) == dropped_.end();
}

// ---- non-blocking DDL ----

std::optional<open_change> folder_state::change_to_finish() const {
  const bool is_within = now_.open && here_ && here_->position >= now_.open->at && !now_.open->is_over;
  return is_within ? now_.open : std::nullopt;
}

bool folder_state::begin_open_change(position_t at, std::optional<table_before> before) {
  now_.open = open_change{.at = at, .tables = before ? before->tables : at};
  return enter_change(at, false, std::move(before));
}

// The statement may have replaced the table's files by now.
bool folder_state::reach(position_t at) {
  if (!now_.open || !disk_.sync_changes()) return false;
  if (std::exchange(now_.open->reached, at) == 0) is_changing_ = false;
  return save();
}

bool folder_state::set_outcome(std::optional<ddl_outcome> outcome) {
  if (!now_.open || !disk_.sync_changes()) return false;
  now_.open->outcome = outcome;
  return save();
}

bool folder_state::take_back_outcome() {
  if (!now_.open) return false;
  now_.open->outcome.reset();
  change_before_vote_ = is_apart_ && !now_.change ? std::nullopt : std::optional(cut_change::none);
  return take_back_vote();
}

// Older tables that are restored then no longer pass for these.
bool folder_state::trust_position() {
  if (!now_.open || now_.open->reached <= now_.open->at) return true;
  if (!disk_.sync_tables()) return false;
  now_.open->reached = now_.open->at;
  return save();
}

bool folder_state::begin_closing(position_t end) {
  if (!now_.open || !disk_.sync_tables()) return false;
  now_.open->reached = end;
  now_.open->is_over = true;
  return save();
}

bool folder_state::end_closing() {
  if (!disk_.sync_tables()) return false;
  if (now_.open) now_.lowest = std::max(now_.lowest, now_.open->reached);
  now_.open.reset();
  return save();
}

}  // namespace hauberk::wsrep
