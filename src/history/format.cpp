#include "history/format.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <boost/endian/conversion.hpp>
#include <cstring>

#include "wire/checksum.hpp"

namespace hauberk::history {
namespace {

constexpr std::array<char, 8> magic{'H', 'B', 'K', 'H', 'I', 'S', 'T', '1'};
constexpr std::size_t summed_at = magic.size() + 4, linked_header_bytes = header_bytes + 32;
constexpr std::size_t proof_bytes = 64;
constexpr std::uint64_t page_bytes = 4096;
constexpr std::uint32_t follows_sync_bit = 1U << 31U;
constexpr std::array<std::byte, page_bytes> zero_page{};

/// Numbers one behind the other.
class fields {
 public:
  explicit fields(std::span<std::byte> in) : rest_(in) {}
  void put(std::uint64_t value, std::size_t bytes = 8) {
    boost::endian::native_to_little_inplace(value);
    std::memcpy(rest_.data(), &value, bytes);
    rest_ = rest_.subspan(bytes);
  }
  std::uint64_t take(std::size_t bytes = 8) {
    std::uint64_t value = 0;
    std::memcpy(&value, rest_.data(), bytes);
    rest_ = rest_.subspan(bytes);
    return boost::endian::little_to_native(value);
  }

 private:
  std::span<std::byte> rest_;
};

using head_bytes = std::array<std::byte, block_head::bytes>;

/// The offset is summed, too: a copy of a head in another place is none.
head_bytes encode_head(const block_head& head, std::uint64_t at) {
  head_bytes bytes{};
  fields into{bytes};
  into.put(head.segment_id);
  into.put(head.previous);
  into.put(head.stamp);
  into.put(head.body_bytes | (head.follows_sync ? follows_sync_bit : 0), 4);
  into.put(head.body_sum, 4);
  into.put(wire::crc32c(std::span(bytes).first(bytes.size() - 4), static_cast<std::uint32_t>(at)), 4);
  return bytes;
}

/// What encryption authenticates besides the content: all but the checksums.
std::span<const std::byte> context_of(const head_bytes& head) {
  return std::span(head).first(head.size() - 8);
}

}  // namespace

result<std::optional<header>> read_header(disk& from, std::uint64_t at) {
  std::array<std::byte, linked_header_bytes> bytes{};
  if (auto done = from.read(at, bytes); !done) return done.error();
  const std::optional<header> none;
  if (std::memcmp(bytes.data(), magic.data(), magic.size()) != 0) return none;
  fields in{std::span(bytes).subspan(magic.size())};
  const std::uint64_t sum = in.take(4), version = in.take(4);
  const auto summed = std::span(bytes).first(version == 1 ? header_bytes : bytes.size()).subspan(summed_at);
  if ((version != 1 && version != 2) || sum != wire::crc32c(summed)) return none;
  header made;
  segment& is = made.is;
  is.number = in.take();
  made.segment_bytes = in.take();
  is.begins_at = in.take();
  is.first = in.take();
  is.epoch = in.take();
  std::memcpy(is.history.bytes.data(), bytes.data() + header_bytes - 16, 16);
  is.previous_number = is.number - 1;
  is.previous_end = made.segment_bytes;
  if (version == 2) {
    fields links{std::span(bytes).subspan(header_bytes)};
    is.id = links.take();
    is.previous_number = links.take();
    is.previous_id = links.take();
    is.previous_end = links.take();
  }
  const bool is_sound = is.previous_number < is.number && std::has_single_bit(made.segment_bytes) &&
                        is.begins_at >= header_bytes && is.begins_at <= made.segment_bytes &&
                        is.previous_end <= made.segment_bytes && (version == 1 ? is.first : is.id) != 0;
  return is_sound ? std::optional(made) : none;
}

result<void> write_header(disk& to, const segment& what, std::uint64_t segment_bytes) {
  std::array<std::byte, linked_header_bytes> room{};
  const auto bytes = std::span(room).first(what.id == 0 ? header_bytes : room.size());
  std::memcpy(bytes.data(), magic.data(), magic.size());
  fields into{bytes.subspan(summed_at)};
  into.put(what.id == 0 ? 1 : 2, 4);
  for (const std::uint64_t value : {what.number, segment_bytes, what.begins_at, what.first, what.epoch})
    into.put(value);
  std::memcpy(bytes.data() + header_bytes - 16, what.history.bytes.data(), 16);
  fields links{std::span(room).subspan(header_bytes)};
  for (const std::uint64_t value : {what.id, what.previous_number, what.previous_id, what.previous_end})
    links.put(value);
  fields{bytes.subspan(magic.size())}.put(wire::crc32c(bytes.subspan(summed_at)), 4);
  const std::array<std::span<const std::byte>, 1> whole{bytes};
  return to.write(what.slot * segment_bytes, whole);
}

result<void> write_zeros(disk& to, std::uint64_t at, std::uint64_t bytes) {
  std::vector<std::span<const std::byte>> pieces(bytes / page_bytes, zero_page);
  if (bytes % page_bytes != 0) pieces.push_back(std::span(zero_page).first(bytes % page_bytes));
  return to.write(at, pieces);
}

std::uint64_t block_overhead(disk& on) {
  return block_head::bytes + (on.encryption() != nullptr ? cipher::added_bytes : 0);
}

result<std::uint64_t> write_block(disk& to, std::uint64_t base, std::uint64_t at, block_head head,
                                  byte_pieces content) {
  std::size_t bytes = 0;
  for (const auto& piece : content) bytes += piece.size();
  cipher* const encrypts = bytes > 0 ? to.encryption() : nullptr;
  head.body_bytes = static_cast<std::uint32_t>(bytes + (encrypts != nullptr ? cipher::added_bytes : 0));
  std::vector<std::byte> sealed;
  std::vector<std::span<const std::byte>> pieces(1);
  pieces.reserve(content.size() + 2);
  if (encrypts != nullptr) {
    sealed.resize(head.body_bytes);
    if (auto done = encrypts->seal(head.segment_id, context_of(encode_head(head, at)), content, sealed);
        !done)
      return done.error();
    pieces.emplace_back(sealed);
  } else {
    pieces.insert(pieces.end(), content.begin(), content.end());
  }
  for (const auto& piece : pieces) head.body_sum = wire::crc32c(piece, head.body_sum);
  const head_bytes encoded = encode_head(head, at);
  const std::uint64_t end = at + encoded.size() + head.body_bytes;
  pieces.front() = encoded;
  pieces.push_back(std::span(zero_page).first(round_up(end, page_bytes) - end));
  if (auto done = to.write(base + at, pieces); !done) return done.error();
  return end;
}

std::optional<block_head> parse_block_head(std::span<const std::byte> bytes, std::uint64_t at,
                                           std::uint64_t segment_id) {
  head_bytes found{};
  std::ranges::copy(bytes.first(found.size()), found.begin());
  fields in{found};
  block_head head;
  head.segment_id = in.take();
  if (head.segment_id != segment_id) return std::nullopt;
  head.previous = in.take();
  head.stamp = in.take();
  const auto length = static_cast<std::uint32_t>(in.take(4));
  head.follows_sync = (length & follows_sync_bit) != 0;
  head.body_bytes = length & ~follows_sync_bit;
  head.body_sum = static_cast<std::uint32_t>(in.take(4));
  return encode_head(head, at) == found ? std::optional(head) : std::nullopt;
}

result<std::optional<block_head>> read_block(const block_source& from, std::uint64_t at,
                                             std::optional<std::uint64_t> previous,
                                             std::vector<std::byte>& content) {
  const std::optional<block_head> none;
  head_bytes bytes{};
  if (at + bytes.size() > from.end) return none;
  if (auto done = from.read(at, bytes); !done) return done.error();
  const auto head = parse_block_head(bytes, at, from.segment_id);
  if (!head || (previous && head->previous != *previous) || head->body_bytes > from.end - at - bytes.size())
    return none;
  content.resize(head->body_bytes);
  if (auto done = from.read(at + bytes.size(), content); !done) return done.error();
  if (wire::crc32c(content) != head->body_sum) return none;
  if (from.decrypts == nullptr || content.empty()) return head;
  if (content.size() < cipher::added_bytes ||
      !from.decrypts->unseal(from.segment_id, context_of(bytes), content))
    return none;
  content.resize(content.size() - cipher::added_bytes);
  return head;
}

result<bool> read_next_block(const block_source& from, std::uint64_t& at, std::uint64_t& stamp,
                             std::vector<std::byte>& content) {
  for (std::uint64_t begin = at;; begin = round_up(begin, sector_bytes)) {
    const auto found = read_block(from, begin, stamp, content);
    if (!found) return found.error();
    if (const std::optional<block_head>& head = *found; head) {
      at = begin + block_head::bytes + head->body_bytes;
      stamp = head->stamp;
      return true;
    }
    if (begin % sector_bytes == 0) return false;
  }
}

std::string sync_proof::bytes() const {
  std::string made(proof_bytes, '\0');
  fields into{std::as_writable_bytes(std::span(made))};
  for (const std::uint64_t value : {segment, segment_id, slot, end, stamp, last, lost_upto, delivered})
    into.put(value);
  return made;
}

sync_proof sync_proof::from(std::string bytes) {
  bytes.resize(proof_bytes);
  fields in{std::as_writable_bytes(std::span(bytes))};
  return {in.take(), in.take(), in.take(), in.take(), in.take(), in.take(), in.take(), in.take()};
}

byte_pieces piece_cutter::take(std::uint64_t bytes) {
  given_.clear();
  while (bytes > 0) {
    const std::size_t count = std::min<std::uint64_t>(rest_.front().size() - taken_, bytes);
    if (count > 0) given_.push_back(rest_.front().subspan(taken_, count));
    bytes -= count;
    taken_ += count;
    if (taken_ < rest_.front().size()) continue;
    rest_ = rest_.subspan(1);
    taken_ = 0;
  }
  return given_;
}

}  // namespace hauberk::history
