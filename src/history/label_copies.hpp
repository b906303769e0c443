// The label of a ring of version 2, in two copies at the beginning of its disk. Only one of them is ever
// unsynced, so a power cut leaves the other. Both get each label, so damage to one loses an amendment at
// most.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "history/disk.hpp"
#include "history/durable_store.hpp"

namespace hauberk::history {

class label_copies {
 public:
  static constexpr std::uint64_t copy_bytes = durable_store::label_bytes_max + 4096, bytes = 2 * copy_bytes;

  struct found {
    std::string label;
    int sound_copies = 0;
    bool are_equal = false;
  };

  explicit label_copies(disk& on) : disk_(on) {}

  /// The newest sound copy. Errors: of the disk.
  [[nodiscard]] result<found> read();
  /// Replaces the older copy. `synced_segment`: the number of the newest segment whose header is synced.
  /// Errors: of the disk.
  result<void> write(const std::string& label, std::uint64_t synced_segment);
  /// Makes the older copy void. Errors: of the disk.
  result<void> erase_older();
  /// The disk was synced.
  void note_sync();
  /// As it was last read or written.
  [[nodiscard]] std::uint64_t synced_segment() const { return synced_segment_; }

 private:
  disk& disk_;
  std::uint64_t writes_ = 0, synced_segment_ = 0;
  std::size_t older_ = 0;
  bool is_unsynced_ = false;  ///< the copy `older_` was written
};

}  // namespace hauberk::history
