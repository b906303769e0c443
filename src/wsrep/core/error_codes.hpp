// What MariaDB's error codes say about the cause of a failure. Only those of rows are needed once no server
// has release 0.3: delete the others in the release after 0.4.
#pragma once

#include <cstdint>
#include <string_view>

namespace hauberk::wsrep {

/// Every server with the same schema and rows gets that error. Any other may come from the machine, its
/// settings or its version, or from a client's session. `text`: of the error, if it is known.
[[nodiscard]] bool follows_from_data(std::uint32_t code, std::string_view text = {});

/// What was to be dropped or revoked is not there.
[[nodiscard]] bool says_not_there(std::uint32_t code);

}  // namespace hauberk::wsrep
