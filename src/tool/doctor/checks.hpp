// The checks whose findings doctor.cpp gathers.
#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <vector>

#include "base/options.hpp"
#include "engine/policy/policy.hpp"
#include "engine/status/security_facts.hpp"
#include "hauberk/config.hpp"
#include "hauberk/result.hpp"
#include "inspection/examine.hpp"
#include "mesh/messages.hpp"
#include "tool/client/request.hpp"

namespace hauberk::tool {

// ---- server_settings.cpp ----

struct server_findings {
  std::vector<tls::finding> all;     ///< only what keeps the server from starting or joining is bad
  std::vector<std::string> missing;  ///< needed variables that no file sets; its command line may do so
  bool bootstraps = false;           ///< at every start
  std::string account;               ///< its `user`; often empty
  std::vector<std::string> files;    ///< its option files and its provider
  std::vector<std::string> data_folders{};  ///< of its tables and their logs
  bool has_allow_list = false;              ///< `wsrep_allowlist`
  bool encrypts_tables = false;
  std::string socket{};  ///< for its clients; empty = the default
};

/// `lines` are those of its option file at `path`, from `all_server_lines`. `has_bootstrap_option`:
/// pc.bootstrap. `is_durable`: pc.durable, by the policy that the server goes by.
[[nodiscard]] server_findings examine_server(const std::vector<base::options::assignment>& lines,
                                             const std::string& path, bool has_bootstrap_option,
                                             bool is_durable);

// ---- account.cpp ----

/// The user who owns `path`; empty if that is not known.
[[nodiscard]] std::string owner_of(const std::string& path);

/// One finding for each file that exists and that `account` cannot open, or else one good finding. Only root
/// can find that out, so other users get none. Neither does an account that does not exist.
[[nodiscard]] std::vector<tls::finding> examine_access(const std::string& account,
                                                       const std::vector<std::string>& files);

// ---- tables.cpp ----

/// Asks with the client `mariadb`, as this user, at that Unix socket; at its default if that is empty.
/// Errors: refused, with the reason why the server could not be asked.
[[nodiscard]] result<std::vector<tls::finding>> examine_tables(const std::string& socket);

// ---- running_node.cpp ----

struct running_node {
  enum class state {
    absent,   ///< nothing shows that it runs
    unasked,  ///< something runs, and does not answer as this node
    answered
  };
  state is = state::absent;
  std::string why;         ///< unless it has answered
  mesh::hello greeting{};  ///< if it has
  /// Of a node that does not answer, at most the certificate that it shows.
  engine::security_facts facts{};
};

/// `may_be_renamed`: a node with another name may be this one.
[[nodiscard]] running_node ask_running_node(const config& options, bool may_be_renamed);

// ---- in_force.cpp ----

/// Differences are warnings, because a file is also checked between an edit and the restart.
struct comparison_with_node {
  std::vector<tls::finding> all;  ///< a good one only if everything was compared, and is equal
  std::size_t differences = 0;
  bool is_complete = false;
};

/// `running` is not absent.
[[nodiscard]] comparison_with_node compare_with_node(const config& options, const running_node& running);

// ---- distances.cpp ----

/// Empty for a group in one segment whose timeouts fit.
[[nodiscard]] std::vector<tls::finding> examine_distances(std::span<const mesh::member_report> members,
                                                          const engine::group_timing& timing);

// ---- differences.cpp ----

struct compared_servers {
  std::vector<tls::finding> findings;
  std::vector<std::string> remarks;  ///< what could not be compared
  bool do_differ = false;
};

/// `members` is what the member `with` has answered. Without `has_all_rows` a few rows of each table count.
[[nodiscard]] compared_servers compare_servers(const asking& with, const answer& members, bool has_all_rows);

}  // namespace hauberk::tool
