#include "wsrep/folder/change_over.hpp"

#include "wsrep/folder/checkpoint_file.hpp"
#include "wsrep/os/files.hpp"
#include "wsrep/server/server.hpp"

namespace hauberk::wsrep {

result<void> settle_change_over(const std::string& folder, const galera_cache& cache) {
  const position_file file(folder);
  const std::string verdicts = folder + "/hauberk.judged.gvwstate.dat";  // each start makes it
  // Galera drops the comments of a long grastate.dat even if it then refuses to start. After a crash our
  // history file may still be needed, and one of those comments may have been a doubt.
  std::optional<saved_position> saved = file.load();
  const bool has_crashed = saved && !saved->position && !saved->history.is_nil();
  if (has_crashed && !saved->is_own && cache.was_closed_empty() && !os::is_missing(verdicts)) {
    saved->is_own = saved->is_in_doubt = true;
    if (!file.save(*saved)) return error(errc::bad_file, file.why_not_saved());
  }
  drop_outdated_cache(file, cache);
  if (!saved || saved->is_own || !cache.exists()) return {};
  for (const std::string& older :
       {verdicts, file.doubt_path(), checkpoint_file(folder).path(), folder + "/hauberk.gtid.gvwstate.dat"})
    if (!os::remove_file(older))
      return error(errc::bad_file, older + " cannot be removed: " + os::last_cause());
  return {};
}

void drop_outdated_cache(const position_file& file, const galera_cache& cache) {
  if (const auto saved = file.load(); saved && saved->is_own) cache.discard();
}

// A backup is restored into an empty folder, while a file in another `gcache.dir` may have stayed.
bool has_history_file(const std::string& folder) { return !os::is_missing(folder + "/hauberk.galera.cache"); }

// Galera counts changes of membership, which need not have reached the tables. And if those could not be
// read, a lower position is rather left over in the options.
bool is_rightly_ahead(const saved_position& saved, const own_recovery& found,
                      const std::optional<recovered_position>& given, const galera_cache& cache) {
  const auto tables = found.position ? from_abi(*found.position) : given;
  if (saved.tables || !saved.position || found.has_none || !tables || tables->history != saved.history)
    return false;
  const position_t needed = found.position ? cache.last_transaction({saved.history, *saved.position}) : 0;
  return tables->position >= needed && tables->position < *saved.position;
}

result<void> forget_groups(const config& how, const std::string& folder) {
  const std::string own_state = *how.get("node.state_dir") + "/" + *how.get("node.state_file");
  // Its end may have entries at positions that Galera has used for others.
  const std::string history_folder = *how.get("gcache.dir");
  const std::string history = history_folder.empty() ? "" : history_folder + "/" + *how.get("gcache.name");
  for (const std::string& older : {history, own_state, folder + "/gvwstate.dat"})
    if (!os::remove_file(older))
      return error(errc::bad_file, older + " cannot be removed: " + os::last_cause());
  return {};
}

}  // namespace hauberk::wsrep
