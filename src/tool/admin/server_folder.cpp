#include "tool/admin/server_folder.hpp"

#include <algorithm>
#include <optional>
#include <string>

#include "engine/history_file/own_history.hpp"
#include "tool/admin/server_message.hpp"
#include "wsrep/certify/cut_change.hpp"
#include "wsrep/folder/checkpoint_file.hpp"
#include "wsrep/folder/folder_facts.hpp"
#include "wsrep/folder/galera_cache.hpp"

namespace hauberk::tool {

server_folder::server_folder(const config& options, const std::optional<recovered_position>& tables,
                             bool is_bootstrap) {
  const std::string folder = *options.get("node.state_dir");
  wsrep::folder_facts facts =
      wsrep::read_folder_facts(folder, folder + "/" + *options.get("node.state_file"), tables);
  facts.is_bootstrap = is_bootstrap;
  if (is_bootstrap && facts.state) facts.state->is_safe_to_bootstrap = true;
  const wsrep::galera_cache cache(folder, {{"gcache.dir", *options.get("gcache.dir")}});
  if (facts.state && !facts.state->is_own && cache.exists())
    facts.galera_last_transaction =
        cache.last_transaction({facts.state->history.value_or(uuid()), facts.state->seqno.value_or(0)});
  verdict_ = wsrep::judge_data(facts);
  record_ = facts.record.value_or(wsrep::node_record());
  checkpoint_at_ = wsrep::checkpoint_file(folder).load().value_or(wsrep::wire::Checkpoint()).position();
}

bool server_folder::ends_before_ddl() const {
  using kind = wsrep::data_verdict::kind;
  if (verdict_.is == kind::verified || verdict_.is == kind::empty) return false;
  if (!verdict_.does_record_fit) return true;
  if (!record_.is_needed_to_go_on() || record_.change == wsrep::cut_change::none) return false;
  return !record_.change || !verdict_.position || *record_.change > verdict_.position->position;
}

// It certifies nothing without its index, which it rebuilds from a checkpoint or from a view that admits a
// server.
position_t server_folder::end_of(const history::ring& all, position_t tables) const {
  bool has_index = checkpoint_at_ >= all.first() && checkpoint_at_ <= tables;
  const position_t first = has_index ? checkpoint_at_ : all.first();
  position_t readable = tables, applicable = all.last();
  const bool ends_before_change = ends_before_ddl();
  bool may_be_in_next = ends_before_change || verdict_.because == wsrep::data_verdict::cause::backup;
  const auto take_message = [&](const replica::message_event& one) {
    const auto said = one.position > tables ? server_message::of(one.payload.bytes()) : std::nullopt;
    // Sound tables need a copy then. Those in doubt still get what precedes the voided positions.
    if (said && said->fields.has_skip())
      applicable = ends_before_change ? std::clamp(std::max<position_t>(said->fields.skip().from(), 1) - 1,
                                                   tables, applicable)
                                      : tables;
    if (said && may_be_in_next && said->changes_schema()) applicable = std::min(applicable, one.position - 1);
    if (said && !said->is_note()) may_be_in_next = ends_before_change;
  };
  const auto take_filler = [&](const replica::filler_event& one) {
    has_index = has_index || (one.position <= tables && one.what && !one.what->joined.empty());
  };
  auto from = all.read(first);
  for (auto record = from.next(); record && *record; record = from.next()) {  // to the end, or to damage
    engine::each_event(**record, first, take_message, take_filler);
    readable = std::max(readable, (*record)->last());
  }
  return has_index ? std::min(readable, applicable) : tables;
}

}  // namespace hauberk::tool
