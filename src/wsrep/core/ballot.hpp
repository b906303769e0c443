// How a change has ended at one server, and what several such ends say together.
#pragma once

#include <cstddef>
#include <cstdint>
#include <set>
#include <string_view>
#include <vector>

namespace hauberk::wsrep {

/// A server names its warnings beside its error, as many as its `max_error_count` allows. So two failures are
/// alike if they have any code in common.
struct ballot {
  static constexpr std::uint32_t unnamed = 1;  ///< a failure without a code: it is like any other
  static constexpr std::size_t others_max = 32;

  std::uint32_t code = 0;            ///< the last one named; 0: the change has succeeded
  std::set<std::uint32_t> others{};  ///< those before it. A success may name a harmless error
  /// The failure has had no effect, so this server stays if the others have failed in another way.
  bool accepts_any_error = false;
  /// Of the server where the statement began. So no client hears of a success.
  bool is_of_client = false;
  /// A second ballot, once the change counts as failed without the word of a server that has gone.
  bool is_final = false;
  /// See `ddl_kind::is_atomic`.
  bool has_no_effect = false;

  /// From what a server says of a failure.
  [[nodiscard]] static ballot of_failure(std::string_view words);
  /// To a failure, as its last code.
  void add(std::uint32_t error);
  /// The same failure, but like no other: so it outvotes nobody, also at servers of older versions.
  [[nodiscard]] ballot unlike_all(std::uint32_t random) const;
  [[nodiscard]] bool is_unlike_all() const noexcept { return code != error_of(code); }
  [[nodiscard]] static constexpr std::uint32_t error_of(std::uint32_t code) noexcept {
    return code & 0xFFFFU;
  }

  [[nodiscard]] bool has_failed() const noexcept { return code != 0; }
  /// It has failed for a cause at that server, such as a time limit, and has had no effect.
  [[nodiscard]] bool was_in_vain() const noexcept { return is_unlike_all() && has_no_effect; }
  [[nodiscard]] bool may_have(std::uint32_t error) const {
    return code == unnamed || code == error || others.contains(error);
  }
  /// Both have failed.
  [[nodiscard]] bool is_like(const ballot& other) const;
  /// The same, or both have the same error of the machine.
  [[nodiscard]] bool agrees_with(const ballot& other) const;
};

/// The largest number of failures that have one code in common.
[[nodiscard]] std::vector<ballot> most_alike(const std::vector<ballot>& failures);

}  // namespace hauberk::wsrep
