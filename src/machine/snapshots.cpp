#include "machine/snapshots.hpp"

#include <algorithm>
#include <filesystem>
#include <ios>
#include <random>
#include <span>
#include <stdexcept>
#include <system_error>
#include <utility>
#include <vector>

#include "base/format.hpp"
#include "machine/option_values.hpp"

namespace hauberk::machine {
namespace {

using namespace std::chrono_literals;

constexpr std::size_t piece_bytes = std::size_t{256} << 10U, event_overhead = 64;
constexpr int work_for_each_pause = 10;
// A copy begins with any number of the first, one a second, so that the joiner's read does not time out.
constexpr char still_writing = 0, file_follows = 1, never_saved = 2;

std::string snapshot_path(const config& options) {
  const std::string folder = *options.get("node.state_dir");
  return folder.empty() ? folder : std::filesystem::absolute(folder).append("hauberk.snapshot").string();
}

/// A file of this name says `has_never_saved`.
std::string mark_beside(const std::string& snapshot) { return snapshot + ".none"; }

/// A state on disk is being restored from a file of this name, so after a crash it is restored again.
std::string unfinished_beside(const std::string& snapshot) { return snapshot + ".restoring"; }

/// If that cannot be told, opening it names the cause.
bool is_missing(const std::string& path) {
  std::error_code unknown;
  return !std::filesystem::exists(path, unknown) && !unknown;
}

std::string text_of(const recovered_position& at) {
  return fmt::format("{}:{}", to_string(at.history), at.position);
}

/// Of the exception that is being handled: a call of the system has failed, as on a full disk.
bool is_failure_of_system() {
  try {
    throw;
  } catch (const std::system_error& why) {
    return why.code().category() != std::iostream_category();
  } catch (...) {
    return false;
  }
}

/// False: the donor has never saved.
result<bool> receive_file(stream& from, snapshot_file& into) {
  std::vector<char> piece(piece_bytes);
  for (bool has_begun = false;;) {
    const auto got = from.read(std::as_writable_bytes(std::span(piece).first(has_begun ? piece_bytes : 1)));
    if (!got) return got.error();
    if (*got == 0) return true;
    if (!has_begun && piece.front() == never_saved) return false;
    if (has_begun) into.append(std::span(piece).first(*got));
    has_begun = has_begun || piece.front() != still_writing;
  }
}

result<std::string> receive_fingerprint(stream& from) {
  std::string all(fingerprint_bytes, 0);
  for (std::size_t filled = 0; filled < all.size();) {
    const auto got = from.read(std::as_writable_bytes(std::span(all).subspan(filled)));
    if (!got) return got.error();
    if (*got == 0) return all.substr(0, filled);
    filled += *got;
  }
  return all;
}

}  // namespace

snapshots::snapshots(const config& options, state_machine& state, bookkeeping& books, disk_state* disk,
                     state_lock& lock, const surroundings& around)
    : state_(state),
      books_(books),
      disk_(disk),
      lock_(lock),
      around_(around),
      path_(snapshot_path(options)),
      founds_(is_on(options, "pc.bootstrap")),
      log_bytes_min_(std::clamp<std::uint64_t>(bytes_of(options, "gcache.size") / 4, 64U << 10U, 64U << 20U)),
      stretch_(1 + 0.25 * std::random_device{}() / std::random_device::max()) {}

result<void> snapshots::load(const config& options) {
  auto keys = snapshot_keys::of(options);
  if (!keys) return keys.error();
  keys_ = std::move(*keys);
  if (disk_ != nullptr) return load_from_program();
  if (path_.empty()) return {};
  return is_missing(path_) ? load_mark() : load_file(path_);
}

// A snapshot beside such a state is a backup to restore, or from before the program kept its state itself.
result<void> snapshots::load_from_program() {
  if (path_.empty()) return error(errc::bad_option, "a service with a state on disk needs node.state_dir");
  if (!is_missing(unfinished_beside(path_)))
    if (auto finished = load_file(unfinished_beside(path_)); !finished) return finished;
  try {
    if (!has_saved_ && disk_->load()) {
      around_.log(log_level::info, "the program's state on disk is at " + text_of(books_.at));
      sync();  // after a crash of the process it may be in the system's cache alone
    }
  } catch (const std::runtime_error& why) {
    return error(errc::bad_file, std::string("the program's state on disk cannot be used: ") + why.what() +
                                     ". To take a copy from another member, move that state away");
  }
  if (!is_missing(path_)) return load_file(path_);
  return has_saved_ ? result<void>() : load_mark();
}

result<void> snapshots::load_file(const std::string& path) {
  std::optional<snapshot_file> file;
  std::optional<snapshot_file::head> head;
  try {
    if (verify(file.emplace(path, snapshot_file::use::read, keys_))) {
      head = file->read_head();
      // Positions of different histories do not tell which is newer.
      const bool is_newer = head->at.history == books_.at.history && head->at.position >= books_.at.position;
      if (has_saved_ && !is_newer)
        return error(errc::bad_file, "the snapshot " + path_ + " is at " + text_of(head->at) +
                                         ", and would replace the program's state on disk, which is at " +
                                         text_of(books_.at) + ". Move away the one that you do not want");
      const auto changed = std::chrono::file_clock::to_sys(std::filesystem::last_write_time(path));
      note_written(file->size(), std::chrono::floor<std::chrono::seconds>(changed));
      if (disk_ != nullptr) rename_file(path, unfinished_beside(path_));
    }
  } catch (const std::runtime_error& why) {
    return error(errc::bad_file, "the snapshot " + path + " cannot be used: " + why.what());
  }
  if (head) {
    restore(*file, *head);
    is_owed_ = file->is_encrypted() != keys_.wanted.has_value() || file->has_former_key();
    return {};
  }
  const std::string damage = "the snapshot " + path + " is damaged";
  if (disk_ != nullptr)
    return error(
        errc::bad_file,
        damage + (path == path_ ? ": replace it, or move it away"
                                : ", and the program's state may be half restored from it: move both "
                                  "away, and this node takes a copy"));
  if (founds_)
    return error(
        errc::bad_file,
        damage +
            ": restore it from a backup, or bootstrap at another node. If no node has the state any "
            "more, move that file away, and repeat this start: the history file may have all commands");
  std::error_code failure;  // an earlier one may have that name
  std::filesystem::create_hard_link(path_, path_ + ".damaged", failure);
  around_.log(log_level::error, damage + ". This node gets its state from the group" +
                                    (failure ? "" : ", and keeps that file as " + path_ + ".damaged"));
  return load_mark();
}

// A state that the program keeps in a file would get its commands twice. A mark without a fingerprint is an
// operator's word that the state is the first one, and counts once.
result<void> snapshots::load_mark() {
  const std::string path = mark_beside(path_);
  std::string noted(fingerprint_bytes, 0);
  try {
    if (!std::filesystem::exists(path)) return {};
    noted.resize(snapshot_file(path, snapshot_file::use::read).read(0, noted).size());
  } catch (const std::runtime_error& why) {
    return error(errc::bad_file, why.what());
  }
  if (noted.size() != fingerprint_bytes) return note_never_saved();
  if (fingerprint().starts_with(noted.substr(0, fingerprint_bytes - 1))) {  // it may work by now
    first_state_ = noted;
  } else {
    around_.log(
        log_level::error,
        "this node has never been able to write a snapshot, and its program begins with another state "
        "than the first time, or writes it in another way. So it gets its state from the group. If it "
        "does have the group's first state, make " +
            path + " an empty file, and start it again");
  }
  return {};
}

std::string snapshots::fingerprint() const {
  return fingerprint_of([this](std::ostream& to) { state_.snapshot(to); });
}

bool snapshots::verify(const snapshot_file& file) {
  const reading_progress::shown meanwhile(progress_, "verifies", file);
  return file.is_sound();
}

void snapshots::restore(const snapshot_file& from, const snapshot_file::head& head) {
  await_sync();
  const reading_progress::shown meanwhile(progress_, "restores", from);
  const clock::time_point began = clock::now();
  try {
    lock_.write([&] {
      books_.restore(head);
      from.read_state(head, [this](std::istream& bytes) { state_.restore(bytes); });
      if (disk_ == nullptr) return;
      disk_->begin_anew();
      disk_->commit_position();
      disk_->sync();
      remove_mark(unfinished_beside(path_));
    });
  } catch (...) {
    throw std::runtime_error(
        "`restore` has failed for the snapshot at position " + std::to_string(head.at.position) +
        (disk_ != nullptr ? " in " + unfinished_beside(path_) : "") + ": " + exception_text());
  }
  took_ = pause_ = clock::now() - began;  // the best guess until one is written
  note_saved(head.at.position, from.size());
  log_bytes_ = 0;
  replay_time_ = {};
}

void snapshots::sync() {
  await_sync();
  clock::time_point began;
  lock_.write([&] {
    began = clock::now();
    disk_->commit_position();
    disk_->sync();
  });
  const clock::time_point now = clock::now();
  const clock::duration work = disk_->syncs_beside_commands() ? 0s : work_for_each_pause * (now - began);
  syncs_at_ = now + std::max<clock::duration>(1s, work);
  note_saved(books_.at.position, 0);
}

void snapshots::begin_sync() {
  if (!disk_->syncs_beside_commands()) return sync();
  await_sync();
  lock_.write([this] { disk_->commit_position(); });
  const auto work = std::make_shared<std::packaged_task<void()>>([this, at = books_.at.position] {
    disk_->sync();
    note_saved(at, 0);
  });
  syncing_ = around_.start_thread([work] { (*work)(); });
  synced_ = work->get_future();
  syncs_at_ = clock::now() + 1s;
}

// A later sync that succeeds does not make up for one that has failed: the system may have dropped the pages.
void snapshots::await_sync() {
  syncing_ = {};
  if (synced_.valid()) synced_.get();
}

snapshots::account snapshots::written() const {
  const std::lock_guard hold(account_mutex_);
  return account_;
}

void snapshots::note_written(std::uint64_t bytes, std::chrono::system_clock::time_point at) {
  const std::lock_guard hold(account_mutex_);
  account_ = {at, bytes, account_.failures, {}};
}

void snapshots::note_saved(position_t at, std::uint64_t bytes) {
  saved_ = at;
  saved_bytes_ = bytes;
  is_owed_ = false;
  if (!has_saved_.exchange(true) && !path_.empty()) remove_mark(mark_beside(path_));
}

result<void> snapshots::note_never_saved() {
  try {
    const std::string first = fingerprint();
    if (!path_.empty()) {
      snapshot_file mark(mark_beside(path_), snapshot_file::use::draft);
      mark.append(first);
      mark.replace();
    }
    first_state_ = first;
    return {};
  } catch (const std::runtime_error& why) {
    return error(errc::bad_file, why.what());
  }
}

// Not frozen: after a crash a state that the program keeps in a file would have commands, and no snapshot to
// replace it. A program may be unable to write an empty state. A disk rather fails with a large one, which
// the other members would then never get.
result<void> snapshots::save_first() {
  if (disk_ != nullptr) sync();
  if (has_saved_ || has_never_saved()) return {};
  if (path_.empty()) return note_never_saved();
  begin({.may_freeze = false});
  if (has_saved_) return {};
  if (!has_system_failed_) return note_never_saved();
  return error(errc::bad_file, "the group begins with a snapshot of this node's state, and " +
                                   written().failure + ". Remove that cause, and start this node again");
}

// The copy goes to the disk first, so the donor does not wait for the program's `restore`.
result<std::optional<recovered_position>> snapshots::take_copy(stream& from, const recovered_position& at) {
  finish();
  std::optional<snapshot_file> file;
  snapshot_file::head head;
  try {
    const std::string path = disk_ != nullptr ? unfinished_beside(path_) : path_;
    const result<bool> got = receive_file(from, file.emplace(path, snapshot_file::use::draft, keys_));
    if (!got) return got.error();
    if (!*got) return compare_first_states(from);
    if (!verify(*file)) throw std::runtime_error("it is damaged, or no snapshot of a service");
    head = file->read_head();
    if (head.at != at) throw std::runtime_error("it has another position than was announced");
    file->replace();
  } catch (const std::runtime_error& why) {
    return error(errc::bad_file, "the copy from " + from.peer() + " is not taken: " + why.what());
  }
  note_written(file->size(), std::chrono::system_clock::now());
  restore(*file, head);
  return std::optional(at);
}

// The history leads to the group's state only from the founder's, which may have had data.
result<std::optional<recovered_position>> snapshots::compare_first_states(stream& donor) const {
  const result<std::string> its = receive_fingerprint(donor);
  if (!its) return its.error();
  const bool is_new = !has_saved_ && !has_never_saved();
  if (!is_new || its->empty() || *its == fingerprint()) return std::optional<recovered_position>();
  return error(errc::state_transfer_needed,
               donor.peer() +
                   " has never been able to write a snapshot, and the group began with another state "
                   "than this node has. Its log says why. Remove that cause, and start this node again");
}

void snapshots::give_copy(state_request asked) {
  const auto written = std::make_shared<std::promise<written_file>>();
  giving_ = {};
  giving_ = around_.start_thread([this, to = std::make_shared<stream>(std::move(asked.to)),
                                  file = written->get_future().share()] {
    const auto sent = catching([&] { return send(*to, file); });
    if (sent) return;
    to->close(sent.error().text);
    around_.log(log_level::warning, "gave no copy of the state to " + to->peer() + ": " + sent.error().text);
  });
  begin({.told = written, .announced = asked.at});
}

result<void> snapshots::send(stream& to, const std::shared_future<written_file>& written) const {
  const auto put = [&to](std::span<const char> bytes) { return to.write(std::as_bytes(bytes)); };
  do {
    if (auto done = put({&still_writing, 1}); !done) return done;
  } while (written.wait_for(1s) != std::future_status::ready);
  const written_file& made = written.get();
  if (!made && !has_saved_) {
    const result<void> told = put(never_saved + first_state_);
    return told ? to.finish() : told;
  }
  if (!made) return error(errc::internal, "the donor cannot write a snapshot: " + made.error().text);
  const auto& file = *made;
  result<void> done = put({&file_follows, 1});
  std::vector<char> piece(piece_bytes);
  const clock::time_point began = clock::now();
  for (std::uint64_t offset = 0; done && offset < file->size(); offset += piece_bytes)
    done = put(file->read(offset, piece));
  if (done) done = to.finish();
  if (done)
    around_.log(log_level::info, "has given a copy of its state to " + to.peer() + ": " +
                                     base::progress_text(file->size(), clock::now() - began));
  return done;
}

void snapshots::note_applied(std::size_t bytes, clock::duration took) {
  log_bytes_ += bytes + event_overhead;
  replay_time_ += took;
}

// Snapshots then cost no more than the log, or a tenth of the time of `apply`, however large the state is.
bool snapshots::is_due(clock::time_point now) const {
  const recovered_position& at = books_.at;
  if (path_.empty() || at.history.is_nil()) return false;
  const bool would_close_gap = saved_ + 1 < history_start_ && history_start_ <= at.position + 1;
  if (synced_.valid() && synced_.wait_for(0s) != std::future_status::ready) return false;
  if (disk_ != nullptr) return would_close_gap || (saved_ != at.position && now >= syncs_at_);
  if (is_writing_) return false;
  if (is_owed_) return now >= retry_at_;
  const auto least = static_cast<double>(std::max<std::uint64_t>(log_bytes_min_, saved_bytes_));
  const auto replay_max = std::max<clock::duration>(2s, work_for_each_pause * took_.load());
  return would_close_gap || static_cast<double>(log_bytes_) >= stretch_ * least ||
         replay_time_ >= stretch_ * replay_max;
}

void snapshots::begin(const order& wanted) {
  writing_ = {};
  if (wanted.new_keys) keys_ = *wanted.new_keys;
  if (wanted.new_keys && disk_ != nullptr)
    return wanted.told->set_value(std::shared_ptr<const snapshot_file>());
  if (wanted.backup.empty()) {
    log_bytes_ = 0;
    replay_time_ = {};
  }
  const clock::time_point began = clock::now();
  state_machine::frozen_state frozen;
  try {
    if (wanted.may_freeze) frozen = state_.freeze();
  } catch (...) {
    around_.log(log_level::error, "`freeze` has thrown, so `snapshot` is used: " + exception_text());
  }
  const bool is_frozen = frozen != nullptr;
  if (!is_frozen) frozen = [this](std::ostream& to) { state_.snapshot(to); };
  snapshot_file::head head = books_.head_of_snapshot();
  head.at = wanted.announced.value_or(head.at);
  auto work = [this, began, told = wanted.told, backup = wanted.backup, head = std::move(head),
               frozen = std::move(frozen)]() mutable {
    const written_file file = write(head, backup, std::exchange(frozen, nullptr));
    if (file && backup.empty()) took_ = clock::now() - began;
    if (told) told->set_value(file);
    is_writing_ = false;
  };
  is_writing_ = true;
  if (is_frozen)
    writing_ = around_.start_thread(std::move(work));
  else
    work();
  if (!wanted.backup.empty()) return;
  pause_ = clock::now() - began;
  retry_at_ = clock::now() + 5s;
}

snapshots::written_file snapshots::write(const snapshot_file::head& head, const std::string& backup,
                                         const state_machine::frozen_state& write_state) {
  const bool is_own = backup.empty() && disk_ == nullptr;
  try {
    const auto purpose = is_own || !backup.empty() ? snapshot_file::use::draft : snapshot_file::use::scratch;
    const auto file = std::make_shared<snapshot_file>(backup.empty() ? path_ : backup, purpose, keys_);
    file->write(head, write_state);
    file->replace();
    if (is_own) note_saved(head.at.position, file->size());
    note_written(file->size(), std::chrono::system_clock::now());
    return std::shared_ptr<const snapshot_file>(file);
  } catch (...) {
    if (is_own) is_owed_ = true;
    has_system_failed_ = is_failure_of_system();
    const std::string why = exception_text();
    const std::string line = std::string(backup.empty() ? "no snapshot" : "no backup") +
                             " was written at position " + std::to_string(head.at.position) + ": " + why;
    std::unique_lock hold(account_mutex_);
    ++account_.failures;
    const bool is_news = std::exchange(account_.failure, line) != line;  // an idle service keeps trying
    hold.unlock();
    if (is_news) around_.log(log_level::error, line);
    return error(errc::bad_file, backup.empty() ? why : line);
  }
}

result<void> snapshots::save() {
  finish();
  await_sync();
  if (path_.empty() || books_.at.history.is_nil() || (saved_ == books_.at.position && !is_owed_)) return {};
  if (disk_ != nullptr) {
    sync();
    return {};
  }
  const auto told = std::make_shared<std::promise<written_file>>();
  begin({told});
  finish();
  const written_file made = told->get_future().get();
  return made ? result<void>() : made.error();
}

void snapshots::finish() {
  writing_ = {};
  giving_ = {};
  syncing_ = {};
}

}  // namespace hauberk::machine
