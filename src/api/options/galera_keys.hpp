// The options that Galera has, in all its editions: lines of wsrep_provider_options carry them, whether they
// mean something here or not.
#pragma once

#include <string_view>

namespace hauberk::options {

[[nodiscard]] bool is_galera_key(std::string_view key);
/// True for what begins like keys of Galera's subsystems that we have not, or only in part.
[[nodiscard]] bool has_galera_prefix(std::string_view key);
/// The key, of ours or Galera's, that looks most like `key`.
[[nodiscard]] std::string_view nearest_of_all(std::string_view key);

}  // namespace hauberk::options
