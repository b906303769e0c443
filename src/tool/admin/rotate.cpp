#include "tool/admin/rotate.hpp"

#include <chrono>
#include <iostream>
#include <thread>

#include "base/options.hpp"
#include "link/greeting.hpp"
#include "tool/admin/leaves.hpp"
#include "tool/client/request.hpp"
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

void print(const rotate_request& what, const std::string& address, errc reason, const std::string& text,
           std::chrono::duration<double> took) {
  if (what.json) {
    const json line = {{"event", "rotate"},
                       {"peer", address},
                       {"dry_run", what.is_trial},
                       {"ok", reason == errc::ok},
                       {"reason", reason == errc::ok ? "ok" : make_error_code(reason).message()},
                       {"text", text},
                       {"seconds", took.count()}};
    std::cout << json_line(line);
  } else {
    std::cout << (reason == errc::ok ? (what.is_trial ? "possible: " : "done: ") : "nothing has changed: ")
              << link::printable(text) << '\n';
  }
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
  print(what, with->address, reason, said->last.text, std::chrono::steady_clock::now() - began);
  return exit_code_of(reason == errc::ok ? std::error_code() : make_error_code(reason));
}

}  // namespace hauberk::tool
