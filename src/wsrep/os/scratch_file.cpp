#include "wsrep/os/scratch_file.hpp"

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include <algorithm>
#include <cstdint>
#include <cstdlib>

namespace hauberk::wsrep::os {
namespace {

/// All of it is mapped at once, so the address stays while the file grows.
constexpr std::size_t size_max = std::size_t{1} << 31U;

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
  void* const memory = ::mmap(nullptr, size_max, PROT_READ, MAP_SHARED, file, 0);
  if (memory != MAP_FAILED) return std::make_unique<scratch_file>(file, memory);
  ::close(file);
  return nullptr;
}

scratch_file::~scratch_file() {
  ::munmap(memory_, size_max);
  ::close(file_);
}

bool scratch_file::write(std::size_t at, std::string_view bytes) {
  const std::size_t end = at + bytes.size();
  const bool is_written =
      end <= size_max && has_room(file_, end) &&
      ::pwrite(file_, bytes.data(), bytes.size(), static_cast<off_t>(at)) == std::ssize(bytes);
  if (is_written) size_ = std::max(size_, end);
  return is_written;
}

}  // namespace hauberk::wsrep::os
