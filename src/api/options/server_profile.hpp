// What `node.profile=mariadb` means for the options: other defaults, and values of Galera's that are brought
// within our limits. The provider for MariaDB and the tool both get it from here.
#pragma once

#include <array>
#include <chrono>
#include <optional>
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
inline constexpr auto server_defaults = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"group.name", "my_wsrep_cluster"},  // MariaDB's own default
    // As long as a service may take to start: the others may have to come back first, or give copies.
    {"pc.wait_prim_timeout", "PT900S"},
    {"node.state_file", "hauberk.gvwstate.dat"},  // copying scripts leave it where it is
    {"gcs.fc_policy", "demote"},                  // a slow server delays nobody
    {"gcs.batch_delay", "PT0.005S"},
    {"gcache.mem_size", "32M"},     // memory limits were chosen for a history that is a mapped file
    {"socket.ssl_identity", "ca"},  // as Galera checks certificates; also for a change to TLS while it runs
});

/// The nearest allowed value, for one that Galera takes, that we do not, and that does no harm.
[[nodiscard]] std::optional<std::string> nearest_allowed(std::string_view key, const std::string& value);
/// The line for the log when `used` takes the place of `value`.
[[nodiscard]] std::string replacement_note(std::string_view key, std::string_view value,
                                           std::string_view used);

/// Whether a server with this `wsrep_node_address` and these peers is part of a cluster on one machine.
[[nodiscard]] bool is_on_one_machine(const std::string& own_address, const std::vector<std::string>& peers);

}  // namespace hauberk::options
