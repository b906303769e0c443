// One function `convert` for each struct says which field of a protobuf message each of its members is. It
// serves both directions: its `way` is a `putter` or a `taker`, which have the same functions. These take the
// member first, and then the field: a number by its getter and setter, anything else by its address.
#pragma once

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <string>
#include <type_traits>

#include "base/ids.hpp"
#include "base/limits.hpp"
#include "proto/hauberk.pb.h"

namespace hauberk::wire {

namespace limits = base::limits;

/// A putter gets constant structs.
template <typename Given, typename Struct>
concept maybe_const = std::same_as<std::remove_const_t<Given>, Struct>;

template <typename Message, typename Number>
using getter = Number (Message::*)() const;
template <typename Message, typename Number>
using setter = void (Message::*)(Number);

/// What a putter does with a text or list that is too long.
enum class excess {
  aborts,  ///< whoever let it in has checked it
  is_cut,  ///< it is for people, or only a hint
  is_sent,
};

/// A taker refuses more than `most`.
struct bound {
  const char* what;  ///< for people
  std::size_t most;
  excess beyond = excess::aborts;
};

inline constexpr bound name_bound{"the length of a name", limits::name_bytes_max};
inline constexpr bound address_bound{"the length of an address", limits::address_bytes_max};
inline constexpr bound reason_bound{"the length of a reason", limits::reason_bytes_max, excess::is_cut};
inline constexpr bound weight_bound{"a weight", UINT8_MAX};

/// The year 9999: no sum of two dates overflows, and no day is too far to be written.
inline constexpr std::int64_t last_second = 253402300799;

void convert(auto& way, maybe_const<uuid> auto& what, std::string* in) { way.id(what, in); }

void convert(auto& way, maybe_const<base::seat_id> auto& what, Seat* in) {
  way.id(what.process, in->mutable_process());
  way.number(what.number, in, &Seat::number, &Seat::set_number);
}

}  // namespace hauberk::wire
