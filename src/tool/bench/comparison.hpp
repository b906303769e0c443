// What `hauberk bench` has measured, and what follows from it.
#pragma once

#include <string>
#include <vector>

namespace hauberk::tool {

/// A cipher or a compression. Each round measures all candidates once.
struct candidate {
  std::string name;  ///< as its option takes it
  bool is_advisable = true;
  std::vector<double> mib_per_second{}, cpu_seconds_per_gib{};  ///< by round
  double ratio = 1, ratio_alone = 1;  ///< of a compression: in batches, and message by message
};

[[nodiscard]] double median_of(std::vector<double> values);

/// It takes more than 3% more CPU time than `other`, in all rounds or all but one. With nine rounds, chance
/// does that less than once in fifty runs.
[[nodiscard]] bool is_dearer(const candidate& one, const candidate& other);

/// The first that is advisable, and not dearer than any other such one. So the default stays within the
/// noise.
[[nodiscard]] const candidate& best_cipher(const std::vector<candidate>& all);

/// The MiB of messages a second that a compression brings through a network of that speed.
[[nodiscard]] double mib_through(const candidate& one, double line_mbit);
/// The one that brings most. A later one has to bring a tenth more.
[[nodiscard]] const candidate& best_compression(const std::vector<candidate>& all, double line_mbit);

}  // namespace hauberk::tool
