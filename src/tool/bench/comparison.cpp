#include "tool/bench/comparison.hpp"

#include <algorithm>

namespace hauberk::tool {

double median_of(std::vector<double> values) {
  std::ranges::sort(values);
  return (values[values.size() / 2] + values[(values.size() - 1) / 2]) / 2;
}

bool is_dearer(const candidate& one, const candidate& other) {
  std::size_t exceptions = 0;
  for (std::size_t i = 0; i < one.cpu_seconds_per_gib.size(); ++i)
    if (one.cpu_seconds_per_gib[i] <= 1.03 * other.cpu_seconds_per_gib[i]) ++exceptions;
  return exceptions <= 1;
}

const candidate& best_cipher(const std::vector<candidate>& all) {
  const auto is_beaten = [&all](const candidate& one) {
    return !one.is_advisable || std::ranges::any_of(all, [&](const candidate& other) {
      return other.is_advisable && is_dearer(one, other);
    });
  };
  const auto found = std::ranges::find_if_not(all, is_beaten);
  return found == all.end() ? all.front() : *found;
}

double mib_through(const candidate& one, double line_mbit) {
  return std::min(median_of(one.mib_per_second), line_mbit * 1e6 / 8 / (1U << 20U) * one.ratio);
}

const candidate& best_compression(const std::vector<candidate>& all, double line_mbit) {
  const candidate* best = &all.front();
  for (const candidate& one : all)
    if (mib_through(one, line_mbit) > 1.1 * mib_through(*best, line_mbit)) best = &one;
  return *best;
}

}  // namespace hauberk::tool
