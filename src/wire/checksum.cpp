#include "wire/checksum.hpp"

#if defined(__aarch64__)
#include <sys/auxv.h>
#endif

#include <array>
#include <cstring>

namespace hauberk::wire {
namespace {

constexpr std::array<std::uint32_t, 256> table = [] {
  std::array<std::uint32_t, 256> made{};
  for (std::uint32_t i = 0; i < made.size(); ++i) {
    std::uint32_t sum = i;
    for (int bit = 0; bit < 8; ++bit) sum = (sum >> 1U) ^ ((sum & 1U) != 0 ? 0x82F63B78U : 0U);
    made[i] = sum;
  }
  return made;
}();

std::uint32_t by_table(std::span<const std::byte> bytes, std::uint32_t sum) {
  for (const std::byte each : bytes)
    sum = (sum >> 8U) ^ table[(sum ^ std::to_integer<std::uint32_t>(each)) & 0xFFU];
  return sum;
}

#if defined(__x86_64__)
const bool has_instruction = __builtin_cpu_supports("sse4.2") != 0;
std::uint64_t add_eight(std::uint64_t sum, std::uint64_t eight) {
  __asm__ volatile("crc32q %1, %0" : "+r"(sum) : "r"(eight));
  return sum;
}
#elif defined(__aarch64__)
const bool has_instruction = (::getauxval(AT_HWCAP) & HWCAP_CRC32) != 0;
std::uint64_t add_eight(std::uint64_t sum, std::uint64_t eight) {
  __asm__ volatile(".arch_extension crc\n\tcrc32cx %w0, %w0, %x1" : "+r"(sum) : "r"(eight));
  return sum;
}
#else
constexpr bool has_instruction = false;
std::uint64_t add_eight(std::uint64_t sum, std::uint64_t eight) {
  return by_table(std::as_bytes(std::span(&eight, 1)), static_cast<std::uint32_t>(sum));
}
#endif

// The processor's own instruction takes eight bytes at a time, and its next one can begin long before it has
// an answer: so three parts of `lane_bytes` are summed side by side. Three of them are a little less than 1
// KiB, a common size.
constexpr std::size_t lane_bytes = 336;

/// What a sum becomes by `lane_bytes` zeros behind it, for each of its bytes.
const std::array<std::array<std::uint32_t, 256>, 4> behind_lane = [] {
  std::array<std::array<std::uint32_t, 256>, 4> made{};
  constexpr std::array<std::byte, lane_bytes> zeros{};
  for (std::uint32_t place = 0; place < 4; ++place)
    for (std::uint32_t value = 0; value < 256; ++value)
      made[place][value] = by_table(zeros, value << (8 * place));
  return made;
}();

std::uint32_t past_lane(std::uint32_t sum) {
  return behind_lane[0][sum & 0xFFU] ^ behind_lane[1][sum >> 8U & 0xFFU] ^
         behind_lane[2][sum >> 16U & 0xFFU] ^ behind_lane[3][sum >> 24U];
}

std::uint64_t eight_at(const std::byte* from) {
  std::uint64_t made = 0;
  std::memcpy(&made, from, sizeof made);
  return made;
}

/// The processor does not foresee the reads of three short lanes, and payloads are seldom in its cache.
void prefetch_lanes(std::span<const std::byte> bytes) {
  constexpr std::size_t ahead_bytes = 4096, line_bytes = 64;
  if (bytes.size() < ahead_bytes + 3 * lane_bytes) return;
  for (std::size_t at = 0; at < 3 * lane_bytes; at += line_bytes)
    __builtin_prefetch(&bytes[ahead_bytes + at]);
}

std::uint32_t by_processor(std::span<const std::byte> bytes, std::uint32_t sum) {
  std::uint64_t first = sum;
  for (; bytes.size() >= 3 * lane_bytes; bytes = bytes.subspan(3 * lane_bytes)) {
    prefetch_lanes(bytes);
    std::uint64_t second = 0, third = 0;
    for (const std::byte *at = bytes.data(), *end = at + lane_bytes; at != end; at += sizeof first) {
      first = add_eight(first, eight_at(at));
      second = add_eight(second, eight_at(at + lane_bytes));
      third = add_eight(third, eight_at(at + 2 * lane_bytes));
    }
    first =
        past_lane(past_lane(static_cast<std::uint32_t>(first)) ^ static_cast<std::uint32_t>(second)) ^ third;
  }
  for (; bytes.size() >= sizeof first; bytes = bytes.subspan(sizeof first))
    first = add_eight(first, eight_at(bytes.data()));
  return by_table(bytes, static_cast<std::uint32_t>(first));
}

}  // namespace

std::uint32_t crc32c(std::span<const std::byte> bytes, std::uint32_t before) {
  return ~(has_instruction ? by_processor(bytes, ~before) : by_table(bytes, ~before));
}

}  // namespace hauberk::wire
