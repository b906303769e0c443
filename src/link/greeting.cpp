#include "link/greeting.hpp"

#include <map>

#include "base/format.hpp"
#include "mesh/mesh.hpp"

namespace hauberk::link {
namespace {

constexpr std::size_t differences_max = 4;  ///< that are spelled out
constexpr std::size_t value_bytes_max = 100;

/// Values by key; those of a repeated key stand together.
using fields = std::map<std::string_view, std::string>;

fields fields_of(std::string_view policy) {
  fields made;
  for (const std::string_view line : base::split(policy, '\n')) {
    const auto equals = line.find('=');
    if (equals == std::string_view::npos) continue;
    auto& value = made[line.substr(0, equals)];
    if (!value.empty()) value += ",";
    value += line.substr(equals + 1);
  }
  return made;
}

std::string value_of(const fields& from, std::string_view key) {
  const auto found = from.find(key);
  if (found == from.end()) return key == "pc.durable" ? "no" : "not set";  // a policy leaves out "no"
  return found->second.empty() ? "empty" : printable(found->second, value_bytes_max);
}

/// One end of a link, and what a sentence calls it.
struct link_end {
  const mesh::hello& hello;
  std::string place;
};

std::string policy_mismatch(const link_end& own, const link_end& peer) {
  std::string text =
      policy_difference(own.hello.policy_text, peer.hello.policy_text, own.place.c_str(), peer.place.c_str());
  if (text.empty())
    text = fmt::format("its digest is {} {} and {} {}", printable(own.hello.policy_digest, value_bytes_max),
                       own.place, printable(peer.hello.policy_digest, value_bytes_max), peer.place);
  return "policy differs: " + text;
}

std::string quoted(const std::string& name) { return "'" + printable(name, 255) + "'"; }

std::string group_difference(const link_end& own, const link_end& peer) {
  return fmt::format("group.name is '{}' {} and {} {}", printable(own.hello.group, 255), own.place,
                     quoted(peer.hello.group), peer.place);
}

std::string version_difference(const link_end& own, const link_end& peer) {
  return fmt::format("protocol versions are {} to {} {} and {} to {} {}: none in common",
                     own.hello.protocol_min, own.hello.protocol_max, own.place, peer.hello.protocol_min,
                     peer.hello.protocol_max, peer.place);
}

std::string plaintext_difference(const link_end& own, const link_end& peer) {
  return "socket.ssl is required " + (own.hello.permits_plaintext ? peer : own).place +
         ", and the link is plaintext";
}

refusal for_both(errc code, const std::string& words) { return {code, words, words}; }

// The peer's log quotes its text after "the peer says", where "here" could mean either end. So that text has
// the names.
refusal seen_from_both(std::string (*words)(const link_end&, const link_end&), const mesh::hello& mine,
                       const mesh::hello& theirs, tls::check failed) {
  const auto by_name = [](const mesh::hello& hello) {
    return link_end{hello, "at " + printable(hello.name, 255)};
  };
  return {errc::refused, words({mine, "here"}, {theirs, "there"}), words(by_name(mine), by_name(theirs)),
          failed};
}

}  // namespace

std::string policy_difference(std::string_view here, std::string_view there, const char* word_for_here,
                              const char* word_for_there) {
  const fields ours = fields_of(here), theirs = fields_of(there);
  fields all = ours;
  all.insert(theirs.begin(), theirs.end());
  std::string text;
  std::size_t count = 0;
  for (const auto& [key, ignored] : all) {
    const auto a = ours.find(key), b = theirs.find(key);
    if (a != ours.end() && b != theirs.end() && a->second == b->second) continue;
    if (++count > differences_max) continue;
    text += (count > 1 ? "; " : "") + printable(key, value_bytes_max) + " is " + value_of(ours, key) + " " +
            word_for_here + " and " + value_of(theirs, key) + " " + word_for_there;
  }
  if (count > differences_max) text += "; and " + std::to_string(count - differences_max) + " more";
  return text;
}

refusal other_node(const std::string& expected, const mesh::hello& theirs) {
  return for_both(errc::closed, quoted(theirs.name) + " is " + std::string(mesh::words_other_node) + ", " +
                                    quoted(expected));
}

std::string policy_tag(const mesh::hello& mine) {
  constexpr std::size_t digits = 16;
  return "hauberk/1 " + mine.policy_digest.substr(0, digits);
}

std::string printable(std::string_view text, std::size_t most) {
  std::string made(text.substr(0, most));
  for (auto& c : made) {
    const auto byte = static_cast<unsigned char>(c);
    if (byte < 0x20 || byte == 0x7f) c = '?';
  }
  return made;
}

std::optional<refusal> check_hello(const mesh::hello& mine, const mesh::hello& theirs,
                                   const channel& through) {
  if (theirs.process == mine.process)
    return for_both(errc::refused, "this is " + std::string(mesh::words_itself));
  if (theirs.process.is_nil() || theirs.name.empty())
    return for_both(errc::refused, "a hello names its process and its member, one of them is empty");
  if (theirs.protocol_min > mine.protocol_max || mine.protocol_min > theirs.protocol_max ||
      theirs.protocol_min > theirs.protocol_max) {
    return seen_from_both(version_difference, mine, theirs, tls::check::version);
  }
  if (theirs.group != mine.group) return seen_from_both(group_difference, mine, theirs, tls::check::group);
  if (through.ours == nullptr) {
    if (!mine.permits_plaintext || !theirs.permits_plaintext)
      return seen_from_both(plaintext_difference, mine, theirs, tls::check::foreign);
  } else {
    const auto mismatch = [&](std::string_view who) {
      return printable(tls::identity_mismatch(*through.ours, *through.peer, theirs.name, who));
    };
    if (const std::string here = mismatch("the peer"); !here.empty())
      return refusal{errc::bad_certificate, here, mismatch("this node"), tls::check::identity};
  }
  if (theirs.policy_digest != mine.policy_digest && !theirs.is_visitor && !mine.is_visitor)
    return seen_from_both(policy_mismatch, mine, theirs, tls::check::policy);
  return std::nullopt;
}

}  // namespace hauberk::link
