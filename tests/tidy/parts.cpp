// The parts of src/replica form no cycle, and read the common state as `const`. Neither the parts nor the
// folders of src/wsrep form one, and the simulator can run all of them.
#include <algorithm>
#include <regex>
#include <sstream>

#include "tidy/rules.hpp"

namespace hauberk::tidy {
namespace {

constexpr std::string_view replica = "src/replica/", provider = "src/wsrep/";
/// It puts `core` behind the interface that the parts take their types from.
constexpr std::string_view facade = "src/replica/replica.cpp";

using graph = std::map<std::string, std::set<std::string>>;

std::vector<std::string> includes_of(const std::string& text) {
  static const std::regex include(R"re(#include "((?:replica|wsrep)/[\w/]+\.hpp)")re");
  std::vector<std::string> headers;
  for (std::sregex_iterator at(text.begin(), text.end(), include), end; at != end; ++at)
    headers.push_back("src/" + (*at)[1].str());
  return headers;
}

/// A part is a header, with the source of its name, and with sources without a header that include it first.
std::string part_of(const std::string& path, const std::map<std::string, std::string>& files) {
  std::string header = path.substr(0, path.size() - 3) + "hpp";
  if (files.contains(header)) return header;
  const std::vector<std::string> headers = includes_of(files.at(path));
  return headers.empty() ? path : headers.front();
}

/// True if there is one behind the end of `way`, which then ends with it.
bool find_cycle(const graph& uses, std::vector<std::string>& way, std::set<std::string>& done) {
  const auto from = uses.find(way.back());
  if (from == uses.end() || done.contains(way.back())) return false;
  for (const std::string& next : from->second) {
    const auto seen = std::ranges::find(way, next);
    const bool is_closed = seen != way.end();
    if (is_closed) way.erase(way.begin(), seen);
    way.push_back(next);
    if (is_closed || find_cycle(uses, way, done)) return true;
    way.pop_back();
  }
  done.insert(way.back());
  return false;
}

/// A cycle that includes do not show needs a callback.
void check_lines(const std::string& path, const std::string& text, std::vector<finding>& found) {
  static const std::regex callback(
      R"(\bvirtual\b|\bstd::function<.*>\s*&?\s*\w+_\s*[;={]|\(\s*\*\s*\w+_\s*\)\s*\()");
  static const std::regex writable(R"((^|[(,<]|^\s+)\s*member_state\s*[&*])");
  std::istringstream lines(code_only(text));
  std::size_t number = 0;
  for (std::string line; std::getline(lines, line);) {
    ++number;
    if (std::regex_search(line, callback))
      found.push_back({path, number, "a part keeps no callback: return what happened, and let `core` go on"});
    if (std::regex_search(line, writable))
      found.push_back(
          {path, number, "a part reads `member_state` as const: take a reference to what it owns"});
  }
}

/// The simulator replaces os/ and the tunnel, and gives no server an allow list.
void check_system_use(const std::string& path, const std::string& text, std::vector<finding>& found) {
  static const std::regex replaced(R"(/(os/\w+|sst/tunnel|sst/own_port|options/allow_list)\.[ch]pp$)");
  static const std::regex system(
      R"(\bstd::(mutex|condition_variable|j?thread|async|promise|\w+_semaphore|this_thread|random_device)\b|_clock::now|\border_gate\b)");
  static const std::regex shell(R"(\bos::|\bgroup\s*[&*]|\bserver\s*[&*]|\bstd::atomic\b)");
  if (std::regex_search(path, replaced)) return;
  const bool is_of_core = path.starts_with("src/wsrep/core/");
  std::istringstream lines(code_only(text));
  std::size_t number = 0;
  for (std::string line; std::getline(lines, line);) {
    ++number;
    if (std::regex_search(line, system))
      found.push_back({path, number, "the simulator cannot run this: use wsrep/os/"});
    if (is_of_core && std::regex_search(line, shell))
      found.push_back(
          {path, number, "the core has no thread, clock or I/O: take an input, or add an effect"});
  }
}

void check_cycles(const graph& uses, const std::string& kind, std::vector<finding>& found) {
  std::set<std::string> done;
  for (const auto& [part, used] : uses) {
    std::vector<std::string> way{part};
    if (!find_cycle(uses, way, done)) continue;
    std::string text = "a cycle of " + kind + ":";
    for (const std::string& one : way)
      text += " ./" + one.substr((one.starts_with(replica) ? replica : provider).size());
    found.push_back({way.front(), 0, text + "; return what happened, and let the caller go on"});
    return;
  }
}

std::string folder_of(const std::string& path) { return path.substr(0, path.rfind('/') + 1); }

}  // namespace

std::vector<finding> check_parts(const std::map<std::string, std::string>& files) {
  std::vector<finding> found;
  graph parts, folders;
  for (const auto& [path, text] : files) {
    const bool is_of_provider = path.starts_with(provider);
    if (!(is_of_provider || path.starts_with(replica)) || !path.ends_with("pp") || path == facade) continue;
    is_of_provider ? check_system_use(path, text, found) : check_lines(path, text, found);
    const std::string part = part_of(path, files);
    for (const std::string& header : includes_of(text)) {
      if (header != part) parts[part].insert(header);
      if (is_of_provider && folder_of(header) != folder_of(path))
        folders[folder_of(path)].insert(folder_of(header));
    }
  }
  check_cycles(parts, "parts", found);
  check_cycles(folders, "folders", found);
  return found;
}

}  // namespace hauberk::tidy
