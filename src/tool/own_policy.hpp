// By which policy a node goes when it starts: that of its group, which its state file has, but for the
// options that were edited since; else that of its options. For commands that look at a node or speak in its
// place.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "engine/policy/policy.hpp"
#include "hauberk/config.hpp"
#include "hauberk/error.hpp"
#include "tls/context.hpp"

namespace hauberk::tool {

struct own_policy {
  engine::common_settings common;
  /// With the files that are there; nothing where nothing is encrypted, or `problem` says why not.
  std::optional<tls::context> security;
  std::string text;              ///< as a greeting has it; empty with a `problem`
  std::optional<error> problem;  ///< why a node does not start with these options
  std::uint64_t number = 0;      ///< of the group's policy, where the state file has one; else 0
  std::string difference;        ///< then: what the options alone would make otherwise
  std::string unread;            ///< why the state file cannot be read: the node may go by another policy
  std::string secret;            ///< from the state file: the members know the node by it
};

/// `state_dir`: empty = by the options alone.
[[nodiscard]] own_policy own_policy_of(const config& options, const std::string& state_dir);

}  // namespace hauberk::tool
