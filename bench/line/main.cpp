// delay_line LAYOUT: the sites of a layout, for other programs to run in, until its input ends.
// It prints one line of JSON that describes them, and answers each line of input with the byte counts.
#include <iostream>

#include "line/probe.hpp"

int main(int count, char** words) try {
  using hauberk::bench::layouts;
  if (count != 2 || !layouts().contains(words[1])) {
    std::cerr << "delay_line: expected one of";
    for (const auto& [name, plan] : layouts()) std::cerr << " " << name;
    std::cerr << "\n";
    return 2;
  }
  const hauberk::bench::network lines(layouts().at(words[1]));
  auto description = probe(lines);
  for (unsigned i = 0; i < lines.plan().sites(); ++i)
    description["sites"].push_back(
        {{"host", lines.at(i).host()}, {"namespace", lines.at(i).namespace_path()}});
  std::cout << description << "\n" << std::flush;
  for (std::string request; std::getline(std::cin, request);)
    std::cout << nlohmann::json(lines.bytes()) << "\n" << std::flush;
  return 0;
} catch (const std::exception& problem) {
  std::cerr << "delay_line: " << problem.what() << "\n";
  return 1;
}
