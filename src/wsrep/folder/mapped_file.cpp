#include "wsrep/folder/mapped_file.hpp"

#include <fcntl.h>
#include <linux/magic.h>
#include <sys/mman.h>
#include <sys/statfs.h>
#include <unistd.h>

#include <cerrno>

namespace hauberk::wsrep {

mapped_file::~mapped_file() {
  if (memory_ != nullptr) ::munmap(memory_, bytes_);
}

// With all of its room taken at once: a full disk is no signal later.
void* mapped_file::open(const std::string& path, std::size_t bytes) {
  const int file = ::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0660);
  if (file < 0) return nullptr;
  // There each write takes new room, which may be lacking then.
  struct statfs volume {};
  const bool copies = ::fstatfs(file, &volume) == 0 && volume.f_type == BTRFS_SUPER_MAGIC;
  int why = copies ? ENOTSUP : ::posix_fallocate(file, 0, static_cast<off_t>(bytes));
  if (why == 0) {
    void* const at = ::mmap(nullptr, bytes, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    if (at == MAP_FAILED)
      why = errno;
    else
      memory_ = at;
  }
  ::close(file);
  bytes_ = bytes;
  errno = why;
  return memory_;
}

}  // namespace hauberk::wsrep
