// What a transaction touches, as hashes: a key is a path such as database, table, row, and its parents are
// referenced. So what takes a whole table (a change of its schema, a bulk insert) meets the changes of its
// rows, whichever comes first.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "hauberk/certification.hpp"
#include "wsrep/server/abi.hpp"

namespace hauberk::wsrep {

[[nodiscard]] inline std::uint64_t hash_part(std::uint64_t parent, const void* bytes,
                                             std::size_t size) noexcept {
  return hash_key({static_cast<const char*>(bytes), size}, parent);
}

struct touched {
  std::uint64_t path;
  abi::key_type how;
  bool is_table = false;
};

class key_paths {
 public:
  void add(std::span<const abi::buffer> parts, abi::key_type how);
  /// Each path once, with the strongest way in which it was touched.
  [[nodiscard]] std::span<const touched> merged();

 private:
  std::vector<touched> all_;
};

}  // namespace hauberk::wsrep
