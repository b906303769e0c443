#include "wsrep/certify/certifier.hpp"

#include <algorithm>
#include <utility>

namespace hauberk::wsrep {
namespace {

constexpr position_t kept_positions = 32'768;
constexpr std::size_t kept_paths = 1'000'000;

template <typename Then>
void each_path(const wire::Message& said, Then then) {
  for (const auto one : said.shared()) then(one, abi::shared);
  for (const auto one : said.reference()) then(one, abi::reference);
  for (const auto one : said.update()) then(one, abi::update);
  for (const auto one : said.exclusive()) then(one, abi::exclusive);
}

}  // namespace

void certifier::start(position_t after) {
  forget(after);
  is_whole_ = false;
}

void certifier::forget(position_t upto) {
  young_ = std::make_unique<generation>(upto);
  old_ = std::make_unique<generation>(upto);
  known_after_ = upto;
  alone_ = std::max(alone_, upto);
  is_whole_ = true;
}

judgement certifier::judge(position_t at, std::uint32_t sender, const wire::Message& said,
                           std::optional<bool> is_refused) {
  const auto is = [&](abi::flag one) { return (said.flags() & one) != 0; };
  const bool is_tested = !is(abi::isolated) && !is(abi::rolls_back);
  judgement made{verdict::passed, std::max(known_after_, alone_)};
  if (is_tested && !is_whole_ && !is_refused) return {verdict::unknown, 0};
  if (is_tested && is_whole_ && said.seen() < known_after_) return {verdict::too_old, 0};
  each_path(said, [&](auto path, auto how) { weigh(path, how, sender, said.seen(), made); });
  if (!is_tested) made.what = verdict::passed;
  if (is_tested && !is_whole_) made.what = *is_refused ? verdict::refused : verdict::passed;
  if (made.what != verdict::passed) return made;

  if (!is_optimistic_ || is(abi::follows_all_seen))
    made.after = std::max<position_t>(made.after, std::min<position_t>(said.seen(), at - 1));
  // A part of a transaction comes after the parts before it.
  if (is(abi::isolated) || is(abi::runs_alone) || !is(abi::begins)) made.after = at - 1;
  if (is(abi::isolated) || is(abi::runs_alone)) alone_ = at;
  const touch by{at, is(abi::isolated) ? 0 : sender};
  each_path(said, [&](auto path, auto how) { remember(path, how, by); });
  make_room(at);
  return made;
}

// Two that exclude one another: what the other one did is a conflict where it was not seen and is another
// server's; where it was, or is the same server's, whose own locks keep the order, this one waits for it.
void certifier::weigh(std::uint64_t path, abi::key_type how, std::uint32_t sender, position_t seen,
                      judgement& so_far) const {
  const auto excludes = [&](const touch& found) {
    if (found.at > seen && found.sender != sender) so_far.what = verdict::refused;
    so_far.after = std::max(so_far.after, found.at);
  };
  const auto precedes = [&](position_t found) { so_far.after = std::max(so_far.after, found); };
  for (const generation* one : {young_.get(), old_.get()}) {
    const auto at = one->paths.find(path);
    if (at == one->paths.end()) continue;
    const touches& found = at->second;
    excludes(found.exclusive);
    switch (how) {
      case abi::shared:
      case abi::reference:
        precedes(found.update.at);
        break;
      case abi::update:
        excludes(found.update);
        precedes(std::max(found.reference.at, found.shared));
        break;
      case abi::exclusive:
        excludes(found.update);
        excludes(found.reference);
        excludes(found.other_reference);
        precedes(found.shared);
        break;
    }
  }
}

void certifier::remember(std::uint64_t path, abi::key_type how, touch by) {
  touches& known = young_->paths[path];
  switch (how) {
    case abi::shared:
      known.shared = by.at;
      break;
    case abi::reference:
      if (known.reference.sender != by.sender) known.other_reference = known.reference;
      known.reference = by;
      break;
    case abi::update:
      known.update = by;
      break;
    case abi::exclusive:
      known.exclusive = by;
      break;
  }
}

void certifier::make_room(position_t at) {
  if (at - young_->after < kept_positions && young_->paths.size() < kept_paths) return;
  known_after_ = young_->after;
  old_ = std::exchange(young_, std::make_unique<generation>(at));
}

}  // namespace hauberk::wsrep
