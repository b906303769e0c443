#include "api/host_hooks.hpp"

#include <array>
#include <cstdio>
#include <ctime>
#include <string>
#include <utility>

#include "base/format.hpp"

namespace hauberk {
namespace {

// One line a message, written at once: several nodes may share the terminal.
void to_stderr(const log_line& line) {
  static constexpr std::array<const char*, 3> names{"error", "warning", "info"};
  if (line.level == log_level::debug) return;
  std::timespec now{};
  std::timespec_get(&now, TIME_UTC);
  std::tm local{};
  localtime_r(&now.tv_sec, &local);
  const std::string stamp = base::utc_text(now.tv_sec + local.tm_gmtoff, "%Y-%m-%d %H:%M:%S");  // local time
  std::fprintf(stderr, "%s.%03ld hauberk %s: %.*s\n", stamp.c_str(), now.tv_nsec / 1000000,
               names[static_cast<std::size_t>(line.level)], static_cast<int>(line.text.size()),
               line.text.data());
}

}  // namespace

// A host's log function that throws must not end our threads.
base::logger::sink log_of(host& hooks) {
  base::logger::sink words = to_stderr;
  if (hooks.log) words = [log = std::move(hooks.log)](const log_line& line) { log(line.level, line.text); };
  if (hooks.write) words = std::move(hooks.write);
  return [words = std::move(words)](const log_line& line) {
    try {
      words(line);
    } catch (...) {  // NOLINT(bugprone-empty-catch): there is nobody to tell
    }
  };
}

decltype(engine::settings::admit) admission_of(host& hooks) {
  if (!hooks.admit) return {};
  return [ask = std::move(hooks.admit)](const mesh::hello& hello, const std::string& address,
                                        const tls::certificate* shown, bool is_called) -> std::string {
    peer who;
    who.is_called = is_called;
    who.name = hello.name;
    who.address = address;
    if (shown != nullptr) {
      who.subject = shown->subject;
      who.issuer = shown->issuer;
      who.names = shown->names;
      who.serial = shown->serial;
      who.fingerprint = shown->fingerprint;
      who.expires = shown->not_after;
    }
    try {
      const auto why = ask(who);
      if (!why) return {};
      return why->empty() ? "it gave no reason" : *why;
    } catch (...) {
      return "its admit function threw an exception";
    }
  };
}

}  // namespace hauberk
