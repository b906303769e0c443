#include "tool/admin/server_folder.hpp"

#include <google/protobuf/io/coded_stream.h>
#include <google/protobuf/io/zero_copy_stream_impl.h>

#include <algorithm>
#include <fstream>
#include <optional>
#include <sstream>
#include <string>
#include <string_view>

#include "engine/history_file/own_history.hpp"
#include "tool/admin/server_message.hpp"

namespace hauberk::tool {
namespace {

bool has_file(const std::filesystem::path& data, const char* name) {
  std::error_code unknown;
  return std::filesystem::exists(data / name, unknown);
}

bool lacks_position_file(const std::filesystem::path& data) {
  return has_file(data, "aria_log_control") && !has_file(data, "grastate.dat");
}

/// The rest of the line of grastate.dat that begins with `key`.
std::optional<std::istringstream> saved_line(const std::filesystem::path& data, std::string_view key,
                                             const char* name = "grastate.dat") {
  std::ifstream file(data / name);
  for (std::string line; std::getline(file, line);)
    if (line.starts_with(key)) return std::istringstream(line.substr(key.size()));
  return std::nullopt;
}

/// The tables have less than that file knows of them, so they were restored without it.
bool have_gone_back(const std::filesystem::path& data, const char* name, const recovered_position& tables) {
  std::string history;
  std::int64_t seqno = -1;
  if (auto line = saved_line(data, "uuid:", name)) *line >> history;
  if (auto line = saved_line(data, saved_line(data, "# stopped", name) ? "# tables:" : "seqno:", name))
    *line >> seqno;
  return saved_line(data, "# tables:", name) && parse_uuid(history) == tables.history &&
         std::cmp_less(tables.position, seqno);
}

/// By the copy of grastate.dat that a regular stop leaves.
bool are_as_stopped(const std::filesystem::path& data, const recovered_position& tables) {
  constexpr const char* copy = "hauberk.doubt.gvwstate.dat";
  std::string history;
  position_t at_stop = 0;
  if (auto line = saved_line(data, "uuid:", copy)) *line >> history;
  if (auto line = saved_line(data, "# tables:", copy)) *line >> at_stop;
  const bool was_sound = saved_line(data, "# stopped", copy) && !saved_line(data, "# in doubt", copy);
  return was_sound && parse_uuid(history) == tables.history && at_stop == tables.position;
}

bool may_be_cut_in_change(const std::filesystem::path& data, const recovered_position& state) {
  const position_t tables = state.position;
  const bool is_by_hand =
      !saved_line(data, "# written by Hauberk") && saved_line(data, "uuid:", "hauberk.doubt.gvwstate.dat");
  const char* const name = is_by_hand ? "hauberk.doubt.gvwstate.dat" : "grastate.dat";
  if (lacks_position_file(data)) return !are_as_stopped(data, state);
  if (have_gone_back(data, name, state)) return true;
  if (!saved_line(data, "# in doubt", name)) return false;
  // Non-blocking DDL says "in doubt" to older versions only.
  const auto open = saved_line(data, "# open change:", name);
  if (open && !is_by_hand && open->str().find(" sound.") != std::string::npos) return false;
  auto change = saved_line(data, "# in the change at:", name);
  position_t at = 0;
  const bool has_finished = change && *change >> at && at <= tables;
  return !has_finished;
}

/// After its first line comes a `Checkpoint` of proto/wsrep.proto, which begins with the position.
position_t position_of_checkpoint(const std::filesystem::path& data) {
  constexpr std::uint32_t position_tag = 1U << 3U;
  std::ifstream file(data / "hauberk.checkpoint.gvwstate.dat", std::ios::binary);
  std::string head;
  if (!std::getline(file, head) || !head.starts_with("hauberk checkpoint 1 ")) return 0;
  google::protobuf::io::IstreamInputStream rest(&file);
  google::protobuf::io::CodedInputStream body(&rest);
  std::uint64_t position = 0;
  return body.ReadTag() == position_tag && body.ReadVarint64(&position) ? position : 0;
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
  std::string history;
  if (auto line = saved_line(data, "uuid:")) *line >> history;
  const bool is_of_provider =
      saved_line(data, "# written by Hauberk") || (!history.empty() && has_file(data, "galera.cache"));
  return parse_uuid(history) == uuid{} || has_file(data, "hauberk.copying.gvwstate.dat") ||
         has_file(data, "TABLES_ARE_INCOMPLETE.sst") ||
         (!is_of_provider && has_file(data, "sst_in_progress"));
}

bool has_unfinished_restore(const std::filesystem::path& data) {
  return has_file(data, "hauberk.restoring.gvwstate.dat");
}

server_replay server_replay::of(const std::filesystem::path& data, const recovered_position& tables) {
  return {may_be_cut_in_change(data, tables), position_of_checkpoint(data)};
}

// It certifies nothing without its index, which it rebuilds from a checkpoint or from a view that admits a
// server.
position_t server_replay::end_of(const history::ring& all, position_t tables) const {
  bool has_index = checkpoint_at >= all.first() && checkpoint_at <= tables;
  const position_t first = has_index ? checkpoint_at : all.first();
  position_t readable = tables, applicable = all.last();
  const auto take_message = [&](const replica::message_event& one) {
    const auto said = one.position > tables ? server_message::of(one.payload.bytes()) : std::nullopt;
    // Sound tables need a copy then. Those in doubt still get what precedes the voided positions.
    if (said && said->skips_from != 0)
      applicable = ends_before_change ? std::clamp(said->skips_from - 1, tables, applicable) : tables;
    if (said && ends_before_change && said->changes_schema())
      applicable = std::min(applicable, one.position - 1);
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
