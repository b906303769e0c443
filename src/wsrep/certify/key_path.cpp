#include "wsrep/certify/key_path.hpp"

#include <algorithm>
#include <tuple>

namespace hauberk::wsrep {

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
