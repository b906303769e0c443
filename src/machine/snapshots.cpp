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

#include "machine/option_values.hpp"

namespace hauberk::machine {
namespace {

using namespace std::chrono_literals;

constexpr std::size_t piece_bytes = std::size_t{256} << 10U, event_overhead = 64;
// A copy begins with any number of the first, one a second, so that the joiner's read does not time out.
constexpr char still_writing = 0, file_follows = 1, never_saved = 2;

std::string snapshot_path(const config& options) {
  const std::string folder = *options.get("node.state_dir");
  return folder.empty() ? folder : std::filesystem::absolute(folder).append("hauberk.snapshot").string();
}

/// A file of this name says `has_never_saved`.
std::string mark_beside(const std::string& snapshot) { return snapshot + ".none"; }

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

/// Empty from a donor of an earlier version.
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

snapshots::snapshots(const config& options, state_machine& state, sessions& known, const surroundings& around)
    : state_(state),
      sessions_(known),
      around_(around),
      path_(snapshot_path(options)),
      founds_(is_on(options, "pc.bootstrap")),
      log_bytes_min_(std::clamp<std::uint64_t>(bytes_of(options, "gcache.size") / 4, 64U << 10U, 64U << 20U)),
      stretch_(1 + 0.25 * std::random_device{}() / std::random_device::max()) {}

result<std::optional<recovered_position>> snapshots::load() {
  std::optional<snapshot_file> file;
  std::optional<snapshot_file::head> head;
  try {
    if (path_.empty()) return std::optional<recovered_position>();
    if (!std::filesystem::exists(path_)) return load_mark();
    if (file.emplace(path_, snapshot_file::use::read).is_sound()) head = file->read_head();
  } catch (const std::runtime_error& why) {
    return error(errc::bad_file, "the snapshot " + path_ + " cannot be used: " + why.what());
  }
  if (head) {
    restore(*file, *head);
    return std::optional(head->at);
  }
  const std::string damage = "the snapshot " + path_ + " is damaged";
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
result<std::optional<recovered_position>> snapshots::load_mark() {
  const std::string path = mark_beside(path_);
  std::string noted(fingerprint_bytes, 0);
  try {
    if (!std::filesystem::exists(path)) return std::optional<recovered_position>();
    noted.resize(snapshot_file(path, snapshot_file::use::read).read(0, noted).size());
  } catch (const std::runtime_error& why) {
    return error(errc::bad_file, why.what());
  }
  if (noted.size() != fingerprint_bytes) {
    if (auto done = note_never_saved(); !done) return done.error();
  } else if (fingerprint().starts_with(noted.substr(0, fingerprint_bytes - 1))) {  // it may work by now
    first_state_ = noted;
  } else {
    around_.log(
        log_level::error,
        "this node has never been able to write a snapshot, and its program begins with another state "
        "than the first time, or writes it in another way. So it gets its state from the group. If it "
        "does have the group's first state, make " +
            path + " an empty file, and start it again");
  }
  return std::optional<recovered_position>();
}

std::string snapshots::fingerprint() const {
  return fingerprint_of([this](std::ostream& to) { state_.snapshot(to); });
}

void snapshots::restore(const snapshot_file& from, const snapshot_file::head& head) {
  try {
    sessions_.decode(head.sessions);
    from.read_state(head, [this](std::istream& bytes) { state_.restore(bytes); });
  } catch (...) {
    throw std::runtime_error("`restore` has failed for the snapshot at position " +
                             std::to_string(head.at.position) + ": " + exception_text());
  }
  note_saved(head.at.position, from.size());
  log_bytes_ = 0;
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
result<void> snapshots::save_first(const recovered_position& at) {
  if (has_saved_ || has_never_saved()) return {};
  if (path_.empty()) return note_never_saved();
  begin(at, {}, false);
  if (has_saved_) return {};
  if (!has_system_failed_) return note_never_saved();
  return error(errc::bad_file, "the group begins with a snapshot of this node's state, and " + told_failure_ +
                                   ". Remove that cause, and start this node again");
}

// The copy goes to the disk first, so the donor does not wait for the program's `restore`.
result<std::optional<recovered_position>> snapshots::take_copy(stream& from, const recovered_position& at) {
  std::optional<snapshot_file> file;
  snapshot_file::head head;
  try {
    const result<bool> got = receive_file(from, file.emplace(path_, snapshot_file::use::draft));
    if (!got) return got.error();
    if (!*got) return compare_first_states(from);
    if (!file->is_sound()) throw std::runtime_error("it is damaged, or no snapshot of a service");
    head = file->read_head();
    if (head.at != at) throw std::runtime_error("it has another position than was announced");
    file->replace();
  } catch (const std::runtime_error& why) {
    return error(errc::bad_file, "the copy from " + from.peer() + " is not taken: " + why.what());
  }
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
    const auto sent = send(*to, file);
    if (sent) return;
    to->close(sent.error().text);
    around_.log(log_level::warning, "gave no copy of the state to " + to->peer() + ": " + sent.error().text);
  });
  begin(asked.at, written);
}

result<void> snapshots::send(stream& to, const std::shared_future<written_file>& written) const {
  const auto put = [&to](std::span<const char> bytes) { return to.write(std::as_bytes(bytes)); };
  try {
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
    for (std::uint64_t offset = 0; done && offset < file->size(); offset += piece_bytes)
      done = put(file->read(offset, piece));
    return done ? to.finish() : done;
  } catch (...) {
    return error(errc::internal, exception_text());
  }
}

// Snapshots then cost no more than the log, however large the state is.
bool snapshots::is_due_after(const recovered_position& at, std::size_t bytes) {
  if (bytes != 0) log_bytes_ += bytes + event_overhead;
  if (path_.empty() || at.history.is_nil() || is_writing_) return false;
  if (is_owed_) return clock::now() >= retry_at_;
  const bool would_close_gap = saved_ + 1 < history_start_ && history_start_ <= at.position + 1;
  if (would_close_gap) return true;
  const auto least = static_cast<double>(std::max<std::uint64_t>(log_bytes_min_, saved_bytes_));
  return static_cast<double>(log_bytes_) >= stretch_ * least;
}

void snapshots::begin(const recovered_position& at, const std::shared_ptr<std::promise<written_file>>& told,
                      bool may_freeze) {
  writing_ = {};
  log_bytes_ = 0;
  state_machine::frozen_state frozen;
  try {
    if (may_freeze) frozen = state_.freeze();
  } catch (...) {
    around_.log(log_level::error, "`freeze` has thrown, so `snapshot` is used: " + exception_text());
  }
  const bool is_frozen = frozen != nullptr;
  if (!is_frozen) frozen = [this](std::ostream& to) { state_.snapshot(to); };
  auto work = [this, at, told, known = sessions_.encode(), frozen = std::move(frozen)]() mutable {
    const written_file file = write(at, known, std::exchange(frozen, nullptr));
    if (told) told->set_value(file);
    is_writing_ = false;
  };
  is_writing_ = true;
  if (is_frozen)
    writing_ = around_.start_thread(std::move(work));
  else
    work();
  retry_at_ = clock::now() + 5s;
}

snapshots::written_file snapshots::write(const recovered_position& at, const std::string& known,
                                         const state_machine::frozen_state& write_state) {
  try {
    const auto file = std::make_shared<snapshot_file>(path_, snapshot_file::use::draft);
    file->write(at, known, write_state);
    file->replace();
    note_saved(at.position, file->size());
    told_failure_.clear();
    return std::shared_ptr<const snapshot_file>(file);
  } catch (...) {
    is_owed_ = true;
    has_system_failed_ = is_failure_of_system();
    const std::string why = exception_text();
    const std::string line =
        "no snapshot was written at position " + std::to_string(at.position) + ": " + why;
    if (std::exchange(told_failure_, line) != line) around_.log(log_level::error, line);
    return error(errc::bad_file, why);
  }
}

result<void> snapshots::save(const recovered_position& at) {
  finish();
  if (path_.empty() || at.history.is_nil() || (saved_ == at.position && !is_owed_)) return {};
  const auto told = std::make_shared<std::promise<written_file>>();
  begin(at, told);
  finish();
  const written_file made = told->get_future().get();
  return made ? result<void>() : made.error();
}

void snapshots::finish() {
  writing_ = {};
  giving_ = {};
}

}  // namespace hauberk::machine
