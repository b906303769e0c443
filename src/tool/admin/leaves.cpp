#include "tool/admin/leaves.hpp"

#include <algorithm>
#include <chrono>
#include <iostream>
#include <nlohmann/json.hpp>

#include "link/greeting.hpp"
#include "tool/exit_codes.hpp"
#include "tool/log.hpp"

namespace hauberk::tool {
namespace {

using namespace std::chrono_literals;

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
  const auto said = ask(with, links_wish(), leaf_patience);
  if (!said) return error(errc::refused, with.address + ": " + said.error().text);
  if (const errc reason = reason_of(said->last); reason != errc::ok)
    return error(reason, with.address + ": " + link::printable(said->last.text));
  std::vector<target> found;
  for (const mesh::member_report& one : said->members)
    found.push_back({link::printable(one.name), one.name == said->name ? with.address : one.address});
  std::ranges::sort(found, {}, &target::name);
  return found;
}

class round {
 public:
  round(const rotate_request& what, const asking& with) : what_(what), with_(with) {}

  /// Asks each one; a trial goes on to the last, so that all who cannot are named at once.
  exit_code run(const std::vector<target>& members, bool is_trial) {
    exit_code worst = done;
    for (const target& one : members) {
      const auto said = ask_one(with_, one, is_trial);
      if (!said && worst == done) worst = exit_code_of(said.error().code);
      if (!said || is_trial == what_.is_trial) print(one, said);
      if (!said && !is_trial) break;
    }
    return worst;
  }

 private:
  void print(const target& whom, const result<std::string>& said) const {
    const std::string& text = said ? *said : said.error().text;
    if (!what_.json) {
      std::cout << whom.name
                << (!said            ? " cannot: "
                    : what_.is_trial ? " would show "
                                     : " shows ")
                << text << '\n';
      return;
    }
    const nlohmann::ordered_json line = {{"event", "leaf"},
                                         {"member", whom.name},
                                         {"peer", whom.address},
                                         {"dry_run", what_.is_trial},
                                         {"ok", static_cast<bool>(said)},
                                         {"reason", said ? "ok" : said.error().code.message()},
                                         {"text", text}};
    std::cout << line.dump(-1, ' ', false, nlohmann::ordered_json::error_handler_t::replace) << '\n';
  }

  const rotate_request& what_;
  const asking& with_;
};

}  // namespace

int rotate_leaves(const rotate_request& what, const asking& with) {
  const auto tell = [&](const std::string& line) {
    if (!what.json) std::cout << line << '\n';
  };
  const auto members = find_members(with);
  if (!members) return logger("info").said(members.error());
  const std::string all =
      members->size() == 1 ? "the only member" : "all " + std::to_string(members->size()) + " members";
  round asks(what, with);
  if (const exit_code code = asks.run(*members, true); code != done) {
    tell("nothing has changed");
    return code;
  }
  if (what.is_trial) {
    tell("possible: " + all + " can");
    return done;
  }
  if (const exit_code code = asks.run(*members, false); code != done) {
    tell(
        "stopped there: the members above have new certificates, the others keep the old ones, and both "
        "work");
    return code;
  }
  tell("done: " + all + "; their links are replaced one by one, and hauberk links shows the progress");
  return done;
}

}  // namespace hauberk::tool
