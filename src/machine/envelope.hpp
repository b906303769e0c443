// What stands before each command in the group's log (README.md, "Formats").
#pragma once

#include <cstdint>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>

#include "machine/encoding.hpp"

namespace hauberk::machine {

struct envelope {
  static constexpr std::string_view mark{"\x01hsm"};
  static constexpr char format = 1;
  static constexpr std::size_t bytes = mark.size() + 1 + 4 * number_bytes;

  std::uint64_t session = 0;
  std::uint64_t number = 0;   ///< 0 opens the session
  std::uint64_t follows = 0;  ///< the command is not applied before the one with this number
  std::uint64_t oldest = 0;   ///< the sender needs no result with a lower number

  void write(std::string& to) const {
    to.assign(mark).push_back(format);
    for (const std::uint64_t one : {session, number, follows, oldest}) append_number(to, one);
  }

  /// Leaves the command in `message`. Nothing for a message of another program. Throws for a later format,
  /// since other members may apply that.
  static std::optional<envelope> take(std::string_view& message) {
    if (!message.starts_with(mark) || message.size() <= mark.size() + 4 * number_bytes) return std::nullopt;
    if (take_bytes(message, mark.size() + 1).back() != format)
      throw std::runtime_error("it has the format of a later version: upgrade this node");
    return envelope{take_number(message), take_number(message), take_number(message), take_number(message)};
  }
};

}  // namespace hauberk::machine
