// The guard's revocation lists: kept over restarts, accepted from peers, and in force for both policies.
#include <algorithm>
#include <ctime>
#include <utility>

#include "base/format.hpp"
#include "base/limits.hpp"
#include "engine/certificates/guard.hpp"

namespace hauberk::engine {
namespace {

using lists_t = std::vector<tls::revocation_list>;

/// What peers have told and is nowhere else here, with `one` in the place of what its CA signed before.
bool fits(const lists_t& all, const tls::revocation_list& one) {
  std::size_t count = 1, bytes = one.der.size();
  for (const tls::revocation_list& other : all) {
    if (other.id.issuer == one.id.issuer || other.is_on_file || !other.may_be_told()) continue;
    ++count;
    bytes += other.der.size();
  }
  return count <= base::limits::lists_max && bytes <= base::limits::lists_bytes_max;
}

}  // namespace

void guard::keep_lists_in(std::string file) {
  lists_file_ = std::move(file);
  const auto kept = tls::load_lists(lists_file_, settings_.log);
  if (!kept)
    return settings_.log(base::level::warning,
                         "the revocation lists that this node had from its peers are not used: " +
                             kept.error().text + "; the peers send them again");
  for (const base::buffer& one : *kept) {
    const std::string place = "kept " + std::to_string(told_.size());  // by digest once they are judged
    told_[place] = {one, "kept in " + lists_file_};
    saved_.insert(place);
  }
}

std::vector<base::buffer> guard::told() const {
  std::vector<base::buffer> all;
  for (const auto& [digest, one] : told_) all.push_back(one.der);
  return all;
}

lists_t guard::lists() const {
  lists_t all;
  for (const protection_ptr& each : both().encrypted())
    for (const tls::revocation_list& one : each->security->lists())
      if (tls::find_list(all, one.id.issuer) == nullptr) all.push_back(one);
  return all;
}

bool guard::takes_lists_of(const std::string& issuer) const {
  return std::ranges::any_of(both().encrypted(), [&](const protection_ptr& each) {
    return each->security->list_issuer(issuer) != nullptr;
  });
}

void guard::settle_lists() {
  const std::lock_guard one_at_a_time(loading_);
  follow_lists();
}

// What is in force is what counts from now on beside the files, whatever they say later. Lists of a CA that
// is none here any more, by what is in force or prepared, are forgotten.
void guard::follow_lists() {
  const lists_t all = lists();
  std::set<std::string> now, digests;
  std::map<std::string, told_list> told;
  const auto before = [this] {
    const std::lock_guard hold(mutex_);
    return told_;
  }();
  for (const tls::revocation_list& one : all) {
    now.insert(one.id.digest);
    std::string from = "from socket.ssl_crl";
    for (const auto& [digest, known] : before)
      if (!one.is_on_file && known.der.text() == one.der.text()) from = known.from;
    if (!announced_.contains(one.id.digest))
      settings_.log(base::level::info, "revocation list " + tls::list_words(one) + " is in force, " + from);
    if (!one.may_be_told()) continue;
    digests.insert(one.id.digest);
    told.emplace(one.id.digest, told_list{one.der, std::move(from), one.id.issuer, tls::list_words(one)});
  }
  for (const auto& each_before : before) {
    const told_list& one = each_before.second;
    const auto is_it = [&](const tls::revocation_list& each) {
      return each.id.issuer == one.issuer || each.der.text() == one.der.text();
    };
    if (std::ranges::none_of(all, is_it)) tell_lost(one);
  }
  {
    const std::lock_guard hold(mutex_);
    told_ = std::move(told);
  }
  announced_ = std::move(now);
  if (lists_file_.empty() || digests == saved_) return;
  if (const auto saved = tls::save_lists(lists_file_, all); !saved)
    return settings_.log(base::level::error,
                         "the revocation lists in force cannot be kept for a restart: " + saved.error().text);
  saved_ = std::move(digests);
}

// Nobody should miss it: whom it revokes may come in again, if something else vouches for its CA.
void guard::tell_lost(const told_list& one) const {
  std::string why;
  for (const protection_ptr& each : both().encrypted()) {
    const auto judged = each->security->judge_list(one.der, std::time(nullptr));
    if (judged) return;  // there is a newer one
    if (judged.error().code != errc::refused) why = judged.error().text;
  }
  if (why.empty()) why = "its CA is neither in socket.ssl_ca nor in socket.ssl_cert here";
  settings_.log(base::level::warning,
                "the revocation list " + (one.text.empty() ? "" : one.text + ", ") + one.from +
                    ", is dropped, and the certificates that it revokes are accepted again: " + why);
}

// By each face that knows the CA. It is taken by all of them or not at all: else a change of policy would
// meet lists that it cannot stand.
guard::judged_list guard::learn(const base::buffer& list, const std::string& teller) {
  const std::lock_guard one_at_a_time(loading_);
  const faces has = both();
  std::optional<tls::revocation_list> good;
  std::string reason = "is of no CA that is trusted here";
  for (const protection_ptr& each : has.encrypted()) {
    auto judged = each->security->judge_list(list, std::time(nullptr));
    if (judged) {
      good = std::move(*judged);
    } else {
      reason = judged.error().text;
      if (judged.error().code != errc::refused) return {judgement::declined, {}, reason};
    }
  }
  if (!good) return {judgement::forged, {}, reason};
  const lists_t known = lists();
  const tls::revocation_list* const before = tls::find_list(known, good->id.issuer);
  if (before != nullptr && !is_newer(good->id, before->id)) return {judgement::known, good->id};
  if (!fits(known, *good))
    return {judgement::declined, good->id,
            fmt::format("{} is beyond what a node takes from others: {} lists with {} bytes; put it into "
                        "socket.ssl_crl here",
                        tls::list_words(*good), base::limits::lists_max, base::limits::lists_bytes_max)};
  judged_list made{judgement::taken, good->id};
  std::vector<base::buffer> all;
  {
    const std::lock_guard hold(mutex_);
    told_[good->id.digest] = {base::buffer::copy(good->der.bytes()), "told by " + teller, good->id.issuer,
                              tls::list_words(*good)};  // a copy: not of its block
    all = told();
  }
  for (const protection_ptr& each : has.encrypted()) {
    protection renewed = *each;
    renewed.security = each->security->with_lists(all);
    const std::uint64_t number = replace(each, std::move(renewed));
    if (made.number == 0) made.number = number;
  }
  if (before != nullptr && before->is_on_file)
    settings_.log(base::level::warning, "the revocation list of " + before->issuer + " in socket.ssl_crl, " +
                                            tls::list_words(before->id) + ", is older than the group's, " +
                                            tls::list_words(good->id) +
                                            ", which is in force: put that one into the file");
  follow_lists();
  return made;
}

}  // namespace hauberk::engine
