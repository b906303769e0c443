#include "wsrep/certify/certifier.hpp"

#include <algorithm>
#include <utility>

namespace hauberk::wsrep {
namespace {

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
  alone_ = after;
  is_whole_ = false;
}

void certifier::forget(position_t upto) {
  young_ = std::make_unique<generation>(upto);
  old_ = std::make_unique<generation>(upto);
  known_after_ = complete_after_ = upto;
  missing_paths_ = 0;
  refused_.clear();
  alone_ = std::max(alone_, upto);
  is_whole_ = true;
}

void certifier::describe(wire::Checkpoint& into) const {
  into.set_after(complete_after_);
  position_t before = complete_after_;
  for (const position_t one : refused_) into.add_refused(one - std::exchange(before, one));
  into.set_old_after(known_after_);
  into.set_young_after(young_->after);
  into.set_young_paths(young_->paths.size() + missing_paths_);
}

void certifier::describe_paths(wire::Checkpoint& into) const {
  for (const auto& [path, touched] : young_->paths) into.add_young_hashes(path);
}

void certifier::resume(const wire::Checkpoint& from, position_t after) {
  forget(from.old_after());
  young_ = std::make_unique<generation>(from.young_after());
  complete_after_ = after;
  if (after > from.young_after()) {
    for (const std::uint64_t path : from.young_hashes()) (void)young_->paths[path];
    missing_paths_ = from.young_paths() - std::min<std::size_t>(from.young_paths(), young_->paths.size());
  }
  position_t at = from.after();
  for (const std::uint64_t distance : from.refused()) {
    at += distance;
    if (at > after) refused_.push_back(at);
  }
}

verdict certifier::recall(position_t at, std::uint32_t sender, const wire::Message& said) {
  if (std::ranges::binary_search(refused_, at)) return verdict::refused;
  remember(at, sender, said);
  return verdict::passed;
}

judgement certifier::judge(position_t at, std::uint32_t sender, const wire::Message& said,
                           std::optional<bool> is_refused) {
  const judgement made = decide(at, sender, said, is_refused);
  if (is_whole_ && made.what != verdict::passed) refused_.push_back(at);
  return made;
}

bool certifier::falls_short_of(const wire::Message& said, std::size_t paths) const {
  if (missing_paths_ != 0 && young_->paths.size() + missing_paths_ + paths >= limits_.paths) return true;
  const bool is_tested = (said.flags() & (abi::isolated | abi::rolls_back)) == 0;
  return is_tested && said.seen() >= known_after_ && said.seen() < complete_after_;
}

judgement certifier::decide(position_t at, std::uint32_t sender, const wire::Message& said,
                            std::optional<bool> is_refused) {
  const auto is = [&](abi::flag one) { return (said.flags() & one) != 0; };
  const bool is_tested = !is(abi::isolated) && !is(abi::rolls_back);
  judgement made{verdict::passed, std::max(known_after_, alone_)};
  if (is_tested && is_whole_ && said.seen() < known_after_) return {verdict::too_old, 0};
  if (is_tested && said.seen() < complete_after_) is_whole_ = false;
  if (is_tested && !is_whole_ && !is_refused) return {verdict::unknown, 0};
  each_path(said, [&](auto path, auto how) { weigh(path, how, sender, said.seen(), made); });
  if (!is_tested) made.what = verdict::passed;
  if (is_tested && !is_whole_) made.what = *is_refused ? verdict::refused : verdict::passed;
  if (made.what != verdict::passed) return made;

  if (!is_optimistic_ || is(abi::follows_all_seen))
    made.after = std::max<position_t>(made.after, std::min<position_t>(said.seen(), at - 1));
  // A part of a transaction comes after the parts before it.
  if (is(abi::isolated) || is(abi::runs_alone) || !is(abi::begins)) made.after = at - 1;
  if (is(abi::isolated) || is(abi::runs_alone)) alone_ = at;
  remember(at, sender, said);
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

void certifier::remember(position_t at, std::uint32_t sender, const wire::Message& said) {
  const touch by{at, (said.flags() & abi::isolated) != 0 ? 0 : sender};
  generation& into = at > young_->after ? *young_ : *old_;
  each_path(said, [&](auto path, auto how) { remember(into.paths[path], how, by); });
}

void certifier::remember(touches& known, abi::key_type how, touch by) {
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
  if (at - young_->after < limits_.positions && young_->paths.size() < limits_.paths) {
    // Other servers may begin a generation here.
    if (young_->paths.size() + missing_paths_ >= limits_.paths) is_whole_ = false;
    return;
  }
  known_after_ = young_->after;
  complete_after_ = std::max(complete_after_, known_after_);
  missing_paths_ = 0;
  refused_.erase(refused_.begin(), std::ranges::upper_bound(refused_, complete_after_));
  old_ = std::exchange(young_, std::make_unique<generation>(at));
}

}  // namespace hauberk::wsrep
