// The manual page and the completion for bash. Both are made from the description of the command line.
#include <algorithm>
#include <iterator>
#include <map>
#include <vector>

#include "base/format.hpp"
#include "tool/usage/usage.hpp"

namespace hauberk::tool {
namespace {

struct named_command {
  std::string name;  ///< with those above it, as in "hauberk certs renew"
  const CLI::App* is;
  std::vector<const CLI::Option*> flags;
};

std::vector<const CLI::Option*> options_of(const CLI::App& command) {
  return command.get_options([](const CLI::Option* one) { return !one->get_group().empty(); });
}

/// Each command stands before its own subcommands. `above`: the names above it, each followed by a blank.
std::vector<named_command> commands_of(const CLI::App& command, const std::string& above = "") {
  const std::string name = above + command.get_name();
  std::vector<named_command> all{{name, &command, options_of(command)}};
  for (const CLI::App* one : command.get_subcommands({}))
    std::ranges::copy(commands_of(*one, name + " "), std::back_inserter(all));
  return all;
}

/// Such as "TEXT" or "{a,b}", without the checks that CLI11 appends.
std::string value_name(const CLI::Option& option) {
  const std::string type = option.get_type_name();
  const std::size_t choices = type.find('{');
  if (choices != std::string::npos) return type.substr(choices);
  return type.starts_with("HOST:PORT") ? "HOST:PORT" : type.substr(0, type.find(':'));
}

std::string roff(std::string_view text) {
  static const std::map<char, const char*> escapes = {
      {'\\', "\\e"},
      {'\'', "\\(aq"},
      {'-', "\\-"},
      {'\n', "\n\\&"},
      {',', ",\\:"}};        // a long list of choices may be broken here
  std::string made = "\\&";  // a dot would begin a request
  for (const char one : text) made += escapes.contains(one) ? escapes.at(one) : std::string(1, one);
  return made + '\n';
}

/// Prose is filled. Examples, and lines that are set in columns, stay as they are.
std::string roff_of_footer(const std::string& footer) {
  std::string made = ".PP\n";
  bool is_filled = true;
  for (const std::string_view line : base::split(footer, '\n')) {
    const bool is_prose = line.find("  ") == std::string::npos && !line.starts_with("Example");
    if (is_prose != is_filled) made += is_prose ? ".fi\n.PP\n" : ".PP\n.nf\n";
    is_filled = is_prose;
    made += roff(line);
  }
  return is_filled ? made : made + ".fi\n";
}

std::string roff_of_options(const named_command& command) {
  std::string made;
  for (const CLI::Option* one : command.flags) {
    if (one == command.is->get_help_ptr() && command.is->get_parent() != nullptr) continue;
    const std::string value = one->nonpositional() ? value_name(*one) : "";
    made += ".TP\n.B " + roff(one->get_name(!one->nonpositional()) + (value.empty() ? "" : " " + value));
    made += roff(one->get_description() +
                 (one->get_default_str().empty() ? "" : " (default " + one->get_default_str() + ")"));
  }
  return made;
}

/// The words of "{a,b}".
std::string choices_of(const CLI::Option& option) {
  std::string name = value_name(option);
  if (!name.starts_with('{')) return "";
  std::ranges::replace(name, ',', ' ');
  return name.substr(1, name.size() - 2);
}

}  // namespace

std::string manual_page(const CLI::App& tool) {
  std::string page = ".TH HAUBERK 1 \"\" \"Hauberk " HAUBERK_VERSION
                     "\"\n.ad l\n.nh\n.SH NAME\nhauberk \\- set up, run and inspect a replication group\n"
                     ".SH SYNOPSIS\n.B hauberk\n.I COMMAND\n.RI [ OPTION ]...\n.SH DESCRIPTION\n";
  for (const named_command& one : commands_of(tool)) {
    const bool is_tool = one.is == &tool;
    if (!is_tool) page += ".SS " + one.name + "\n";
    page += roff(one.is->get_description()) + roff_of_options(one);
    if (is_tool)
      page += ".SH COMMANDS\n";
    else if (!one.is->get_footer().empty())
      page += roff_of_footer(one.is->get_footer());
  }
  return page + ".SH EXIT STATUS\n" + roff_of_footer(tool.get_footer()) +
         ".SH SEE ALSO\nThe package hauberk has the whole manual in\n.IR /usr/share/doc/hauberk/docs .\n";
}

std::string bash_completion(const CLI::App& tool) {
  const std::vector<named_command> all = commands_of(tool);
  std::string after_flag, after_command;
  for (const named_command& command : all) {
    std::string flags, words = base::join(command.is->get_subcommands({}), " ",
                                          [](const CLI::App*one) { return one->get_name(); });
    std::vector<const CLI::Option*> usable = command.flags;
    if (command.is->get_fallthrough())
      for (const CLI::Option* one : options_of(*command.is->get_parent()))
        if (one != command.is->get_parent()->get_help_ptr()) usable.push_back(one);
    for (const CLI::Option* one : usable) {
      if (!one->nonpositional()) {
        words += choices_of(*one);
        continue;
      }
      flags += one->get_name() + " ";
      if (!value_name(*one).empty())
        after_flag +=
            fmt::format("    '{} {}') words='{}' ;;\n", command.name, one->get_name(), choices_of(*one));
    }
    after_command += fmt::format("    '{}') words='{}' flags='{}' ;;\n", command.name, words, flags);
  }
  return fmt::format(R"(# Completion of hauberk for bash. Where it knows no words, bash offers file names.
_hauberk() {{
  local command=hauberk word words flags
  for word in "${{COMP_WORDS[@]:1:COMP_CWORD-1}}"; do
    case "$command $word" in {}) command+=" $word" ;; esac
  done
  case $command in
{}  esac
  [[ $2 != -* ]] || words=$flags
  case "$command $3" in
{}  esac
  mapfile -t COMPREPLY < <(compgen -W "$words" -- "$2")
}}
complete -o default -F _hauberk hauberk
)",
                     base::join(all, " | ", [](const named_command& one) { return "'" + one.name + "'"; }),
                     after_command, after_flag);
}

}  // namespace hauberk::tool
