// Memory that grows at one address, and moves to a file without a name on the way. The kernel can drop what
// has moved. Where the disk fails, the bytes stay in memory.
#pragma once

#include <cstddef>
#include <memory>
#include <string>
#include <string_view>

namespace hauberk::wsrep::os {

class scratch_file {
 public:
  /// Null where the system refuses.
  [[nodiscard]] static std::unique_ptr<scratch_file> make_in(const std::string& folder);
  scratch_file(int file, void* memory) : file_(file), memory_(static_cast<char*>(memory)) {}
  scratch_file(const scratch_file&) = delete;
  scratch_file& operator=(const scratch_file&) = delete;
  ~scratch_file();

  /// False, and nothing is done, beyond 2 GiB.
  [[nodiscard]] bool append(std::string_view bytes);
  /// Moves whole stretches to the file, and waits for the disk. They can no longer be changed or cut.
  void page_out();
  /// To no more than its size.
  void cut(std::size_t size) { size_ = size; }
  /// The first page never moves, so it can always be changed.
  [[nodiscard]] char* data() { return memory_; }
  [[nodiscard]] std::string_view bytes() const { return {memory_, size_}; }

 private:
  static constexpr std::size_t head_bytes = 64U << 10U;  // whole pages on any machine
  [[nodiscard]] bool move_stretch() const;

  const int file_;
  char* const memory_;
  std::size_t size_ = 0;
  std::size_t moved_upto_ = head_bytes;
  bool has_failed_ = false;
};

}  // namespace hauberk::wsrep::os
