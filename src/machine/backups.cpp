#include "machine/backups.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <fstream>
#include <utility>

namespace hauberk::machine {
namespace {

bool is_earlier_backup(const std::string& path) {
  std::error_code unknown;
  if (!std::filesystem::is_regular_file(path, unknown)) return false;
  std::string mark(16, 0);
  std::ifstream(path).read(mark.data(), std::ssize(mark));
  return mark == "hauberk snapshot" || mark.starts_with("hauberk sealed") ||
         std::filesystem::is_empty(path, unknown);
}

/// After a crash of the service or of the tool, which has the folder locked while it runs.
void remove_leftovers(const backup_files& files) {
  namespace fs = std::filesystem;
  std::error_code failure;
  if (fs::remove(files.running, failure)) fs::remove(files.made.string() + ".new", failure);
  if (!fs::exists(files.made, failure)) return;
  const int folder = ::open(files.made.parent_path().c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (folder < 0) return;
  const bool is_abandoned = ::flock(folder, LOCK_EX | LOCK_NB) == 0;
  ::close(folder);
  if (is_abandoned) fs::remove(files.made, failure);
}

}  // namespace

// A slip must not cost the program's database or the history file.
std::string objection_to_backup(const std::filesystem::path& path, const std::filesystem::path& folder) {
  namespace fs = std::filesystem;
  std::error_code unknown;
  const bool is_own_name = path.filename().string().starts_with("hauberk.snapshot");
  const bool is_in_state_dir = fs::equivalent(path.parent_path(), folder, unknown) ||
                               fs::exists(path.parent_path() / "hauberk.state", unknown);
  if (is_own_name && is_in_state_dir)
    return path.string() + " is a name that a service uses itself: choose another";
  if (!fs::is_directory(path.parent_path(), unknown))
    return path.parent_path().string() + " is no directory" + (unknown ? ": " + unknown.message() : "");
  for (const std::string& name : {path.string(), path.string() + ".new"})
    if (fs::exists(name, unknown) && !is_earlier_backup(name))
      return name + " exists, and is no earlier backup: name another file";
  return {};
}

backups::backups(const config& options, const surroundings& around) : around_(around) {
  if (const std::string folder = *options.get("node.state_dir"); !folder.empty())
    request_.emplace(std::filesystem::absolute(folder));
}

result<recovered_position> backups::await(snapshots::order wanted,
                                          std::chrono::steady_clock::time_point deadline) {
  wanted.told = std::make_shared<std::promise<snapshots::written_file>>();
  auto written = wanted.told->get_future();
  std::unique_lock hold(mutex_);
  if (is_closed_) return error(errc::closed, "the service has ended");
  // Only the order has the promise, so this call also returns if the service's thread fails with it.
  const std::weak_ptr told = wanted.told;
  const bool is_backup = !wanted.backup.empty();
  waiting_.push_back(std::move(wanted));
  hold.unlock();
  if (written.wait_until(deadline) == std::future_status::ready) {
    const snapshots::written_file file = written.get();
    if (!file) return file.error();
    return is_backup ? (*file)->read_head().at : recovered_position();
  }
  hold.lock();
  const auto is_it = [&](const snapshots::order& one) { return one.told == told.lock(); };
  if (is_backup && std::erase_if(waiting_, is_it) != 0)
    return error(errc::timed_out, "the snapshot was not begun in time: the service is busy, or joins again");
  return error(errc::timed_out, "the snapshot is not complete yet. Its file appears when it is");
}

std::optional<snapshots::order> backups::next() {
  const std::lock_guard hold(mutex_);
  if (waiting_.empty()) return std::nullopt;
  snapshots::order first = std::move(waiting_.front());
  waiting_.pop_front();
  return first;
}

void backups::answer_tool(const std::function<result<recovered_position>(const std::string& path)>& back_up) {
  namespace fs = std::filesystem;
  if (!request_ || is_answering_) return;
  std::error_code failure;
  remove_leftovers(*request_);
  if (!fs::exists(request_->wanted, failure)) return;
  for (const fs::path& earlier :
       {request_->made, fs::path(request_->made.string() + ".new"), request_->failure})
    fs::remove(earlier, failure);
  fs::rename(request_->wanted, request_->running, failure);
  if (failure) return;
  is_answering_ = true;
  answering_ = around_.start_thread([this, files = *request_, back_up] {
    try {
      if (const auto done = back_up(files.made); !done) std::ofstream(files.failure) << done.error().text;
      fs::remove(files.running);
    } catch (...) {
      around_.log(log_level::error, "no backup was written: " + exception_text());
    }
    is_answering_ = false;
  });
}

void backups::close() {
  {
    const std::lock_guard hold(mutex_);
    is_closed_ = true;
  }
  while (const auto one = next()) one->told->set_value(error(errc::closed, "the service has ended"));
  answering_ = {};
}

}  // namespace hauberk::machine
