#include "wsrep/os/files.hpp"

#include <fcntl.h>
#include <linux/magic.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/statfs.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <system_error>

namespace hauberk::wsrep::os {
namespace {

namespace fs = std::filesystem;

/// Opens it, calls `use` with the descriptor, and closes it.
template <typename Use>
bool with_file(const std::string& path, int flags, Use use) {
  const int file = ::open(path.c_str(), flags | O_CLOEXEC, 0660);
  if (file < 0) return false;
  const bool is_done = use(file);
  const int why = errno;
  if (::close(file) != 0 && is_done) return false;
  errno = why;
  return is_done;
}

std::string folder_of(const std::string& path) { return fs::path(path).parent_path(); }

bool write_in_place(const std::string& path, std::string_view text) {
  return with_file(path, O_WRONLY | O_CREAT, [text](int file) {
    const auto size = static_cast<off_t>(text.size());
    const bool shrinks = ::lseek(file, 0, SEEK_END) > size;
    errno = ENOSPC;  // of a write that is cut short
    return ::pwrite(file, text.data(), text.size(), 0) == size &&
           (!shrinks || ::ftruncate(file, size) == 0) && ::fdatasync(file) == 0;
  });
}

bool sync_folder_of(const std::string& path) {
  return with_file(folder_of(path), O_RDONLY | O_DIRECTORY, [](int folder) { return ::fsync(folder) == 0; });
}

}  // namespace

descriptor::~descriptor() {
  const int why = errno;
  if (is_open()) ::close(number_);
  errno = why;
}

std::string last_cause() { return std::generic_category().message(errno); }

std::optional<std::string> read_file(const std::string& path) {
  constexpr std::uintmax_t bytes_max = 16U << 20U;
  std::error_code failure;
  const std::uintmax_t size = fs::file_size(path, failure);
  if (failure || size > bytes_max) return std::nullopt;
  std::string text(size, '\0');
  if (!std::ifstream(path, std::ios::binary).read(text.data(), static_cast<std::streamsize>(size)))
    return std::nullopt;
  return text;
}

bool write_file(const std::string& path, std::string_view text) {
  const bool is_new = is_missing(path);
  return write_in_place(path, text) && (!is_new || sync_folder_of(path));
}

bool replace_file(const std::string& path, const std::string& fresh, std::string_view text) {
  return write_in_place(fresh, text) && std::rename(fresh.c_str(), path.c_str()) == 0 && sync_folder_of(path);
}

bool remove_file(const std::string& path) { return ::unlink(path.c_str()) == 0 || errno == ENOENT; }

bool move_file(const std::string& path, const std::string& to) {
  return std::rename(path.c_str(), to.c_str()) == 0;
}

bool make_folder(const std::string& path) { return ::mkdir(path.c_str(), 0700) == 0 || errno == EEXIST; }

void remove_empty_folder(const std::string& path) { ::rmdir(path.c_str()); }

bool is_folder(const std::string& path) {
  std::error_code unknown;
  return fs::is_directory(path, unknown);
}

bool is_same_file(const std::string& path, const std::string& other) {
  std::error_code unknown;
  return fs::equivalent(path, other, unknown);
}

bool is_missing(const std::string& path) { return ::access(path.c_str(), F_OK) != 0 && errno == ENOENT; }

std::uint64_t size_of(const std::string& path) {
  std::error_code failure;
  const std::uintmax_t size = fs::file_size(path, failure);
  return failure ? 0 : size;
}

std::uint64_t milliseconds_of_last_write(const std::string& path) {
  struct stat about {};
  if (::stat(path.c_str(), &about) != 0) return 0;
  return static_cast<std::uint64_t>(about.st_mtim.tv_sec * 1000 + about.st_mtim.tv_nsec / 1'000'000);
}

std::string stamp_of(const std::string& path) {
  struct stat about {};
  if (::stat(path.c_str(), &about) != 0) return {};
  return std::to_string(about.st_ino) + " " + std::to_string(about.st_size) + " " +
         std::to_string(about.st_mtim.tv_sec) + "." + std::to_string(about.st_mtim.tv_nsec);
}

bool is_usable(const std::string& path) {
  return with_file(path, O_RDWR, [](int /*file*/) { return true; }) ||
         (errno == ENOENT && ::faccessat(AT_FDCWD, folder_of(path).c_str(), W_OK, AT_EACCESS) == 0);
}

std::vector<std::string> names_in(const std::string& folder) {
  std::vector<std::string> names;
  std::error_code failure;
  for (fs::directory_iterator one(folder, failure), end; !failure && one != end; one.increment(failure))
    names.push_back(one->path().filename());
  return names;
}

std::vector<std::string> files_below(const std::string& folder, std::span<const std::string_view> endings) {
  constexpr auto how =
      fs::directory_options::follow_directory_symlink | fs::directory_options::skip_permission_denied;
  std::vector<std::string> paths;
  std::error_code failure;
  for (fs::recursive_directory_iterator one(folder, how, failure), end; !failure && one != end;
       one.increment(failure)) {
    if (one.depth() == 0) continue;
    one.disable_recursion_pending();
    if (std::ranges::count(endings, one->path().extension().native()) != 0)
      paths.push_back(one->path().lexically_normal());
  }
  return paths;
}

bool has_file_like(const std::string& folder, std::string_view begin, std::string_view end) {
  return std::ranges::any_of(names_in(folder), [&](const std::string& name) {
    return name.starts_with(begin) && name.ends_with(end);
  });
}

bool is_broken_link(const std::string& path) {
  std::error_code unknown;
  return fs::is_symlink(path, unknown) && !fs::exists(path, unknown);
}

bool is_unreadable_folder(const std::string& path) {
  return ::faccessat(AT_FDCWD, path.c_str(), R_OK | X_OK, AT_EACCESS) != 0 && is_folder(path);
}

bool is_unreadable(const std::string& path) {
  return ::faccessat(AT_FDCWD, path.c_str(), R_OK, AT_EACCESS) != 0 && errno == EACCES;
}

bool sync_volume(const std::string& folder) {
  return with_file(folder, O_RDONLY | O_DIRECTORY, [](int file) { return ::syncfs(file) == 0; });
}

bool is_full(const std::string& folder, std::uint64_t bytes) {
  std::error_code unknown;
  return fs::space(folder, unknown).available < bytes;
}

// With all of its room taken at once: a full disk is no signal later.
std::shared_ptr<void> map_file(const std::string& path, std::size_t bytes) {
  std::shared_ptr<void> memory;
  with_file(path, O_RDWR | O_CREAT, [&](int file) {
    // There each write takes new room, which may be lacking then.
    struct statfs volume {};
    const bool copies = ::fstatfs(file, &volume) == 0 && volume.f_type == BTRFS_SUPER_MAGIC;
    errno = copies ? ENOTSUP : ::posix_fallocate(file, 0, static_cast<off_t>(bytes));
    if (errno != 0) return false;
    void* const at = ::mmap(nullptr, bytes, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    if (at == MAP_FAILED) return false;
    memory.reset(at, [bytes](void* mapped) { ::munmap(mapped, bytes); });
    return true;
  });
  return memory;
}

}  // namespace hauberk::wsrep::os
