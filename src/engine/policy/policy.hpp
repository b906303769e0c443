// The settings that must be the same at all members, and their text in the group's policy.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/time.hpp"
#include "replica/replica.hpp"
#include "tls/context.hpp"
#include "wire/codec.hpp"

namespace hauberk::engine {

/// By which members judge one another's silence.
struct group_timing {
  base::duration keepalive_period = replica::settings().keepalive_period;
  base::duration suspect_timeout = replica::settings().suspect_timeout;

  bool operator==(const group_timing&) const = default;
};

/// One policy, with this node's own files and threshold beside it.
struct common_settings {
  bool is_encrypted = false;
  tls::settings security;  ///< its files also where nothing is encrypted: for the day on which all is
  wire::compression compression;
  replica::flow_policy flow = replica::flow_policy::throttle;
  group_timing timing;
  bool is_durable = false;
};

/// Options by name, as somebody wants them to be.
using wish = std::vector<std::pair<std::string, std::string>>;
/// From `key=value; key=value`. Errors: bad_option.
[[nodiscard]] result<wish> read_wish(std::string_view text);

/// One `key=value` a line, sorted. `security` is what was loaded of `from`, nothing in a plaintext group.
[[nodiscard]] std::string policy_of(const common_settings& from, const std::optional<tls::context>& security);

/// `local` with the values of `text`; what concerns TLS stays where the text says that there is none. Errors:
/// bad_option, naming what is not understood.
[[nodiscard]] result<common_settings> with_policy(common_settings local, std::string_view text);

/// What of a policy the options say; the rest, the trust anchors, is in a file.
[[nodiscard]] std::string without_anchors(std::string_view text);
[[nodiscard]] bool is_encrypted(std::string_view text);
/// The group's policy with the options that were edited since: those in which `now` differs from `before`,
/// both `as_stated` and without trust anchors. An edit that turns TLS on says so and no more, where the group
/// has it already.
[[nodiscard]] std::string with_edits(std::string_view known, std::string_view before, std::string_view now);
/// `text` with the trust anchors of `from`, if that has any.
[[nodiscard]] std::string with_anchors(std::string_view text, std::string_view from);
/// `text` with the timeouts of `from`.
[[nodiscard]] std::string with_timing(std::string_view text, std::string_view from);
/// `text` with `pc.durable` as it is in `from`.
[[nodiscard]] std::string with_durability(std::string_view text, std::string_view from);
/// What a node's options say, from the policy that they give: `pc.durable` is `yes` or `no` if they set it,
/// and missing if the node follows its group. The state file keeps this text, to tell edits at the next
/// start.
[[nodiscard]] std::string as_stated(std::string_view configured, bool follows_durability);
/// Fingerprints, as they stand in a policy.
[[nodiscard]] std::vector<std::string> anchors_of(std::string_view text);
/// `text` with these in the place of its trust anchors.
[[nodiscard]] std::string with_anchor_list(std::string_view text, const std::set<std::string>& fingerprints);

}  // namespace hauberk::engine
