// Asking one member after the other for its state.
#include "engine/state_copies.hpp"

#include <algorithm>
#include <future>
#include <utility>

namespace hauberk::engine {
namespace {

using namespace std::chrono_literals;

constexpr auto asks_again_after = 200ms;
/// For links with those that may be asked first: they come one after the other.
constexpr auto first_donor_max = 1s;
constexpr auto looks_again_after = 5ms;
/// An application that is behind has to take what waits for it before it hears of the request.
constexpr std::chrono::milliseconds answer_max = 10s;

}  // namespace

result<stream_links::stream_ptr> state_copies::ask(const std::vector<std::string>& first,
                                                   const std::set<std::string>& last,
                                                   std::chrono::milliseconds timeout,
                                                   std::chrono::milliseconds patience) {
  const auto begun = std::chrono::steady_clock::now();
  auto end = begun + std::min<std::chrono::milliseconds>(timeout, 24h);
  const auto named = std::ranges::find_if(
      first, [&](const std::string& name) { return name != settings_.name && !last.contains(name); });
  const auto is_ready = [&] {
    const std::vector<donor> all = donors();
    if (named == first.end()) return all.size() >= settings_.meshing.seeds.size();
    return std::ranges::find(all, *named, &donor::name) != all.end();
  };
  const auto waits_for_first = [&] {
    return !waits_.is_stopping() && std::chrono::steady_clock::now() < std::min(begun + first_donor_max, end);
  };
  while (waits_for_first() && !is_ready()) waits_.pause(looks_again_after);
  for (;;) {
    std::string answers;
    for (const std::string& name : in_order(donors(), settings_.name, first, last)) {
      auto made = streams_.open(name, "state", answer_max, true);
      // Its link may just be replaced by the one that both ends keep.
      while (!made && made.error().code != errc::refused && named != first.end() && name == *named &&
             waits_for_first()) {
        waits_.pause(looks_again_after);
        made = streams_.open(name, "state", answer_max, true);
      }
      if (made && !(*made)->brings().history.is_nil()) return made;
      if (!made && made.error().code == errc::refused)  // a live group, and only busy
        end = std::min(begun + std::min<std::chrono::milliseconds>(patience, 24h),
                       std::chrono::steady_clock::now() + std::min<std::chrono::milliseconds>(timeout, 24h));
      answers += "; " + (made ? name + " offers none" : made.error().text);
    }
    if (waits_.is_stopping()) return waits_.too_late("no member has given its state yet");
    if (std::chrono::steady_clock::now() >= end)
      return error(errc::timed_out,
                   "no member gives its state" + (answers.empty() ? "; there is no link with any" : answers));
    waits_.pause(asks_again_after);
  }
}

void state_copies::hear(const uuid& process, const replica::envelope& said) {
  if (const auto* beat = std::get_if<replica::beat>(&said.what)) backlogs_[process] = beat->backlog;
}

std::vector<donor> state_copies::donors() {
  const auto asked = std::make_shared<std::promise<std::vector<donor>>>();
  auto answer = asked->get_future();
  strand_.post([this, asked] {
    std::vector<donor> all;
    for (std::string& name : strand_.mesh->names()) {
      const auto at = strand_.mesh->find(name);
      const auto heard = at ? backlogs_.find(at->process) : backlogs_.end();
      if (heard != backlogs_.end()) all.push_back({std::move(name), heard->second});
    }
    asked->set_value(std::move(all));
  });
  return answer.get();
}

}  // namespace hauberk::engine
