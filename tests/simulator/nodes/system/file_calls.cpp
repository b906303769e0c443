// The calls with which a simulated process changes and syncs its files: see real_call.hpp and volume.hpp.
#include <fcntl.h>
#include <linux/magic.h>
#include <sys/statfs.h>
#include <sys/statvfs.h>
#include <sys/uio.h>
#include <unistd.h>

#include <cerrno>
#include <cstdarg>
#include <span>

#include "simulator/nodes/system/machine.hpp"
#include "simulator/nodes/system/real_call.hpp"

namespace hauberk::simulator::nodes {
namespace {

/// Null unless a simulated process has opened it, and it is a regular file.
cached_file* file_of(int descriptor) {
  if (process::running() == nullptr) return nullptr;
  const auto& all = process::current().home.open_files;
  const auto found = all.find(descriptor);
  return found == all.end() ? nullptr : found->second.get();
}

bool may_write(int descriptor, off_t at, std::size_t bytes) {
  cached_file* const file = file_of(descriptor);
  if (file == nullptr) return true;
  if (process::current().home.disk.is_full) {
    errno = ENOSPC;
    return false;
  }
  file->note_write(at, static_cast<off_t>(bytes));
  return true;
}

/// A crash may come before the disk has it, or before the caller knows.
template <typename Sync>
int take_time_for(Sync sync) {
  process& self = process::current();
  self.sleep_below(self.home.sync_max / 2);
  sync(self.home);
  self.sleep_below(self.home.sync_max / 2);
  return 0;
}

int tell_room(struct statvfs* about) {
  constexpr fsblkcnt_t pages = 1U << 20U;
  *about = {};
  about->f_bsize = about->f_frsize = 4096;
  about->f_blocks = pages;
  about->f_bavail = about->f_bfree = process::current().home.disk.is_full ? 0 : pages;
  return 0;
}

}  // namespace

extern "C" {

int open(const char* path, int flags, ...) {
  std::va_list arguments;
  va_start(arguments, flags);
  const mode_t mode =
      (flags & O_CREAT) != 0 ? va_arg(arguments, mode_t) : 0;  // NOLINT(clang-analyzer-valist.*)
  va_end(arguments);
  if (process::running() == nullptr) return HAUBERK_REAL(open)(path, flags, mode);
  machine& home = process::current().home;
  if (home.disk.foreign_file == path) {
    errno = EACCES;
    return -1;
  }
  const int descriptor = HAUBERK_REAL(open)(path, flags & ~O_TRUNC, mode);
  if (descriptor < 0) return descriptor;
  home.open_files[descriptor] = home.disk.file_at(path);
  if ((flags & O_TRUNC) == 0 || ftruncate(descriptor, 0) == 0) return descriptor;
  close(descriptor);
  return -1;
}

int close(int descriptor) {
  if (process* const self = process::running()) self->home.open_files.erase(descriptor);
  return HAUBERK_REAL(close)(descriptor);
}

ssize_t write(int descriptor, const void* bytes, std::size_t count) {
  const off_t at = file_of(descriptor) == nullptr ? 0 : ::lseek(descriptor, 0, SEEK_CUR);
  return may_write(descriptor, at, count) ? HAUBERK_REAL(write)(descriptor, bytes, count) : -1;
}

ssize_t pwrite(int descriptor, const void* bytes, std::size_t count, off_t at) {
  return may_write(descriptor, at, count) ? HAUBERK_REAL(pwrite)(descriptor, bytes, count, at) : -1;
}

ssize_t pwritev(int descriptor, const iovec* parts, int count, off_t at) {
  std::size_t bytes = 0;
  for (const iovec& one : std::span(parts, static_cast<std::size_t>(count))) bytes += one.iov_len;
  return may_write(descriptor, at, bytes) ? HAUBERK_REAL(pwritev)(descriptor, parts, count, at) : -1;
}

int ftruncate(int descriptor, off_t size) noexcept {
  if (cached_file* const file = file_of(descriptor); file != nullptr && file->size() > size)
    file->note_write(size, file->size() - size);
  return HAUBERK_REAL(ftruncate)(descriptor, size);
}

// As POSIX has it: a new name needs a sync of its folder.
int fsync(int descriptor) {
  return take_time_for([descriptor](machine& home) {
    cached_file* const file = file_of(descriptor);
    file != nullptr ? file->sync() : home.sync_folder();
  });
}
int fdatasync(int descriptor) { return fsync(descriptor); }
int syncfs(int /*descriptor*/) noexcept {
  return take_time_for([](machine& home) { home.sync_volume(); });
}

// Whatever the real folder lies on, it is no RAM disk and does not copy on write.
int statfs(const char* /*path*/, struct statfs* about) noexcept { return fstatfs(-1, about); }
int fstatfs(int /*descriptor*/, struct statfs* about) noexcept {
  *about = {};
  about->f_type = EXT4_SUPER_MAGIC;
  return 0;
}
int fstatvfs(int /*descriptor*/, struct statvfs* about) noexcept { return tell_room(about); }
int statvfs(const char* path, struct statvfs* about) noexcept {
  return process::running() == nullptr ? HAUBERK_REAL(statvfs)(path, about) : tell_room(about);
}
}

}  // namespace hauberk::simulator::nodes
