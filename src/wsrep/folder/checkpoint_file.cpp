#include "wsrep/folder/checkpoint_file.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <system_error>

#include "base/format.hpp"
#include "wsrep/certify/key_path.hpp"

namespace hauberk::wsrep {
namespace {

constexpr std::uintmax_t checkpoint_bytes_max = 16U << 20U;

std::string head_of(std::string_view body) {
  return fmt::format("hauberk checkpoint 1 {:016x}\n", hash_part(0, body.data(), body.size()));
}

/// Syncs and closes `file`, which may be -1.
bool sync_and_close(int file, bool is_written) {
  if (file < 0) return false;
  const bool is_synced = is_written && ::fsync(file) == 0;
  const int why = errno;
  ::close(file);
  errno = why;
  return is_synced;
}

}  // namespace

std::optional<wire::Checkpoint> checkpoint_file::load() const {
  std::error_code failure;
  const std::uintmax_t size = std::filesystem::file_size(path_, failure);
  if (failure || size > checkpoint_bytes_max) return std::nullopt;
  std::string text(size, '\0');
  std::ifstream(path_, std::ios::binary).read(text.data(), static_cast<std::streamsize>(size));
  const std::string body = text.substr(text.find('\n') + 1);
  wire::Checkpoint made;
  if (text != head_of(body) + body || !made.ParseFromString(body)) return std::nullopt;
  return made;
}

bool checkpoint_file::save(const wire::Checkpoint& checkpoint) const {
  const std::string body = checkpoint.SerializeAsString(), text = head_of(body) + body;
  const std::string fresh = folder_ + "/hauberk.checkpoint.new.gvwstate.dat";
  const int file = ::open(fresh.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0660);
  if (file < 0) return false;
  errno = ENOSPC;  // of a write that is cut short
  const bool is_written = ::write(file, text.data(), text.size()) == static_cast<ssize_t>(text.size());
  return sync_and_close(file, is_written) && std::rename(fresh.c_str(), path_.c_str()) == 0 &&
         sync_and_close(::open(folder_.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC), true);
}

}  // namespace hauberk::wsrep
