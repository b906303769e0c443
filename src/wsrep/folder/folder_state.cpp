#include "wsrep/folder/folder_state.hpp"

#include <algorithm>
#include <utility>

namespace hauberk::wsrep {
namespace {

std::string words_for(const recovered_position& at) {
  return to_string(at.history) + ":" + std::to_string(at.position);
}

bool has_gone_on(const saved_position& from, const recovered_position& tables) {
  return tables.history != from.history || tables.position > from.tables.value_or(from.position.value_or(0));
}

}  // namespace

bool has_most(const weights& present, const weights& whole) {
  unsigned here = 0, away = 0;
  for (const auto& [name, weight] : whole) (present.contains(name) ? here : away) += weight;
  return here > away;
}

folder_state::folder_state(folder_disk& disk, const std::optional<saved_position>& saved,
                           const std::optional<recovered_position>& recovered,
                           const std::optional<saved_position>& at_stop,
                           const std::optional<open_change>& open)
    : disk_(disk), written_(saved), now_(saved.value_or(saved_position())), here_(recovered) {
  if (!saved) now_.open = open;
  if (saved && saved->history.is_nil()) {  // of no use, whatever the tables say
    here_.reset();
  } else if (saved && (recovered ? saved->before.has_value() : saved->is_typed)) {
    // Nothing shows which of the two numbers is right, or the file's was only presumed.
    now_.position = now_.tables = std::nullopt;
  } else if (saved && saved->position) {
    here_ = recovered_position{saved->history, *saved->position};
    if (recovered) compare(*recovered);
  } else if (!saved && at_stop && recovered && has_gone_on(*at_stop, *recovered)) {
    note_foreign_commits(*at_stop, *recovered);
  } else if (!saved && at_stop && recovered && recovered->position == at_stop->tables) {
    // The others claim their last message. With the views behind it these data would seem to be newer.
    here_ = recovered_position{recovered->history, at_stop->position.value_or(recovered->position)};
    is_as_stopped_ = !at_stop->is_in_doubt;
  }
  if (!here_) now_.open.reset();
  is_unplaced_ = !here_ && !now_.history.is_nil();
  has_older_tables_ =
      here_ && now_.joined_at != 0 && (here_->history != now_.history || here_->position < now_.joined_at);
  if (is_apart_ || !now_.is_in_doubt) now_.change.reset();
  const bool are_tables_at_change =
      now_.before && recovered && recovered->history == now_.history &&
      (recovered->position == now_.before->tables || recovered->position == now_.before->at);
  if (are_tables_at_change && now_.is_in_doubt && !is_apart_) cut_table_ = now_.before;
  was_set_back_ = now_.change == cut_change::none;
  // Operators remove the file to get a copy. But a founder writes it only after its tables have the first
  // view.
  const bool is_file_removed = !saved && recovered && recovered->position != 1;
  is_apart_ = here_ && (is_apart_ || now_.is_in_doubt || is_file_removed);
  now_.is_own = true;
  now_.is_typed = false;
  now_.history = here_ ? here_->history : uuid{};
  if (here_ && now_.position && now_.tables) reached_ = {here_->history, *now_.tables};
  may_have_earlier_parts_ = !now_.servers.empty();  // else the server is shown a view that ends them
}

// The tables count more than the file. One without `tables` was written by hand, by Galera or by an older
// version. It may be ahead of sound tables, which take no note of a refused transaction, so it raises no
// doubt.
void folder_state::compare(const recovered_position& recovered) {
  const recovered_position saved{now_.history, now_.position.value_or(0)};
  const bool is_stale = has_gone_on(now_, recovered);
  const bool is_ahead = !is_stale && recovered.position < saved.position;
  if (!is_stale && !is_ahead) return;
  if (is_ahead) {
    is_apart_ = now_.tables.has_value();
    remark_ = "grastate.dat says that the tables were at " + words_for(saved) + ", and they are at " +
              words_for(recovered) +
              (is_apart_ ? ". One of them is wrong, so this server takes a copy unless no other has more"
                         : ". This server goes on from the tables");
  }
  if (is_stale && now_.has_stopped && !now_.is_typed) {
    is_apart_ = true;
    remark_ = "grastate.dat says that this server was stopped at " + words_for(saved) +
              ", and its tables are at " + words_for(recovered) +
              ". That file was put back, or a backup was restored without InnoDB's folders "
              "(innodb_data_home_dir). This server takes a copy unless no other has more";
  }
  if (is_stale && now_.is_typed) note_foreign_commits(now_, recovered);
  here_ = recovered;
  now_.position.reset();
}

void folder_state::note_foreign_commits(const saved_position& at_stop, const recovered_position& recovered) {
  has_foreign_commits_ = is_apart_ = true;
  remark_ = "this server was stopped at " + words_for({at_stop.history, at_stop.tables.value_or(0)}) +
            ", and now its tables are at " + words_for(recovered) +
            ": they were replaced, or Galera has run on them. It takes a copy unless you bootstrap here. "
            "What only these tables have is lost then, and may have been acknowledged";
}

std::optional<cut_change> folder_state::cut_in() const {
  if (!is_apart_ || !now_.change || !counts_on_history()) return std::nullopt;
  return cut_change{*now_.change, now_.members};
}

// The server's recovery logs a statement that it completes, under a GTID that no other server has. And a
// group that was told of no effect may have given that position to something else.
void folder_state::presume(table_effect shown) {
  if (!cut_table_ || !here_) return;
  const bool has_position = here_->position == cut_table_->at;
  const bool may_take_position = cut_table_->at != 0 && cut_table_->binary_log == 0;
  if (shown == table_effect::whole && (has_position || may_take_position)) {
    here_->position = cut_table_->at;
    presumed_ = shown;
    is_apart_ = false;
  } else if (shown == table_effect::none && !has_position) {
    cut_table_->at = 0;
    now_.before = cut_table_;
    presumed_ = shown;
    is_apart_ = false;
    if (!save()) is_apart_ = true;
  }
  if (is_apart_) cut_table_.reset();
}

// Tables that were shown the position of the change would pass for having finished it.
bool folder_state::confirm(bool is_as_presumed) {
  if (is_as_presumed && !disk_.sync()) return false;
  if (!is_as_presumed && presumed_ == table_effect::whole) now_.change.reset();
  cut_table_.reset();
  is_apart_ = is_apart_ || !is_as_presumed;
  return save();
}

bool folder_state::save() {
  now_.is_in_doubt = is_apart_ || is_in_change();
  if (is_apart_ || aftermaths_ != 0 || !is_in_change()) now_.before.reset();
  if (!now_.is_in_doubt) now_.aborted.clear();
  saved_position next = now_;
  next.servers = servers_with_parts();
  if (!next.is_in_doubt || !counts_on_history()) next.change.reset();
  if (!next.change) next.is_change_of_source = false;
  if (next.position) now_.joined_at = next.joined_at = 0;
  if (is_copy_ || is_spoiled_) next = {};
  next.is_outvoted = is_spoiled_;
  next.is_half_copy = is_copy_;
  if (next == written_) return true;
  written_.reset();  // a write that fails may leave anything
  if (!disk_.write(next)) return false;
  written_ = next;
  return true;
}

bool folder_state::keep_typed(const recovered_position& upto) {
  if (upto.history != now_.history || are_as_typed(upto)) return true;
  now_.typed_at = upto.position;
  return save();
}

bool folder_state::begin_copy() {
  is_copy_ = true;
  is_apart_ = is_changing_ = is_unplaced_ = is_spoiled_ = has_foreign_commits_ = was_set_back_ = false;
  may_have_earlier_parts_ = true;
  now_ = {};
  reached_ = {};
  cut_table_.reset();
  dropped_.clear();
  opened_at_ = 0;
  here_.reset();
  return save();
}

void folder_state::end_copy(const recovered_position& at) {
  here_ = at;
  now_.history = at.history;
}

// A server that begins a group erases the position in its tables. What it has recovered after a crash may
// still be in the system's cache.
bool folder_state::open() {
  now_.has_stopped = false;
  // The stream brings that statement again, unless the group has given its position to something else.
  if (now_.open && here_ && here_->position < now_.open->at) now_.open.reset();
  if (!here_ || now_.position) return save();
  now_.tables = now_.position = here_->position;
  return disk_.sync() && save();
}

bool folder_state::run() {
  now_.has_stopped = is_as_stopped_ = false;
  now_.position.reset();
  now_.tables.reset();
  now_.may_found = false;
  return save();
}

bool folder_state::rest(position_t at) {
  now_.tables = now_.position = at;
  now_.has_stopped = false;
  now_.may_found = false;
  return disk_.sync() && save();
}

// The scripts that copy do not wait for the disk, and for a new history the server has erased its position.
// The tables must not fall back behind a view: this file no longer names the servers that it has removed, and
// the history file may begin with it.
bool folder_state::show(const uuid& history, std::vector<uuid> servers, position_t at) {
  if (!is_copy_ && history == now_.history && !disk_.sync_tables()) return false;
  if ((is_copy_ || history != now_.history) && !disk_.sync()) return false;
  if (now_.joined_at == 0 || history != now_.history) now_.joined_at = at;
  is_copy_ = is_unplaced_ = has_older_tables_ = false;
  now_.typed_at.reset();
  now_.history = history;
  now_.servers = std::move(servers);
  return run();
}

std::vector<uuid> folder_state::servers_with_parts() const {
  std::vector<uuid> all = may_have_earlier_parts_ ? now_.servers : std::vector<uuid>();
  for (const uuid& one : part_senders_)
    if (std::ranges::find(all, one) == all.end()) all.push_back(one);
  return all;
}

// A server has another id after each start. Those that are no members any more need not be named for ever.
bool folder_state::add_part_sender(const uuid& server) {
  constexpr std::size_t senders_kept = 32;
  if (std::ranges::find(part_senders_, server) != part_senders_.end()) return true;
  const auto gone = std::ranges::find_if(part_senders_, [&](const uuid& one) {
    return std::ranges::find(now_.servers, one) == now_.servers.end();
  });
  if (part_senders_.size() >= senders_kept && gone != part_senders_.end()) part_senders_.erase(gone);
  part_senders_.push_back(server);
  return save();
}

std::vector<uuid> folder_state::keep_parts(position_t at) {
  opened_at_ = at;
  return kept_senders_ = servers_with_parts();
}

bool folder_state::has_dropped_part(const uuid& server, position_t at) const {
  return at <= opened_at_ && std::ranges::count(kept_senders_, server) == 0;
}

bool folder_state::set_void_streams(std::vector<aborted_stream> all) {
  const auto is_kept = [&](const aborted_stream& one) { return std::ranges::find(all, one) != all.end(); };
  if (!std::ranges::all_of(now_.void_streams, is_kept) && !disk_.sync_tables()) return false;
  now_.void_streams = std::move(all);
  return save();
}

bool folder_state::forget_earlier_parts() {
  may_have_earlier_parts_ = false;
  return save();
}

// Galera's file stays until the data are taken over.
bool folder_state::meet_other_server() {
  if (!std::exchange(now_.may_found, false)) return true;
  return (written_ && !written_->is_own) || save();
}

bool folder_state::set_members(std::vector<std::string> servers) {
  now_.members = std::move(servers);
  return now_.history.is_nil() || save();
}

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
  now_.is_change_of_source = is_of_source || (aftermaths_ != 0 && now_.is_change_of_source);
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

// A disk snapshot may have been taken within that change, and be restored without this file.
void folder_state::note_on_disk(position_t change) {
  if (now_.joined_at != 0) now_.joined_at = std::max(now_.joined_at, change);
}

bool folder_state::end_change() {
  if (!is_changing_) return true;
  if (!disk_.sync_changes()) return false;
  is_changing_ = false;
  if (now_.change && !is_apart_) note_on_disk(*now_.change);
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

bool folder_state::end_aftermath() {
  if (aftermaths_ == 1 && !disk_.sync_changes()) return false;
  --aftermaths_;
  return save();
}

// Where changes follow each other closely the doubt never ends. The oldest were then rolled back long ago.
bool folder_state::note_abort(const aborted_stream& one) {
  constexpr std::size_t aborted_max = 4096;
  if (std::ranges::find(now_.aborted, one) != now_.aborted.end()) return true;
  if (now_.aborted.size() >= aborted_max) now_.aborted.erase(now_.aborted.begin());
  now_.aborted.push_back(one);
  now_.before.reset();
  return save();
}

std::vector<aborted_stream> folder_state::take_aborted() {
  dropped_ = now_.aborted;
  dropped_.insert(dropped_.end(), now_.void_streams.begin(), now_.void_streams.end());
  return dropped_;
}

bool folder_state::spare(const aborted_stream& one) {
  std::erase(now_.aborted, one);
  return std::ranges::find(dropped_, one) == dropped_.end();
}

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

bool folder_state::set_outcome(std::optional<ddl_outcome> how) {
  if (!now_.open || !disk_.sync_changes()) return false;
  now_.open->outcome = how;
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
  if (now_.open) note_on_disk(now_.open->reached);
  now_.open.reset();
  return save();
}

bool folder_state::set_apart(bool is_so) {
  if (!is_so && !disk_.sync()) return false;
  if (is_so && !is_apart_ && !is_in_change()) {
    now_.change = cut_change::none;
    now_.is_change_of_source = false;
  }
  is_apart_ = is_so;
  has_foreign_commits_ = has_foreign_commits_ && is_so;
  was_set_back_ = was_set_back_ && is_so;
  return save();
}

bool folder_state::distrust() {
  now_.change.reset();
  is_apart_ = true;
  return save();
}

bool folder_state::spoil() {
  is_spoiled_ = true;
  here_.reset();
  return save();
}

bool folder_state::split(const weights& whole) {
  if (!is_half()) now_.whole = whole;
  return save();
}

bool folder_state::commit_in_half() {
  now_.has_lone_commits = is_half();
  return save();
}

bool folder_state::meet(const weights& members) {
  if (!is_half() || !has_most(members, now_.whole)) return true;
  now_.whole.clear();
  now_.has_lone_commits = false;
  return save();
}

bool folder_state::stop(position_t at, position_t last_message, bool is_last) {
  if (is_copy_ || is_spoiled_ || now_.history.is_nil()) {
    here_.reset();
    return true;
  }
  here_ = recovered_position{now_.history, at};
  if (!disk_.sync()) return false;
  now_.position = std::min(at, last_message);
  now_.tables = reached_.history == now_.history ? std::max(at, reached_.position) : at;
  now_.has_stopped = true;
  now_.may_found = is_last && at >= last_message;  // the 1 overrides every check
  written_.reset();                                // older versions wrote the same with another seqno
  return save();
}

void folder_state::lose_track() {
  is_unplaced_ = !is_copy_ && !is_spoiled_ && !now_.history.is_nil();
  here_.reset();
}

}  // namespace hauberk::wsrep
