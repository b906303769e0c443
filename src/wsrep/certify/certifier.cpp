#include "wsrep/certify/certifier.hpp"

#include <algorithm>
#include <utility>

namespace hauberk::wsrep {
namespace {

certification_keys keys_of(const wire::Message& said) {
  const auto span_of = [](const auto& hashes) {
    return std::span(hashes.data(), static_cast<std::size_t>(hashes.size()));
  };
  return {span_of(said.shared()), span_of(said.reference()), span_of(said.update()),
          span_of(said.exclusive())};
}

/// DDL conflicts with the transactions of its own server, too.
std::uint32_t lock_holder(std::uint32_t sender, const wire::Message& said) {
  return (said.flags() & abi::isolated) != 0 ? certification_index::without_locks : sender;
}

}  // namespace

void certifier::start(position_t after) {
  forget(after);
  alone_ = after;
  is_whole_ = false;
}

void certifier::forget(position_t upto) {
  clear(upto);
  complete_after_ = upto;
  missing_paths_ = 0;
  refused_.clear();
  alone_ = std::max(alone_, upto);
  is_whole_ = true;
}

void certifier::describe(wire::Checkpoint& into) const {
  into.set_after(complete_after_);
  position_t before = complete_after_;
  for (const position_t one : refused_) into.add_refused(one - std::exchange(before, one));
  into.set_old_after(horizon());
  into.set_young_after(young().after);
  into.set_young_paths(young().keys.size() + missing_paths_);
}

void certifier::describe_paths(wire::Checkpoint& into) const {
  for (const auto& [path, touched] : young().keys) into.add_young_hashes(path);
}

void certifier::resume(const wire::Checkpoint& from, position_t after) {
  forget(from.old_after());
  begin_generation(from.young_after());
  complete_after_ = after;
  if (after > from.young_after()) {
    for (const std::uint64_t path : from.young_hashes()) (void)young().keys[path];
    missing_paths_ = from.young_paths() - std::min<std::size_t>(from.young_paths(), young().keys.size());
  }
  position_t at = from.after();
  for (const std::uint64_t distance : from.refused()) {
    at += distance;
    if (at > after) refused_.push_back(at);
  }
}

verdict certifier::recall(position_t at, std::uint32_t sender, const wire::Message& said) {
  if (std::ranges::binary_search(refused_, at)) return verdict::refused;
  remember(at, keys_of(said), lock_holder(sender, said));
  return verdict::passed;
}

judgement certifier::judge(position_t at, std::uint32_t sender, const wire::Message& said,
                           std::optional<bool> is_refused) {
  const judgement made = decide(at, sender, said, is_refused);
  if (is_whole_ && made.what != verdict::passed) refused_.push_back(at);
  return made;
}

bool certifier::falls_short_of(const wire::Message& said, std::size_t paths) const {
  if (missing_paths_ != 0 && young().keys.size() + missing_paths_ + paths >= limits().keys) return true;
  const bool is_tested = (said.flags() & (abi::isolated | abi::rolls_back)) == 0;
  return is_tested && said.seen() >= horizon() && said.seen() < complete_after_;
}

judgement certifier::decide(position_t at, std::uint32_t sender, const wire::Message& said,
                            std::optional<bool> is_refused) {
  const auto is = [&](abi::flag one) { return (said.flags() & one) != 0; };
  const bool is_tested = !is(abi::isolated) && !is(abi::rolls_back);
  if (is_tested && is_whole_ && said.seen() < horizon()) return {verdict::too_old, 0};
  if (is_tested && said.seen() < complete_after_) is_whole_ = false;
  if (is_tested && !is_whole_ && !is_refused) return {verdict::unknown, 0};
  const certification found = check(keys_of(said), said.seen(), sender);
  judgement made{verdict::passed, std::max(found.depends_on, alone_)};
  if (is_tested && found.result == certification_result::conflict) made.what = verdict::refused;
  if (is_tested && !is_whole_) made.what = *is_refused ? verdict::refused : verdict::passed;
  if (made.what != verdict::passed) return made;

  if (!is_optimistic_ || is(abi::follows_all_seen))
    made.after = std::max<position_t>(made.after, std::min<position_t>(said.seen(), at - 1));
  // A part of a transaction comes after the parts before it.
  if (is(abi::isolated) || is(abi::runs_alone) || !is(abi::begins)) made.after = at - 1;
  if (is(abi::isolated) || is(abi::runs_alone)) alone_ = at;
  add_passed(at, sender, said);
  return made;
}

void certifier::add_passed(position_t at, std::uint32_t sender, const wire::Message& said) {
  const position_t young_after = young().after;
  add(at, keys_of(said), lock_holder(sender, said));
  if (young().after == young_after) {
    // Other servers may begin a generation here.
    if (young().keys.size() + missing_paths_ >= limits().keys) is_whole_ = false;
    return;
  }
  complete_after_ = std::max(complete_after_, horizon());
  missing_paths_ = 0;
  refused_.erase(refused_.begin(), std::ranges::upper_bound(refused_, complete_after_));
}

}  // namespace hauberk::wsrep
