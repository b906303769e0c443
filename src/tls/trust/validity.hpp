// When certificates begin and end, and these times in words.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <vector>

#include "tls/context.hpp"

namespace hauberk::tls {

/// When the next certificate in these files that is not valid yet becomes so, in seconds since 1970; 0 = all
/// are, or none can be read.
[[nodiscard]] std::int64_t next_begin(const std::vector<std::string>& files, std::int64_t now);

/// When its end is worth a warning, in seconds ahead, the last one first: 1, 7 and 30 days. One that does not
/// live long has a twentieth, a tenth and a quarter of its life: what renews such does so with a third left.
[[nodiscard]] std::array<std::int64_t, 3> warnings_before_end(const certificate& of);

/// "12 days", "5 hours".
[[nodiscard]] std::string span_words(std::int64_t seconds);

/// "2027-01-31 12:00:00 UTC".
[[nodiscard]] std::string date_words(std::int64_t seconds);

}  // namespace hauberk::tls
