#include "wsrep/folder/folder_facts.hpp"

#include "hauberk/host.hpp"
#include "wsrep/folder/migration.hpp"
#include "wsrep/folder/record_file.hpp"
#include "wsrep/folder/statement_file.hpp"
#include "wsrep/os/files.hpp"

namespace hauberk::wsrep {

folder_facts read_folder_facts(const std::string& folder, const std::string& state_file,
                               const std::optional<recovered_position>& tables) {
  const auto has_file = [&](const char* name) { return !os::is_missing(folder + "/" + name); };
  const record_file record(folder);
  const std::optional<std::uint64_t> noted = noted_generation(state_file);
  folder_facts facts{
      .tables = tables,
      .record = record.load(),
      .state = grastate_file(folder).load(),
      .noted_generation = noted.value_or(0),
      // A backup is restored into an empty folder, while a file in `gcache.dir` may have stayed.
      .has_history_file = has_file("hauberk.galera.cache"),
      .has_sst_mark = has_file(sst_mark_name),
      .has_script_mark = has_file(script_mark_name)};
  const bool has_record_file = !os::is_missing(record.path());
  facts.is_record_damaged = has_record_file && !facts.record;

  // Earlier releases note no generation in the state file, and they leave a record as it was.
  const bool is_of_earlier_release = has_record_file ? facts.noted_generation == 0 && has_old_grastate(folder)
                                                     : noted == 0 || has_old_grastate(folder);
  if (is_of_earlier_release) {
    facts.record = read_old_record(folder);
    facts.is_migrated = facts.record.has_value();
    facts.is_record_damaged = false;
    const bool has_stopped = facts.record && facts.record->rest && facts.record->rest->is_stop;
    if (facts.state) facts.state->has_stopped_last = has_stopped && facts.state->is_safe_to_bootstrap;
  }
  facts.has_statement =
      facts.record && facts.record->open && statement_file(folder).load(facts.record->open->at);
  return facts;
}

}  // namespace hauberk::wsrep
