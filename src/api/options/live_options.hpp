// The options of a node that runs: as it was configured, as they were changed since, and what the group says.
#pragma once

#include <chrono>
#include <mutex>
#include <string>
#include <string_view>

#include "api/options/option_change.hpp"
#include "api/options/option_table.hpp"
#include "api/options/values.hpp"
#include "base/log.hpp"
#include "engine/engine.hpp"

namespace hauberk::options {

class live_options {
 public:
  live_options(config at_start, base::logger words) : own_(std::move(at_start)), words_(std::move(words)) {}

  /// The options in this text that would change something. Errors: bad_option.
  [[nodiscard]] result<engine::wish> changes_in(std::string_view text, const engine::engine& of) const;
  /// See `group::set_options`.
  result<void> change(const engine::wish& wanted, engine::engine& of, std::chrono::milliseconds timeout);
  /// Errors: bad_option.
  [[nodiscard]] result<std::string> get(std::string_view key, const engine::engine& of) const;
  /// All that are in force, in the order of the table: `key = value; key = value; `.
  [[nodiscard]] std::string all(const engine::engine& of) const;

 private:
  [[nodiscard]] texts in_force(const engine::engine& of) const;
  /// This node's own options with these changes: all are checked together, as at the start. With a mutex.
  [[nodiscard]] result<config> own_with(const sorted_changes& wanted, const engine::engine& of) const;
  result<void> change_own(const sorted_changes& wanted, engine::engine& of);

  std::mutex changing_;       ///< held while the engine works on a change, and may call the program
  mutable std::mutex mutex_;  ///< never that long. Either one suffices to read `own_`
  config own_;
  const base::logger words_;
};

}  // namespace hauberk::options
