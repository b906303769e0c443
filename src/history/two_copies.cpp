// A copy is one block. Its stamp counts the writes, and `previous` is the number of the synced segment.
#include "history/two_copies.hpp"

#include <array>
#include <utility>
#include <vector>

#include "history/format.hpp"

namespace hauberk::history {

result<two_copies::found> two_copies::read() {
  found newest;
  for (std::size_t copy = 0; copy < 2; ++copy) {
    const std::uint64_t base = where_.at + copy * where_.copy_bytes;
    const block_source from{
        [&](std::uint64_t at, std::span<std::byte> into) { return disk_.read(base + at, into); }, where_.id,
        where_.copy_bytes, disk_.encryption()};
    std::vector<std::byte> bytes;
    const auto block = read_block(from, 0, std::nullopt, bytes);
    if (!block) return block.error();
    const std::optional<block_head>& head = *block;
    if (!head) continue;
    std::string content(reinterpret_cast<const char*>(bytes.data()), bytes.size());
    newest.are_equal = ++newest.sound_copies == 2 && content == newest.content;
    if (head->stamp <= writes_) continue;
    newest.content = std::move(content);
    writes_ = head->stamp;
    synced_segment_ = head->previous;
    older_ = 1 - copy;
  }
  return newest;
}

result<void> two_copies::write(const std::string& content, std::uint64_t synced_segment) {
  const std::array<std::span<const std::byte>, 1> pieces{std::as_bytes(std::span(content))};
  synced_segment_ = synced_segment;
  is_unsynced_ = true;
  const auto end = write_block(disk_, where_.at + older_ * where_.copy_bytes, 0,
                               {where_.id, synced_segment, ++writes_}, pieces);
  return end ? result<void>() : end.error();
}

result<void> two_copies::erase_older() {
  return write_zeros(disk_, where_.at + older_ * where_.copy_bytes, sector_bytes);
}

void two_copies::note_sync() {
  if (std::exchange(is_unsynced_, false)) older_ = 1 - older_;
}

}  // namespace hauberk::history
