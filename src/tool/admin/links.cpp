#include "tool/admin/links.hpp"

#include <iostream>

#include "link/greeting.hpp"
#include "tool/admin/link_table.hpp"
#include "tool/client/request.hpp"
#include "tool/exit_codes.hpp"
#include "tool/log.hpp"

namespace hauberk::tool {
namespace {

using namespace std::chrono_literals;

constexpr auto links_patience = 10s;

}  // namespace

int run_links(const links_request& what) {
  logger log("info");
  const auto with = asking_with(what.config_file, what.options, what.peer);
  if (!with) return log.said(with.error());
  const auto said = ask(*with, links_wish(), links_patience);
  if (!said) return log.said(not_admitted, with->address + ": " + said.error().text);
  if (const errc reason = reason_of(said->last); reason != errc::ok)
    return log.said({reason, with->address + ": " + link::printable(said->last.text)});
  const link_table made = table_of(said->members, what.json);
  if (!what.json) std::cout << link::printable(said->last.text) << '\n';
  std::cout << made.text;
  return made.is_whole ? done : incomplete;
}

}  // namespace hauberk::tool
