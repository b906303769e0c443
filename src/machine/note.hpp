// What the members of a service tell each other through the log (README.md, "Notes").
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "hauberk/types.hpp"
#include "machine/envelope.hpp"

namespace hauberk::machine {

struct note {
  enum class kind : std::uint8_t {
    check = 1,     ///< all compute their hashes at this position. `value`: the number of members with data
    report,        ///< the sender's hashes at a check. `value`: that of the results
    clock,         ///< `value`: the sender's time, in milliseconds since 1970
    lone_clock,    ///< the same, and there is nobody to confirm it
    pause_wanted,  ///< for a snapshot
    pause_over,
  };

  /// Whether a clock asks for those of the others. Release 0.3 always has the first value.
  enum class request : std::uint8_t { each_step, none, at_once };

  kind what = kind::check;
  std::string sender{};  ///< a member that catches up may know a message's sender only by its id
  std::uint64_t value = 0;
  // Of a report. See `result_hash`.
  position_t check_at = 0, since = 0, agreed_upto = 0;
  std::optional<std::uint64_t> state_hash{};
  // Of a clock, in the places of `check_at` and `since`. See `own_clock`.
  request asks = request::each_step;
  std::uint64_t round = 0;

  [[nodiscard]] bool is_clock() const { return what == kind::clock || what == kind::lone_clock; }

  /// It travels as a command of session 0.
  [[nodiscard]] std::string encode() const {
    std::string made;
    envelope{.session = 0, .number = 1, .follows = static_cast<std::uint64_t>(what)}.write(made);
    append_text(made, sender);
    const std::uint64_t second = is_clock() ? static_cast<std::uint64_t>(asks) : check_at;
    for (const std::uint64_t one : {value, second, is_clock() ? round : since, agreed_upto})
      append_number(made, one);
    if (state_hash) append_number(made, *state_hash);
    return made;
  }

  /// Nothing for a command, and for a kind of a later version.
  static std::optional<note> decode(const envelope& head, std::string_view body) {
    constexpr std::size_t name_bytes_max = 255;
    const bool is_known = head.follows != 0 && head.follows <= static_cast<std::uint64_t>(kind::pause_over);
    if (head.session != 0 || !is_known || body.size() < number_bytes) return std::nullopt;
    const std::uint64_t name_bytes = take_number(body);
    if (name_bytes > name_bytes_max || body.size() < name_bytes + 4 * number_bytes) return std::nullopt;
    note made{static_cast<kind>(head.follows), std::string(take_bytes(body, name_bytes))};
    for (std::uint64_t* one : {&made.value, &made.check_at, &made.since, &made.agreed_upto})
      *one = take_number(body);
    if (body.size() >= number_bytes) made.state_hash = take_number(body);
    if (made.is_clock()) {
      made.asks = static_cast<request>(std::exchange(made.check_at, 0));
      made.round = std::exchange(made.since, 0);
    }
    return made;
  }
};

}  // namespace hauberk::machine
