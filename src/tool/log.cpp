#include "tool/log.hpp"

#include <unistd.h>

#include <array>
#include <chrono>
#include <ctime>
#include <nlohmann/json.hpp>

#include "base/format.hpp"
#include "tool/exit_codes.hpp"

namespace hauberk::tool {
namespace {

constexpr std::array words = {"error", "warning", "info", "debug"};

/// 2026-01-31T23:59:59.123Z
std::string time_now() {
  using namespace std::chrono;
  const auto now = system_clock::now();
  const std::time_t seconds = system_clock::to_time_t(now);
  const auto milliseconds = duration_cast<std::chrono::milliseconds>(now.time_since_epoch()).count() % 1000;
  return fmt::format("{}.{:03}Z", base::utc_text(seconds, "%Y-%m-%dT%H:%M:%S"), milliseconds);
}

/// One write a line, so that lines of several threads do not mix. There is nobody to tell when it fails.
void write_line(std::string line) {
  for (char& c : line)
    if (static_cast<unsigned char>(c) < 0x20 || c == 0x7f) c = ' ';
  line += '\n';
  if (::write(STDERR_FILENO, line.data(), line.size()) < 0) return;
}

}  // namespace

logger::logger(std::string_view most, bool as_json) : as_json_(as_json) {
  for (std::size_t i = 0; i < words.size(); ++i)
    if (most == words[i]) most_ = static_cast<log_level>(i);
}

void logger::operator()(const log_line& line) const {
  if (line.level > most_) return;
  const char* const level = words[static_cast<std::size_t>(line.level)];
  if (!as_json_) return write_line(time_now() + ' ' + level + ' ' + std::string(line.text));
  nlohmann::ordered_json all{{"time", time_now()}, {"level", level}, {"text", line.text}};
  for (const log_field& one : line.fields)
    if (!one.value.empty()) all[std::string(one.key)] = one.value;
  write_line(all.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace));
}

int logger::said(int code, std::string_view line) const {
  if (as_json_)
    (*this)(log_level::error, line);
  else
    write_line("hauberk: " + std::string(line));
  return code;
}

int logger::said(const error& why) const { return said(exit_code_of(why.code), why.text); }

}  // namespace hauberk::tool
