// A file without a name, beside the history file, for what does not fit into `gcache.size`. Scripts that copy
// or empty the folder do not see it, and the system frees it when the process ends.
#pragma once

#include <atomic>
#include <cstdint>
#include <optional>
#include <string>

#include "history/spool.hpp"
#include "net/parent_only.hpp"

namespace hauberk::engine {

/// What all spool files of a node may take together. Any thread.
struct spool_space {
  const std::string history_file;
  const std::uint64_t history_bytes = 0;     ///< that file may still have to grow to this size
  const std::optional<std::uint64_t> limit;  ///< `gcache.spool_size`; nothing = only the volume limits it
  std::atomic<std::uint64_t> used{0};
};

class spool_file final : public history::spool {
 public:
  explicit spool_file(spool_space& space) : space_(space) {}
  ~spool_file() override { close(); }

  result<std::uint64_t> append(std::span<const std::span<const std::byte>> pieces) override;
  result<void> read(std::uint64_t at, std::span<std::byte> into) override;
  void release(std::uint64_t upto) override;

 private:
  [[nodiscard]] result<void> open();
  void close();
  [[nodiscard]] result<void> check_room(std::uint64_t used, std::uint64_t more) const;
  [[nodiscard]] error failure(const char* doing) const;

  spool_space& space_;
  net::parent_only mark_;
  int file_ = -1;                      ///< open while it has bytes
  std::uint64_t begin_ = 0, end_ = 0;  ///< the part that takes room on the disk
};

}  // namespace hauberk::engine
