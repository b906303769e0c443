#include "tool/admin/server_folder.hpp"

#include <algorithm>
#include <optional>
#include <string>

#include "engine/history_file/own_history.hpp"
#include "tool/admin/server_message.hpp"
#include "wsrep/folder/checkpoint_file.hpp"
#include "wsrep/folder/position_file.hpp"

namespace hauberk::tool {
namespace {

bool has_file(const std::filesystem::path& data, const char* name) {
  std::error_code unknown;
  return std::filesystem::exists(data / name, unknown);
}

/// The provider's rules run here as they do at its start, but change nothing.
class read_only_disk final : public wsrep::folder_disk {
 public:
  bool write(const wsrep::saved_position& /*now*/) override { return false; }
  bool sync() override { return false; }
  bool sync_tables() override { return false; }
  bool sync_changes() override { return false; }
};

/// For tables whose position was not given.
bool may_be_in_change(const std::filesystem::path& data) {
  const std::optional<wsrep::saved_position> saved = wsrep::position_file(data).load();
  if (!saved) return has_file(data, "aria_log_control");
  return saved->is_in_doubt && saved->change != wsrep::cut_change::none;
}

/// Nothing at the end of the file, or at damage.
std::optional<history::past> next_record(history::ring::cursor& from) {
  auto record = from.next();
  return record ? std::move(*record) : std::nullopt;
}

}  // namespace

// The provider writes a nil UUID before a copy touches the tables. These may have the donor's position long
// before they are whole.
bool has_void_data(const std::filesystem::path& data) {
  const std::optional<wsrep::saved_position> saved = wsrep::position_file(data).load();
  return saved && saved->history.is_nil();
}

bool has_unfinished_restore(const std::filesystem::path& data) {
  return has_file(data, wsrep::restore_mark_name);
}

server_replay server_replay::of(const std::filesystem::path& data, recovered_position tables) {
  server_replay made{.checkpoint_at =
                         wsrep::checkpoint_file(data).load().value_or(wsrep::wire::Checkpoint()).position()};
  if (tables.history.is_nil()) {
    made.ends_before_change = may_be_in_change(data);
    return made;
  }
  const wsrep::position_file file(data, tables);
  const std::optional<wsrep::saved_position> saved = file.load();
  const wsrep::saved_position noted = file.load_or_copy().value_or(wsrep::saved_position());
  if (noted.open && noted.history == tables.history) tables.position = noted.open->correct(tables.position);
  read_only_disk disk;
  const wsrep::folder_state state(disk, saved, tables, file.load_of_stop(), noted.open);
  const std::optional<wsrep::cut_change> cut = state.cut_in();
  const bool is_whole = cut ? cut->at <= tables.position : state.is_as_stopped();
  made.ends_before_change = state.is_apart() && !is_whole;
  made.may_have_next_change = file.may_hide_change(saved) || state.has_older_tables();
  return made;
}

// It certifies nothing without its index, which it rebuilds from a checkpoint or from a view that admits a
// server.
position_t server_replay::end_of(const history::ring& all, position_t tables) const {
  bool has_index = checkpoint_at >= all.first() && checkpoint_at <= tables;
  const position_t first = has_index ? checkpoint_at : all.first();
  position_t readable = tables, applicable = all.last();
  bool may_be_in_next = ends_before_change || may_have_next_change;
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
  while (const auto record = next_record(from)) {
    engine::each_event(*record, first, take_message, take_filler);
    readable = std::max(readable, record->last());
  }
  return has_index ? std::min(readable, applicable) : tables;
}

}  // namespace hauberk::tool
