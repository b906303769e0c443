// One snapshot on disk, with its checksum (README.md, "Formats"). A failure of the system is thrown as
// `std::system_error`.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <istream>
#include <memory>
#include <optional>
#include <ostream>
#include <span>
#include <string>
#include <string_view>

#include "hauberk/types.hpp"
#include "machine/snapshot_cipher.hpp"

namespace hauberk::machine {

class snapshot_file {
 public:
  enum class use {
    read,     ///< the file at `path`
    draft,    ///< a new file beside it, which `replace` puts there. Without a path it is in memory
    scratch,  ///< a new file beside it without a name
    inspect,  ///< like `read`, for one on which no member rests
  };
  /// All other calls speak of the bytes in clear.
  snapshot_file(std::string path, use purpose, const snapshot_keys& keys = {});
  snapshot_file(const snapshot_file&) = delete;
  snapshot_file& operator=(const snapshot_file&) = delete;
  /// Removes a draft.
  ~snapshot_file();

  struct head {
    recovered_position at;
    std::string sessions;
    std::string annex{};  ///< only format 2 has one
  };
  /// Fills an empty draft. Throws if `write_state` leaves its stream in any state but good.
  void write(const head& front, const std::function<void(std::ostream&)>& write_state);
  /// Or piece by piece, with the bytes of another snapshot.
  void append(std::span<const char> bytes);
  /// After a crash at any moment, the old snapshot or this one is there.
  void replace();

  [[nodiscard]] std::uint64_t size() const { return size_; }
  [[nodiscard]] bool is_encrypted() const { return cipher_ != nullptr; }
  [[nodiscard]] bool has_former_key() const { return cipher_ && cipher_->has_former_key(); }
  /// Fills `into` with the bytes from `offset` on, as far as there are any.
  std::span<char> read(std::uint64_t offset, std::span<char> into) const;
  /// By all calls so far. Any thread.
  [[nodiscard]] std::uint64_t bytes_read() const { return bytes_read_; }
  /// Reads all of it, and compares the checksum.
  [[nodiscard]] bool is_sound() const;

  /// Of a sound one. Throws for a later format.
  [[nodiscard]] head read_head() const;
  void read_state(const head& behind, const std::function<void(std::istream&)>& take) const;

 private:
  explicit snapshot_file(std::string path) : path_(std::move(path)) {}
  void create(use purpose, const snapshot_keys& keys);
  void open(use purpose, const snapshot_keys& keys);
  void append_stored(std::span<const char> bytes);
  void read_stored(std::uint64_t offset, std::span<char> into) const;
  [[nodiscard]] const std::string& clear_block(std::uint64_t number) const;

  const std::string path_;
  std::string draft_;  ///< its path until `replace`
  int file_ = -1;
  std::uint64_t size_ = 0;
  std::unique_ptr<snapshot_cipher> cipher_;
  std::string unsealed_;  ///< the last block of a draft, until it is full
  mutable std::atomic<std::uint64_t> bytes_read_{0};
  mutable std::string block_;
  mutable std::optional<std::uint64_t> block_number_;
};

/// The SHA-256 of all that `write_state` writes, and a last byte for whether it fails. It tells states apart
/// of which there can be no snapshot.
[[nodiscard]] std::string fingerprint_of(const std::function<void(std::ostream&)>& write_state);
inline constexpr std::size_t fingerprint_bytes = 33;

/// The file is gone from the disk when this returns. Throws as the class does.
void remove_mark(const std::string& path);
/// Likewise.
void rename_file(const std::string& from, const std::string& to);

}  // namespace hauberk::machine
