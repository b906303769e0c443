// The build writes the definition (cmake/commit.cmake).
#pragma once

namespace hauberk {

/// The version and the commit, as in "0.3.0+1a636ae"; the version alone if the commit is not known.
[[nodiscard]] const char* build_name();

}  // namespace hauberk
