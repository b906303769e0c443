// The file that a node keeps its history in: a page that says what it is, and behind that the ring
// (history/ring.hpp). It leaves some of its volume free for the database, and less for entries that it has to
// retain.
#pragma once

#include <unistd.h>

#include <array>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "engine/history_file/file_cipher.hpp"
#include "history/disk.hpp"
#include "net/parent_only.hpp"

namespace hauberk::engine {

class history_disk final : public history::disk {
 public:
  static constexpr std::uint64_t spared_bytes = 64U << 20U, last_bytes = 2U << 20U;

  /// Opens or makes the file `path` for at most `bytes`, its first page included; in version 1 less when its
  /// volume has no more. Errors: bad_file (cannot be opened, is in use, or has no room); refused (something
  /// else is there, or a newer format: it is left as it is).
  static result<std::unique_ptr<history_disk>> open(const std::string& path, std::uint64_t bytes);
  /// To look at it: whatever is written is passed over, and a node may be using it (`is_in_use`). Errors: as
  /// above.
  static result<std::unique_ptr<history_disk>> open_to_read(const std::string& path);
  /// Of a file that `open` has refused: it is a history file all the same, and of no newer format.
  [[nodiscard]] static bool has_damaged_first_page(const std::string& path);
  ~history_disk() override;

  /// For the ring.
  [[nodiscard]] std::uint64_t bytes() const { return bytes_; }
  /// By a node, when it was opened to read.
  [[nodiscard]] bool is_in_use() const { return is_in_use_; }

  /// Then it has to be unlocked before a ring gets it.
  [[nodiscard]] bool is_encrypted() const { return !slots_[0].is_empty() || !slots_[1].is_empty(); }
  /// False: it is not the key of this file.
  [[nodiscard]] bool unlock(const tls::secret_key& key);
  /// Of a new file. Errors: bad_file, as for the next two.
  result<void> encrypt(const tls::secret_key& key);
  /// Of an unlocked file. After a power cut the old key or this one opens it.
  result<void> change_key(const tls::secret_key& key);
  /// Takes the place of that file, also after a power cut.
  result<void> rename(const std::string& path);
  /// Overwrites a file that has lost its name, as far as that is possible.
  void wipe();
  /// `sync` calls it when it has made the file again, since that was deleted.
  std::function<void()> on_put_back;
  base::pager page_out;

  [[nodiscard]] base::pager pager() const override { return page_out; }
  result<void> read(std::uint64_t at, std::span<std::byte> into) override;
  result<void> write(std::uint64_t at, std::span<const std::span<const std::byte>> pieces) override;
  result<void> sync() override;
  [[nodiscard]] std::uint64_t size() const override { return size_; }
  result<void> shorten(std::uint64_t bytes) override;
  [[nodiscard]] std::uint64_t easy_size() const override;
  void forget_cached(std::uint64_t at, std::uint64_t bytes) override;
  [[nodiscard]] std::uint64_t segment_bytes() const override { return segment_bytes_; }
  result<void> upgrade(std::uint64_t segment_bytes) override;
  [[nodiscard]] bool may_have_tail() const override { return may_have_tail_; }
  result<void> allow_tail(bool is_allowed) override;
  [[nodiscard]] std::uint64_t seed() override;
  [[nodiscard]] history::cipher* encryption() override;

 private:
  explicit history_disk(std::string path) : path_(std::move(path)) {}
  [[nodiscard]] result<void> identify();
  [[nodiscard]] result<void> read_version_2(const std::string& page);
  [[nodiscard]] result<void> write_synced(std::uint64_t at, std::span<const std::byte> bytes);
  [[nodiscard]] result<void> sync_folder() const;
  [[nodiscard]] bool put_back();
  [[nodiscard]] result<void> fit(std::uint64_t bytes);
  [[nodiscard]] error trouble(const char* doing) const;
  /// Of the volume, for this file, if so much stays free.
  [[nodiscard]] result<std::uint64_t> room(std::uint64_t spared) const;

  int file_ = -1;
  net::parent_only mark_;
  bool is_to_read_ = false, is_in_use_ = false, may_have_tail_ = false;
  const pid_t owner_ = ::getpid();
  std::string path_;
  std::array<key_slot, 2> slots_;  ///< as in the first page
  std::unique_ptr<file_cipher> cipher_;
  std::optional<error> sync_failure_;  ///< it is final
  std::uint64_t bytes_ = 0;
  std::uint64_t size_ = 0;  ///< of the file, without its first page
  std::uint64_t segment_bytes_ = 0;
  std::uint64_t checked_ = 0;  ///< up to here there was room when that was looked at last
};

}  // namespace hauberk::engine
