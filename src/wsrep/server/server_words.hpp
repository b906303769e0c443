// The library's lines advise the author of a program. In a server's error log they have to name the server's
// settings, and steps that work there. They are reworded here, where they are written, since many come from
// other members: arbitrators, and older versions.
//
// Only whole passages of the library's own text are replaced, never single words, so names and texts of users
// stay as they are. tests/wsrep/parts/server_words_test.cpp reads all strings of the library, and fails for
// one that needs a passage here, and for a passage that the library no longer has.
#pragma once

#include <span>
#include <string>
#include <string_view>

namespace hauberk::wsrep {

struct passage {
  std::string_view of_library, of_server;
};
[[nodiscard]] std::span<const passage> passages();

[[nodiscard]] std::string in_server_words(std::string_view line);

}  // namespace hauberk::wsrep
