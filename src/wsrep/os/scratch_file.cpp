#include "wsrep/os/scratch_file.hpp"

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include <cstdint>
#include <cstdlib>
#include <utility>

namespace hauberk::wsrep::os {
namespace {

/// All of it is reserved at once, so the address stays while it grows.
constexpr std::size_t size_max = std::size_t{1} << 31U;
constexpr std::size_t stretch_bytes = 8U << 20U;

// The history file and the tables are about to need a multiple of it on this volume.
bool has_room(int file, std::size_t size) {
  constexpr std::uint64_t multiple = 8;
  struct statvfs volume {};
  return ::fstatvfs(file, &volume) == 0 &&
         std::uint64_t{volume.f_bavail} * volume.f_frsize / multiple >= size;
}

}  // namespace

// Copying scripts leave a file with such a name alone.
std::unique_ptr<scratch_file> scratch_file::make_in(const std::string& folder) {
  std::string path = folder + "/hauberk.galera.cache.XXXXXX";
  const int file = ::mkostemp(path.data(), O_CLOEXEC);
  if (file < 0) return nullptr;
  ::unlink(path.c_str());
  void* const memory =
      ::mmap(nullptr, size_max, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
  if (memory != MAP_FAILED) return std::make_unique<scratch_file>(file, memory);
  ::close(file);
  return nullptr;
}

scratch_file::~scratch_file() {
  ::munmap(memory_, size_max);
  ::close(file_);
}

bool scratch_file::append(std::string_view bytes) {
  if (bytes.size() > size_max - size_) return false;
  size_ += bytes.copy(memory_ + size_, bytes.size());
  return true;
}

void scratch_file::page_out() {
  for (; !has_failed_ && moved_upto_ + stretch_bytes <= size_; moved_upto_ += stretch_bytes)
    has_failed_ = !move_stretch();
}

// A write can fail long after it was accepted, so the file takes the place of memory only once it is synced.
// It is mapped elsewhere first, since a fixed `mmap` that fails would leave a hole.
bool scratch_file::move_stretch() const {
  char* const stretch = memory_ + moved_upto_;
  const auto offset = static_cast<off_t>(moved_upto_);
  const bool is_synced = has_room(file_, size_) &&
                         std::cmp_equal(::pwrite(file_, stretch, stretch_bytes, offset), stretch_bytes) &&
                         ::fdatasync(file_) == 0;
  void* const mapped =
      is_synced ? ::mmap(nullptr, stretch_bytes, PROT_READ, MAP_SHARED, file_, offset) : MAP_FAILED;
  if (mapped == MAP_FAILED) return false;
  // NOLINTNEXTLINE(cppcoreguidelines-pro-type-vararg)
  if (::mremap(mapped, stretch_bytes, stretch_bytes, MREMAP_MAYMOVE | MREMAP_FIXED, stretch) != MAP_FAILED)
    return true;
  ::munmap(mapped, stretch_bytes);
  return false;
}

}  // namespace hauberk::wsrep::os
