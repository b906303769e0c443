#include "wsrep/folder/change_over.hpp"

#include "wsrep/folder/checkpoint_file.hpp"
#include "wsrep/os/files.hpp"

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
    if (!file.save(*saved))
      return error(errc::bad_file, file.path() + " cannot be written: " + os::last_cause());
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

}  // namespace hauberk::wsrep
