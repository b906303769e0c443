#include "wsrep/folder/migration.hpp"

#include <algorithm>
#include <array>
#include <boost/algorithm/hex.hpp>

#include "base/format.hpp"
#include "wsrep/folder/grastate_file.hpp"
#include "wsrep/os/files.hpp"

namespace hauberk::wsrep {
namespace {

std::string mark_path(const std::string& folder, const char* name) {
  return folder + "/hauberk." + name + ".gvwstate.dat";
}

/// The names are hexadecimal, and a full stop ends them. Empty if the line is damaged.
std::vector<std::string> parse_members(const std::string& text) {
  std::vector<std::string> names;
  try {
    for (const std::string_view name : base::split(std::string_view(text).substr(0, text.find('.')), ' '))
      names.push_back(boost::algorithm::unhex(std::string(name)));
  } catch (const boost::algorithm::hex_decode_error&) {
    return {};
  }
  return names;
}

void read_comment(const std::string& key, const std::string& value, node_record& record) {
  const std::size_t blank = std::min(value.find(' '), value.size());
  const position_t number = parse_seqno(value.substr(0, blank)).value_or(0);
  const std::string name = value.substr(std::min(blank + 1, value.size()));
  if (key == "# in doubt") record.is_unverified = true;
  if (key == "# aborted") record.aborted.push_back({parse_uuid(name).value_or(uuid()), number});
  if (key == "# void") record.void_streams.push_back({parse_uuid(name).value_or(uuid()), number});
  if (key == "# by hand at") record.is_backup = true;
  if (key == "# joined at") record.lowest = number;
  if (key == "# members") record.members = parse_members(value);
  if (key == "# the change came from a source") record.is_change_of_source = true;
  if (key == "# the other half may lack transactions that these data have") record.has_lone_commits = true;
  if (key == "# before the split") record.whole[name] = static_cast<unsigned>(number);
  if (key == "# servers")
    for (const std::string_view id : base::split(value, ','))
      record.servers.push_back(parse_uuid(id).value_or(uuid()));
}

}  // namespace

bool has_old_grastate(const std::string& folder) {
  const auto lines = grastate_file(folder).lines();
  const auto is_present = [&](const char* comment) { return lines.contains(comment); };
  return std::ranges::any_of(std::array{"# has a copy", "# in doubt", "# tables", "# servers"}, is_present);
}

std::optional<node_record> read_old_record(const std::string& folder) {
  const auto has_mark = [&](const char* name) { return !os::is_missing(mark_path(folder, name)); };
  if (has_mark("copying")) return node_record{.history = {}, .abandoned = abandonment::incomplete_sst};
  const grastate_file file(folder);
  const grastate state = file.load().value_or(grastate{.is_own = false});
  if (has_mark("outvoted") || (state.is_own && state.history == uuid()))
    return node_record{.history = {}, .abandoned = abandonment::outvoted};

  const bool is_copy_in_doubt =
      os::read_file(mark_path(folder, "doubt")).value_or("").find("# in doubt") != std::string::npos;
  node_record record{.history = state.history.value_or(uuid()),
                     .is_unverified = is_copy_in_doubt,
                     .is_restoring = has_mark("restoring")};
  if (!state.is_own)
    return record.is_unverified || record.is_restoring ? std::optional(record) : std::nullopt;
  const auto lines = file.lines();
  for (const auto& [key, value] : lines) read_comment(key, value, record);
  const auto number_in = [&](const char* comment) {
    return lines.contains(comment) ? parse_seqno(lines.find(comment)->second) : std::nullopt;
  };
  if (!state.seqno) return record;
  // The first releases wrote the last message as the seqno, and their tables may end before it.
  const position_t tables = number_in("# tables").value_or(*state.seqno);
  const bool is_stop = lines.contains("# stopped");
  record.rest = {tables, number_in("# last message").value_or(is_stop ? tables : *state.seqno), is_stop};
  record.is_backup = record.is_backup || !is_stop;
  return record;
}

void remove_old_marks(const std::string& folder) {
  for (const char* name : {"doubt", "outvoted", "copying", "leaving", "restoring"})
    os::remove_file(mark_path(folder, name));
}

}  // namespace hauberk::wsrep
