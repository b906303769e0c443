// Asks the node of an option file, at this machine, what it goes by. The file may have been edited since that
// node started, so the way that the file names is not the only one that is tried.
#include <ctime>
#include <utility>
#include <vector>

#include "api/options/values.hpp"
#include "engine/history_file/history_disk.hpp"
#include "engine/state_file/state_file.hpp"
#include "link/greeting.hpp"
#include "tool/client/request.hpp"
#include "tool/doctor/checks.hpp"

namespace hauberk::tool {
namespace {

/// It accepts any certificate of the file's CAs, also one that the file revokes or does not list.
engine::common_settings lenient(const tls::settings& files) {
  engine::common_settings made;
  made.is_encrypted = true;
  made.security.cert_file = files.cert_file;
  made.security.key_file = files.key_file;
  made.security.ca_file = files.ca_file;
  made.security.password_file = files.password_file;
  made.security.allows_open_key = files.allows_open_key;
  made.security.min_version = "1.2";
  made.security.identity = "ca";
  return made;
}

/// The likeliest comes first, since each one that fails is a refusal in the node's log.
std::vector<engine::common_settings> ways_to_speak(const config::values& node) {
  std::vector<engine::common_settings> ways{node.common(), lenient(node.security), {}};
  if (node.state_dir.empty()) return ways;
  const auto saved = engine::state_file::look(node.state_dir + "/" + node.state_file, node.name);
  if (!saved || !*saved) return ways;
  if (auto by_group = engine::with_policy(node.common(), (*saved)->known.policy().text)) {
    by_group->security.anchors.clear();  // all that the file has
    ways.insert(ways.begin(), std::move(*by_group));
  }
  return ways;
}

/// Nothing if the files do not allow that way.
std::optional<visitor> visitor_by(const config& options, const engine::common_settings& way) {
  own_policy by;
  if (way.is_encrypted) {
    auto loaded = tls::context::load(way.security, std::time(nullptr), {});
    if (!loaded) return std::nullopt;
    by.security = std::move(*loaded);
  }
  by.text = engine::policy_of(way, by.security);
  visitor made = visitor_of(options, std::move(by), std::time(nullptr));
  made.mine.is_visitor = true;
  made.mine.address.clear();
  return made;
}

/// A node locks its history file, also while it listens elsewhere or nowhere.
running_node unreached(const config::values& node, const std::string& why) {
  if (node.history_dir.empty()) return {running_node::state::absent, why};
  const auto file = engine::history_disk::open_to_read(node.history_dir + "/" + node.history_name);
  if (!file || !(*file)->is_in_use()) return {running_node::state::absent, why};
  return {running_node::state::unasked, why + ", but the history file is in use"};
}

running_node as_answered(answer said) {
  running_node made{running_node::state::answered, "", std::move(said.greeting)};
  if (said.shown) made.facts[engine::fact::certificate] = engine::certificate_fact(*said.shown);
  if (said.report)
    for (wire::setting& one : said.report->settings) made.facts[one.key] = std::move(one.value);
  return made;
}

}  // namespace

running_node ask_running_node(const config& options, bool may_be_renamed) {
  const config::values& node = options.inside();
  const std::string address = address_of(node);
  if (address.ends_with(":0")) return unreached(node, "gmcast.listen_addr names no port");
  running_node failed{running_node::state::unasked, ""};
  for (const engine::common_settings& way : ways_to_speak(node)) {
    const std::optional<visitor> who = visitor_by(options, way);
    if (!who) continue;
    auto line = caller::dial(address, who->dial_patience);
    if (!line) return unreached(node, address + " cannot be reached: " + link::printable(line.error().text));
    auto said = ask_over(std::move(*line), *who, links_wish(wire::settings_wanted), who->patience);
    if (said && said->name != node.name && !may_be_renamed)
      return {running_node::state::unasked,
              "the node at " + address + " is '" + link::printable(said->name) + "', and not this one"};
    if (said) return as_answered(std::move(*said));
    if (failed.why.empty()) failed.why = address + ": " + link::printable(said.error().text);
    if (said.error().code == errc::timed_out) return failed;  // no other way would be heard either
  }
  if (const auto shown = certificate_shown_at(address))
    failed.facts[engine::fact::certificate] = engine::certificate_fact(*shown);
  return failed;
}

}  // namespace hauberk::tool
