#include "tool/own_policy.hpp"

#include "api/options/values.hpp"
#include "engine/certificates/guard.hpp"
#include "engine/policy/policy_steps.hpp"
#include "engine/state_file/state_file.hpp"
#include "link/greeting.hpp"

namespace hauberk::tool {

own_policy own_policy_of(const config& options, const std::string& state_dir) {
  const config::values& values = options.inside();
  own_policy made;
  made.common = values.common();
  const auto failed = [&](const error& why) {
    made.problem = why;
    return made;
  };

  engine::settings node;
  node.name = values.name;
  node.common = made.common;
  engine::guard by(node);
  const auto configured = by.load();
  if (!configured) return failed(configured.error());
  const std::string text = (*configured)->policy_text;

  if (!state_dir.empty()) {
    const auto saved = engine::state_file::look(state_dir + "/" + values.state_file, values.name);
    if (!saved) made.unread = saved.error().text;
    if (saved && *saved) made.secret = (*saved)->secret;
    const replica::group_policy known = saved && *saved ? (*saved)->known.policy() : replica::group_policy();
    if (!known.text.empty()) {
      made.number = known.number;
      by.know_anchors((*saved)->anchors, (*saved)->dropped);
      // A server joins with the group's timeouts, also if its own were edited.
      const std::string& before = (*saved)->configured;
      if (known.text != text)
        if (const auto now = engine::load_known(by, known.text,
                                                values.is_server ? engine::with_timing(before, text) : before,
                                                engine::as_stated(text, values.follows_durability));
            !now)
          return failed(now.error());
      made.common = by.in_force();
    }
  }
  const engine::protection_ptr now = by.current();
  made.security = now->security;
  made.text = now->policy_text;
  made.difference = link::policy_difference(
      values.follows_durability ? engine::with_durability(text, made.text) : text, made.text);
  return made;
}

}  // namespace hauberk::tool
