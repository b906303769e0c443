#include "wsrep/folder/data_folder.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <filesystem>
#include <system_error>
#include <thread>
#include <utility>

#include "wsrep/certify/checkpoints.hpp"

namespace hauberk::wsrep {
namespace {

std::string last_cause() { return std::generic_category().message(errno); }

/// InnoDB's redo log may lie on another volume, and the server does not say where. Its own descriptor is
/// used: closing another one would release its lock on the file.
bool sync_redo_log() {
  namespace fs = std::filesystem;
  std::error_code ignored;
  for (fs::directory_iterator one("/proc/self/fd", ignored), end; one != end; one.increment(ignored))
    if (fs::read_symlink(one->path(), ignored).filename() == "ib_logfile0")
      return ::fdatasync(static_cast<int>(std::strtol(one->path().filename().c_str(), nullptr, 10))) == 0 ||
             errno != EIO;
  return true;
}

}  // namespace

data_folder::data_folder(const server& host)
    : file(host.folder), checkpoints(host.folder), host_(host), state_(*this, file.load(), host.recovered) {}

bool data_folder::is_usable() const {
  if (file.is_usable()) return true;
  host_.log(log_level::error,
            file.path() + " cannot be written: " + last_cause() +
                ". With an old position in it transactions would be applied twice. Let the server's account "
                "read and write it, and start the server again");
  return false;
}

// Steps are counted, not the time: the whole process may stand still.
void data_folder::doubt_for_a_while() {
  using namespace std::chrono_literals;
  while (!doubts_.empty() && doubts_.front().wait_for(0s) == std::future_status::ready) doubts_.pop_front();
  with(&folder_state::begin_aftermath);
  doubts_.push_back(std::async(std::launch::async, [this] {
    for (int step = 0; step < 100; ++step) std::this_thread::sleep_for(20ms);
    with(&folder_state::end_aftermath);
  }));
}

void data_folder::save_soon(wire::Checkpoint checkpoint) {
  if (saving_.valid() && saving_.wait_for(std::chrono::seconds(0)) != std::future_status::ready) return;
  saving_ = std::async(std::launch::async, [this, checkpoint = std::move(checkpoint)] { save(checkpoint); });
}

void data_folder::save(const wire::Checkpoint& checkpoint) {
  if (!sync_tables()) return;
  if (checkpoints.save(checkpoint)) {
    replays_after_ = wsrep::replays_after(checkpoint);
    return;
  }
  if (std::exchange(has_warned_, true)) return;
  host_.log(log_level::warning, checkpoints.path() + " cannot be written: " + last_cause() +
                                    ". A crash of all servers may lose commits that no tables have on disk");
}

void data_folder::await_threads() {
  for (; !doubts_.empty(); doubts_.pop_front()) doubts_.front().wait();
  if (saving_.valid()) saving_.wait();
}

bool data_folder::write(const saved_position& now) {
  if (file.save(now)) return true;
  host_.log(log_level::error, file.path() + " cannot be written: " + last_cause());
  return false;
}

bool data_folder::sync_tables() {
  if (sync_redo_log()) return true;
  host_.log(log_level::error, "InnoDB's redo log cannot be synced to its disk: " + last_cause());
  return false;
}

bool data_folder::sync() {
  const int folder = ::open(host_.folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  const bool is_synced = folder >= 0 && ::syncfs(folder) == 0 && sync_redo_log();
  if (!is_synced)
    host_.log(log_level::error, host_.folder + " cannot be synced to its disk: " + last_cause());
  if (folder >= 0) ::close(folder);
  return is_synced;
}

}  // namespace hauberk::wsrep
