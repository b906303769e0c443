// Prints the tables of options and of metrics in Markdown, each below the heading that it has in
// docs/reference. reference_pages.py writes them into the pages, or compares them with the pages.
#include <cstdio>
#include <string>
#include <string_view>
#include <vector>

#include "api/metrics/metrics.hpp"
#include "api/options/option_table.hpp"
#include "base/format.hpp"

namespace hauberk {
namespace {

void print_row(const std::vector<std::string_view>& cells) {
  std::string line = "|";
  for (const std::string_view cell : cells) line += cell.empty() ? " |" : fmt::format(" {} |", cell);
  std::puts(line.c_str());
}

void print_head(std::string_view heading, const std::vector<std::string_view>& columns) {
  fmt::print("## {}\n", heading);
  print_row(columns);
  for (std::size_t i = 0; i < columns.size(); ++i) fmt::print("|---");
  std::puts("|");
}

std::string code(std::string_view text) { return text.empty() ? "" : fmt::format("`{}`", text); }

void print_options() {
  for (const options::section& section : options::sections()) {
    print_head(section.heading, {"option", "default", "allowed", "changes", "meaning"});
    for (const options::row& row : section.rows)
      print_row({code(row.key), code(row.fallback),
                 row.allowed == options::yes_or_no ? "a boolean" : row.allowed, options::scope_of(row.change),
                 row.manual});
  }
}

void print_server_defaults() {
  const std::string common =
      "socket.ssl_cert=a.pem; socket.ssl_key=a-key.pem; socket.ssl_ca=ca.pem; node.state_dir=a; ";
  const config program = config::parse(common + "group.name=pages").value();
  const config server = config::parse(common + "node.profile=mariadb").value();
  print_head("Defaults at a MariaDB server", {"option", "default"});
  for (const options::row& row : options::rows()) {
    const std::string value = server.get(row.key).value();
    if (row.key != "node.profile" && value != program.get(row.key).value())
      print_row({code(row.key), code(value)});
  }
}

void print_metrics() {
  for (const metric_section& section : metric_sections()) {
    print_head(section.heading, {"name", "C++ member", "type", "meaning"});
    for (const metric_row& row : section.rows)
      print_row({code(row.name), code(row.member.name), prometheus_type(row), row.help});
  }
  print_head("Reasons for refused links", {"reason", "meaning"});
  for (const refusal_reason& reason : refusal_reasons()) print_row({code(reason.label), reason.manual});
}

}  // namespace
}  // namespace hauberk

int main(int count, char** arguments) {
  const std::string_view page = count == 2 ? arguments[1] : "";
  if (page == "options.md") {
    hauberk::print_options();
    hauberk::print_server_defaults();
  } else if (page == "metrics.md") {
    hauberk::print_metrics();
  } else {
    std::fputs("usage: reference_tables options.md|metrics.md\n", stderr);
    return 2;
  }
}
