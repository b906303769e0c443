// What the provider makes of the data folder when the server loads it.
#include "wsrep/provider.hpp"

#include <algorithm>
#include <cerrno>
#include <stdexcept>

#include "wsrep/folder/change_over.hpp"
#include "wsrep/server/binlog_events.hpp"

namespace hauberk::wsrep {
namespace {

galera_cache settled_cache(const abi::start& from) {
  const std::string folder = from.folder != nullptr ? from.folder : "";
  galera_cache cache(folder, split_options(from.options != nullptr ? from.options : ""));
  if (const auto done = settle_change_over(folder, cache); !done) throw std::runtime_error(done.error().text);
  return cache;
}

// With sync_binlog=1 and synced commits a transaction is prepared on the disk before it is logged, so no
// crash leaves the log ahead. Beside older tables, recovery has committed what was prepared there, although
// earlier ones may not have been. InnoDB's setting cannot be read yet, so without synced commits a crash can
// cost a copy.
bool is_binary_log_ahead(const server_exports& names, position_t tables) {
  const bool is_synced = names.binary_log_sync_period != nullptr && *names.binary_log_sync_period == 1;
  const std::string index = names.binary_log_index();
  return is_synced && !index.empty() && last_logged_commit(index).value_or(0) > tables;
}

// The last server to stop writes safe_to_bootstrap: 1 itself. With other tables that must not pass for the
// choice of an operator, which overrules all checks.
bool is_consent_outdated(const position_file& file, const recovered_position& tables, const char* options) {
  const std::optional<saved_position> saved = file.load(), at_stop = file.load_of_stop();
  const auto says_restored = [](const auto& one) {
    return one.first == "pc.restored" && is_true(one.second);
  };
  if (std::ranges::any_of(split_options(options != nullptr ? options : ""), says_restored)) return false;
  const bool is_own_consent = saved && saved == at_stop && saved->may_found;
  return is_own_consent && (tables.history != saved->history || tables.position < saved->tables);
}

std::runtime_error unwritable_position_file(const std::string& folder) {
  return std::runtime_error(position_file(folder).why_not_saved());
}

}  // namespace

provider::provider(const abi::start& from, const certify_sizes& sizes)
    : sizes_(sizes), cache_(settled_cache(from)), node_(with_position(from)), options_(node_.host.options) {
  const std::optional<saved_position> saved = node_.folder.file.load();
  if (node_.folder.file.has_overruled_consent())
    node_.host.log(log_level::warning,
                   "grastate.dat has several safe_to_bootstrap lines. The last one counts, and it says 0");
  if (saved && !saved->typed_at && node_.folder.file.lacks_sound_copy(saved))
    node_.host.log(log_level::warning,
                   node_.folder.file.doubt_path() +
                       " is missing, or does not go with grastate.dat. If DDL is the first thing that this "
                       "server has to apply, it ends, and takes a copy at its next start");
  if (found_.is_unchecked) note_unchecked(saved, from);
  // A process that was killed may not have synced it, and what this server tells others rests on it.
  if (saved && saved->is_own && (saved->says_doubt() || saved->history.is_nil()) &&
      !node_.folder.file.save(*saved))
    throw unwritable_position_file(node_.host.folder);
  if (saved && saved->is_outvoted)
    node_.host.log(
        log_level::info,
        "this server had other data than most servers, so it takes a copy whatever grastate.dat says");
  // A server erases the position in its tables only while this file names one.
  if (found_.has_none && saved && saved->is_own && !saved->position) {
    node_.folder.with(&folder_state::disown);
    node_.host.log(log_level::warning,
                   "the tables have no position, so they are not those that grastate.dat was written for. "
                   "This server counts as one without data, and takes a copy");
  }
  const bool has_crashed = saved && saved->is_own && !saved->history.is_nil() && !saved->position;
  if (has_crashed && node_.host.recovered &&
      is_binary_log_ahead(node_.host.names, node_.host.recovered->position)) {
    node_.host.log(
        log_level::warning,
        "the binary log has later transactions than the tables, as after a restore of a disk snapshot. "
        "Recovery may have left a gap, so this server takes a copy unless no other has more");
    if (!node_.folder.with(&folder_state::distrust)) throw unwritable_position_file(node_.host.folder);
  }
  const std::optional<open_change> open = node_.folder.with(&folder_state::change_to_finish);
  if (open && !node_.folder.statements.load(open->at) && !node_.folder.with(&folder_state::is_apart)) {
    node_.host.log(log_level::warning,
                   node_.folder.statements.path() +
                       " is missing or damaged, and these tables may lack the DDL that it had. "
                       "This server takes a copy unless no other has more");
    if (!node_.folder.with(&folder_state::distrust)) throw unwritable_position_file(node_.host.folder);
  }
  if (node_.host.recovered && node_.folder.has_forgotten_statement(*node_.host.recovered) &&
      !node_.folder.with(&folder_state::is_apart)) {
    node_.host.log(
        log_level::warning,
        node_.folder.statements.path() +
            " tells of unfinished DDL, and grastate.dat does not, as when an older one was put back. "
            "This server takes a copy unless no other has more");
    if (!node_.folder.with(&folder_state::distrust)) throw unwritable_position_file(node_.host.folder);
  }
  if (saved && !saved->members.empty()) node_.source.hold(!saved->position);
  if (saved && saved->is_change_of_source) node_.source.doubt_change(saved->history);
  if (const std::string remark = node_.folder.with(&folder_state::remark); !remark.empty())
    node_.host.log(
        node_.folder.with(&folder_state::has_foreign_commits) ? log_level::error : log_level::warning,
        remark);
  const std::string path = node_.host.folder + "/hauberk.judged.gvwstate.dat";
  void* const page = page_.open(path, judged_page::bytes);
  if (page == nullptr) {
    const bool is_btrfs = errno == ENOTSUP;  // nothing that an operator could mend
    const std::string cause = is_btrfs ? " is not used on Btrfs" : " cannot be written: " + os::last_cause();
    node_.host.log(is_btrfs ? log_level::info : log_level::warning,
                   path + cause + ". After a crash of all servers some may need a full copy");
  }
  node_.out.refusals.keep_in(page);
  state.hide_former_data();
  judged_page earlier;
  earlier.use(page);
  const bool was_member = earlier.load().has_value() || has_history_file(node_.host.folder);
  node_.decide(&stays::load, saved, cache_.exists(), was_member);
}

// A file of Galera or of an operator may rightly be ahead of the tables, so it promises nothing.
void provider::note_unchecked(const std::optional<saved_position>& saved, const abi::start& from) {
  const auto given = from.recovered != nullptr ? from_abi(*from.recovered) : std::nullopt;
  const std::optional<position_t> at_stop = saved && saved->is_own ? saved->tables : std::nullopt;
  // A server that has never run here may have no tables yet.
  if (!found_.failure.empty())
    node_.host.log(saved ? log_level::warning : log_level::info,
                   "this server goes by its other files until it has opened its tables: " + found_.failure);
  if (given || at_stop)
    node_.folder.check_tables_later(given ? given->position : *at_stop);
  else
    found_.failure.clear();
}

abi::start provider::with_position(abi::start from) {
  const auto given = from.recovered != nullptr ? from_abi(*from.recovered) : std::nullopt;
  const std::string folder = from.folder != nullptr ? from.folder : "";
  const auto saved = position_file(folder).load();
  if (saved && saved->history.is_nil()) return from;
  // Whatever the files say, the tables may have been restored without them. And a position that is given may
  // be left in the options from an earlier start.
  const bool may_have_crashed = saved ? !saved->position : !os::is_missing(folder + "/hauberk.gvwstate.dat");
  found_ = recover_position(from.log, may_have_crashed, given);
  if (saved && is_rightly_ahead(*saved, found_, given, cache_))
    found_.position = to_abi(recovered_position{saved->history, *saved->position});
  if (found_.position) from.recovered = &*found_.position;
  if (found_.has_none) from.recovered = &nowhere;
  const auto tables = from.recovered != nullptr ? from_abi(*from.recovered) : std::nullopt;
  const auto noted = position_file(folder).load_or_copy();
  if (tables && noted && noted->open && noted->history == tables->history) {
    found_.position = to_abi(recovered_position{tables->history, noted->open->correct(tables->position)});
    from.recovered = &*found_.position;
  }
  if (tables && is_consent_outdated(position_file(folder), *tables, from.options)) {
    saved_position unchosen = *saved;
    unchosen.may_found = false;
    if (from.log != nullptr)
      from.log(
          abi::log_warning,
          "this server wrote safe_to_bootstrap: 1 to grastate.dat for newer tables, and now sets it to 0");
    if (!position_file(folder).save(unchosen)) throw unwritable_position_file(folder);
  }
  // The file keeps its UUID, since the right tables may come back. Only this provider erases their position
  // while the file names one, and it writes `tables` then.
  if (found_.has_none && saved && saved->position && (saved->has_stopped || !saved->tables)) {
    saved_position crashed = *saved;
    crashed.is_own = true;
    crashed.position = crashed.tables = std::nullopt;
    crashed.has_stopped = crashed.may_found = false;
    if (!position_file(folder).save(crashed)) throw unwritable_position_file(folder);
  }
  return from;
}

}  // namespace hauberk::wsrep
