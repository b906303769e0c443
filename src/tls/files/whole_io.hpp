// Reads and writes that go on after a signal or a partial transfer.
#pragma once

#include <unistd.h>

#include <cerrno>
#include <cstddef>
#include <optional>
#include <span>

namespace hauberk::tls {

/// Writes all bytes at `offset`, or else at the file's position. After a failure, errno has the reason: a
/// full disk may take a part first.
[[nodiscard]] inline bool write_all(int file, std::span<const std::byte> bytes,
                                    std::optional<off_t> offset = {}) {
  while (!bytes.empty()) {
    const ssize_t count = offset ? ::pwrite(file, bytes.data(), bytes.size(), *offset)
                                 : ::write(file, bytes.data(), bytes.size());
    if (count < 0 && errno == EINTR) continue;
    if (count == 0) errno = ENOSPC;
    if (count <= 0) return false;
    bytes = bytes.subspan(static_cast<std::size_t>(count));
    if (offset) *offset += count;
  }
  return true;
}

/// Fills `into` from `offset` on, and returns the number of bytes. That is less only at the end of the file,
/// and then errno is ENODATA. Nothing after a failure, whose reason errno has.
[[nodiscard]] inline std::optional<std::size_t> read_all(int file, std::span<std::byte> into, off_t offset) {
  std::size_t filled = 0;
  while (filled < into.size()) {
    const ssize_t count =
        ::pread(file, &into[filled], into.size() - filled, offset + static_cast<off_t>(filled));
    if (count < 0 && errno == EINTR) continue;
    if (count < 0) return std::nullopt;
    if (count == 0) {
      errno = ENODATA;
      break;
    }
    filled += static_cast<std::size_t>(count);
  }
  return filled;
}

}  // namespace hauberk::tls
