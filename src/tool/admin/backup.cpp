// `hauberk backup`: has a running service write a backup, or checks one.
#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <chrono>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <nlohmann/json.hpp>
#include <system_error>
#include <thread>

#include "base/limits.hpp"
#include "link/greeting.hpp"
#include "machine/backup_files.hpp"
#include "machine/bookkeeping.hpp"
#include "tool/commands.hpp"
#include "tool/exit_codes.hpp"
#include "tool/log.hpp"
#include "tool/options.hpp"

namespace hauberk::tool {
namespace {

namespace fs = std::filesystem;
using namespace std::chrono_literals;

class lockable_file {
 public:
  lockable_file(const fs::path& path, int flags) : file_(::open(path.c_str(), flags | O_CLOEXEC, 0600)) {
    if (file_ < 0) throw std::system_error(errno, std::generic_category(), "cannot open " + path.string());
  }
  lockable_file(const lockable_file&) = delete;
  lockable_file& operator=(const lockable_file&) = delete;
  ~lockable_file() { ::close(file_); }

  [[nodiscard]] bool try_lock(int how) const { return ::flock(file_, how | LOCK_NB) == 0; }

 private:
  const int file_;
};

struct checked_backup {
  recovered_position at;
  std::uint64_t bytes = 0;
  bool is_encrypted = false;
};

result<checked_backup> check_backup(const std::string& path, machine::snapshot_file::use purpose,
                                    const machine::snapshot_keys& keys) {
  const machine::snapshot_file file(path, purpose, keys);
  if (!file.is_sound())
    return error(errc::bad_file, "it is damaged or incomplete, or no backup of a service");
  machine::bookkeeping books;
  books.restore(file.read_head());
  return checked_backup{books.at, fs::file_size(path), file.is_encrypted()};
}

// A node has its state file locked, except for a moment when it joins again.
result<void> await_service(const machine::backup_files& files, const fs::path& state_file) {
  using clock = std::chrono::steady_clock;
  const clock::time_point asked_at = clock::now();
  for (clock::time_point ran_at = asked_at; fs::exists(files.wanted) || fs::exists(files.running);) {
    if (fs::exists(state_file) && !lockable_file(state_file, O_RDONLY).try_lock(LOCK_SH))
      ran_at = clock::now();
    if (clock::now() > ran_at + 3s) {
      fs::remove(files.wanted);
      return error(errc::timed_out, "no service runs in " + state_file.parent_path().string());
    }
    if (clock::now() > asked_at + 60s && !fs::exists(files.running) && fs::remove(files.wanted))
      return error(errc::timed_out,
                   "the node has not begun the backup within 60 s: it waits for its group, is busy, or is "
                   "not a service of version 0.3 or later");
    std::this_thread::sleep_for(100ms);
  }
  if (fs::exists(files.made)) return {};
  std::string why;
  std::getline(std::ifstream(files.failure), why, '\0');
  fs::remove(files.failure);
  return error(errc::refused, "the service gives no backup: " +
                                  (why.empty() ? "it has restarted, or its log says why"
                                               : link::printable(why, base::limits::reason_bytes_max)));
}

// An earlier backup stays until the new one is checked, and on its disk.
result<checked_backup> move_backup(const fs::path& from, const fs::path& to,
                                   const machine::snapshot_keys& keys) {
  const fs::path draft = to.string() + ".new";
  result<checked_backup> found = checked_backup();
  std::error_code failure;
  try {
    fs::rename(from, draft, failure);
    if (failure) fs::copy_file(from, draft, fs::copy_options::overwrite_existing);
    found = check_backup(draft, machine::snapshot_file::use::read, keys);
    if (found) machine::rename_file(draft, to);
  } catch (const std::runtime_error& why) {
    found = error(errc::bad_file, why.what());
  }
  for (const fs::path& left : {from, draft}) fs::remove(left, failure);
  if (found) return found;
  return error(errc::bad_file,
               "the new backup is discarded, and " + to.string() + " is as it was: " + found.error().text);
}

result<checked_backup> take_backup(const fs::path& to, const config& options,
                                   const machine::snapshot_keys& keys) {
  const fs::path folder = *options.get("node.state_dir");
  if (*options.get("node.profile") == "mariadb")
    return error(errc::bad_option, "this command is for a service: back up MariaDB with mariadb-backup");
  if (folder.empty()) return error(errc::bad_option, "these options have no node.state_dir");
  if (const std::string why = machine::objection_to_backup(to, folder); !why.empty())
    return error(errc::bad_option, why);
  const lockable_file turn(folder, O_RDONLY | O_DIRECTORY);
  if (!turn.try_lock(LOCK_EX)) return error(errc::refused, "another hauberk backup is running at this node");
  const machine::backup_files files(folder);
  fs::remove(files.made);
  const lockable_file request(files.wanted, O_WRONLY | O_CREAT | O_NOFOLLOW);
  if (const auto made = await_service(files, folder / *options.get("node.state_file")); !made)
    return made.error();
  return move_backup(files.made, to, keys);
}

result<checked_backup> carry_out(const backup_request& what) {
  machine::snapshot_keys keys{.files = {what.key_file}, .option = "--key-file"};
  const auto check = [&] { return check_backup(what.file, machine::snapshot_file::use::inspect, keys); };
  if (what.config_file.empty() && what.options.empty())
    return what.only_checks ? check()
                            : error(errc::bad_option, "name the service with --config or --options");
  const auto options = read_options(what.config_file, what.options);
  if (!options) return options.error();
  for (const std::string& file : machine::snapshot_keys::to_read(*options).files) keys.files.push_back(file);
  return what.only_checks ? check()
                          : take_backup(fs::weakly_canonical(fs::absolute(what.file)), *options, keys);
}

}  // namespace

int run_backup(const backup_request& what) {
  result<checked_backup> found = checked_backup();
  try {
    found = carry_out(what);
  } catch (const std::runtime_error& why) {
    found = error(errc::bad_file, why.what());
  }
  if (!found)
    return logger("info").said(exit_code_of(found.error().code),
                               (what.only_checks ? what.file + ": " : "") + found.error().text);
  if (what.json)
    std::cout << nlohmann::ordered_json{{"history", to_string(found->at.history)},
                                        {"position", found->at.position},
                                        {"bytes", found->bytes},
                                        {"encrypted", found->is_encrypted}}
              << "\n";
  else
    std::cout << what.file << " is a whole backup at " << to_string(found->at.history) << ":"
              << found->at.position << ", " << found->bytes << " bytes, "
              << (found->is_encrypted ? "encrypted\n" : "not encrypted\n");
  return done;
}

}  // namespace hauberk::tool
