// A copy is one block. Its stamp counts the writes, and `previous` is the number of the synced segment.
#include "history/label_copies.hpp"

#include <array>
#include <utility>
#include <vector>

#include "history/format.hpp"

namespace hauberk::history {
namespace {

constexpr std::uint64_t label_id = 0x4C4542414C4B4248;  // "HBKLABEL"

}  // namespace

result<label_copies::found> label_copies::read() {
  found newest;
  for (std::size_t copy = 0; copy < 2; ++copy) {
    const block_source from{
        [&](std::uint64_t at, std::span<std::byte> into) { return disk_.read(copy * copy_bytes + at, into); },
        label_id, copy_bytes, disk_.encryption()};
    std::vector<std::byte> content;
    const auto block = read_block(from, 0, std::nullopt, content);
    if (!block) return block.error();
    const std::optional<block_head>& head = *block;
    if (!head) continue;
    std::string label(reinterpret_cast<const char*>(content.data()), content.size());
    newest.are_equal = ++newest.sound_copies == 2 && label == newest.label;
    if (head->stamp <= writes_) continue;
    newest.label = std::move(label);
    writes_ = head->stamp;
    synced_segment_ = head->previous;
    older_ = 1 - copy;
  }
  return newest;
}

result<void> label_copies::write(const std::string& label, std::uint64_t synced_segment) {
  const std::array<std::span<const std::byte>, 1> content{std::as_bytes(std::span(label))};
  synced_segment_ = synced_segment;
  is_unsynced_ = true;
  const auto end = write_block(disk_, older_ * copy_bytes, 0, {label_id, synced_segment, ++writes_}, content);
  return end ? result<void>() : end.error();
}

result<void> label_copies::erase_older() { return write_zeros(disk_, older_ * copy_bytes, sector_bytes); }

void label_copies::note_sync() {
  if (std::exchange(is_unsynced_, false)) older_ = 1 - older_;
}

}  // namespace hauberk::history
