// Text of users is bytes; some formats that it leaves in take UTF-8 alone.
#pragma once

#include <string>
#include <string_view>

namespace hauberk::base {

/// `text` with U+FFFD in the place of each sequence that is no UTF-8.
[[nodiscard]] std::string as_utf8(std::string_view text);

}  // namespace hauberk::base
