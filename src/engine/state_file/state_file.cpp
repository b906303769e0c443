#include "engine/state_file/state_file.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <string_view>
#include <utility>
#include <vector>

#include "base/assert.hpp"
#include "engine/state_file/state_text.hpp"
#include "tls/files/folder.hpp"
#include "tls/files/whole_io.hpp"

namespace hauberk::engine {
namespace {

// Room for two views of as many members and bans as there may be, with the longest names and policies.
constexpr std::size_t slot_bytes = 768 * 1024, page_bytes = 4096;

error trouble(const std::string& path, const char* doing, const char* hint) {
  return {errc::bad_file, "cannot " + std::string(doing) + " the state file " + path + ": " +
                              std::strerror(errno) + "; " + hint};
}

const char* hint_for(int problem) {
  switch (problem) {
    case EISDIR:
      return "a folder is in its place: move that out of node.state_dir";
    case ELOOP:
      return "it must be a file, not a symbolic link: move the file itself into node.state_dir";
    case EACCES:
    case EPERM:
    case EROFS:
      return "this user must be able to read and write it and its folder, node.state_dir";
    default:
      return "check that node.state_dir exists and is writable for this user";
  }
}

/// What follows for the node, and for its group.
constexpr const char* as_if_new =
    ". This node starts as a new one. After a crash of all nodes its group can re-form only if most of the "
    "others have their state file";

struct slots {
  std::optional<state_slot> best;
  bool is_damaged = false;
  std::string_view version;  ///< of a format that this one does not read
};

slots read_slots(const std::vector<char>& pages) {
  slots made;
  for (std::size_t i = 0; i < 2; ++i) {
    const std::string_view page(pages.data() + i * slot_bytes, slot_bytes);
    auto found = parse_state(page);
    made.is_damaged = made.is_damaged || (!found && page.find_first_not_of('\0') != std::string_view::npos);
    if (made.version.empty()) made.version = foreign_version(page);
    if (found && (!made.best || found->number > made.best->number)) made.best = std::move(found);
  }
  return made;
}

/// The other node that this is the state of; null = it may be that of the node `name`. One that was renamed
/// keeps its state; but in its newest view no other member has the new name.
const replica::member* other_owner(const saved_state& of, const std::string& name) {
  const replica::view_ptr& last = of.known.newest();
  if (!last || last->find_name(name) == nullptr) return nullptr;
  for (const base::seat_id& seat : of.known.seats)
    if (const replica::member* owner = last->find(seat)) return owner->name == name ? nullptr : owner;
  return nullptr;
}

}  // namespace

result<std::optional<saved_state>> state_file::look(const std::string& path, const std::string& name) {
  const int file = ::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
  if (file < 0 && errno == ENOENT) return std::optional<saved_state>();
  if (file < 0) return trouble(path, "open", hint_for(errno));
  std::vector<char> pages(2 * slot_bytes);
  const ssize_t got = ::pread(file, pages.data(), pages.size(), 0);
  const int reason = errno;
  ::close(file);
  errno = reason;
  if (got < 0) return trouble(path, "read", hint_for(errno));
  auto found = read_slots(pages).best;
  if (!found || other_owner(found->what, name) != nullptr) return std::optional<saved_state>();
  return std::optional(std::move(found->what));
}

result<state_file> state_file::open(const std::string& path, const base::logger& log) {
  struct stat about {};
  const bool is_new = ::lstat(path.c_str(), &about) != 0 && errno == ENOENT;
  state_file made(path);
  const int file = made.file_ = made.mark_.open(
      [&] { return ::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK, 0600); });
  if (file < 0) return trouble(path, "open", hint_for(errno));
  if (::fstat(file, &about) != 0 || !S_ISREG(about.st_mode))
    return error(errc::bad_file, "the state file " + path + " is no regular file: move it away");
  if (::flock(file, LOCK_EX | LOCK_NB) != 0) {
    if (errno != EWOULDBLOCK) return trouble(path, "lock", "use a local file system");
    return error(errc::bad_file,
                 "the state file " + path +
                     " is locked by another process: two nodes must not share a node.state_dir");
  }
  if (auto loaded = made.load(is_new, log); !loaded) return loaded.error();
  return made;
}

result<void> state_file::load(bool is_new, const base::logger& log) {
  std::vector<char> pages(2 * slot_bytes);
  const ssize_t got = ::pread(file_, pages.data(), pages.size(), 0);
  if (got < 0) return trouble(path_, "read", "check the disk");
  auto [best, is_damaged, version] = read_slots(pages);
  const bool is_cut = got < static_cast<ssize_t>(pages.size());
  if (best) {
    newest_ = best->number;
    found_ = std::move(best->what);
    if (is_damaged || is_cut)
      log(base::level::warning,
          "the state file " + path_ + " is " + (is_cut ? "cut off" : "damaged") + ": its older half is used");
  } else if (is_new) {
    log(base::level::info, "the state file " + path_ +
                               " is new: either this is the node's first start, or it has lost that file");
  } else if (!is_damaged) {
    // Whole and without a word: it was made by a start that came into no group, or only asked for a copy.
    log(is_cut ? base::level::warning : base::level::debug,
        "the state file " + path_ + " is empty" +
            (is_cut ? as_if_new : " until this node has joined a group"));
  } else {
    return set_aside(version.empty() ? std::string(is_cut ? "is cut off" : "is damaged")
                                     : "has format " + std::string(version) +
                                           ", which this version of Hauberk does not read",
                     log);
  }
  if (auto done = is_cut ? write_whole(pages) : result<void>(); !done) return done;
  // The process that wrote it may have ended before its sync.
  if (::fdatasync(file_) != 0) return trouble(path_, "sync", "check its disk");
  // Each time: the start that made it may have ended before this.
  if (!tls::sync_folder_of(path_))
    log(base::level::warning, "the folder of the state file " + path_ +
                                  " cannot be synced: a power failure may take a new state file away; use "
                                  "a local file system");
  return {};
}

result<saved_state> state_file::past_of(const std::string& name, const std::string& group,
                                        const base::logger& log) {
  saved_state past = found_.value_or(saved_state{});
  if (const replica::member* const owner = other_owner(past, name)) {
    if (auto done = set_aside("is that of the node " + owner->name + ", and this is " + name, log); !done)
      return done.error();
    past = {};
  } else if (!past.group.empty() && past.group != group) {
    log(base::level::warning, "the state file " + path_ + " is of the group " + past.group +
                                  ", and this node is of " + group +
                                  ": unless the group was renamed, correct group.name or node.state_dir, "
                                  "and start this node again");
  }
  past.name = name;
  past.group = group;
  return past;
}

// The lock goes with the file: a process that opens the new one before it is locked here may have it.
result<void> state_file::set_aside(const std::string& why, const base::logger& log) {
  const std::string old = path_ + ".old";
  const bool is_kept = ::rename(path_.c_str(), old.c_str()) == 0;
  log(base::level::warning, "the state file " + path_ + " " + why + ": it is ignored" +
                                (is_kept ? ", and kept as " + old : "") + as_if_new);
  found_.reset();
  newest_ = 0;
  if (is_kept) {
    const int file =
        mark_.open([&] { return ::open(path_.c_str(), O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0600); });
    if (file < 0) return trouble(path_, "make", hint_for(errno));
    ::close(std::exchange(file_, file));
    if (::flock(file, LOCK_EX | LOCK_NB) != 0) return trouble(path_, "lock", "start this node again");
  }
  if (auto done = write_whole(std::vector<char>(2 * slot_bytes)); !done) return done;
  (void)tls::sync_folder_of(path_);
  return {};
}

// Written, not only sized: a sparse page would need the disk later, when it may be full.
result<void> state_file::write_whole(const std::vector<char>& pages) {
  if (tls::write_all(file_, std::as_bytes(std::span(pages)), 0) && ::fsync(file_) == 0) return {};
  return trouble(path_, "write", "free some space on its disk");
}

result<void> state_file::save(const saved_state& what) {
  std::string page = state_text({newest_ + 1, what});
  // Whole pages, and at least one zero after the text: what an earlier, longer one left is not read.
  page.resize((page.size() / page_bytes + 1) * page_bytes, '\0');
  HAUBERK_ASSERT(page.size() <= slot_bytes, "two views fit in a slot");
  const off_t at = static_cast<off_t>((newest_ + 1) % 2 * slot_bytes);
  if (!tls::write_all(file_, std::as_bytes(std::span(page)), at) || ::fdatasync(file_) != 0)
    return trouble(path_, "write", "check that its disk has room, works and is not read-only");
  ++newest_;
  return {};
}

state_file::state_file(state_file&& other) noexcept
    : file_(std::exchange(other.file_, -1)),
      mark_(std::move(other.mark_)),
      path_(std::move(other.path_)),
      found_(std::move(other.found_)),
      newest_(other.newest_) {}

state_file::~state_file() {
  if (file_ < 0 || ::getpid() != owner_) return;  // a fork has closed it
  mark_.end();
  (void)::flock(file_, LOCK_UN);  // a child that is just being started has the file open, too
  ::close(file_);
}

}  // namespace hauberk::engine
