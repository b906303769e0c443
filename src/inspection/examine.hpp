// A node's own material examined point by point, for a person who asks before joining what `context::load`
// would refuse at the first fault. Each finding says what was expected, what was got and what to change. No
// finding holds key material.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "inspection/inspect.hpp"
#include "tls/context.hpp"
#include "tls/settings.hpp"

namespace hauberk::tls {

enum class grade { good, warning, bad };

struct finding {
  grade how = grade::good;
  std::string check;     ///< one word
  std::string expected;  ///< empty where there is nothing to expect
  std::string got;
  /// What to do, perhaps after what follows otherwise. People read it as a sentence, so it begins with an
  /// ordinary word, and has commands in backticks. For a good finding it is a remark, or empty.
  std::string change = {};
  /// What is wrong, as a sentence for people, who are shown neither `expected` nor `got`. Empty if `got` is
  /// such a sentence.
  std::string problem = {};
};

[[nodiscard]] inline finding good(std::string check, std::string got, std::string remark = {}) {
  return {grade::good, std::move(check), {}, std::move(got), std::move(remark)};
}
/// One that has nothing to expect: `problem` is a sentence for people.
[[nodiscard]] inline finding warning(std::string check, std::string problem, std::string change = {}) {
  return {grade::warning, std::move(check), {}, std::move(problem), std::move(change)};
}

/// Files, key, chain, usage, name, strength, dates, serial, revocation lists, versions, ciphers and groups of
/// the node called `name`, in this order; last, whether a node starts with all this.
[[nodiscard]] std::vector<finding> examine(const settings& from, const std::string& name, std::int64_t now);

/// What there is to say of a certificate's dates: nothing, soon, or over. `whose` is "certificate CN=db1".
[[nodiscard]] finding examine_dates(const std::string& whose, const certificate& of, std::int64_t now);

}  // namespace hauberk::tls
