#include "wsrep/os/table_sync.hpp"

#include <dirent.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <memory>
#include <optional>
#include <string_view>
#include <utility>

#include "wsrep/os/files.hpp"

namespace hauberk::wsrep::os {
namespace {

/// No other file is opened. The server has locks on some, which closing any descriptor would release.
constexpr auto unsynced_endings = std::to_array<std::string_view>(
    {".opt", ".par", ".isl", ".MYD", ".MYI", ".MAD", ".MAI", ".MRG", ".CSV", ".CSM", ".ARZ"});
constexpr auto definition_endings = std::to_array<std::string_view>({".frm", ".TRG", ".TRN"});

// A volume's clock moves in steps: of a tick of the kernel, or of seconds.
bool is_within_one_step(const timespec& changed) {
  using std::chrono::milliseconds, std::chrono::nanoseconds, std::chrono::seconds, std::chrono::system_clock;
  const auto age =
      system_clock::now().time_since_epoch() - seconds(changed.tv_sec) - nanoseconds(changed.tv_nsec);
  return std::chrono::abs(age) < (changed.tv_nsec == 0 ? milliseconds(2000) : milliseconds(20));
}

/// Nothing if it is gone.
std::optional<std::string> stamp_at(const std::string& path) {
  struct stat about {};
  if (::stat(path.c_str(), &about) != 0) return std::nullopt;
  if (is_within_one_step(about.st_ctim)) return "";
  return std::to_string(about.st_ino) + " " + std::to_string(about.st_ctim.tv_sec) + "." +
         std::to_string(about.st_ctim.tv_nsec);
}

/// Takes note of the stamp that it has now.
bool has_changed(const std::string& path, std::string& known) {
  std::optional<std::string> now = stamp_at(path);
  const bool is_changed = now && (now->empty() || *now != known);
  known = std::move(now).value_or("");
  return is_changed;
}

/// Makes the keys of `known` the paths in that folder that are wanted. One that cannot be read has none.
template <typename Value, typename Wanted>
void list_into(const std::string& folder, std::map<std::string, Value>& known, Wanted is_wanted) {
  std::map<std::string, Value> found;
  const std::unique_ptr<DIR, int (*)(DIR*)> open(::opendir(folder.c_str()), ::closedir);
  while (const dirent* const one = open ? ::readdir(open.get()) : nullptr) {  // NOLINT(*-mt-unsafe): its own
    const std::string_view name = static_cast<const char*>(one->d_name);
    if (!is_wanted(name, one->d_type)) continue;
    const std::string path = folder + "/" + std::string(name);
    found[path] = std::move(known[path]);
  }
  known = std::move(found);
}

// The name of a database's folder has no dot. It may be a link.
bool may_be_database(std::string_view name, unsigned char type) {
  return name.find('.') == std::string_view::npos && (type == DT_DIR || type == DT_LNK || type == DT_UNKNOWN);
}

}  // namespace

table_sync::table_sync(std::string folder, bool includes_definitions)
    : top_(std::move(folder)), includes_definitions_(includes_definitions) {
  look_at_all(false);
}

bool table_sync::run(const std::optional<scope>& only) {
  count_ = 0;
  if (!only) return look_at_all(true);
  for (const std::string& name : only->databases) {
    const std::string path = top_ + "/" + name;
    if (stamp_at(path) && !look_at(path, databases_[path], true)) return false;
  }
  for (const auto& [name, tables] : only->tables) {
    const std::string path = top_ + "/" + name;
    if (stamp_at(path) && !look_at_tables(path, tables)) return false;
  }
  return sync_names(top_, top_folder_, true);
}

bool table_sync::look_at_all(bool syncs) {
  if (has_changed(top_, top_folder_.listed)) list_into(top_, databases_, may_be_database);
  for (auto& [path, known] : databases_)
    if (!look_at(path, known, syncs)) return false;
  return sync_names(top_, top_folder_, syncs);
}

bool table_sync::look_at(const std::string& path, folder& known, bool syncs) {
  const auto is_unsynced = [this](std::string_view name, unsigned char /*type*/) {
    const auto is_ending = [&](std::string_view one) { return name.ends_with(one); };
    return std::ranges::any_of(unsynced_endings, is_ending) ||
           (includes_definitions_ && std::ranges::any_of(definition_endings, is_ending));
  };
  if (has_changed(path, known.listed)) list_into(path, known.files, is_unsynced);
  for (auto& [file, last] : known.files)
    if (has_changed(file, last) && syncs && !sync(file, false)) return false;
  return sync_names(path, known, syncs);
}

// The files of partitions have other names, and so have those of triggers.
bool table_sync::look_at_tables(const std::string& path, const std::set<std::string>& tables) {
  folder& known = databases_[path];
  if (includes_definitions_) return look_at(path, known, true);
  for (const std::string& table : tables) {
    const std::string stem = std::string(path).append("/").append(table);
    if (!stamp_at(stem + ".frm")) continue;
    if (stamp_at(stem + ".par")) return look_at(path, known, true);
    if (stamp_at(stem + ".ibd")) continue;
    for (const std::string_view ending : unsynced_endings) {
      const std::string file = stem + std::string(ending);
      if (stamp_at(file) && has_changed(file, known.files[file]) && !sync(file, false)) return false;
    }
  }
  return sync_names(path, known, true);
}

bool table_sync::sync_names(const std::string& path, folder& known, bool syncs) {
  return !has_changed(path, known.synced) || !syncs || sync(path, true);
}

// What this process may not read, it has not written. O_DIRECTORY keeps a link from opening a locked file.
bool table_sync::sync(const std::string& path, bool is_folder) {
  const descriptor file(::open(path.c_str(), O_RDONLY | O_CLOEXEC | (is_folder ? O_DIRECTORY : 0)));
  if (!file.is_open()) return errno == ENOENT || errno == EACCES || errno == ENOTDIR;
  ++count_;
  return ::fsync(file.get()) == 0;
}

}  // namespace hauberk::wsrep::os
