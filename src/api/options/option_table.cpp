#include "api/options/option_table.hpp"

#include <algorithm>
#include <array>
#include <unordered_map>
#include <utility>

#include "api/options/option_setters.hpp"
#include "base/options.hpp"

namespace hauberk::options {
namespace {

namespace grammar = base::options;

struct alias {
  std::string_view name, key;
};
constexpr std::array aliases = {
    alias{"gmcast.group", "group.name"},
    alias{"wsrep_cluster_name", "group.name"},
    alias{"wsrep_cluster_address", "gmcast.peers"},
    alias{"wsrep_node_name", "node.name"},
    alias{"wsrep_node_address", "node.address"},
    alias{"base_dir", "node.state_dir"},
};

}  // namespace

std::string_view scope_of(change_kind what) {
  if (what == change_kind::refused) return "at the start";
  if (what == change_kind::group || what == change_kind::weight) return "for the group";
  return what == change_kind::file ? "by a reload" : "at once";
}

std::vector<section> sections() {
  return {identity_options(), membership_options(), timeout_options(), flow_options(),
          history_options(),  tls_options(),        service_options(), unsupported_options()};
}

const std::vector<row>& rows() {
  static const std::vector<row> all = [] {
    std::vector<row> gathered;
    for (section& part : sections())
      for (row& one : part.rows) gathered.push_back(std::move(one));
    return gathered;
  }();
  return all;
}

const row* find(std::string_view key) {
  static const std::unordered_map<std::string_view, const row*> known = [] {
    std::unordered_map<std::string_view, const row*> made;
    for (const row& one : rows()) made.emplace(one.key, &one);
    for (const alias& one : aliases) made.emplace(one.name, made.at(one.key));
    return made;
  }();
  if (const auto at = known.find(key); at != known.end()) return at->second;
  const auto at = key.find('-') == key.npos ? known.end() : known.find(grammar::plain_key(key));
  return at == known.end() ? nullptr : at->second;
}

std::string written(const texts& from) {
  const auto state_dir = from.find("node.state_dir");
  const bool has_state_dir = state_dir != from.end() && !state_dir->second.empty();
  std::string text;
  for (const row& one : rows()) {
    const auto at = from.find(one.key);
    const bool is_none = one.key == "gcache.dir" && has_state_dir;  // and no history file beside it
    if (at == from.end() || (at->second.empty() && !is_none)) continue;
    // Without a host it was not given: the others dial the one that they see.
    if (one.key == "node.address" && at->second.starts_with(':')) continue;
    text += std::string(one.key) + " = " + grammar::quoted(at->second) + "; ";
  }
  return text;
}

std::string_view nearest(std::string_view key) {
  const auto distance = [&](const row& to) { return grammar::distance(key, to.key); };
  return std::ranges::min_element(rows(), {}, distance)->key;
}

std::string_view misspelt(std::string_view key) {
  constexpr std::size_t slip = 2;
  for (const row& one : rows())
    if (grammar::distance(key, one.key, slip) <= slip) return nearest(key);
  for (const alias& one : aliases)
    if (one.name.starts_with("wsrep_") && grammar::distance(key, one.name, slip) <= slip) return one.name;
  return {};
}

}  // namespace hauberk::options
