#include "engine/history_file/file_cipher.hpp"

#include <algorithm>
#include <boost/endian/conversion.hpp>

#include "wire/checksum.hpp"

namespace hauberk::engine {
namespace {

constexpr std::size_t sealed_key_bytes = sizeof(key_slot::bytes) - 4;

void add_checksum(key_slot& slot) {
  const std::uint32_t sum = wire::crc32c(std::span(slot.bytes).first(sealed_key_bytes));
  boost::endian::store_little_u32(reinterpret_cast<unsigned char*>(&slot.bytes[sealed_key_bytes]), sum);
}

}  // namespace

result<key_slot> key_slot::of(const tls::secret_key& file_key, const tls::secret_key& user_key) {
  key_slot made;
  const std::array<std::span<const std::byte>, 1> clear{file_key.bytes};
  if (auto done = tls::sealer(user_key).seal(0, {}, clear, std::span(made.bytes).first(sealed_key_bytes));
      !done)
    return done.error();
  add_checksum(made);
  return made;
}

bool key_slot::is_sound() const {
  key_slot summed = *this;
  add_checksum(summed);
  return summed.bytes == bytes;
}

std::optional<tls::secret_key> key_slot::open(const tls::secret_key& user_key) const {
  key_slot clear = *this;
  if (!is_sound() || !tls::sealer(user_key).unseal(0, {}, std::span(clear.bytes).first(sealed_key_bytes)))
    return std::nullopt;
  tls::secret_key key;
  std::swap_ranges(key.bytes.begin(), key.bytes.end(), clear.bytes.begin());
  return key;
}

}  // namespace hauberk::engine
