#include "wsrep/folder/own_tables.hpp"

#include <algorithm>
#include <array>
#include <filesystem>

#include "base/format.hpp"
#include "wsrep/os/files.hpp"

namespace hauberk::wsrep {
namespace {

struct local_engine {
  char code;  ///< in a definition
  const char* name;
  std::uint64_t replicating_mode = 0;  ///< the flag of `wsrep_mode` by which statements carry its rows
};
constexpr std::array local_engines{local_engine{6, "MEMORY"}, local_engine{9, "MyISAM", 1U << 3U},
                                   local_engine{16, "ARCHIVE"}, local_engine{17, "CSV"},
                                   local_engine{42, "Aria", 1U << 4U}};

std::string database_of(const std::filesystem::path& definition) {
  return definition.parent_path().filename();
}

/// The paths of their .frm files, without those of an ALTER that runs.
std::vector<std::string> user_definitions(const std::string& data_directory) {
  std::vector<std::string> paths = os::files_below(data_directory, definition_ending);
  std::erase_if(paths, [](const std::filesystem::path& path) {
    return !is_user_database(database_of(path)) || path.filename().native().starts_with("#sql");
  });
  return paths;
}

/// 0 for a view, which is a text.
char engine_code_of(const std::string& definition) {
  constexpr std::size_t engine_at = 3, engine_of_partitions_at = 61;
  constexpr char partitioned = 20;
  const std::string head = os::read_file(definition).value_or("");
  if (head.size() <= engine_of_partitions_at || !head.starts_with("\xfe\x01")) return 0;
  return head[engine_at] == partitioned ? head[engine_of_partitions_at] : head[engine_at];
}

}  // namespace

bool is_user_database(std::string_view name) {
  return name != "mysql" && name != "sys" && name != "performance_schema";
}

bool has_user_tables(const std::string& data_directory) { return !user_definitions(data_directory).empty(); }

bool has_unreplicated_rows(const std::string& definition) {
  constexpr char innodb = 12;
  const char engine = engine_code_of(definition);
  return engine != 0 && engine != innodb;
}

std::vector<std::string> unreplicated_tables(const std::string& data_directory, std::uint64_t wsrep_mode) {
  std::vector<std::string> tables;
  for (const std::filesystem::path path : user_definitions(data_directory)) {
    const bool is_innodb = !os::is_missing(std::filesystem::path(path).replace_extension(".ibd"));
    if (is_innodb) continue;
    const auto* const engine = std::ranges::find(local_engines, engine_code_of(path), &local_engine::code);
    if (engine != local_engines.end() && (engine->replicating_mode & wsrep_mode) == 0)
      tables.push_back(fmt::format("{}.{} ({})", database_of(path), path.stem().native(), engine->name));
  }
  std::ranges::sort(tables);
  return tables;
}

}  // namespace hauberk::wsrep
