// The provider's small files, and syncs of the server's. A call that fails leaves the cause in errno.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace hauberk::wsrep::os {

/// Owns a file or a socket. Closing it leaves errno as it is.
class descriptor {
 public:
  descriptor() = default;
  /// Negative: the call that was to open it has failed.
  explicit descriptor(int number) noexcept : number_(number) {}
  descriptor(descriptor&& other) noexcept : number_(std::exchange(other.number_, -1)) {}
  descriptor& operator=(descriptor&& other) noexcept {
    std::swap(number_, other.number_);
    return *this;
  }
  ~descriptor();

  [[nodiscard]] bool is_open() const noexcept { return number_ >= 0; }
  [[nodiscard]] int get() const noexcept { return number_; }

 private:
  int number_ = -1;
};

/// errno as a text.
[[nodiscard]] std::string last_cause();

/// Nothing if it cannot be read, or has more than 16 MiB.
[[nodiscard]] std::optional<std::string> read_file(const std::string& path);
/// In place, so whoever watches the file keeps it. Returns once it is on the disk. A power cut may tear a
/// text of more than a sector. It is cheaper if the size stays.
[[nodiscard]] bool write_file(const std::string& path, std::string_view text);
/// The same by way of the file `fresh`: a power cut leaves this text or the one before.
[[nodiscard]] bool replace_file(const std::string& path, const std::string& fresh, std::string_view text);
/// True also if it was not there.
bool remove_file(const std::string& path);
/// Also a folder, within its volume. It is not synced.
[[nodiscard]] bool move_file(const std::string& path, const std::string& to);
/// For this account alone. True also if it was there.
[[nodiscard]] bool make_folder(const std::string& path);
void remove_empty_folder(const std::string& path);
[[nodiscard]] bool is_folder(const std::string& path);
/// Both exist, and are one file or folder.
[[nodiscard]] bool is_same_file(const std::string& path, const std::string& other);
[[nodiscard]] bool is_missing(const std::string& path);
/// 0 if there is none.
[[nodiscard]] std::uint64_t size_of(const std::string& path);
/// Since 1970; 0 if there is none.
[[nodiscard]] std::uint64_t milliseconds_of_last_write(const std::string& path);
/// Differs once the file was written or replaced. Empty if there is none.
[[nodiscard]] std::string stamp_of(const std::string& path);
/// Changes nothing. Whether it could be read and written, or made.
[[nodiscard]] bool is_usable(const std::string& path);

/// Of all that is in it.
[[nodiscard]] std::vector<std::string> names_in(const std::string& folder);
/// The paths of the files with one of these endings in the folders within that one.
[[nodiscard]] std::vector<std::string> files_below(const std::string& folder,
                                                   std::span<const std::string_view> endings);
/// A name in that folder begins and ends so.
[[nodiscard]] bool has_file_like(const std::string& folder, std::string_view begin, std::string_view end);
/// A symbolic link that leads nowhere.
[[nodiscard]] bool is_broken_link(const std::string& path);
/// This process may not list or enter it.
[[nodiscard]] bool is_unreadable_folder(const std::string& path);
/// It is there, and this process may not read it.
[[nodiscard]] bool is_unreadable(const std::string& path);

/// All that was written to the volume of that folder.
[[nodiscard]] bool sync_volume(const std::string& folder);
/// The volume of that folder has less room than that.
[[nodiscard]] bool is_full(const std::string& folder, std::uint64_t bytes);

/// The first `bytes` of a small file, which is made if need be. What is written there outlives the process,
/// without a system call. Null where the disk refuses.
[[nodiscard]] std::shared_ptr<void> map_file(const std::string& path, std::size_t bytes);

}  // namespace hauberk::wsrep::os
