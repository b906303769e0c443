// `hauberk links`: who is linked with whom in a running group, and how, as every member tells it.
#include <chrono>
#include <iostream>

#include "link/greeting.hpp"
#include "tool/admin/link_table.hpp"
#include "tool/client/request.hpp"
#include "tool/commands.hpp"
#include "tool/exit_codes.hpp"
#include "tool/log.hpp"

namespace hauberk::tool {

int run_links(const links_request& what) {
  logger log("info");
  const auto with = asking_with(what);
  if (!with) return log.said(with.error());
  const auto said = ask_for_links(*with, std::chrono::seconds(10));
  if (!said) return log.said(said.error());
  const link_table made = table_of(said->members, what.json);
  if (!what.json) std::cout << link::printable(said->last.text) << '\n';
  std::cout << made.text;
  return made.is_whole ? done : incomplete;
}

}  // namespace hauberk::tool
