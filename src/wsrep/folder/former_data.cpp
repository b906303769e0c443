#include "wsrep/folder/former_data.hpp"

#include <algorithm>
#include <array>
#include <filesystem>

#include "base/format.hpp"
#include "wsrep/folder/own_tables.hpp"
#include "wsrep/os/files.hpp"

namespace hauberk::wsrep {
namespace {

constexpr const char *rsync_shelter = ".snapshot", *backup_shelter = "hauberk.sst";
constexpr std::string_view kept_prefix = "former-data-";

// mariabackup would copy a folder without any file as an empty database.
constexpr const char *note_name = "/README",
                     *note_text =
                         "Each folder former-data-TIME is a data directory that this server had before it\n"
                         "joined its cluster. To read one, move it out of here, and start MariaDB with\n"
                         "--datadir=FOLDER --wsrep-on=OFF. Remove it when you no longer need it.\n";

error file_error(const std::string& path, const char* verb) {
  return {errc::bad_file, fmt::format("{} cannot be {}: {}", path, verb, os::last_cause())};
}

/// Makes it if need be, and returns its path.
result<std::string> prepare_shelter(const std::string& directory, std::string_view sst_method) {
  const bool is_rsync = sst_method == "rsync" || sst_method == "rsync_wan";
  if (!is_rsync && sst_method != "mariabackup")
    return error(errc::bad_option, "only the SST methods rsync and mariabackup are known to spare them");
  const std::string shelter = std::filesystem::path(directory) / (is_rsync ? rsync_shelter : backup_shelter);
  if (!os::make_folder(shelter) || !os::write_file(shelter + note_name, note_text))
    return file_error(shelter, "written");
  return shelter;
}

/// Why the SST would destroy a part of the data all the same. Mostly empty.
std::string obstacle_to_keeping(const std::filesystem::path& directory, const configuration& options) {
  for (const char* option :
       {"innodb_data_home_dir", "innodb_log_group_home_dir", "innodb_undo_directory", "aria_log_dir_path"})
    if (!os::is_same_file(directory / options.value(option).value_or("."), directory))
      return std::string(option) + " puts a part of them into another folder";
  if (os::is_missing(directory / "ibdata1")) return "the data directory has no ibdata1";
  const auto links = os::files_below(directory, std::to_array<std::string_view>({".isl"}));
  return links.empty() ? "" : links.front() + " stands for a table in another folder";
}

// The databases of users come last. So whatever a crash leaves behind is kept by the next start.
std::vector<std::string> names_to_move(const std::string& directory, const std::filesystem::path& index) {
  std::vector<std::string> prefixes{"ibdata", "ib_", "undo", "aria_log"};
  if (!index.empty()) prefixes.push_back(index.stem().native() + ".");
  std::vector<std::string> names, user_databases;
  for (const std::string& name : os::names_in(directory)) {
    const std::string path = fmt::format("{}/{}", directory, name);
    const bool is_database = !os::is_missing(path + "/db.opt") && os::is_folder(path);
    const bool has_tables = is_database || os::has_file_like(path, "", ".frm");
    const bool is_engine_folder = name.starts_with('#');  // such as that of MyRocks
    const bool is_engine_file =
        std::ranges::any_of(prefixes, [&](const std::string& prefix) { return name.starts_with(prefix); });
    if (has_tables && is_user_database(name))
      user_databases.push_back(name);
    else if (has_tables || is_engine_folder || is_engine_file)
      names.push_back(name);
  }
  names.insert(names.end(), user_databases.begin(), user_databases.end());
  return names;
}

}  // namespace

result<std::string> keep_former_data(const std::string& directory, const configuration& options,
                                     std::string_view sst_method, const std::string& binary_log_index,
                                     const std::string& time) {
  if (const std::string why = obstacle_to_keeping(directory, options); !why.empty())
    return error(errc::bad_option, why);
  const auto shelter = prepare_shelter(directory, sst_method);
  if (!shelter) return shelter.error();
  const std::string kept = fmt::format("{}/{}{}", *shelter, kept_prefix, time);
  if (!os::is_missing(kept)) return error(errc::bad_file, kept + " exists already");
  if (!os::make_folder(kept)) return file_error(kept, "made");
  const auto take_back = [&](const error& why) {
    for (const std::string& name : os::names_in(kept))
      static_cast<void>(
          os::move_file(fmt::format("{}/{}", kept, name), fmt::format("{}/{}", directory, name)));
    os::remove_empty_folder(kept);
    return why;
  };
  for (const std::string& name : names_to_move(directory, binary_log_index))
    if (const std::string path = std::filesystem::path(directory) / name;
        !os::move_file(path, fmt::format("{}/{}", kept, name)))
      return take_back(file_error(path, "moved"));
  if (!os::sync_volume(kept)) return take_back(file_error(kept, "synced"));
  return kept;
}

// A dump touches no files.
result<std::vector<std::string>> protect_former_data(const std::string& directory,
                                                     std::string_view sst_method) {
  std::vector<std::string> moved;
  if (sst_method == "mysqldump") return moved;
  for (const std::string& present : shelters_in(directory)) {
    const std::string from = std::filesystem::path(directory) / present;
    for (const std::string& name : os::names_in(from)) {
      if (!name.starts_with(kept_prefix)) continue;
      const std::string path = fmt::format("{}/{}", from, name);
      const auto shelter = prepare_shelter(directory, sst_method);
      if (!shelter) return error(shelter.error().code, fmt::format("{}: {}", path, shelter.error().text));
      if (*shelter == from) continue;
      moved.push_back(fmt::format("{}/{}", *shelter, name));
      if (!os::move_file(path, moved.back())) return file_error(path, "moved");
    }
  }
  return moved;
}

std::vector<std::string> shelters_in(const std::string& directory) {
  std::vector<std::string> names;
  for (const char* name : {rsync_shelter, backup_shelter})
    if (os::is_folder(fmt::format("{}/{}", directory, name))) names.emplace_back(name);
  return names;
}

}  // namespace hauberk::wsrep
