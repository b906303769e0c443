#include "wsrep/folder/data_folder.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "wsrep/certify/checkpoints.hpp"
#include "wsrep/folder/migration.hpp"
#include "wsrep/folder/own_tables.hpp"
#include "wsrep/os/files.hpp"
#include "wsrep/os/process.hpp"

namespace hauberk::wsrep {

data_folder::data_folder(const server& host, std::function<void()> fail)
    : record(host.folder),
      grastate_dat(host.folder),
      checkpoints(host.folder),
      statements(host.folder),
      files_of_tables(host.names, host.tables_folder()),
      host_(host),
      fail_(std::move(fail)),
      changed_files_(begin_table_sync()) {
  // With some SST methods the server has opened its tables already, and holds their lock.
  if (!host.names.are_tables_open()) stamp_ = stamp_of_tables();
}

std::optional<data_verdict> data_folder::start(folder_facts facts, bool is_restore) {
  const std::uint64_t new_generation = std::uint64_t{os::random_number() | 1U} << 32U;
  const std::uint64_t first_generation =
      facts.noted_generation != 0 ? facts.noted_generation : new_generation;
  if (facts.is_migrated && !migrate(facts, first_generation)) return std::nullopt;
  if (facts.record) remove_old_marks(host_.folder);
  const data_verdict verdict = judge_data(facts);
  if (!is_restore && !withdraw_consent(facts, verdict)) return std::nullopt;

  const std::lock_guard hold(mutex_);
  const bool has_current_record =
      facts.record && is_current(facts.record->generation, facts.noted_generation);
  generation_ = has_current_record ? facts.record->generation : first_generation;
  if (!state_.start(facts, verdict, generation_)) return std::nullopt;
  if (const std::optional<table_before>& cut = state_.cut_table())
    state_.presume(files_of_tables.effect_since(*cut, false));
  return verdict;
}

// Until grastate.dat has lost its old comments, the next start migrates again.
bool data_folder::migrate(folder_facts& facts, std::uint64_t generation) {
  if (!facts.record) return true;
  facts.record->generation = generation;
  if (!write(*facts.record)) return false;
  if (!facts.state || !facts.state->is_own) return true;
  if (facts.record->is_unverified) facts.state->history = uuid();
  return write(*facts.state);
}

// The last server to stop writes safe_to_bootstrap: 1 itself. Beside other tables that must not pass for the
// choice of an operator, which overrules all checks.
bool data_folder::withdraw_consent(folder_facts& facts, const data_verdict& verdict) {
  const bool is_trusted =
      verdict.is == data_verdict::kind::verified || verdict.is == data_verdict::kind::interrupted;
  if (is_trusted || !facts.state || !std::exchange(facts.state->has_stopped_last, false)) return true;
  facts.state->is_safe_to_bootstrap = false;
  // Nothing else would keep these tables unverified.
  if (verdict.because == data_verdict::cause::grastate_of_other_stop) facts.state->history = uuid();
  host_.log(log_level::warning,
            "this server wrote safe_to_bootstrap: 1 to grastate.dat for other tables, and now sets it to 0");
  return write(*facts.state);
}

// Options may put the first two elsewhere.
std::string data_folder::stamp_of_tables() const {
  std::string all;
  for (const char* name : {"/ibdata1", "/ib_logfile0", "/mysql/wsrep_cluster.ibd"})
    all += os::stamp_of(tables_folder() + name) + ";";
  return all;
}

bool data_folder::were_tables_replaced() {
  const std::lock_guard hold(mutex_);
  const std::optional<std::string> at_start = std::exchange(stamp_, std::nullopt);
  return at_start && *at_start != stamp_of_tables();
}

void data_folder::check_tables_later(position_t expected) {
  const std::lock_guard hold(mutex_);
  unchecked_at_ = expected;
}

bool data_folder::has_unchecked_tables() {
  const std::lock_guard hold(mutex_);
  return unchecked_at_.has_value();
}

void data_folder::trust_tables() {
  const std::lock_guard hold(mutex_);
  unchecked_at_.reset();
}

bool data_folder::check_tables(const recovered_position& here) {
  const std::lock_guard hold(mutex_);
  // Only views and refused transactions lie between these two.
  const position_t expected = std::exchange(unchecked_at_, std::nullopt).value_or(0);
  const auto [lowest, highest] = std::minmax(expected, here.position);
  const recovered_position tables = from_abi(host_.names.position_in_tables()).value_or(recovered_position());
  if (tables.history == here.history && tables.position >= lowest && tables.position <= highest) return true;
  host_.log(log_level::error,
            "this server has started as if its tables were at " + to_string(here.history) + ":" +
                std::to_string(here.position) + ", and they are at " + to_string(tables.history) + ":" +
                std::to_string(tables.position) +
                ". It ends, and takes a copy at its next start. Remove wsrep_start_position if that is set");
  // As after a crash in DDL: without a position that is read or given, it claims nothing.
  static_cast<void>(state_.run() && state_.mark_in_doubt());
  return false;
}

bool data_folder::settle_cut_change(const std::function<bool()>& write_position) {
  const std::optional<table_before> cut = with(&folder_state::cut_table);
  if (!cut) return true;
  const table_effect effect = files_of_tables.effect_since(*cut, true);
  const bool is_known =
      effect == with(&folder_state::presumed) && (effect == table_effect::none || write_position());
  const std::string words = "a crash has interrupted a change of the table " + cut->path;
  if (is_known)
    host_.log(log_level::info, words + (effect == table_effect::none
                                            ? ". It has had no effect, so this server goes on from before it"
                                            : ". It has taken effect, so this server goes on after it"));
  else
    host_.log(log_level::error,
              words +
                  ", and its effect is not known. This server ends, and takes a copy at its "
                  "next start unless no other has more");
  if (!with(&folder_state::confirm, is_known)) fail_();
  return is_known;
}

// An outcome that is noted is not believed if older tables have been restored beside it.
bool data_folder::settle_open_change(const std::function<bool()>& write_position) {
  const std::optional<open_change> open = with(&folder_state::open_one);
  if (!open) return true;
  if (!write_position()) return false;
  if (open->is_over) return close_change();
  const bool was_passed = open->reached != 0;
  std::optional<table_before> table = statements.load(open->at).value_or(saved_statement()).table;
  if (table && was_passed) table->binary_log = 0;  // it has those commits
  const table_effect effect = table ? files_of_tables.effect_since(*table, true) : table_effect::unknown;
  std::optional<ddl_outcome> outcome = open->outcome;
  if (was_passed && outcome == ddl_outcome() && effect == table_effect::none) outcome.reset();
  if (!outcome && effect != table_effect::none) outcome.emplace();

  // Data that are apart have come so far only if the cluster goes on from them, whatever they are.
  const bool is_unknown = !open->outcome && effect == table_effect::unknown && !with(&folder_state::is_apart);
  if (is_unknown)
    host_.log(
        log_level::error,
        "a crash has interrupted the change of a table at position " + std::to_string(open->at) +
            ", and its effect is not known. This server ends, and takes a copy at its next start unless "
            "no other has more");
  if (!with(
          [&](folder_state& data) { return is_unknown ? data.set_apart(true) : data.set_outcome(outcome); }))
    fail_();
  return !is_unknown;
}

bool data_folder::save_statement(const saved_statement& one) {
  if (note_write(statements.save(one), statements.path())) return true;
  fail_();
  return false;
}

bool data_folder::close_change() {
  const bool is_closed = with(&folder_state::end_closing);
  is_closed ? void(os::remove_file(statements.path())) : fail_();
  return is_closed;
}

void data_folder::drop_stale_statement() {
  const bool is_stale = !with(&folder_state::open_one) && !os::is_missing(statements.path());
  if (is_stale) os::remove_file(statements.path());
}

// It looks for the file that tells of a failed flush. Each later script removes that first.
void data_folder::dismiss_orphaned_script() const {
  if (!os::is_missing(tables_folder() + "/wsrep_sst.pid"))
    static_cast<void>(os::write_file(tables_folder() + "/sst_error", ""));
}

void data_folder::drop_checkpoint_after(const recovered_position& tables) const {
  const std::optional<wire::Checkpoint> checkpoint = checkpoints.load();
  if (checkpoint && checkpoint->position() > tables.position) os::remove_file(checkpoints.path());
}

void data_folder::expect_other_tables() {
  const std::lock_guard hold(mutex_);
  stamp_.reset();
  unchecked_at_.reset();
}

// MariaDB takes a table that it cannot read for one that is not there. DDL with IF EXISTS then does nothing
// here, and reports no error. An unreadable folder need not be a database, so that is only warned of.
bool data_folder::is_usable() const {
  constexpr const char* risk =
      ". This server would pass over changes of the schema there, and differ from the others. "
      "Let the server's account read it (chown -R mysql:)";
  if (const std::optional<std::string> path = unreadable_table()) {
    host_.log(log_level::error, *path + " cannot be read" + risk + ", and start the server again");
    return false;
  }
  for (const std::string& name : os::names_in(tables_folder())) {
    if (name.find('.') != name.npos) continue;  // the folder of a database has no dot in its name
    if (!os::is_broken_link(tables_folder() + "/" + name)) continue;
    host_.log(log_level::error, "the link " + name + " in " + tables_folder() +
                                    " leads nowhere, so this server may lack a database. Mount its disk, or "
                                    "remove the link if it is no database, and start the server again");
    return false;
  }
  if (const std::optional<std::string> name = unreadable_database())
    host_.log(log_level::warning, "the folder " + *name + " in " + tables_folder() + " cannot be read" +
                                      risk + ", or move it away if it is no database");
  return std::ranges::all_of(std::array{record.path(), grastate_dat.path()}, [this](const std::string& path) {
    if (os::is_usable(path)) return true;
    host_.log(
        log_level::error,
        path + " cannot be written: " + os::last_cause() +
            ". With an old position in it transactions would be applied twice. Let the server's account "
            "read and write it, and start the server again");
    return false;
  });
}

// Steps are counted, not the time: the whole process may stand still.
void data_folder::doubt_for_a_while(std::function<bool()> has_begun) {
  using namespace std::chrono_literals;
  const std::lock_guard hold(doubts_mutex_);
  while (!doubts_.empty() && doubts_.front().is_done()) doubts_.pop_front();
  with(&folder_state::begin_ddl_cleanup);
  doubts_.emplace_back([this, has_begun = std::move(has_begun)] {
    while (!has_begun()) os::sleep(20ms);
    for (int step = 0; step < 100; ++step) os::sleep(20ms);
    if (!with(&folder_state::end_ddl_cleanup)) fail_();
  });
}

bool data_folder::await_ddl_cleanup() {
  for (int step = 0; step < 150 && with(&folder_state::has_ddl_cleanup); ++step)
    os::sleep(std::chrono::milliseconds(20));
  return !with(&folder_state::has_ddl_cleanup);
}

void data_folder::save_soon(wire::Checkpoint checkpoint) {
  if (saving_ && !saving_->is_done()) return;
  saving_.emplace([this, checkpoint = std::move(checkpoint)] { save(checkpoint); });
}

void data_folder::save(const wire::Checkpoint& checkpoint) {
  const auto note_position = [&](folder_state& data) { return data.note_checkpoint(checkpoint.position()); };
  if (!sync_tables() || !with(note_position)) return fail_();
  if (checkpoints.save(checkpoint)) {
    replays_after_ = wsrep::replays_after(checkpoint);
    return;
  }
  if (std::exchange(has_warned_, true)) return;
  host_.log(log_level::warning,
            checkpoints.path() + " cannot be written: " + os::last_cause() +
                ". With pc.durable=no, a crash of all servers may lose commits that no tables have on disk");
}

void data_folder::await_threads() {
  const std::lock_guard hold(doubts_mutex_);
  doubts_.clear();
  saving_.reset();
}

bool data_folder::note_write(bool is_done, const std::string& path) const {
  if (!is_done) host_.log(log_level::error, path + " cannot be written: " + os::last_cause());
  return is_done;
}

bool data_folder::write(const node_record& next) {
  const std::string mark = host_.folder + "/" + sst_mark_name;
  if (next.abandoned == abandonment::incomplete_sst && !note_write(os::write_file(mark, ""), mark))
    return false;
  if (!note_write(record.save(next), record.path())) return false;
  generation_ = next.generation;
  const bool has_ended_sst = has_begun_sst_ && next.abandoned == abandonment::none;
  has_begun_sst_ = next.abandoned == abandonment::incomplete_sst;
  return !has_ended_sst || note_write(os::remove_file(mark) && os::sync_volume(host_.folder), mark);
}

bool data_folder::write(const grastate& next) {
  return note_write(grastate_dat.save(next), grastate_dat.path());
}

std::vector<std::string> data_folder::local_tables() const {
  return unreplicated_tables(tables_folder(), host_.names.mode == nullptr ? 0 : *host_.names.mode);
}

bool data_folder::is_full() const { return os::is_full(tables_folder(), 8U << 20U); }

std::optional<std::string> data_folder::unreadable_database() const {
  for (const std::string& name : os::names_in(tables_folder()))
    if (name != "lost+found" && !name.starts_with('.') &&
        os::is_unreadable_folder(tables_folder() + "/" + name))
      return name;
  return std::nullopt;
}

std::optional<std::string> data_folder::unreadable_table() const {
  constexpr auto endings = std::to_array<std::string_view>({".frm", ".par", ".TRG", ".TRN", ".ibd"});
  for (const std::string& path : os::files_below(tables_folder(), endings))
    if (os::is_unreadable(path)) return path;
  return std::nullopt;
}

std::string data_folder::link_to_table() const {
  for (const std::string& path :
       os::files_below(tables_folder(), std::to_array<std::string_view>({".isl", ".ibd"})))
    if (path.ends_with(".isl") || os::is_missing(path)) return path;
  return {};
}

bool data_folder::note_sync(bool is_done, const std::string& what) {
  if (!is_done && !has_sync_failed_.exchange(true))
    host_.log(log_level::error, what + " cannot be synced to its disk: " + os::last_cause());
  return !has_sync_failed_;
}

// InnoDB may have mapped its log, and closed it. Before it has begun it has no variables, and has written
// nothing.
bool data_folder::sync_tables() {
  if (const auto is_done = os::sync_redo_log()) return note_sync(*is_done, "InnoDB's redo log");
  const auto* const home =
      static_cast<const char* const*>(host_.names.value(host_.names.variable("innodb_log_group_home_dir")));
  return note_sync(home == nullptr || os::sync_volume(*home == nullptr ? tables_folder() : *home),
                   "InnoDB's redo log");
}

os::table_sync data_folder::begin_table_sync() const {
  const bool* const syncs_definitions = host_.names.syncs_definitions;
  return {tables_folder(), syncs_definitions == nullptr || !*syncs_definitions};
}

bool data_folder::sync_changes() {
  return note_sync(changed_files_.run(scope_), tables_folder()) && sync_tables();
}

bool data_folder::sync() {
  changed_files_ = begin_table_sync();
  return note_sync(os::sync_volume(tables_folder()), tables_folder()) && sync_tables();
}

void data_folder::sync_tables_or_fail() {
  if (!sync_tables()) fail_();
}

void data_folder::expect_change(const sql_text& statement) {
  const std::lock_guard hold(mutex_);
  scope_ = files_of_tables.scope_of(statement);
}

void data_folder::sync_change_or_fail() {
  if (!with([this](const folder_state& /*state*/) { return sync_changes(); })) fail_();
}

void data_folder::sync_or_fail() {
  const auto sync_all = [this](const folder_state& /*state*/) {
    return note_sync(changed_files_.run(), tables_folder()) && sync_tables();
  };
  if (!with(sync_all)) fail_();
}

}  // namespace hauberk::wsrep
