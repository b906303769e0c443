#include "engine/history_file/history_disk.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/uio.h>

#include <algorithm>
#include <array>
#include <bit>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "base/assert.hpp"
#include "base/format.hpp"
#include "engine/draw_uuid.hpp"
#include "history/ring.hpp"
#include "tls/files/folder.hpp"
#include "tls/files/whole_io.hpp"

namespace hauberk::engine {
namespace {

constexpr std::uint64_t first_page_bytes = 4096;
constexpr std::string_view kind = "hauberk history ", format = "1\n", format_2 = "2\n", format_3 = "3\n";
/// In the first page of version 2: the exponent of the size of a segment, and the same with all bits flipped.
constexpr std::size_t exponent_at = 32;
/// There, too, each in a sector of its own. They are zeros in a file that is not encrypted.
constexpr std::array<std::size_t, 2> key_slots_at{512, 1024};
constexpr unsigned exponent_least = 16, exponent_most = 40;
constexpr std::uint64_t looks_after =
    4U << 20U;  ///< bytes that the file grows by between two looks at its volume

bool is_of(std::string_view version, const std::string& page) {
  return page.starts_with(std::string(kind).append(version));
}

/// Asks for no time stamp: that would make the next write change the inode.
bool is_deleted(int file) {
  struct statx about {};
  return ::statx(file, "", AT_EMPTY_PATH, STATX_NLINK, &about) == 0 && (about.stx_mask & STATX_NLINK) != 0 &&
         about.stx_nlink == 0;
}

/// Our first line with a few wrong bytes. Zeros follow it, which no text has.
bool is_garbled_kind(std::string_view page) {
  constexpr std::size_t wrong_max = 3;
  std::size_t wrong = 0;
  for (std::size_t i = 0; i < kind.size(); ++i) wrong += page[i] == kind[i] ? 0U : 1U;
  return wrong <= wrong_max && page.substr(0, exponent_at).find('\0', kind.size()) != std::string_view::npos;
}

}  // namespace

result<std::unique_ptr<history_disk>> history_disk::open(const std::string& path, std::uint64_t bytes) {
  std::unique_ptr<history_disk> made(new history_disk(path));
  made->file_ = made->mark_.open(
      [&] { return ::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK, 0600); });
  if (made->file_ < 0) return made->trouble("open");
  if (::flock(made->file_, LOCK_EX | LOCK_NB) != 0)
    return errno != EWOULDBLOCK
               ? made->trouble("lock")
               : error(errc::bad_file, "the history file " + path + " is that of another process");
  if (auto done = made->identify(); !done) return done.error();
  if (auto done = made->fit(bytes); !done) return done.error();
  return made;
}

result<std::unique_ptr<history_disk>> history_disk::open_to_read(const std::string& path) {
  std::unique_ptr<history_disk> made(new history_disk(path));
  const int file = made->file_ = ::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK);
  if (file < 0) return made->trouble("open");
  made->is_to_read_ = true;
  made->is_in_use_ = ::flock(file, LOCK_SH | LOCK_NB) != 0;
  struct stat about {};
  if (::fstat(file, &about) != 0) return made->trouble("look at");
  if (about.st_size == 0) return error(errc::refused, path + " is empty");
  if (auto done = made->identify(); !done) return done.error();
  made->bytes_ = made->size_;
  return made;
}

bool history_disk::has_damaged_first_page(const std::string& path) {
  using history::two_copies;
  std::error_code unknown;
  if (!std::filesystem::is_regular_file(path, unknown)) return false;
  std::string bytes(first_page_bytes + two_copies::of_proof.end(), '\0');
  const auto got = static_cast<std::size_t>(
      std::ifstream(path, std::ios::binary).read(bytes.data(), std::ssize(bytes)).gcount());
  if (got == 0) return false;
  const bool is_cut_in_first_line =
      got < kind.size() + format.size() && kind.starts_with(bytes.substr(0, std::min(got, kind.size())));
  if (is_cut_in_first_line) return true;
  if (bytes.starts_with(kind)) return is_of(format_2, bytes) || is_of(format_3, bytes);
  if (is_garbled_kind(bytes)) return true;
  if (bytes.find_first_not_of('\0') >= first_page_bytes) return true;
  const auto has_copy = [&](const two_copies::place& of) {
    const auto is_at = [&](std::uint64_t at) {
      return history::parse_block_head(std::as_bytes(std::span(bytes)).subspan(first_page_bytes + at), 0,
                                       of.id);
    };
    return is_at(of.at) || is_at(of.at + of.copy_bytes);
  };
  return has_copy(two_copies::of_label) || has_copy(two_copies::of_proof);
}

history_disk::~history_disk() {
  if (file_ < 0 || ::getpid() != owner_) return;  // a fork has closed it
  mark_.end();
  (void)::flock(file_, LOCK_UN);  // a child that is just being started has the file open, too
  ::close(file_);
}

result<void> history_disk::identify() {
  struct stat about {};
  if (::fstat(file_, &about) != 0) return trouble("look at");
  if (!S_ISREG(about.st_mode))
    return error(errc::refused, path_ + " is no regular file: it is left as it is");
  size_ = std::max(static_cast<std::uint64_t>(about.st_size), first_page_bytes) - first_page_bytes;
  std::string page(first_page_bytes, '\0');
  if (::pread(file_, page.data(), page.size(), 0) < 0) return trouble("read");
  if (is_of(format, page)) return {};
  may_have_tail_ = is_of(format_3, page);
  if (may_have_tail_ || is_of(format_2, page)) return read_version_2(page);
  if (page.starts_with(kind))
    return error(errc::refused, "the history file " + path_ + " is of a newer version: it is left as it is");
  if (about.st_size != 0)
    return error(errc::refused, path_ + " is no history file of Hauberk: it is left as it is" +
                                    (is_to_read_ ? "" : ". Move it away, or set another gcache.name"));
  page = std::string(kind).append(format);
  page.resize(first_page_bytes, '\0');
  const auto got = ::pwrite(file_, page.data(), page.size(), 0);
  if (got != static_cast<ssize_t>(page.size())) {
    if (got >= 0) errno = ENOSPC;
    const error why = trouble("write");
    std::ignore = ::ftruncate(file_, 0);  // a part of it would be something else the next time
    return why;
  }
  return {};
}

result<void> history_disk::read_version_2(const std::string& page) {
  const unsigned exponent = static_cast<unsigned char>(page[exponent_at]);
  for (std::size_t i = 0; i < slots_.size(); ++i)
    std::memcpy(slots_[i].bytes.data(), &page[key_slots_at[i]], slots_[i].bytes.size());
  if (exponent < exponent_least || exponent > exponent_most ||
      page[exponent_at + 1] != static_cast<char>(~exponent) ||
      (is_encrypted() && std::ranges::none_of(slots_, &key_slot::is_sound)))
    return error(errc::refused,
                 "the first page of the history file " + path_ + " is damaged: it is left as it is");
  segment_bytes_ = std::uint64_t{1} << exponent;
  return {};
}

bool history_disk::unlock(const tls::secret_key& key) {
  for (const key_slot& slot : slots_) {
    const std::optional<tls::secret_key> found = slot.open(key);
    if (!found) continue;
    cipher_ = std::make_unique<file_cipher>(*found);
    return true;
  }
  return false;
}

history::cipher* history_disk::encryption() {
  HAUBERK_ASSERT(cipher_ != nullptr || !is_encrypted(), "an encrypted file is unlocked before it is used");
  return cipher_.get();
}

result<void> history_disk::encrypt(const tls::secret_key& key) {
  const auto own = tls::secret_key::draw();
  if (!own) return own.error();
  cipher_ = std::make_unique<file_cipher>(*own);
  return change_key(key);
}

// One slot after the other. Both are sound before, since opening has repaired them by this function.
result<void> history_disk::change_key(const tls::secret_key& key) {
  for (std::size_t i = 0; i < slots_.size(); ++i) {
    if (slots_[i].open(key)) continue;
    const auto sealed = key_slot::of(cipher_->key(), key);
    if (!sealed) return sealed.error();
    if (auto done = write_synced(key_slots_at[i], sealed->bytes); !done) return done;
    slots_[i] = *sealed;
  }
  return {};
}

result<void> history_disk::rename(const std::string& path) {
  if (::rename(path_.c_str(), path.c_str()) != 0) return trouble("rename");
  path_ = path;
  return sync_folder();
}

void history_disk::wipe() {
  struct stat about {};
  if (::fstat(file_, &about) != 0 || about.st_nlink != 0) return;  // another name may be a backup
  const std::vector<std::byte> zeros(1U << 20U);
  for (off_t at = 0; at < about.st_size; at += std::ssize(zeros)) {
    const auto count = static_cast<std::size_t>(std::min<off_t>(std::ssize(zeros), about.st_size - at));
    if (!tls::write_all(file_, std::span(zeros).first(count), at)) break;
  }
  (void)::fdatasync(file_);
}

result<void> history_disk::fit(std::uint64_t bytes) {
  const auto free = room(spared_bytes);
  if (!free) return free.error();
  struct stat about {};
  if (::fstat(file_, &about) != 0) return trouble("look at");
  const auto size = static_cast<std::uint64_t>(about.st_size);
  if (segment_bytes_ == 0) bytes = std::min(bytes, std::max(*free, size));  // what it has stays
  if (constexpr std::uint64_t least = first_page_bytes + history::ring::bytes_min; bytes < least)
    return error(errc::bad_file,
                 fmt::format("the volume of {} has no room for a history file: it has to have {} MiB free",
                             path_, (least + spared_bytes) >> 20U));
  bytes_ = bytes - first_page_bytes;
  checked_ = size;
  return segment_bytes_ == 0 && size > bytes ? shorten(bytes_)
                                             : result<void>();  // version 2 shrinks by itself
}

result<void> history_disk::shorten(std::uint64_t bytes) {
  if (is_to_read_) return {};
  if (::ftruncate(file_, static_cast<off_t>(first_page_bytes + bytes)) != 0) return trouble("shorten");
  size_ = bytes;
  checked_ = first_page_bytes + bytes;
  return {};
}

// The last step changes one byte. Version 1 has never needed its name to outlast a power cut.
result<void> history_disk::upgrade(std::uint64_t segment_bytes) {
  const auto exponent = static_cast<std::byte>(std::countr_zero(segment_bytes));
  if (auto done = sync_folder(); !done) return done;
  if (auto done = write_synced(exponent_at, std::array{exponent, ~exponent}); !done) return done;
  if (auto done = write_synced(kind.size(), std::as_bytes(std::span(format_2))); !done) return done;
  segment_bytes_ = segment_bytes;
  return {};
}

result<void> history_disk::allow_tail(bool is_allowed) {
  const std::string_view version = is_allowed ? format_3 : format_2;
  if (auto done = write_synced(kind.size(), std::as_bytes(std::span(version))); !done) return done;
  may_have_tail_ = is_allowed;
  return {};
}

result<void> history_disk::write_synced(std::uint64_t at, std::span<const std::byte> bytes) {
  return tls::write_all(file_, bytes, static_cast<off_t>(at)) ? sync() : trouble("write");
}

result<void> history_disk::sync_folder() const {
  if (tls::sync_folder_of(path_) || errno == EINVAL) return {};
  return trouble("sync the folder of");
}

std::uint64_t history_disk::seed() { return draw_seed(); }

result<std::uint64_t> history_disk::room(std::uint64_t spared) const {
  struct statvfs volume {};
  struct stat about {};
  if (::fstatvfs(file_, &volume) != 0 || ::fstat(file_, &about) != 0) return trouble("look at");
  const std::uint64_t own = static_cast<std::uint64_t>(about.st_blocks) * 512;
  const std::uint64_t free = static_cast<std::uint64_t>(volume.f_bavail) * volume.f_frsize + own;
  return free - std::min(free, spared);
}

std::uint64_t history_disk::easy_size() const {
  const auto free = room(spared_bytes + first_page_bytes);
  return free ? *free : 0;
}

// The system drops only whole pages of its own, which have up to 64 KiB on Arm.
void history_disk::forget_cached(std::uint64_t at, std::uint64_t bytes) {
  const auto page_bytes = static_cast<std::uint64_t>(::sysconf(_SC_PAGESIZE));
  const std::uint64_t in_file = first_page_bytes + at, begin = in_file - in_file % page_bytes;
  (void)::posix_fadvise(file_, static_cast<off_t>(begin),
                        static_cast<off_t>(history::round_up(in_file + bytes, page_bytes) - begin),
                        POSIX_FADV_DONTNEED);
}

result<void> history_disk::read(std::uint64_t at, std::span<std::byte> into) {
  const auto count = tls::read_all(file_, into, static_cast<off_t>(at + first_page_bytes));
  if (!count) return trouble("read");
  std::ranges::fill(into.subspan(*count), std::byte{0});
  return {};
}

result<void> history_disk::write(std::uint64_t at, std::span<const std::span<const std::byte>> pieces) {
  if (is_to_read_) return {};
  at += first_page_bytes;
  std::array<iovec, 64> parts{};
  std::size_t taken = 0;  // of the first piece
  while (!pieces.empty()) {
    const std::size_t count = std::min(pieces.size(), parts.size());
    std::uint64_t bytes = 0;
    for (std::size_t i = 0; i < count; ++i) {
      const std::span<const std::byte> one = pieces[i].subspan(i == 0 ? taken : 0);
      // The system only reads from there.
      parts[i] = {const_cast<std::byte*>(one.data()), one.size()};  // NOLINT(*-const-cast)
      bytes += one.size();
    }
    if (at + bytes > checked_) {
      const auto free = room(segment_bytes_ == 0 ? spared_bytes : last_bytes);
      if (!free) return free.error();
      if (at + bytes > *free) {
        errno = ENOSPC;
        return trouble("write");
      }
      checked_ = std::min(at + bytes + looks_after, *free);
    }
    ssize_t got = ::pwritev(file_, parts.data(), static_cast<int>(count), static_cast<off_t>(at));
    if (got < 0 && errno == EINTR) continue;
    if (got == 0 && bytes > 0) errno = ENOSPC;
    if (got < 0 || (got == 0 && bytes > 0)) return trouble("write");
    at += static_cast<std::uint64_t>(got);
    size_ = std::max(size_, at - first_page_bytes);
    while (!pieces.empty() && static_cast<std::size_t>(got) >= pieces.front().size() - taken) {
      got -= static_cast<ssize_t>(pieces.front().size() - taken);
      taken = 0;
      pieces = pieces.subspan(1);
    }
    taken += static_cast<std::size_t>(got);
  }
  return {};
}

result<void> history_disk::sync() {
  if (sync_failure_) return *sync_failure_;
  if (is_to_read_) return {};
  const bool is_synced = ::fdatasync(file_) == 0;
  if (is_synced && (!is_deleted(file_) || put_back())) return {};
  const error why =
      is_synced ? error(errc::bad_file, "the history file " + path_ + " was deleted") : trouble("sync");
  sync_failure_ = why;
  // The system may keep pages that it could not write, and the next process would take them for synced.
  (void)::posix_fadvise(file_, 0, 0, POSIX_FADV_DONTNEED);
  return why;
}

// The open file still has every entry and promise. Whatever has taken its name meanwhile is left alone.
bool history_disk::put_back() {
  struct stat about {};
  if (::lstat(path_.c_str(), &about) == 0 || ::fstat(file_, &about) != 0) return false;
  const auto free = room(last_bytes);
  if (!free || *free < 2 * size_) return false;
  const std::string draft = path_ + ".new";
  net::parent_only mark;
  const int copy = mark.open(
      [&] { return ::open(draft.c_str(), O_RDWR | O_CREAT | O_TRUNC | O_CLOEXEC | O_NOFOLLOW, 0600); });
  if (copy < 0) return false;
  off_t copied = 0;
  while (copied<about.st_size&& ::sendfile(copy, file_, &copied, 1U << 30U)> 0) continue;
  const bool is_back = copied == about.st_size && ::flock(copy, LOCK_EX | LOCK_NB) == 0 &&
                       ::fsync(copy) == 0 &&
                       ::renameat2(AT_FDCWD, draft.c_str(), AT_FDCWD, path_.c_str(), RENAME_NOREPLACE) == 0 &&
                       ::dup3(copy, file_, O_CLOEXEC) >= 0 && sync_folder();
  mark.end();
  ::close(copy);
  ::unlink(draft.c_str());
  if (is_back && on_put_back) on_put_back();
  return is_back;
}

error history_disk::trouble(const char* doing) const {
  return {errc::bad_file,
          fmt::format("cannot {} the history file {}: {}", doing, path_, std::strerror(errno))};
}

}  // namespace hauberk::engine
