// Frames with a checksum ahead are the same frames, and no byte of them can change unseen.
#include "wire/checksum.hpp"

#include <gtest/gtest.h>

#include "random_messages.hpp"

namespace hauberk::wire {
namespace {

std::span<const std::byte> as_bytes(std::string_view text) { return std::as_bytes(std::span(text)); }

/// The first frame in there, or why there is none.
result<std::optional<base::buffer>> read(std::string_view bytes) {
  reader from;
  std::ranges::copy(as_bytes(bytes), from.space().begin());
  from.filled(bytes.size());
  return from.next();
}

TEST(checksum, is_the_one_of_rfc_3720) {
  EXPECT_EQ(crc32c(as_bytes("123456789")), 0xE3069283U);
  EXPECT_EQ(crc32c(as_bytes(std::string(32, '\0'))), 0x8A9136AAU);
  EXPECT_EQ(crc32c(as_bytes("6789"), crc32c(as_bytes("12345"))), 0xE3069283U);
}

TEST(checksum, no_byte_of_a_frame_changes_unseen) {
  compression with;
  with.has_checksum = true;
  const replica::envelope said{
      3, replica::data{10, 0, 0, {base::buffer::copy("ab"), base::buffer::copy("cde")}}};
  const std::string plain = testing::bytes_of(*encode(said)), bytes = testing::bytes_of(*encode(said, with));
  ASSERT_EQ(bytes.size(), plain.size() + checksum_bytes);
  EXPECT_EQ(bytes.substr(checksum_bytes), plain);
  EXPECT_EQ((*read(bytes))->text(), (*read(plain))->text());
  for (std::size_t i = 0; i < bytes.size(); ++i) {
    std::string damaged = bytes;
    damaged[i] = static_cast<char>(damaged[i] ^ 0x10);
    const auto got = read(damaged);
    EXPECT_TRUE(!got || !*got) << "byte " << i;  // a longer frame is waited for
  }
}

// Many bytes are summed in another way than few.
TEST(checksum, is_the_same_by_pieces_of_any_size) {
  std::string text;
  for (std::uint32_t i = 0; i < 9000; ++i) text += static_cast<char>(i * i * 2654435761U >> 24U);
  for (const std::size_t size : {7U, 8U, 1007U, 1008U, 1009U, 1024U, 2016U, 3025U, 5104U, 9000U}) {
    std::uint32_t by_bytes = 0;
    for (std::size_t i = 0; i < size; ++i) by_bytes = crc32c(as_bytes(text.substr(i, 1)), by_bytes);
    EXPECT_EQ(crc32c(as_bytes(text.substr(0, size))), by_bytes) << size;
  }
}

}  // namespace
}  // namespace hauberk::wire
