// Compares the security settings of an option file, and the files that it names, with those of its running
// node.
#include <algorithm>
#include <utility>

#include "api/entering.hpp"
#include "api/options/option_table.hpp"
#include "api/options/values.hpp"
#include "base/format.hpp"
#include "engine/history_file/history_disk.hpp"
#include "inspection/inspect.hpp"
#include "link/greeting.hpp"
#include "tls/files/key_file.hpp"
#include "tls/policy.hpp"
#include "tool/doctor/checks.hpp"

namespace hauberk::tool {
namespace {

namespace fact = engine::fact;
using tls::grade;

/// The CAs are left to the facts, which know a renewed one from a new one.
bool is_security_policy(const std::string& key) {
  return key == "pc.durable" || (key.starts_with("socket.ssl") && key != "socket.ssl_anchors");
}

/// None if it cannot be read: then all that the other side has differs.
tls::policy_fields fields_of(const std::string& policy) {
  auto read = tls::read_policy(policy);
  return read ? std::move(*read) : tls::policy_fields();
}

std::string shown_value(const std::string& text) { return text.empty() ? "none" : link::printable(text); }

class comparing {
 public:
  comparing(const config& options, const running_node& running) : file_(options.inside()), node_(running) {}

  comparison_with_node run() {
    const bool has_answered = node_.is == running_node::state::answered;
    const bool speaks_tls = node_.facts.contains(fact::certificate);
    engine::settings wanted = settings_of(file_, std::nullopt, {}, {});
    if (has_answered) wanted.common.is_encrypted = speaks_tls;  // so that the rest can be compared
    engine::guard files(wanted);
    const auto loaded = files.load();
    if (has_answered || speaks_tls) compare_encryption(speaks_tls);
    if (!loaded) return without(the_rest(), "the files that the options name cannot be loaded");

    const auto facts = engine::security_facts_of(wanted, files, wanted.entry, wanted.watches_files);
    for (const auto& [key, text] : facts) compare_fact(key, text, **loaded);
    if (!has_answered) return without(the_rest(), node_.why);
    compare_policy((*loaded)->policy_text);
    if (const std::string why = compare_history_key(); !why.empty())
      return without("gcache.encryption_key_file", why);
    made_.is_complete = true;
    if (made_.differences == 0)
      made_.all.push_back(
          tls::good("in force", "the running node uses the security settings of these options"));
    return std::move(made_);
  }

 private:
  comparison_with_node without(const std::string& what, const std::string& why) {
    made_.all.push_back({grade::warning,
                         "in force",
                         {},
                         "not compared: " + what,
                         "the reason: " + why,
                         what + " could not be compared with the running node"});
    return std::move(made_);
  }

  [[nodiscard]] const char* the_rest() const {
    return made_.all.empty() ? "the settings" : "the other settings";
  }

  void differs(std::string check, std::string in_file, std::string at_node, std::string remedy,
               std::string problem = {}) {
    ++made_.differences;
    if (problem.empty())
      problem = fmt::format("the configuration has {}, but the running node has {}", in_file, at_node);
    made_.all.push_back({grade::warning, std::move(check), std::move(in_file), std::move(at_node),
                         std::move(remedy), std::move(problem)});
  }

  [[nodiscard]] bool takes_sql() const { return file_.is_server && !file_.arbitrator; }

  /// MariaDB 11.8 refuses that statement as it is shipped.
  [[nodiscard]] static std::string statement_for(const std::string& assignments) {
    return "run `SET GLOBAL wsrep_provider_options='" + assignments +
           "'` (after error 1210, set each option as its own variable)";
  }

  /// FLUSH SSL is not enough if the server knows another name for the file.
  [[nodiscard]] std::string how_to_load(const std::string& key) const {
    if (!takes_sql())
      return "send HUP to the node; a program calls group::set_option for " + key + ", and group::reload";
    const bool is_pair = key == "socket.ssl_cert" || key == "socket.ssl_key";
    const auto assignment = [&](const std::string& one) { return one + "=" + file_.in_force.at(one) + ";"; };
    const std::string files =
        is_pair ? assignment("socket.ssl_cert") + assignment("socket.ssl_key") : assignment(key);
    return statement_for(files + "socket.ssl_reload=1");
  }

  [[nodiscard]] std::string how_to_set(const std::string& key) const {
    const options::change_kind how = options::find(key)->change;
    if (how == options::change_kind::file) return how_to_load(key);
    if (how == options::change_kind::refused || !takes_sql()) return "restart the node";
    return statement_for(key + "=" + file_.in_force.at(key));
  }

  void compare_encryption(bool speaks_tls) {
    if (file_.encrypted == speaks_tls) return;
    if (speaks_tls)
      return differs("socket.ssl", "no", "yes", "a group cannot go back to plaintext, so correct the options",
                     "the configuration has socket.ssl=no, but the running node encrypts its links");
    differs("socket.ssl", "yes", "no: its links are plaintext, and no other setting of TLS counts",
            "give each member its files and send it HUP, then run `hauberk rotate socket.ssl=yes --options "
            "socket.ssl=no`",
            "the configuration asks for TLS, but the running node's links are not encrypted, so no setting "
            "of TLS is in force");
  }

  /// A policy leaves out some settings that have their default.
  void compare_policy(const std::string& text) {
    auto in_file = fields_of(text);
    auto at_node = fields_of(node_.greeting.policy_text);
    at_node.try_emplace("pc.durable", "no");
    in_file.try_emplace("pc.durable", "no");
    if (file_.follows_durability) in_file["pc.durable"] = at_node["pc.durable"];
    for (const auto& [key, value] : at_node) in_file.try_emplace(key, "the default");
    for (const auto& [key, value] : in_file)
      if (const std::string& now = at_node.try_emplace(key, "the default").first->second;
          is_security_policy(key) && now != value)
        differs(key, value, link::printable(now),
                "change the group's policy with `hauberk rotate`, or correct the options");
  }

  void compare_fact(const std::string& key, const std::string& text, const engine::protection& loaded) {
    if (key == fact::history_file || key == fact::state_dir) return;  // they are no settings of security
    if (key == fact::crl) return compare_lists(text, *loaded.security);
    const bool is_told = node_.is == running_node::state::answered || node_.facts.contains(key);
    if (!is_told || told(key) == text) return;
    const bool is_own = key == fact::certificate || key == fact::intermediates;
    const std::string remedy =
        is_own            ? how_to_load("socket.ssl_cert")
        : key == fact::ca ? how_to_load("socket.ssl_ca") + ". A new CA counts once all members have it"
                          : how_to_set(key);
    differs(key, shown_value(text), shown_value(told(key)), remedy);
  }

  /// The node may have the file's lists, or newer ones, from its peers. Only a list that is not passed on
  /// needs this very file.
  void compare_lists(const std::string& digest, const tls::context& loaded) {
    const std::string& path = file_.security.crl_file;
    if (path.empty() || node_.is != running_node::state::answered) return;
    std::size_t in_force = 0;
    for (const tls::revocation_list& one : loaded.lists()) {
      if (!one.may_be_told()) continue;
      const auto& theirs = node_.greeting.lists;
      const auto same = std::ranges::find(theirs, one.id.issuer, &base::list_id::issuer);
      if (same == theirs.end() || is_newer(one.id, *same))
        return differs(fact::crl, "the revocation list " + tls::list_words(one),
                       same == theirs.end() ? "none" : tls::list_words(*same), how_to_load("socket.ssl_crl"));
      ++in_force;
    }
    if (const auto cards = tls::inspect_file(path); cards && cards->crls.size() == in_force) return;
    if (told(fact::crl) != digest)
      differs(fact::crl, "what " + path + " has now", told(fact::crl).empty() ? "none" : "another content",
              how_to_load("socket.ssl_crl"), "the running node has not loaded what " + path + " has now");
  }

  /// The key is tried on the node's file, so the node need tell nothing of it. Returns why it could not be.
  std::string compare_history_key() {
    const std::string path = told(fact::history_file), &key_file = file_.encryption.key_file;
    if (!file_.encryption.is_on || told("gcache.encryption") != "yes" || path.empty()) return {};
    const auto history = engine::history_disk::open_to_read(path);
    const bool needs_file = !file_.arbitrator || replica::wants_durability(node_.greeting.policy_text);
    if (!history) return needs_file ? link::printable(history.error().text) : "";
    const auto key = tls::read_key_file(key_file);
    if (!key) return key.error().text;
    if (!(*history)->unlock(key->key))
      differs("gcache.encryption_key_file", "the key in " + key_file, "another key",
              "restart the node with the former key in gcache.encryption_old_key_file",
              "the running node's history file is encrypted with another key than the one in " + key_file);
    return {};
  }

  [[nodiscard]] std::string told(const std::string& key) const {
    const auto found = node_.facts.find(key);
    return found == node_.facts.end() ? "" : found->second;
  }

  const config::values& file_;
  const running_node& node_;
  comparison_with_node made_;
};

}  // namespace

comparison_with_node compare_with_node(const config& options, const running_node& running) {
  return comparing(options, running).run();
}

}  // namespace hauberk::tool
