// The data of a write set are events of the binary log. The provider passes them on, and looks only for
// statements in them.
#pragma once

#include <string_view>

#include "wsrep/server/abi.hpp"

namespace hauberk::wsrep {

/// Rows alone have no event that is a statement.
[[nodiscard]] bool has_statement(const abi::buffer& events);

/// The text of the last statement, within `events`. Empty if there is none, or if it is compressed.
[[nodiscard]] std::string_view last_statement(const abi::buffer& events);

}  // namespace hauberk::wsrep
