// `hauberk rotate`: a running member is asked to have the group change its policy, all members at once.
#include <algorithm>
#include <chrono>
#include <iostream>
#include <thread>

#include "base/options.hpp"
#include "link/greeting.hpp"
#include "tool/client/request.hpp"
#include "tool/commands.hpp"
#include "tool/exit_codes.hpp"
#include "tool/json_line.hpp"
#include "tool/log.hpp"
#include "tool/options.hpp"

namespace hauberk::tool {
namespace {

using namespace std::chrono_literals;

/// Longer than the group takes for a change, also when one is before it.
constexpr auto decision_patience = 60s;
/// A member that does not know our CA looks at its own files, and goes over to what they have with its group.
constexpr std::chrono::milliseconds files_patience = 10s, files_gap = 500ms;

bool is_about_certificates(const error& why) {
  return why.code == errc::bad_certificate || why.text.find("refused our certificate") != std::string::npos;
}

/// The changes as one text in the grammar of options.
result<std::string> text_of(const rotate_request& what) {
  std::string text = what.anchors ? "socket.ssl_anchors=file\n" : "";
  for (const std::string& one : what.changes) {
    if (one.find(';') != std::string::npos) {  // a line of options, as `hauberk bench` prints it
      const auto line = base::options::parse(one);
      if (!line) return line.error();
      for (const base::options::assignment& each : *line) text += assignment(each.key, each.value);
      continue;
    }
    const auto equals = one.find('=');
    if (equals == 0 || equals == std::string::npos)
      return error(errc::bad_option, "'" + one + "': expected KEY=VALUE, such as socket.ssl_profile=strict");
    text += assignment(one.substr(0, equals), one.substr(equals + 1));
  }
  if (text.empty()) return error(errc::bad_option, "nothing to change: give KEY=VALUE, --ca or --leaves");
  return text;
}

// ---- --leaves ----

constexpr auto leaf_patience = 20s;  // a member may have to ask a program for the passphrase of its key

struct target {
  std::string name, address;
};

/// What a member says for people, or why it does not.
result<std::string> ask_one(const asking& with, const target& whom, bool is_trial) {
  if (whom.address.empty())
    return error(errc::refused,
                 with.address + " does not know its address: ask that member itself, with --peer");
  mesh::visitor_request wish;
  wish.reloads = true;
  wish.is_trial = is_trial;
  const auto said = ask({with.who, whom.address}, wish, leaf_patience);
  if (!said) return error(errc::refused, whom.address + ": " + said.error().text);
  if (said->name != whom.name)
    return error(errc::refused, link::printable(said->name) + " answers at its address " + whom.address);
  if (const errc reason = reason_of(said->last); reason != errc::ok)
    return error(reason, link::printable(said->last.text));
  return link::printable(said->last.text);
}

/// The members, as the one that is asked knows them.
result<std::vector<target>> find_members(const asking& with) {
  const auto said = ask_for_links(with, leaf_patience);
  if (!said) return said.error();
  std::vector<target> found;
  for (const mesh::member_report& one : said->members)
    found.push_back({link::printable(one.name), one.name == said->name ? with.address : one.address});
  std::ranges::sort(found, {}, &target::name);
  return found;
}

void print_leaf(const rotate_request& what, const target& whom, const result<std::string>& said) {
  const std::string& text = said ? *said : said.error().text;
  const char* const verb = !said ? " cannot: " : what.is_trial ? " would show " : " shows ";
  if (what.json)
    std::cout << json_line({{"event", "leaf"},
                            {"member", whom.name},
                            {"peer", whom.address},
                            {"dry_run", what.is_trial},
                            {"ok", static_cast<bool>(said)},
                            {"reason", said ? "ok" : said.error().code.message()},
                            {"text", text}});
  else
    std::cout << whom.name << verb << text << '\n';
}

/// A trial goes on to the last member, so that all who cannot are named at once.
exit_code ask_each(const rotate_request& what, const asking& with, const std::vector<target>& members,
                   bool is_trial) {
  exit_code worst = done;
  for (const target& one : members) {
    const auto said = ask_one(with, one, is_trial);
    if (!said && worst == done) worst = exit_code_of(said.error().code);
    if (!said || is_trial == what.is_trial) print_leaf(what, one, said);
    if (!said && !is_trial) break;
  }
  return worst;
}

/// Every member is asked to load its certificate files again, one after the other. That is no change of the
/// group's policy, so each one can do it by itself; what the tool adds is that all of them are found through
/// any of them, that none begins before each has said that it can, and that one who cannot is named.
int rotate_leaves(const rotate_request& what, const asking& with) {
  const auto conclude = [&](exit_code code, const std::string& line) {
    if (!what.json) std::cout << line << '\n';
    return code;
  };
  const auto members = find_members(with);
  if (!members) return logger("info").said(members.error());
  const std::string all =
      members->size() == 1 ? "the only member" : "all " + std::to_string(members->size()) + " members";
  if (const exit_code code = ask_each(what, with, *members, true); code != done)
    return conclude(code, "nothing has changed");
  if (what.is_trial) return conclude(done, "possible: " + all + " can");
  if (const exit_code code = ask_each(what, with, *members, false); code != done)
    return conclude(code,
                    "stopped there: the members above have new certificates, the others keep the old ones, "
                    "and both work");
  return conclude(
      done, "done: " + all + "; their links are replaced one by one, and hauberk links shows the progress");
}

}  // namespace

int run_rotate(const rotate_request& what) {
  logger log("info");
  const auto options = read_options(what.config_file, what.options);
  if (!options) return log.said(options.error());
  if (what.leaves && (what.anchors || !what.changes.empty()))
    return log.said({errc::bad_option, "--leaves cannot be combined with --ca or KEY=VALUE"});
  const auto changes = what.leaves ? std::string() : text_of(what);
  if (!changes) return log.said(changes.error());
  const auto with = asking_with(*options, what.peer);
  if (!with) return log.said(with.error());
  if (what.leaves) return rotate_leaves(what, *with);
  const auto began = std::chrono::steady_clock::now();
  mesh::visitor_request wish;
  wish.options = *changes;
  wish.is_trial = what.is_trial;
  auto said = ask(*with, wish, decision_patience);
  while (!said && is_about_certificates(said.error()) &&
         std::chrono::steady_clock::now() < began + files_patience) {
    std::this_thread::sleep_for(files_gap);
    said = ask(*with, wish, decision_patience);
  }
  if (!said) return log.said(not_admitted, with->address + ": " + said.error().text);
  const errc reason = reason_of(said->last);
  const std::chrono::duration<double> took = std::chrono::steady_clock::now() - began;
  if (what.json)
    std::cout << json_line({{"event", "rotate"},
                            {"peer", with->address},
                            {"dry_run", what.is_trial},
                            {"ok", reason == errc::ok},
                            {"reason", reason == errc::ok ? "ok" : make_error_code(reason).message()},
                            {"text", said->last.text},
                            {"seconds", took.count()}});
  else
    std::cout << (reason == errc::ok ? (what.is_trial ? "possible: " : "done: ") : "nothing has changed: ")
              << link::printable(said->last.text) << '\n';
  return exit_code_of(reason);
}

}  // namespace hauberk::tool
