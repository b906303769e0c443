// The guard's trust anchors: what this node knows about those that policies name, which ones its files have
// beyond the policy in force, and which ones the group has dropped.
#include <algorithm>
#include <set>
#include <utility>

#include "engine/certificates/guard.hpp"
#include "engine/certificates/watch.hpp"
#include "engine/policy/policy.hpp"
#include "link/greeting.hpp"

namespace hauberk::engine {
namespace {

using anchors_t = std::vector<base::anchor_id>;

const base::anchor_id* find(const anchors_t& in, const std::string& fingerprint) {
  const auto at = std::ranges::find(in, fingerprint, &base::anchor_id::fingerprint);
  return at == in.end() ? nullptr : &*at;
}

/// The same name and key, whichever certificate it is.
bool has(const anchors_t& in, const base::anchor_id& what) {
  return std::ranges::any_of(in, [&](const base::anchor_id& one) {
    return one.fingerprint == what.fingerprint || (!one.identity.empty() && one.identity == what.identity);
  });
}

void add_known(anchors_t& to, const anchors_t& from) {
  for (const base::anchor_id& one : from)
    if (!one.identity.empty() && to.size() < base::limits::anchors_max &&
        find(to, one.fingerprint) == nullptr)
      to.push_back(one);
}

}  // namespace

void guard::know_anchors(anchors_t all, anchors_t dropped) {
  const std::lock_guard hold(mutex_);
  known_anchors_ = std::move(all);
  dropped_anchors_ = std::move(dropped);
}

void guard::hear_anchors(anchors_t told) {
  const std::lock_guard hold(mutex_);
  told_anchors_ = std::move(told);
}

void guard::note_names(const anchors_t& told) {
  const std::lock_guard hold(mutex_);
  for (const base::anchor_id& one : told)
    if (names_.size() < base::limits::anchors_max && !one.fingerprint.empty() && !one.words.empty())
      names_.try_emplace(one.fingerprint, link::printable(one.words, base::limits::anchor_words_bytes_max));
}

std::string guard::with_names(std::string text) const {
  const std::lock_guard hold(mutex_);
  std::map<std::string, std::string> all = names_;
  for (const base::anchor_id& one : names_of_anchors())
    if (!one.words.empty()) all.insert_or_assign(one.fingerprint, one.words);
  constexpr std::string_view before = "the trust anchor with the SHA-256 fingerprint ";
  for (const auto& [fingerprint, name] : all)
    if (const auto at = text.find(std::string(before) + fingerprint); at != std::string::npos)
      text.insert(at + before.find("with"), name + ", ");
  return text;
}

// With `mutex_` held. What this node has seen itself comes before what others say.
anchors_t guard::names_of_anchors() const {
  anchors_t all = file_anchors_;
  for (const protection_ptr& each : faces_.encrypted()) add_known(all, each->security->anchors_in_policy());
  add_known(all, known_anchors_);
  add_known(all, told_anchors_);
  return all;
}

anchors_t guard::anchors() const {
  anchors_t all;
  for (const protection_ptr& each : both().encrypted()) add_known(all, each->security->anchors_in_policy());
  return all;
}

anchors_t guard::anchors_to_tell() const {
  anchors_t all = anchors();
  const std::lock_guard hold(mutex_);
  add_known(all, file_anchors_);
  if (all.size() > base::limits::anchors_told_max) all.resize(base::limits::anchors_told_max);
  return all;
}

anchors_t guard::dropped_anchors() const {
  const std::lock_guard hold(mutex_);
  return dropped_anchors_;
}

void guard::forget_dropped() {
  const std::lock_guard hold(mutex_);
  dropped_anchors_.clear();
}

// Else the next restart would bring back, out of an old bundle, a CA that was dropped because its key is
// stolen.
void guard::drop_anchors(const std::string& before) {
  const protection_ptr now = current();
  if (!now->security) return;
  const anchors_t& policy = now->security->anchors_in_policy();
  const std::lock_guard hold(mutex_);
  anchors_t all = std::exchange(dropped_anchors_, {});
  const anchors_t known = names_of_anchors();
  for (const std::string& one : anchors_of(before))
    if (const auto* was = find(known, one); was != nullptr && !has(all, *was)) all.push_back(*was);
  for (const base::anchor_id& one : all)
    if (has(file_anchors_, one) && !has(policy, one) && dropped_anchors_.size() < base::limits::anchors_max)
      dropped_anchors_.push_back(one);
}

std::string guard::without_dropped(const std::string& policy_text) const {
  const std::lock_guard hold(mutex_);
  if (dropped_anchors_.empty()) return policy_text;
  const anchors_t known = names_of_anchors();
  std::set<std::string> left;
  for (const std::string& one : anchors_of(policy_text)) {
    const auto* id = find(known, one);
    if (!has(dropped_anchors_, id == nullptr ? base::anchor_id{one, {}, {}} : *id)) left.insert(one);
  }
  return with_anchor_list(policy_text, left);
}

result<void> guard::check_dropped(const std::string& policy_text) const {
  const std::string now = current()->policy_text;
  const std::vector<std::string> before = anchors_of(now), left = anchors_of(without_dropped(policy_text));
  for (const std::string& one : anchors_of(policy_text)) {
    if (std::ranges::find(left, one) != left.end() || std::ranges::find(before, one) != before.end())
      continue;
    const auto all = local().security.anchors_known;
    const auto* id = find(all, one);
    return error(
        errc::refused,
        "the group no longer trusts the trust anchor " +
            (id == nullptr || id->words.empty() ? "with the SHA-256 fingerprint " + one : id->words) +
            ", which is still in socket.ssl_ca here: remove it there, or send this node a HUP "
            "(socket.ssl_reload=1) if the group is to trust it again");
  }
  return {};
}

std::string guard::with_file_anchors(bool alone) const {
  const protection_ptr now = current();
  if (!now->security) return now->policy_text;
  const std::lock_guard hold(mutex_);
  std::set<std::string> wanted;
  for (const base::anchor_id& one : file_anchors_)
    if (!has(dropped_anchors_, one)) wanted.insert(one.fingerprint);
  for (const base::anchor_id& one : now->security->anchors_in_policy())
    if (!alone && !has(file_anchors_, one)) wanted.insert(one.fingerprint);
  return wanted.empty() ? now->policy_text : with_anchor_list(now->policy_text, wanted);
}

bool guard::has_new_files() {
  const std::string state = state_of(files());
  const protection_ptr now = current();
  const std::lock_guard hold(mutex_);
  return state != now->files && std::exchange(looked_at_, state) != state;
}

}  // namespace hauberk::engine
