// The security settings that a node goes by, as texts. `hauberk doctor` makes the same of an option file, and
// compares the two. The group's policy is not among them, since a greeting has it. None is a secret.
#pragma once

#include <map>
#include <string>

#include "engine/certificates/guard.hpp"
#include "engine/settings.hpp"

namespace hauberk::engine {

/// By the name of an option, or by one of those in `fact`. They are on the wire, so keep their form.
using security_facts = std::map<std::string, std::string>;

namespace fact {
/// What was loaded from the files.
inline constexpr const char *certificate = "certificate", *intermediates = "intermediates", *ca = "ca",
                            *crl = "crl";
/// Where the node has its own files.
inline constexpr const char *history_file = "history file", *state_dir = "state folder";
}  // namespace fact

/// `entry` and `is_watching` are as they are now: `node` has those of the start.
[[nodiscard]] security_facts security_facts_of(const settings& node, const guard& by,
                                               const entry_rules& entry, bool is_watching);

/// A certificate as the facts have it.
[[nodiscard]] std::string certificate_fact(const tls::certificate& of);

}  // namespace hauberk::engine
