// Which policy a node starts with: that of the state file, with what was edited in the options since. So an
// edit of one option does not undo what the group has agreed on, and no edit takes a group back to plaintext.
#include <algorithm>

#include "engine/policy/policy_steps.hpp"
#include "link/greeting.hpp"

namespace hauberk::engine {

result<void> policy_steps::begin(replica::identity& who) {
  const std::string configured = guard_.current()->policy_text;
  const replica::group_policy known = who.past.policy();
  const std::string stated = as_stated(configured, settings_.follows_durability);
  std::string before = kept_.exchange_configured(without_anchors(stated));
  is_timing_edited_ = !before.empty() && with_timing(before, configured) != before;
  // They are proposed once it has joined: with its own it would have no link, not even to re-form the group.
  if (is_timing_edited_ && settings_.follows_timing && !settings_.bootstraps())
    before = with_timing(before, configured);
  guard_.know_anchors(kept_.saved().anchors, kept_.saved().dropped);
  followed_ = known.text;
  note_newest(known.text, known.number);
  stated_ = without_anchors(stated);
  stated_before_ = before.empty() ? stated_ : before;
  if (is_encrypted(known.text)) other_ = with_anchors(with_durability(configured, known.text), known.text);
  who.policy.number = std::max<std::uint64_t>(known.number, 1);
  if (!known.text.empty() && known.text != configured)
    if (auto done = go_on_with(known, before, stated); !done) return done;
  const protection_ptr now = guard_.current();
  if (!known.text.empty() && known.text != now->policy_text) ++who.policy.number;
  who.policy.text = now->policy_text;
  strand_.material = now->number;
  if (known.prepared.empty() || known.text != now->policy_text) return {};
  if (const auto next = guard_.prepare(known.prepared); !next)  // it may have been activated without us
    settings_.log(
        base::level::warning,
        "the policy that was being prepared when this node stopped cannot be loaded: " + next.error().text);
  return {};
}

// Of the trust anchors those count that the group has, unless other ones were put on file while it was down.
result<protection_ptr> load_known(guard& by, const std::string& known, const std::string& before,
                                  const std::string& stated) {
  const std::string wanted = with_edits(known, before, without_anchors(stated));
  if (is_encrypted(known) && !is_encrypted(wanted))
    return error(errc::refused, "socket.ssl=no is refused: the group is encrypted");
  auto loaded = by.load(wanted);
  return loaded ? loaded : by.load(with_anchors(wanted, stated));
}

result<void> policy_steps::go_on_with(const replica::group_policy& known, const std::string& before,
                                      const std::string& stated) {
  const std::string number = std::to_string(known.number);
  const std::string configured = with_durability(stated, settings_.follows_durability ? known.text : stated);
  const auto loaded = load_known(guard_, known.text, before, stated);
  if (loaded) {
    const std::string& now = (*loaded)->policy_text;
    std::string text = "the group's policy number " + number + " is in force, from the state file";
    if (now != known.text)
      text += ", with the options that were edited since: " +
              link::policy_difference(now, known.text, "now", "in the file");
    if (now != configured)
      text += "; the options alone would give a different policy: " +
              link::policy_difference(now, configured, "in force", "in the options");
    settings_.log(base::level::info, text);
    return {};
  }
  if (settings_.intent == startup::intent::force) {
    settings_.log(
        base::level::warning,
        "a forced bootstrap: the policy of the options is in force, and not number " + number +
            " of the state file: " + link::policy_difference(configured, known.text, "now", "in the file"));
    return {};
  }
  const std::string way_out = replica::words_for(replica::advice::forget_policy, settings_.reader);
  if (loaded.error().code == errc::refused)
    return error(errc::bad_option,
                 "socket.ssl=no is refused: the group is encrypted since its policy number " + number +
                     ", and there is no way back. Set socket.ssl=yes and the files of this node; or " +
                     way_out);
  return error(loaded.error().code, "the group's policy number " + number +
                                        " in the state file cannot be loaded here: " + loaded.error().text +
                                        ". Correct that, or set the options that it names at all nodes; or " +
                                        way_out);
}

}  // namespace hauberk::engine
