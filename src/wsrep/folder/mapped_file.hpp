// A small file in memory: what is written there outlives the process, without a system call.
#pragma once

#include <cstddef>
#include <string>

namespace hauberk::wsrep {

class mapped_file {
 public:
  mapped_file() = default;
  mapped_file(const mapped_file&) = delete;
  mapped_file& operator=(const mapped_file&) = delete;
  ~mapped_file();

  /// Its first `bytes`; it is made if need be. Null where the disk refuses: errno says why.
  [[nodiscard]] void* open(const std::string& path, std::size_t bytes);

 private:
  void* memory_ = nullptr;
  std::size_t bytes_ = 0;
};

}  // namespace hauberk::wsrep
