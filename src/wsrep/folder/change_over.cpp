#include "wsrep/folder/change_over.hpp"

#include "wsrep/folder/checkpoint_file.hpp"
#include "wsrep/folder/migration.hpp"
#include "wsrep/folder/record_file.hpp"
#include "wsrep/os/files.hpp"

namespace hauberk::wsrep {

result<void> settle_change_over(const std::string& folder, const galera_cache& cache) {
  const grastate_file file(folder);
  const record_file record(folder);
  // Galera writes grastate.dat even if it then refuses to start. After a crash our history file may still be
  // needed.
  std::optional<grastate> state = file.load();
  const bool has_crashed = state && !state->seqno && state->history != uuid();
  if (has_crashed && !state->is_own && cache.was_closed_empty() && !os::is_missing(record.path())) {
    state->is_own = true;
    if (!file.save(*state))
      return error(errc::bad_file, file.path() + " cannot be written: " + os::last_cause());
  }
  drop_outdated_cache(file, cache);
  if (!state || state->is_own || !cache.exists()) return {};
  remove_old_marks(folder);
  for (const std::string& older :
       {record.path(), checkpoint_file(folder).path(), folder + "/hauberk.judged.gvwstate.dat",
        folder + "/hauberk.gtid.gvwstate.dat"})
    if (!os::remove_file(older))
      return error(errc::bad_file, older + " cannot be removed: " + os::last_cause());
  return {};
}

void drop_outdated_cache(const grastate_file& file, const galera_cache& cache) {
  if (const auto state = file.load(); state && state->is_own) cache.discard();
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
