// Compares the definitions, accounts and rows of MariaDB servers. Each server's provider describes them over
// the group's port (wsrep/node/comparisons.hpp), so no SQL account is needed.
#include <algorithm>
#include <map>
#include <random>
#include <set>
#include <sstream>

#include "base/format.hpp"
#include "link/greeting.hpp"
#include "tool/doctor/checks.hpp"

namespace hauberk::tool {
namespace {

using namespace std::chrono_literals;

using object_parts = std::map<std::string, std::string>;         ///< the values, by part
using server_description = std::map<std::string, object_parts>;  ///< by object
using server_descriptions = std::map<std::string, server_description>;

result<server_description> read_description(conversation& server) {
  std::string text;
  for (bool is_last = false; !is_last;) {
    server.set_patience(30s);
    const auto message = server.next_message();
    if (!message) return message.error();
    if (std::holds_alternative<mesh::stream_room>(*message)) continue;
    const auto* data = std::get_if<mesh::stream_data>(&*message);
    if (data == nullptr) return unexpected(*message);
    text.append(reinterpret_cast<const char*>(data->bytes.bytes().data()), data->bytes.size());
    is_last = data->is_last;
  }
  server_description description;
  std::istringstream lines(text);
  for (std::string line, object, part, value; std::getline(lines, line);) {
    std::istringstream fields(line);
    if (std::getline(fields, object, '\t') && std::getline(fields, part, '\t') && std::getline(fields, value))
      description[object].emplace(part, value);  // an error comes first
  }
  return description;
}

/// Of all servers that answer, from one position of the log.
server_descriptions ask_servers(const asking& with, const answer& members, bool has_all_rows,
                                std::vector<std::string>& remarks) {
  const auto leave_out = [&](const std::string& name, const error& why) {
    remarks.push_back(link::printable("the data of " + name + " were not compared: " + why.text));
  };
  std::random_device random;
  const std::string purpose = fmt::format("compare/1 {} {}", has_all_rows ? "rows" : "sample",
                                          std::uniform_int_distribution<std::uint64_t>(1)(random));
  std::map<std::string, std::unique_ptr<conversation>> servers;
  for (const mesh::member_report& member : members.members) {
    if (member.state && member.state->is_arbitrator) continue;
    const std::string& address = member.name == members.name ? with.address : member.address;
    auto server = address.empty() ? error(errc::refused, "its address is not known")
                                  : open_stream({with.who, address}, member.name, purpose);
    if (server)
      servers.emplace(member.name, std::move(*server));
    else
      leave_out(member.name, server.error());
  }
  server_descriptions descriptions;
  const auto sends_note = [](auto& server) { return !!server.second->say(mesh::stream_data{{}, true}); };
  if (servers.size() < 2 || std::ranges::none_of(servers, sends_note)) return descriptions;
  for (auto& [name, server] : servers) {
    if (auto description = read_description(*server))
      descriptions.emplace(name, std::move(*description));
    else
      leave_out(name, description.error());
  }
  return descriptions;
}

/// Empty if all servers have that object alike.
std::string difference_of(const std::string& object, const server_descriptions& descriptions) {
  std::map<object_parts, std::vector<std::string>> variants;  // with their servers
  std::vector<std::string> having, lacking, failing;
  std::string failure;
  for (const auto& [server, description] : descriptions) {
    const auto found = description.find(object);
    (found == description.end() ? lacking : having).push_back(server);
    if (found == description.end()) continue;
    variants[found->second].push_back(server);
    const auto failed =
        std::ranges::find_if(found->second, [](auto& part) { return part.second.starts_with('!'); });
    if (failed == found->second.end()) continue;
    failing.push_back(server);
    failure = failed->second.substr(1);
  }
  if (!failing.empty())
    return fmt::format("{} cannot be read at {}: {}", object, base::join(failing, ", "), failure);
  if (!lacking.empty())
    return fmt::format("{} exists at {}, and not at {}", object, base::join(having, ", "),
                       base::join(lacking, ", "));
  if (variants.size() == 1) return {};

  const auto usual =
      std::ranges::max_element(variants, {}, [](auto& variant) { return variant.second.size(); });
  std::vector<std::string> others;
  std::set<std::string> parts;
  for (const auto& [variant, servers] : variants) {
    if (variant != usual->first) others.insert(others.end(), servers.begin(), servers.end());
    std::vector<std::pair<std::string, std::string>> unequal;
    std::ranges::set_symmetric_difference(variant, usual->first, std::back_inserter(unequal));
    for (const auto& [part, value] : unequal) parts.insert(part.substr(part.starts_with('~') ? 1 : 0));
  }
  std::ranges::sort(others);
  return fmt::format("{} at {} differs from {} in: {}", object, base::join(others, ", "),
                     base::join(usual->second, ", "), base::join(parts, ", "));
}

struct comparison_round {
  std::vector<std::string> servers;
  std::map<std::string, std::string> differences;  ///< by object
  bool has_met_ddl = false, has_several_releases = false;
};

// NOLINTNEXTLINE(performance-unnecessary-value-param): it changes them, through structured bindings
comparison_round compare_descriptions(server_descriptions descriptions) {
  comparison_round round;
  std::set<std::string> releases, objects;
  for (auto& [server, description] : descriptions) {
    round.servers.push_back(link::printable(server));
    round.has_met_ddl = round.has_met_ddl || description[""]["ddl"] != "0";
    releases.insert(description[""]["release"]);
    description.erase("");
  }
  round.has_several_releases = releases.size() > 1;
  for (auto& [server, description] : descriptions) {
    for (auto& [object, parts] : description)
      if (round.has_several_releases)
        std::erase_if(parts, [](auto& part) { return part.first.starts_with('~'); });
    std::erase_if(description, [](auto& object) { return object.second.empty(); });
    for (const auto& [object, parts] : description) objects.insert(object);
  }
  for (const std::string& object : objects)
    if (const std::string difference = difference_of(object, descriptions); !difference.empty())
      round.differences[object] = link::printable(difference);
  return round;
}

}  // namespace

// Definitions and accounts have no snapshot. So a difference counts only in a round that has met no DDL.
compared_servers compare_servers(const asking& with, const answer& members, bool has_all_rows) {
  constexpr int rounds_max = 3;
  constexpr std::size_t named_max = 50;
  compared_servers compared;
  comparison_round last;
  for (int count = 0; count == 0 || (count < rounds_max && last.has_met_ddl && !last.differences.empty());
       ++count) {
    compared.remarks.clear();
    comparison_round next = compare_descriptions(ask_servers(with, members, has_all_rows, compared.remarks));
    if (next.has_met_ddl && next.servers == last.servers)
      std::erase_if(next.differences,
                    [&](auto& difference) { return !last.differences.contains(difference.first); });
    last = std::move(next);
  }
  if (last.servers.size() < 2) return compared;
  if (last.has_several_releases)
    compared.remarks.emplace_back(
        "not compared between releases of MariaDB: expressions, the queries of views, partitions, sequences, "
        "and most options of tables");
  compared.do_differ = !last.has_met_ddl && !last.differences.empty();
  std::size_t named = 0;
  for (const auto& [object, difference] : last.differences) {
    if (++named > named_max) break;
    if (compared.do_differ)
      compared.findings.push_back(tls::warning("data", difference));
    else
      compared.remarks.push_back("not compared, because DDL ran meanwhile: " + link::printable(object));
  }
  if (compared.do_differ)
    compared.findings.push_back(tls::warning(
        "data", fmt::format("the servers differ in {} of their objects", last.differences.size()),
        "stop the writes to those, and see 'Compare the servers' in the manual"));
  if (last.differences.empty())
    compared.findings.push_back(
        tls::good("data",
                  fmt::format("{} have the same definitions, accounts and {}", base::join(last.servers, ", "),
                              has_all_rows ? "rows" : "first and last rows"),
                  has_all_rows ? "" : "--rows compares all rows"));
  return compared;
}

}  // namespace hauberk::tool
