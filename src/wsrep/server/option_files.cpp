#include "wsrep/server/option_files.hpp"

#include <array>
#include <string>
#include <string_view>
#include <vector>

#include "wsrep/os/files.hpp"

namespace hauberk::wsrep {
namespace {

/// The lines of these sections, and then the command line.
std::vector<std::string> read_sections(const option_exports& names, const char* const* sections) {
  std::vector<char*> arguments(*names.arguments, *names.arguments + *names.argument_count);
  const auto command_line = [&] { return std::vector<std::string>(arguments.begin(), arguments.end()); };
  // The server has changed to its data directory since, and keeps the absolute paths of these two.
  std::array<std::string, 2> files{"--defaults-file=", "--defaults-extra-file="};
  const std::array paths{*names.file, *names.extra_file};
  for (std::size_t i = 0; i < files.size(); ++i) {
    if (paths.at(i) == nullptr) continue;
    if (os::is_unreadable(paths.at(i))) return command_line();  // the server would log a fatal error
    const std::string prefix = files.at(i);
    files.at(i) += paths.at(i);
    for (char*& argument : arguments)
      if (std::string_view(argument).starts_with(prefix)) argument = files.at(i).data();
  }
  std::vector<char*> terminated = arguments;
  terminated.push_back(nullptr);
  int count = *names.argument_count;
  char** loaded = terminated.data();
  if (names.load("my", sections, &count, &loaded) != 0) return command_line();
  std::vector<std::string> all(loaded, loaded + count);
  names.unload(loaded);
  return all;
}

}  // namespace

configuration read_configuration(const option_exports& names) {
  if (!names.is_whole) return {};
  constexpr std::array<const char*, 2> script_sections{"sst", nullptr};
  return {.of_server = read_sections(names, names.sections),
          .of_scripts = read_sections(names, script_sections.data()),
          .command_line = {*names.arguments, *names.arguments + *names.argument_count}};
}

}  // namespace hauberk::wsrep
