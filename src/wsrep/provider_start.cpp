// What the provider makes of the data folder when the server loads it, and when it first connects.
#include "wsrep/provider.hpp"

#include <cerrno>
#include <stdexcept>

#include "wsrep/folder/change_over.hpp"
#include "wsrep/folder/folder_facts.hpp"
#include "wsrep/os/files.hpp"
#include "wsrep/server/binlog_events.hpp"

namespace hauberk::wsrep {
namespace {

galera_cache settled_cache(const abi::start& from) {
  const std::string folder = text_or_empty(from.folder);
  galera_cache cache(folder, split_options(text_or_empty(from.options)));
  if (const auto done = settle_change_over(folder, cache); !done) throw std::runtime_error(done.error().text);
  return cache;
}

// Whatever the files say, the tables may have been restored without them. And a position that is given may
// be left in the options from an earlier start. Only tables that are of no use are not read.
own_recovery read_tables(const abi::start& from, const std::optional<recovered_position>& given) {
  const std::string folder = text_or_empty(from.folder), state_file = folder + "/hauberk.gvwstate.dat";
  const folder_facts facts = read_folder_facts(folder, state_file, std::nullopt);
  const data_verdict verdict = judge_data(facts);
  const bool is_abandoned = verdict.because == data_verdict::cause::incomplete_sst ||
                            verdict.because == data_verdict::cause::outvoted;
  const bool has_nil_uuid = !facts.record && facts.state && facts.state->history == uuid();
  if (is_abandoned || has_nil_uuid) return {};
  const bool has_no_seqno = facts.state ? !facts.state->seqno : !os::is_missing(state_file);
  const bool may_have_crashed = has_no_seqno || (facts.record && !facts.record->rest);
  return recover_position(from.log, may_have_crashed, given);
}

// With sync_binlog=1 and synced commits a transaction is prepared on the disk before it is logged, so no
// crash leaves the log ahead. Beside older tables, recovery has committed what was prepared there, although
// earlier ones may not have been. InnoDB's setting cannot be read yet, so without synced commits a crash can
// cost an SST.
bool is_binary_log_ahead(const server_exports& names, position_t tables) {
  const bool is_synced = names.binary_log_sync_period != nullptr && *names.binary_log_sync_period == 1;
  const std::string index = names.binary_log_index();
  return is_synced && !index.empty() && last_logged_commit(index).value_or(0) > tables;
}

void report(const server& host, const data_verdict& verdict) {
  using cause = data_verdict::cause;
  // Removing grastate.dat is how an operator asks for an SST.
  const log_level unless_foreign =
      verdict.because == cause::grastate_missing ? log_level::info : log_level::warning;
  if (verdict.is == data_verdict::kind::unverified)
    host.log(verdict.because == cause::foreign_commits ? log_level::error : unless_foreign,
             "the tables of this server are unverified: " + verdict.reason() +
                 ". Unless an operator chooses them, an SST replaces them");
  else if (verdict.because == cause::binary_log_ahead)
    host.log(log_level::warning, verdict.reason() + ". This server takes an SST unless no other has more");
  else if (verdict.is == data_verdict::kind::empty && verdict.because != cause::none &&
           verdict.because != cause::from_galera)
    host.log(verdict.because == cause::tables_removed ? log_level::warning : log_level::info,
             verdict.reason() + ". This server takes an SST, whatever grastate.dat says");
}

}  // namespace

provider::provider(const abi::start& from, const certify_sizes& sizes)
    : sizes_(sizes),
      cache_(settled_cache(from)),
      given_(from.recovered != nullptr ? from_abi(*from.recovered) : std::nullopt),
      found_(read_tables(from, given_)),
      node_(from),
      options_(node_.host.options) {
  const std::string path = node_.host.folder + "/hauberk.judged.gvwstate.dat";
  page_ = os::map_file(path, judged_page::bytes);
  if (!page_) {
    const bool is_btrfs = errno == ENOTSUP;  // nothing that an operator could mend
    const std::string cause = is_btrfs ? " is not used on Btrfs" : " cannot be written: " + os::last_cause();
    node_.host.log(is_btrfs ? log_level::info : log_level::warning,
                   path + cause + ". After a crash of all servers some may need a full copy");
  }
  node_.out.refusals.keep_in(page_.get());
  state.hide_former_data();
}

folder_facts provider::gather_facts(const config& how, bool is_bootstrap) const {
  std::optional<recovered_position> tables = found_.position ? found_.position : given_;
  if (found_.has_none) tables.emplace();
  const std::string state_file = *how.get("node.state_dir") + "/" + *how.get("node.state_file");
  folder_facts facts = read_folder_facts(node_.host.folder, state_file, tables);
  facts.is_bootstrap = is_bootstrap;
  const bool has_crashed = facts.record && !facts.record->rest;
  facts.is_binary_log_ahead =
      has_crashed && tables && is_binary_log_ahead(node_.host.names, tables->position);
  if (facts.state && !facts.state->is_own && cache_.exists()) {
    // If the tables could not be read, a lower position is rather left over in the options.
    const recovered_position by_file{facts.state->history.value_or(uuid()), facts.state->seqno.value_or(0)};
    facts.galera_last_transaction = found_.position ? cache_.last_transaction(by_file) : 0;
  }
  return facts;
}

bool provider::judge_folder(const config& how, bool is_bootstrap) {
  if (node_.folder.grastate_dat.has_overruled_consent())
    node_.host.log(log_level::warning,
                   "grastate.dat has several safe_to_bootstrap lines. The last one counts, and it says 0");
  const folder_facts facts = gather_facts(how, is_bootstrap);
  const std::optional<data_verdict> verdict = node_.folder.start(facts, is_true(*how.get("pc.restored")));
  if (!verdict) return false;
  report(node_.host, *verdict);
  if (found_.is_unchecked || !found_.failure.empty()) note_unread_tables(facts, *verdict);
  if (facts.record && !facts.record->members.empty()) node_.source.hold(!facts.record->rest);
  if (facts.record && facts.record->is_change_of_source) node_.source.doubt_change(facts.record->history);
  is_migrated_ = facts.is_migrated;
  is_judged_ = true;
  return true;
}

// A file of Galera or of an operator may rightly be ahead of the tables, so it promises nothing.
void provider::note_unread_tables(const folder_facts& facts, const data_verdict& verdict) {
  std::optional<position_t> expected;
  if (facts.state && facts.state->is_own) expected = facts.state->seqno;
  if (facts.record && facts.record->rest) expected = facts.record->rest->tables;
  if (given_) expected = given_->position;
  const bool goes_by_files =
      verdict.position || (found_.is_unchecked && verdict.is == data_verdict::kind::empty);
  if (!goes_by_files) return;
  // A server that has never run here may have no tables yet.
  if (!found_.failure.empty())
    node_.host.log(facts.state ? log_level::warning : log_level::info,
                   "this server goes by its other files until it has opened its tables: " + found_.failure);
  if (expected)
    node_.folder.check_tables_later(*expected);
  else
    found_.failure.clear();
}

}  // namespace hauberk::wsrep
