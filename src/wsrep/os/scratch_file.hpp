// A file without a name that is read as memory, which the kernel can drop.
#pragma once

#include <cstddef>
#include <memory>
#include <string>
#include <string_view>

namespace hauberk::wsrep::os {

class scratch_file {
 public:
  /// Null where the disk refuses.
  [[nodiscard]] static std::unique_ptr<scratch_file> make_in(const std::string& folder);
  scratch_file(int file, void* memory) : file_(file), memory_(memory) {}
  scratch_file(const scratch_file&) = delete;
  scratch_file& operator=(const scratch_file&) = delete;
  ~scratch_file();

  /// `at` is at most its size. False: the volume is short of room, or fails, and the size is as before.
  [[nodiscard]] bool write(std::size_t at, std::string_view bytes);
  /// To no more than its size.
  void cut(std::size_t size) { size_ = size; }
  [[nodiscard]] std::string_view bytes() const { return {static_cast<const char*>(memory_), size_}; }

 private:
  const int file_;
  void* const memory_;
  std::size_t size_ = 0;
};

}  // namespace hauberk::wsrep::os
