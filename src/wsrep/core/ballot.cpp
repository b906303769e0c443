#include "wsrep/core/ballot.hpp"

#include <algorithm>
#include <charconv>
#include <iterator>
#include <utility>

namespace hauberk::wsrep {

ballot ballot::of_failure(std::string_view words) {
  constexpr std::string_view before = "Error_code: ";
  ballot made{unnamed};
  for (std::size_t at = words.find(before); at != words.npos; at = words.find(before)) {
    words.remove_prefix(at + before.size());
    std::uint32_t code = 0;
    std::from_chars(words.data(), words.data() + words.size(), code);
    if (code != 0) made.add(code);
  }
  return made;
}

void ballot::add(std::uint32_t error) {
  if (code != unnamed && others.size() < others_max) others.insert(code);
  code = error;
}

ballot ballot::unlike_all(std::uint32_t random) const {
  return {error_of(code) | (random % 0xFFFFU + 1) << 16U};
}

bool ballot::is_like(const ballot& other) const {
  const auto is_there = [&](std::uint32_t error) { return other.may_have(error); };
  return code == unnamed || is_there(code) || std::ranges::any_of(others, is_there);
}

bool ballot::agrees_with(const ballot& other) const {
  return is_like(other) ||
         (is_unlike_all() && other.is_unlike_all() && error_of(code) == error_of(other.code));
}

std::vector<ballot> most_alike(const std::vector<ballot>& failures) {
  std::set<std::uint32_t> codes;
  for (const ballot& one : failures) {
    codes.insert(one.code);
    codes.insert(one.others.begin(), one.others.end());
  }
  std::vector<ballot> most;
  for (const std::uint32_t code : codes) {
    std::vector<ballot> alike;
    std::ranges::copy_if(failures, std::back_inserter(alike),
                         [&](const ballot& one) { return one.may_have(code); });
    if (alike.size() > most.size()) most = std::move(alike);
  }
  return most;
}

}  // namespace hauberk::wsrep
