// The text in a slot of the state file: one `key=value` in each line, and last the checksum of all before it.
// It can be read with `cat`.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "engine/state_file/state_file.hpp"

namespace hauberk::engine {

struct state_slot {
  std::uint64_t number = 0;  ///< rises with each that is written
  saved_state what;
};

[[nodiscard]] std::string state_text(const state_slot& from);
/// `page` ends with its size, or at its first zero. Nothing when anything in it is not as `state_text` writes
/// it; keys that only a later version knows are passed over.
[[nodiscard]] std::optional<state_slot> parse_state(std::string_view page);
/// The version of a format that this one does not read, as the page says it; empty for any other page.
[[nodiscard]] std::string_view foreign_version(std::string_view page);

}  // namespace hauberk::engine
