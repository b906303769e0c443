// What `node.profile=mariadb` means for the options: other defaults, and values of Galera's that are brought
// within our limits. The provider for MariaDB and the tool both get it from here.
#pragma once

#include <chrono>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/options.hpp"

namespace hauberk::options {

inline constexpr std::string_view profile_key = "node.profile", server_profile = "mariadb";
/// Scripts that copy a database leave a file with this name where it is, so `gcache.name` cannot change it.
inline constexpr std::string_view server_history_name = "hauberk.galera.cache";

/// The default of `pc.wait_prim_timeout`.
inline constexpr std::chrono::seconds server_patience{900};
/// With it a hiccup removes nobody. Where other timeouts are given, the default follows these instead.
inline constexpr std::string_view server_inactive_timeout = "PT7.5S";
/// Galera refuses a shorter `evs.suspect_timeout`, too.
inline constexpr base::duration galera_suspect_least = std::chrono::milliseconds(100);

/// Whether the last `node.profile` among these options names that profile.
[[nodiscard]] bool has_server_profile(const std::vector<base::options::assignment>& all);

/// Keys and values that replace the defaults of the table.
[[nodiscard]] std::span<const std::pair<std::string_view, std::string_view>> server_defaults();

/// The nearest allowed value, for one that Galera takes, that we do not, and that does no harm.
[[nodiscard]] std::optional<std::string> nearest_allowed(std::string_view key, const std::string& value);
/// The line for the log when `used` takes the place of `value`.
[[nodiscard]] std::string replacement_note(std::string_view key, std::string_view value,
                                           std::string_view used);

/// Whether a server with this `wsrep_node_address` and these peers is part of a cluster on one machine.
[[nodiscard]] bool is_on_one_machine(const std::string& own_address, const std::vector<std::string>& peers);

}  // namespace hauberk::options
