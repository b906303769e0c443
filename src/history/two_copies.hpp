// A few bytes of a ring of version 2 that are replaced in place, in two copies. Only one of them is ever
// unsynced, so a power cut leaves the other.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "history/disk.hpp"
#include "history/durable_store.hpp"

namespace hauberk::history {

class two_copies {
 public:
  /// Where they lie on the disk, and what marks them.
  struct place {
    std::uint64_t at, copy_bytes, id;

    [[nodiscard]] constexpr std::uint64_t end() const { return at + 2 * copy_bytes; }
  };
  /// Both copies get each label, so damage to one loses an amendment at most.
  static constexpr place of_label{0, durable_store::label_bytes_max + 4096,
                                  0x4C4542414C4B4248};  // "HBKLABEL"
  /// See `sync_proof`.
  static constexpr place of_proof{2 * of_label.copy_bytes, 8192, 0x464F4F52504B4248};  // "HBKPROOF"

  struct found {
    std::string content;
    int sound_copies = 0;
    bool are_equal = false;
  };

  two_copies(disk& on, const place& where) : disk_(on), where_(where) {}

  /// The newest sound copy. Errors: of the disk.
  [[nodiscard]] result<found> read();
  /// Replaces the older copy. `synced_segment`: the number of the newest segment whose header is synced.
  /// Errors: of the disk.
  result<void> write(const std::string& content, std::uint64_t synced_segment);
  /// Makes the older copy void. Errors: of the disk.
  result<void> erase_older();
  /// The disk was synced.
  void note_sync();
  [[nodiscard]] bool is_synced() const { return !is_unsynced_; }
  /// As it was last read or written.
  [[nodiscard]] std::uint64_t synced_segment() const { return synced_segment_; }

 private:
  disk& disk_;
  const place where_;
  std::uint64_t writes_ = 0, synced_segment_ = 0;
  std::size_t older_ = 0;
  bool is_unsynced_ = false;  ///< the copy `older_` was written
};

}  // namespace hauberk::history
