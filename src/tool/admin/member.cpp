// `hauberk member`: a running member is asked to have the group evict a member, let it in again, weigh it, or
// make it the leader.
#include <iostream>

#include "link/greeting.hpp"
#include "tool/client/request.hpp"
#include "tool/commands.hpp"
#include "tool/exit_codes.hpp"
#include "tool/log.hpp"

namespace hauberk::tool {
namespace {

using namespace std::chrono_literals;

/// Who does not answer is evicted when its lease has run out, and a change may be before this one.
constexpr auto change_patience = 30s;

std::string success_of(const member_request& what) {
  if (what.action == "evict")
    return what.name + " is out, and no node with that name can join before 'hauberk member allow'";
  if (what.action == "allow") return what.name + " may join";
  if (what.action == "lead") return what.name + " leads";
  return what.name + " has the weight " + what.value;
}

}  // namespace

int run_member(const member_request& what) {
  logger log("info");
  const auto with = asking_with(what);
  if (!with) return log.said(with.error());
  mesh::visitor_request wish;
  const bool has_value = what.action == "evict" || what.action == "weight";
  wish.options = assignment("member", what.name) + assignment(what.action, has_value ? what.value : "yes");
  const auto said = ask(*with, wish, change_patience);
  if (!said) return log.said(not_admitted, with->address + ": " + said.error().text);
  if (const errc reason = reason_of(said->last); reason != errc::ok)
    return log.said({reason, link::printable(said->last.text)});
  std::cout << "done: " << success_of(what) << '\n';
  return done;
}

}  // namespace hauberk::tool
