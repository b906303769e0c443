// Requests about a member by its name, as changes of the view.
#pragma once

#include <cstdint>
#include <string>

#include "engine/policy/policy.hpp"
#include "hauberk/result.hpp"
#include "replica/replica.hpp"

namespace hauberk::engine {

/// Errors: bad_option (nobody in `in` is called so).
[[nodiscard]] result<replica::change> weigh(const replica::view& in, const std::string& name,
                                            std::uint8_t weight);
/// The same.
[[nodiscard]] result<replica::change> lead(const replica::view& in, const std::string& name);
/// The same, unless `is_known`: see `roster::knows`. Of `why` as much counts as a ban can keep.
[[nodiscard]] result<replica::change> evict(const replica::view& in, const std::string& name,
                                            const std::string& why, bool is_known);

/// For a visitor's wish that begins with `member=NAME`. Then comes what is to be done: `evict=WHY`,
/// `allow=yes`, `lead=yes` or `weight=NUMBER`. Errors: bad_option.
[[nodiscard]] result<replica::change> change_of_member(const replica::view& in, const wish& wanted,
                                                       bool is_known);

}  // namespace hauberk::engine
