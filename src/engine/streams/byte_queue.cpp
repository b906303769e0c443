#include "engine/streams/byte_queue.hpp"

#include <algorithm>
#include <cstring>

namespace hauberk::engine {

namespace {
constexpr std::size_t part_bytes = std::size_t{64} * 1024;
}

void byte_queue::push(std::span<const std::byte> bytes) {
  while (!bytes.empty()) {
    if (parts_.empty() || parts_.back().size() == part_bytes) parts_.emplace_back();
    std::vector<std::byte>& last = parts_.back();
    const std::size_t count = std::min(bytes.size(), part_bytes - last.size());
    last.insert(last.end(), bytes.begin(), bytes.begin() + static_cast<std::ptrdiff_t>(count));
    bytes = bytes.subspan(count);
  }
}

std::size_t byte_queue::pop(std::span<std::byte> into) {
  std::size_t done = 0;
  while (done < into.size() && !parts_.empty()) {
    const std::vector<std::byte>& first = parts_.front();
    const std::size_t count = std::min(into.size() - done, first.size() - begin_);
    std::memcpy(into.data() + done, first.data() + begin_, count);
    done += count;
    begin_ += count;
    if (begin_ < first.size()) break;
    parts_.pop_front();
    begin_ = 0;
  }
  return done;
}

}  // namespace hauberk::engine
