#include "wsrep/folder/folder_state.hpp"

#include <algorithm>
#include <utility>

#include "base/assert.hpp"

namespace hauberk::wsrep {

using data_kind = data_verdict::kind;
using data_cause = data_verdict::cause;

bool has_most(const weights& present, const weights& whole) {
  unsigned here = 0, away = 0;
  for (const auto& [name, weight] : whole) (present.contains(name) ? here : away) += weight;
  return here > away;
}

// ---- the start ----

// The new generation tells this run from a backup of the last one. Galera's files stay as they are until the
// data are taken over.
bool folder_state::start(const folder_facts& facts, const data_verdict& verdict, std::uint64_t generation) {
  verdict_ = verdict;
  here_ = verdict.position;
  written_grastate_ = facts.state;
  is_safe_to_bootstrap_ = facts.state && facts.state->is_safe_to_bootstrap;
  has_stopped_last_ = facts.state && facts.state->has_stopped_last;
  is_unplaced_ = !here_ && verdict.is != data_kind::empty;
  is_apart_ = here_ && verdict.is != data_kind::verified;
  if (facts.record && verdict.is != data_kind::empty) adopt(*facts.record);
  if (!facts.state) {  // that is how an operator gives up the commits of a half
    now_.whole.clear();
    now_.has_lone_commits = false;
  }
  now_.history = here_ ? here_->history : uuid{};
  now_.is_backup = now_.is_backup || (!facts.record && verdict.because != data_cause::from_galera);
  now_.generation = generation;

  const bool is_trusted = here_ && !is_unverified() && verdict.because != data_cause::from_galera;
  if (is_trusted) return write(facts.record && verdict.does_record_fit ? *facts.record : record_to_write());
  written_ = facts.record;
  // A process that was killed may not have synced it, and what this server tells others rests on it.
  return !has_given_up() || !facts.record || disk_.write(*facts.record);
}

void folder_state::adopt(const node_record& record) {
  now_ = record;
  may_have_earlier_parts_ = !record.servers.empty();  // else the server is shown a view that ends them
  if (!here_) now_.open.reset();
  const bool is_at_rest = verdict_.does_record_fit && record.rest && !record.before &&
                          here_ == recovered_position{record.history, record.rest->last_message};
  if (is_at_rest)
    reached_ = {record.history, record.rest->tables};
  else
    now_.rest.reset();
  if (!verdict_.does_record_fit) {
    now_.lowest = 0;
    now_.change.reset();
  } else if (is_unverified()) {
    if (!record.is_in_doubt && !record.open) now_.change = cut_change::none;
  } else {
    was_set_back_ = record.change == cut_change::none;
    const bool are_tables_at_change =
        record.before && here_ &&
        (here_->position == record.before->tables || here_->position == record.before->at);
    if (are_tables_at_change) cut_table_ = record.before;
  }
}

bool folder_state::has_given_up() const noexcept {
  return verdict_.because == data_cause::incomplete_sst || verdict_.because == data_cause::outvoted;
}

std::optional<cut_change> folder_state::cut_in() const {
  if (!is_apart_ || !now_.change) return std::nullopt;
  if (is_unverified()) return cut_change{*now_.change, {}};
  return counts_on_history() ? std::optional(cut_change{*now_.change, now_.members}) : std::nullopt;
}

bool folder_state::rule_out_ddl() { return !std::exchange(now_.is_backup, false) || save(); }

// A backup may lack grastate.dat, and that counts as the operator's choice until the server has joined.
bool folder_state::set_restoring(bool is_so) {
  return std::exchange(now_.is_restoring, is_so) == is_so || write(record_to_write());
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

// ---- writing ----

node_record folder_state::record_to_write() {
  if (now_.abandoned != abandonment::none)
    return {.generation = now_.generation, .history = {}, .abandoned = now_.abandoned};
  now_.is_in_doubt = is_apart_ || is_in_change();
  now_.is_unverified = is_unverified();
  if (is_apart_ || ddl_cleanups_ != 0 || !is_in_change()) now_.before.reset();
  if (!now_.is_in_doubt) now_.aborted.clear();
  node_record record = now_;
  record.servers = servers_with_parts();
  if (!record.is_in_doubt || !counts_on_history()) record.change.reset();
  if (!record.change) record.is_change_of_source = false;
  return record;
}

// Galera believes `seqno`, and its joiners skip all that is not after the position of their tables. So it is
// that position, and tables that need the record to go on get no UUID.
grastate folder_state::grastate_for(const node_record& record) const {
  if (record.abandoned != abandonment::none) return {.history = uuid()};
  grastate state{.history = record.history,
                 .is_safe_to_bootstrap = is_safe_to_bootstrap_,
                 .has_stopped_last = is_safe_to_bootstrap_ && has_stopped_last_};
  if (!record.rest || !record.rest->is_stop) return state;
  if (record.is_needed_to_go_on())
    state.history = uuid();
  else
    state.seqno = record.rest->tables;
  return state;
}

bool folder_state::write(node_record record) {
  HAUBERK_ASSERT(record.history.is_nil() == (record.abandoned != abandonment::none),
                 "a record has either a history, or the reason why it has none");
  HAUBERK_ASSERT(!record.is_unverified || record.is_in_doubt, "the log continues no unverified tables");
  if (record == written_) return true;
  written_.reset();  // a write that fails may leave anything
  record.generation = ++now_.generation;
  if (!disk_.write(record)) return false;
  written_ = std::move(record);
  return true;
}

bool folder_state::write(const grastate& state) {
  if (state == written_grastate_) return true;
  written_grastate_.reset();
  if (!disk_.write(state)) return false;
  written_grastate_ = state;
  return true;
}

// The record goes first, unless a crash in between would then leave files that do not fit: a sound record
// beside a grastate.dat without a UUID, or a later one beside the grastate.dat of the last server's stop.
bool folder_state::save() {
  if (now_.history.is_nil() && now_.abandoned == abandonment::none) return true;
  const node_record record = record_to_write();
  const grastate state = grastate_for(record);
  const bool lacks_uuid = !written_grastate_ || written_grastate_->history.value_or(uuid()).is_nil();
  const bool is_sound = !record.history.is_nil() && !record.is_in_doubt;
  const bool ends_last_stop = written_grastate_ && written_grastate_->has_stopped_last && !state.seqno;
  return (lacks_uuid && is_sound) || ends_last_stop ? write(state) && write(record)
                                                    : write(record) && write(state);
}

// ---- the way in ----

bool folder_state::begin_sst() {
  verdict_ = {data_kind::empty, data_cause::incomplete_sst};
  now_ = {.generation = now_.generation, .history = {}, .abandoned = abandonment::incomplete_sst};
  is_apart_ = is_changing_ = is_unplaced_ = was_set_back_ = has_view_ = is_safe_to_bootstrap_ = false;
  may_have_earlier_parts_ = true;
  reached_ = {};
  cut_table_.reset();
  dropped_.clear();
  opened_at_ = 0;
  here_.reset();
  return save();
}

void folder_state::end_sst(const recovered_position& at) {
  HAUBERK_ASSERT(now_.abandoned != abandonment::none, "an SST ends that has not begun");
  here_ = at;
  now_.history = at.history;
}

// A server that begins a group erases the position in its tables. What it has recovered after a crash may
// still be in the system's cache.
bool folder_state::open() {
  // The log brings that statement again, unless the group has given its position to something else.
  if (now_.open && here_ && here_->position < now_.open->at) now_.open.reset();
  if (now_.rest) now_.rest->is_stop = false;
  if (!here_ || now_.rest) return save();
  now_.rest = {here_->position, here_->position};
  return disk_.sync() && save();
}

bool folder_state::run() {
  now_.rest.reset();
  is_safe_to_bootstrap_ = false;
  return save();
}

bool folder_state::rest(position_t at) {
  now_.rest = {at, at};
  is_safe_to_bootstrap_ = false;
  return disk_.sync() && save();
}

// The scripts that copy do not wait for the disk, and for a new history the server has erased its position.
// The tables must not fall back behind a view: the record no longer names the servers that it has removed,
// and the history file may begin with it.
bool folder_state::show(const uuid& history, std::vector<uuid> servers, position_t at) {
  const bool ends_sst = now_.abandoned == abandonment::incomplete_sst;
  const bool is_new_history = history != now_.history;
  const bool is_synced = ends_sst || is_new_history ? disk_.sync() : disk_.sync_tables();
  if (!is_synced) return false;
  if (!std::exchange(has_view_, true) || is_new_history) now_.lowest = at;
  if (ends_sst) now_.abandoned = abandonment::none;
  if (!is_unverified() && !is_inconsistent()) verdict_ = {data_kind::verified};
  is_unplaced_ = now_.is_backup = now_.is_restoring = false;
  now_.history = history;
  now_.servers = std::move(servers);
  return run();
}

bool folder_state::note_checkpoint(position_t at) {
  now_.lowest = std::max(now_.lowest, at);
  return save();
}

// ---- streamed transactions ----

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

// ---- members ----

bool folder_state::meet_other_server() {
  if (!std::exchange(is_safe_to_bootstrap_, false)) return true;
  if (verdict_.because == data_cause::from_galera && !written_)
    return true;  // the data are not taken over yet
  return has_data() ? save() : write(grastate{.history = written_grastate_.value_or(grastate()).history});
}

bool folder_state::set_members(std::vector<std::string> servers) {
  now_.members = std::move(servers);
  return save();
}

// ---- doubts ----

bool folder_state::set_apart(bool is_so) {
  if (!is_so && !disk_.sync()) return false;
  if (is_so && !is_apart_ && !is_in_change()) {
    now_.change = cut_change::none;
    now_.is_change_of_source = false;
  }
  is_apart_ = is_so;
  if (!is_so && is_unverified()) verdict_ = {data_kind::verified};
  was_set_back_ = was_set_back_ && is_so;
  return save();
}

bool folder_state::mark_in_doubt() {
  now_.change.reset();
  is_apart_ = true;
  return save();
}

bool folder_state::mark_inconsistent() {
  verdict_ = {data_kind::empty, data_cause::outvoted};
  now_.abandoned = abandonment::outvoted;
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

// ---- the way out ----

// If this write fails, only a restore of the record with its tables goes unnoticed.
void folder_state::begin_leaving() {
  if (!written_ || !has_view_) return;
  static_cast<void>(write(*std::exchange(written_, std::nullopt)));
}

bool folder_state::stop(position_t at, position_t last_message, bool is_last) {
  here_.reset();
  if (!has_data()) return true;
  here_ = recovered_position{now_.history, at};
  if (!disk_.sync()) return false;
  has_stopped_last_ = is_safe_to_bootstrap_ = is_last && at >= last_message;  // the 1 overrides every check
  now_.rest = {.tables = reached_.history == now_.history ? std::max(at, reached_.position) : at,
               .last_message = std::min(at, last_message),
               .is_stop = true};
  now_.lowest = now_.rest->last_message;
  has_view_ = false;
  return save();
}

void folder_state::lose_track() {
  is_unplaced_ = has_data();
  here_.reset();
}

}  // namespace hauberk::wsrep
