#include "wsrep/folder/data_folder.hpp"

#include <utility>

#include "wsrep/certify/checkpoints.hpp"
#include "wsrep/os/files.hpp"

namespace hauberk::wsrep {

data_folder::data_folder(const server& host)
    : file(host.folder), checkpoints(host.folder), host_(host), state_(*this, file.load(), host.recovered) {}

bool data_folder::is_usable() const {
  if (os::is_usable(file.path())) return true;
  host_.log(log_level::error,
            file.path() + " cannot be written: " + os::last_cause() +
                ". With an old position in it transactions would be applied twice. Let the server's account "
                "read and write it, and start the server again");
  return false;
}

// Steps are counted, not the time: the whole process may stand still.
void data_folder::doubt_for_a_while(std::function<bool()> has_begun) {
  using namespace std::chrono_literals;
  const std::lock_guard hold(doubts_mutex_);
  while (!doubts_.empty() && doubts_.front().is_done()) doubts_.pop_front();
  with(&folder_state::begin_aftermath);
  doubts_.emplace_back([this, has_begun = std::move(has_begun)] {
    while (!has_begun()) os::sleep(20ms);
    for (int step = 0; step < 100; ++step) os::sleep(20ms);
    with(&folder_state::end_aftermath);
  });
}

void data_folder::save_soon(wire::Checkpoint checkpoint) {
  if (saving_ && !saving_->is_done()) return;
  saving_.emplace([this, checkpoint = std::move(checkpoint)] { save(checkpoint); });
}

void data_folder::save(const wire::Checkpoint& checkpoint) {
  if (!sync_tables()) return;
  if (checkpoints.save(checkpoint)) {
    replays_after_ = wsrep::replays_after(checkpoint);
    return;
  }
  if (std::exchange(has_warned_, true)) return;
  host_.log(log_level::warning, checkpoints.path() + " cannot be written: " + os::last_cause() +
                                    ". A crash of all servers may lose commits that no tables have on disk");
}

void data_folder::await_threads() {
  const std::lock_guard hold(doubts_mutex_);
  doubts_.clear();
  saving_.reset();
}

bool data_folder::write(const saved_position& now) {
  if (file.save(now)) return true;
  host_.log(log_level::error, file.path() + " cannot be written: " + os::last_cause());
  return false;
}

bool data_folder::sync_tables() {
  if (os::sync_redo_log()) return true;
  host_.log(log_level::error, "InnoDB's redo log cannot be synced to its disk: " + os::last_cause());
  return false;
}

bool data_folder::sync() {
  if (os::sync_volume(host_.folder) && os::sync_redo_log()) return true;
  host_.log(log_level::error, host_.folder + " cannot be synced to its disk: " + os::last_cause());
  return false;
}

}  // namespace hauberk::wsrep
