#include "wsrep/certify/key_path.hpp"

#include <algorithm>
#include <bit>
#include <cstring>
#include <tuple>

namespace hauberk::wsrep {
namespace {

// Each step is a bijection of the state, so that two paths meet by chance alone (1 in 2^64 for a pair).
std::uint64_t mixed(std::uint64_t x) noexcept {
  x = (x ^ (x >> 30U)) * 0xbf58476d1ce4e5b9U;
  x = (x ^ (x >> 27U)) * 0x94d049bb133111ebU;
  return x ^ (x >> 31U);
}

}  // namespace

std::uint64_t hash_part(std::uint64_t parent, const void* bytes, std::size_t size) noexcept {
  std::uint64_t hash = mixed(parent + 0x9e3779b97f4a7c15U + size);
  const auto* at = static_cast<const unsigned char*>(bytes);
  for (; size > 0;) {
    const std::size_t taken = std::min<std::size_t>(size, 8);
    std::uint64_t word = 0;
    std::memcpy(&word, at, taken);
    if constexpr (std::endian::native == std::endian::big) word = __builtin_bswap64(word);
    hash = mixed(hash ^ word);
    at += taken;
    size -= taken;
  }
  return hash;
}

void key_paths::add(std::span<const abi::buffer> parts, abi::key_type how) {
  std::uint64_t path = 0;
  for (std::size_t i = 0; i < parts.size(); ++i) {
    path = hash_part(path, parts[i].bytes, parts[i].size);
    const touched one{path, i + 1 == parts.size() ? how : abi::reference, i == 1};
    // Rows of one table come one after the other: its name and its database's were said just before.
    const auto near = all_.end() - std::min<std::ptrdiff_t>(std::ssize(all_), 3);
    const auto covers = [&](const touched& other) { return other.path == path && other.how >= one.how; };
    if (std::none_of(near, all_.end(), covers)) all_.push_back(one);
  }
}

std::span<const touched> key_paths::merged() {
  std::ranges::sort(all_, [](const touched& a, const touched& b) {
    return std::tuple(a.path, b.how) < std::tuple(b.path, a.how);
  });
  const auto rest = std::unique(all_.begin(), all_.end(),
                                [](const touched& a, const touched& b) { return a.path == b.path; });
  all_.erase(rest, all_.end());
  return all_;
}

}  // namespace hauberk::wsrep
