#include "wsrep/core/donor_choice.hpp"

#include <algorithm>
#include <boost/algorithm/string/trim.hpp>
#include <random>

#include "base/format.hpp"

namespace hauberk::wsrep {
namespace {

// Words of a request's purpose.
constexpr std::string_view notice_word = "notice", reliable_word = "reliable",
                           segment_word = "segment=", given_up_word = "given-up";

/// A server whose name is not unique has its address or a suffix behind that: see member_name.hpp. MariaDB
/// refuses the signs in such a name in `wsrep_sst_donor`, so `_` stands for each of them.
bool has_server_name(const std::string& member, const std::string& name) {
  const auto is_meant = [](char in_member, char in_name) {
    return in_member == in_name ||
           (in_name == '_' && std::string_view("~@:[]").find(in_member) != std::string_view::npos);
  };
  return std::ranges::equal(member, name, is_meant) || member.starts_with(name + "@") ||
         member.starts_with(name + "~");
}

}  // namespace

donor_list donor_list::parse(std::string_view text) {
  donor_list list{{}, false};
  const std::string terminated = std::string(text) + ',';  // so an empty name at the end counts
  for (const std::string_view part : base::split(terminated, ',')) {
    const std::string_view name = boost::trim_copy_if(part, boost::is_any_of(" "));
    if (name.empty())
      list.allows_others = true;
    else
      list.names.emplace_back(name);
  }
  return list;
}

bool donor_list::has(const std::string& member) const {
  return std::ranges::any_of(names, [&](const std::string& name) { return has_server_name(member, name); });
}

std::vector<donor_request> donor_requests(const donor_list& list, unsigned segment,
                                          const std::vector<std::string>& members, std::uint32_t seed) {
  std::vector<std::string> named, others = members;
  for (const std::string& name : list.names) {
    const auto matches = [&](const std::string& member) { return has_server_name(member, name); };
    std::ranges::copy_if(others, std::back_inserter(named), matches);
    std::erase_if(others, matches);
  }
  std::vector<donor_request> round;
  const auto ask = [&](const std::vector<std::string>& servers, const std::string& conditions) {
    for (const std::string& member : servers)
      round.push_back({member, "state " + conditions, conditions == notice_word});
  };
  const std::string reliable(reliable_word);
  ask(named, reliable);
  std::vector<std::string> allowed = named;
  if (list.allows_others) {
    ask(others, reliable + " " + std::string(segment_word) + std::to_string(segment));
    ask(others, reliable);
    allowed.insert(allowed.end(), others.begin(), others.end());
  }
  std::ranges::shuffle(allowed, std::mt19937(seed));
  ask(allowed, "any");
  // After a crash of all servers they may wait to learn that this one has no newer data: see roll_call.hpp.
  if (!list.allows_others) ask(others, std::string(notice_word));
  return round;
}

std::vector<donor_request> first_choice(const donor_list& list, std::vector<donor_request> round) {
  const auto is_weaker = [&](const donor_request& request) {
    return request.purpose != round.front().purpose || (!list.names.empty() && !list.has(request.member));
  };
  round.erase(std::ranges::find_if(round, is_weaker), round.end());
  return round;
}

void add_given_up(std::vector<donor_request>& round) {
  for (donor_request& request : round) request.purpose += " " + std::string(given_up_word);
}

bool says_given_up(std::string_view purpose) {
  return std::ranges::count(base::split(purpose, ' '), given_up_word) != 0;
}

std::optional<std::string> refusal_to_donate(const donor_state& donor, std::string_view purpose) {
  for (const std::string_view word : base::split(purpose, ' ')) {
    if (word == notice_word) return "the joiner's wsrep_sst_donor does not name this server";
    if (word == reliable_word && donor.has_failed) return "its last copy has failed";
    if (word.starts_with(segment_word) && word.substr(segment_word.size()) != std::to_string(donor.segment))
      return "it is in another gmcast.segment";
  }
  if (donor.is_stateless) return "it has gcs.stateless set";
  if (donor.has_open_change) return "it runs non-blocking DDL";
  if (!donor.is_synced) return "it is not Synced: it is desynced, gives another copy, or catches up";
  return std::nullopt;
}

}  // namespace hauberk::wsrep
