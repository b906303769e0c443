#include "engine/delivery/spool_file.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <utility>

#include "engine/history_file/history_disk.hpp"
#include "tls/files/whole_io.hpp"

namespace hauberk::engine {

result<std::uint64_t> spool_file::append(std::span<const std::span<const std::byte>> pieces) {
  std::uint64_t bytes = 0;
  for (const auto& piece : pieces) bytes += piece.size();
  const std::uint64_t used = space_.used.fetch_add(bytes);
  result<void> done = open();
  if (done) done = check_room(used, bytes);
  std::uint64_t at = end_;
  for (const auto& piece : pieces) {
    if (done && !tls::write_all(file_, piece, static_cast<off_t>(at))) done = failure("write");
    at += piece.size();
  }
  if (done) return std::exchange(end_, at);
  space_.used -= bytes;
  if (end_ == 0)
    close();
  else if (::ftruncate(file_, static_cast<off_t>(end_)) != 0)  // a part may have been written
    return failure("shorten");
  return done.error();
}

result<void> spool_file::open() {
  if (file_ >= 0) return {};
  std::string path = space_.history_file + ".XXXXXX";
  file_ = mark_.open([&] { return ::mkostemp(path.data(), O_CLOEXEC); });
  if (file_ < 0) return failure("create");
  ::unlink(path.c_str());
  return {};
}

void spool_file::close() {
  if (file_ < 0) return;
  mark_.end();
  ::close(file_);
  file_ = -1;
  space_.used -= end_ - begin_;
  begin_ = end_ = 0;
}

// The application's own data are probably on this volume, and grow while it catches up.
result<void> spool_file::check_room(std::uint64_t used, std::uint64_t more) const {
  if (space_.limit && used + more > *space_.limit)
    return error(errc::bad_file, "the spool has reached its limit of " +
                                     std::to_string(*space_.limit >> 20U) + " MiB (gcache.spool_size)");
  struct statvfs volume {};
  if (::fstatvfs(file_, &volume) != 0) return failure("look at");
  struct stat history {};
  const std::uint64_t written =
      ::stat(space_.history_file.c_str(), &history) == 0 ? static_cast<std::uint64_t>(history.st_size) : 0;
  const std::uint64_t reserved =
      history_disk::spared_bytes + space_.history_bytes - std::min(space_.history_bytes, written);
  const std::uint64_t free = static_cast<std::uint64_t>(volume.f_bavail) * volume.f_frsize;
  if (free < more + std::max(reserved, used + more))
    return error(errc::bad_file, "the volume of " + space_.history_file + " has " +
                                     std::to_string(free >> 20U) +
                                     " MiB free, and can spare no more than the " +
                                     std::to_string(used >> 20U) + " MiB that the spool has");
  return {};
}

result<void> spool_file::read(std::uint64_t at, std::span<std::byte> into) {
  if (tls::read_all(file_, into, static_cast<off_t>(at)) != into.size()) return failure("read");
  return {};
}

// A file system without holes gets its room back when the spool is empty.
void spool_file::release(std::uint64_t upto) {
  constexpr std::uint64_t block_bytes = 64U << 10U;
  if (upto >= end_) return close();
  upto -= upto % block_bytes;
  if (upto <= begin_ || ::fallocate(file_, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE,
                                    static_cast<off_t>(begin_), static_cast<off_t>(upto - begin_)) != 0)
    return;
  space_.used -= upto - begin_;
  begin_ = upto;
}

error spool_file::failure(const char* doing) const {
  return {errc::bad_file, "cannot " + std::string(doing) + " the spool beside " + space_.history_file + ": " +
                              std::strerror(errno)};
}

}  // namespace hauberk::engine
