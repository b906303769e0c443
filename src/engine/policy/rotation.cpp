// Calls that change the group's policy and this node's certificates, on the caller's thread.
#include <algorithm>
#include <utility>

#include "engine/calls/waiting.hpp"
#include "engine/engine.hpp"

namespace hauberk::engine {

result<std::string> engine::change_policy(const wish& wanted, bool is_trial,
                                          std::chrono::milliseconds timeout) {
  if (submissions_.is_closed()) return error(errc::closed, "the group was left: join again");
  const auto end = std::chrono::steady_clock::now() + bounded(timeout);
  for (;;) {
    const auto made = guard_.propose(wanted);
    if (!made) return made.error();
    const auto left = std::max(end - std::chrono::steady_clock::now(), std::chrono::steady_clock::duration{});
    auto answer =
        change([made = *made, is_trial](const replica::view& in) { return made.as_change(is_trial, in); },
               std::chrono::ceil<std::chrono::milliseconds>(left));
    const bool is_stale = !answer && answer.error().code == errc::superseded;
    if (!is_stale || !guard_.wait_for_another(made->from, end)) return answer;
  }
}

result<void> engine::reload(std::chrono::milliseconds timeout) {
  const auto loaded = core_.files().load(true);
  if (!loaded) return loaded.error();
  return loaded->proposal.empty() ? result<void>() : propose_anchors(*loaded, timeout);
}

// Other anchors than the group's are on file.
result<void> engine::propose_anchors(const guard::reloaded& loaded, std::chrono::milliseconds timeout) {
  settings_.log(
      base::level::info,
      "socket.ssl_ca has other trust anchors than the group: this node proposes them to the group" +
          (loaded.now != nullptr ? std::string()
                                 : "; until then the old certificates stay in force: " + loaded.obstacle));
  const auto answer = change_policy({{"socket.ssl_anchors", "file"}}, false, timeout);
  if (answer) return {};
  if (answer.error().code == errc::timed_out) return answer.error();  // it may still come: the log will tell
  const std::string why = guard_.with_names(answer.error().text);
  settings_.log(base::level::warning, "the trust anchors stay as they were: " + why);
  return error(
      answer.error().code,
      "socket.ssl_ca has other trust anchors than the group, and the group has not accepted them: " + why);
}

void engine::set_file(std::string tls::settings::*which, std::string path) {
  core_.files().set_file(which, std::move(path));
}

result<void> engine::watch(bool wanted) { return core_.files().watch(wanted); }

}  // namespace hauberk::engine
