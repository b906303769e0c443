#include "wsrep/server/configuration.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <utility>

namespace hauberk::wsrep {
namespace {

struct option {
  std::string name, value;
};

bool remove_prefix(std::string& text, std::string_view prefix) {
  const bool has_prefix = text.starts_with(prefix);
  if (has_prefix) text.erase(0, prefix.size());
  return has_prefix;
}

option parse_argument(const std::string& argument) {
  const std::size_t equals = argument.find('=');
  option parsed{argument.substr(0, equals), equals == std::string::npos ? "ON" : argument.substr(equals + 1)};
  if (!remove_prefix(parsed.name, "--")) return {};
  std::ranges::replace(parsed.name, '-', '_');
  remove_prefix(parsed.name, "loose_");
  remove_prefix(parsed.name, "enable_");
  if (remove_prefix(parsed.name, "skip_") || remove_prefix(parsed.name, "disable_")) parsed.value = "OFF";
  return parsed;
}

std::optional<std::string> last_value(const std::vector<std::string>& arguments, std::string_view name) {
  std::optional<std::string> last;
  for (const std::string& argument : arguments)
    if (option parsed = parse_argument(argument); parsed.name == name) last = std::move(parsed.value);
  return last;
}

bool is_on(const std::optional<std::string>& value) {
  std::string word = value.value_or("");
  std::ranges::transform(word, word.begin(), [](unsigned char letter) { return std::toupper(letter); });
  return word == "ON" || word == "TRUE" || word == "1" || word == "FORCE";
}

}  // namespace

std::optional<std::string> configuration::value(std::string_view name) const {
  return last_value(of_server, name);
}

// A plugin from INSTALL SONAME is known by its own options, such as file_key_management_filename.
bool configuration::encrypts_tables() const {
  constexpr std::array switches{"innodb_encrypt_tables", "innodb_encrypt_log", "aria_encrypt_tables"};
  const auto names_key_plugin = [](const std::string& argument) {
    const option parsed = parse_argument(argument);
    return parsed.name.starts_with("plugin_load") ? parsed.value.find("key_management") != std::string::npos
                                                  : parsed.name.find("key_management_") != std::string::npos;
  };
  return std::ranges::any_of(of_server, names_key_plugin) ||
         std::ranges::any_of(switches, [this](const char* name) { return is_on(value(name)); });
}

// With a binary log, recovery rolls back the prepared transactions that this log has lost.
bool configuration::syncs_each_commit() const {
  const std::string flush = value("innodb_flush_log_at_trx_commit").value_or("1");
  const bool has_binary_log = value("log_bin").value_or("OFF") != "OFF";
  return (flush == "1" || flush == "3") && (!has_binary_log || value("sync_binlog") == "1");
}

bool configuration::is_bootstrapped_by_hand() const {
  return is_on(last_value(command_line, "wsrep_new_cluster"));
}

std::string configuration::backup_bind_address() const {
  constexpr std::string_view key = ",bind=";
  const std::string options = "," + last_value(of_scripts, "sockopt").value_or("");
  const std::size_t at = options.find(key);
  if (at == std::string::npos) return {};
  const std::string rest = options.substr(at + key.size());
  return rest.substr(0, rest.find(','));
}

}  // namespace hauberk::wsrep
