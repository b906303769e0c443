// The receive side of the frame: cuts the stream in place. See codec.hpp.
#include <algorithm>
#include <boost/endian/conversion.hpp>
#include <cstring>
#include <utility>

#include "base/assert.hpp"
#include "base/format.hpp"
#include "wire/checksum.hpp"
#include "wire/codec.hpp"
#include "wire/varint.hpp"

namespace hauberk::wire {
namespace {

constexpr std::byte frame_tag{0x0A};
/// A length within `frame_bytes_most` takes no more; protobuf never pads.
constexpr std::size_t length_bytes_max = 4;
static_assert(varint_bytes(frame_bytes_most) <= length_bytes_max);

}  // namespace

reader::reader(std::size_t block_bytes) : block_bytes_(std::max<std::size_t>(block_bytes, 16)) {}

std::span<std::byte> reader::space() {
  if (block_ == nullptr) block_.reset(base::block::allocate(block_bytes_));
  const std::size_t begun = end_ - begin_;
  const bool free = block_->is_unique();
  if (begun == 0 && free) begin_ = end_ = 0;
  // A frame goes where it fits whole. How long the next one is a first read tells, of which little has to be
  // moved then.
  const std::size_t first_read = std::max<std::size_t>(block_bytes_ / 16, 1);
  const std::size_t missing = wanted_ > begun ? wanted_ - begun : first_read;
  if (block_->size() - end_ < missing) {
    const std::size_t size = std::max({block_bytes_, wanted_, begun + first_read});
    if (free && begin_ > 0 && block_->size() >= size) {
      std::memmove(block_->data(), block_->data() + begin_, begun);
    } else {
      base::block* fresh = base::block::allocate(size);
      if (begun > 0) std::memcpy(fresh->data(), block_->data() + begin_, begun);
      block_.reset(fresh);
    }
    begin_ = 0;
    end_ = begun;
  }
  return {block_->data() + end_, std::min(block_->size() - end_, std::max(missing, first_read))};
}

void reader::filled(std::size_t bytes) {
  HAUBERK_ASSERT(block_ != nullptr && bytes <= block_->size() - end_,
                 "no more is filled than there was space");
  end_ += bytes;
}

result<std::optional<base::buffer>> reader::next() {
  if (block_ == nullptr || begin_ == end_) return std::optional<base::buffer>();
  const std::span<const std::byte> begun(block_->data() + begin_, end_ - begin_);
  if (wanted_ == 0) {
    if (begun[0] == checksum_tag && !checksum_) {
      if (begun.size() < checksum_bytes) return std::optional<base::buffer>();
      checksum_ = boost::endian::load_little_u32(reinterpret_cast<const unsigned char*>(&begun[1]));
      begin_ += checksum_bytes;
      return next();
    }
    if (begun[0] != frame_tag)
      return error(errc::refused, fmt::format("a frame begins with byte 0x0A, got 0x{:02X}",
                                              std::to_integer<unsigned>(begun[0])));
    const auto after = begun.subspan(1);
    const auto length = *read_varint(after.first(std::min(after.size(), length_bytes_max)));
    if (length.bytes == 0 && after.size() < length_bytes_max) return std::optional<base::buffer>();
    if (length.bytes == 0 || length.value > frame_bytes_max_) {
      return error(errc::refused, "a frame has at most " + std::to_string(frame_bytes_max_) +
                                      " bytes here, got " +
                                      (length.bytes == 0 ? "more" : std::to_string(length.value)));
    }
    wanted_ = 1 + length.bytes + static_cast<std::size_t>(length.value);
  }
  if (begun.size() < wanted_) return std::optional<base::buffer>();
  if (checksum_ && *std::exchange(checksum_, std::nullopt) != crc32c(begun.first(wanted_)))
    return error(errc::refused, "a frame was damaged on its way: its checksum is that of other bytes");
  const std::size_t prefix =
      1 + read_varint(begun.subspan(1, std::min(length_bytes_max, wanted_ - 1)))->bytes;
  block_->retain();
  auto frame = base::buffer::adopt(block_.get(), begun.subspan(prefix, wanted_ - prefix));
  begin_ += wanted_;
  wanted_ = 0;
  return std::optional<base::buffer>(std::move(frame));
}

}  // namespace hauberk::wire
