#include "engine/certificates/expiry.hpp"

#include <algorithm>
#include <utility>

#include "tls/trust/validity.hpp"

namespace hauberk::engine {
namespace {

constexpr std::size_t names_told_max = 1024;

/// How near an end is.
struct stage {
  int rank = 0;       ///< 0: it is there, 1: the last warning, …
  unsigned days = 0;  ///< at most so many are left
};

/// The nearest that was reached; nothing while there is time.
std::optional<stage> stage_of(const tls::certificate& of, std::int64_t now) {
  constexpr std::int64_t day = 86400;
  const std::int64_t left = of.not_after - now;
  if (left < 0) return stage{};
  int rank = 0;
  for (const std::int64_t ahead : tls::warnings_before_end(of))
    if (++rank; left <= ahead) return stage{rank, static_cast<unsigned>((ahead + day - 1) / day)};
  return std::nullopt;
}

base::level level_of(const stage& near) { return near.rank <= 1 ? base::level::error : base::level::warning; }

}  // namespace

void expiry::set_own(std::string name, tls::certificate shown) {
  own_ = known{std::move(name), std::move(shown)};
}

void expiry::add(net::connection_id id, std::string name, tls::certificate shown) {
  peers_.insert_or_assign(id, known{std::move(name), std::move(shown)});
}

std::vector<std::string> expiry::names_of(const std::function<bool(const tls::certificate&)>& is_such) const {
  std::set<std::string> found;  // a peer has two links for a moment
  for (const auto& [id, one] : peers_)
    if (is_such(one.shown)) found.insert(one.name);
  return {found.begin(), found.end()};
}

expiry::findings expiry::check(std::int64_t now, const replica::view* in) {
  findings made;
  if (!own_) return made;
  made.own = own_->shown.not_after;
  check_one(now, *own_, true, made);
  for (auto& [id, one] : peers_) {
    made.peers = made.peers == 0 ? one.shown.not_after : std::min(made.peers, one.shown.not_after);
    check_one(now, one, false, made);
    check_serial(*own_, one, made);
    for (const auto& [other_id, other] : peers_)
      if (other_id < id) check_serial(other, one, made);
    if (one.shown.not_after >= now || std::exchange(one.is_over, true)) continue;
    made.over.push_back({id, "certificate " + one.shown.subject + " expired on " +
                                 tls::date_words(one.shown.not_after) + ": renew it"});
  }
  check_authorities(now, made);
  if (in != nullptr) check_quorum(now, *in, made);
  return made;
}

void expiry::check_one(std::int64_t now, const known& one, bool is_own, findings& into) {
  const auto near = stage_of(one.shown, now);
  if (!near || !is_news(one.shown.fingerprint, near->rank)) return;
  const std::string whose = is_own ? "our own certificate " : "the certificate of " + one.name + ", ";
  const std::string until = tls::date_words(one.shown.not_after);
  const std::string rest =
      near->rank == 0 ? " expired on " + until + ": its links are closed and no new ones come up"
                      : " expires in " + tls::span_words(one.shown.not_after - now) + ", on " + until;
  into.lines.push_back({level_of(*near),
                        whose + one.shown.subject + "," + rest +
                            ": put a new one into its socket.ssl_cert and reload (socket.ssl_reload)",
                        warning{is_own ? subject::own : subject::peer, one.name, one.shown.subject,
                                one.shown.not_after, near->days}});
}

std::vector<const tls::certificate*> expiry::authorities_of(const tls::certificate& shown) const {
  std::vector<const tls::certificate*> found;
  for (const tls::certificate* at = &shown;; at = found.back()) {
    const tls::certificate* next = nullptr;
    for (const auto* all : {&anchors_, &shown.issuers})
      for (const tls::certificate& one : *all)
        if (one.subject == at->issuer && (next == nullptr || one.not_after > next->not_after)) next = &one;
    if (next == nullptr || std::ranges::find(found, next) != found.end()) return found;  // it signed itself
    found.push_back(next);
  }
}

const tls::certificate& expiry::first_end(const tls::certificate& shown) const {
  const tls::certificate* first = &shown;
  for (const tls::certificate* one : authorities_of(shown))
    if (one->not_after < first->not_after) first = one;
  return *first;
}

// A shared pair is its own anchor and told of already.
void expiry::check_authorities(std::int64_t now, findings& into) {
  std::map<std::string, const tls::certificate*> used;  // each peer shows the intermediates anew
  for (const tls::certificate* one : authorities_of(own_->shown)) used.emplace(one->fingerprint, one);
  for (const auto& [id, peer] : peers_)
    for (const tls::certificate* one : authorities_of(peer.shown)) used.emplace(one->fingerprint, one);
  used.erase(own_->shown.fingerprint);
  for (const auto& [fingerprint, one] : used) {
    into.anchors = into.anchors == 0 ? one->not_after : std::min(into.anchors, one->not_after);
    const auto near = stage_of(*one, now);
    if (!near || !is_news(fingerprint, near->rank)) continue;
    const bool is_anchor =
        std::ranges::find(anchors_, fingerprint, &tls::certificate::fingerprint) != anchors_.end();
    const std::string until = tls::date_words(one->not_after);
    into.lines.push_back(
        {level_of(*near),
         (is_anchor ? "the trust anchor " + one->subject + " in socket.ssl_ca"
                    : "the intermediate CA " + one->subject) +
             (near->rank == 0 ? " expired on " + until + ": no new links come up with what it signed"
                              : " expires in " + tls::span_words(one->not_after - now) + ", on " + until +
                                    ", and with it every certificate that it signed") +
             (is_anchor ? ": bring in a new authority (hauberk certs rotate-ca)"
                        : ": have the nodes' certificates issued by another one, and append its certificate "
                          "to socket.ssl_cert"),
         warning{subject::anchor, {}, one->subject, one->not_after, near->days}});
  }
}

// The plain recipe of openssl gives every certificate the serial 01, and a revocation list names serials.
void expiry::check_serial(const known& one, const known& other, findings& into) {
  if (one.shown.serial != other.shown.serial || one.shown.issuer != other.shown.issuer ||
      one.shown.fingerprint == other.shown.fingerprint)
    return;
  if (serials_.size() >= names_told_max || !serials_.insert(one.shown.issuer + " " + one.shown.serial).second)
    return;
  into.lines.push_back(
      {base::level::warning, "the certificates of " + one.name + " and " + other.name +
                                 " have the same serial, " + one.shown.serial + " of " + one.shown.issuer +
                                 ": neither can be revoked without the other. Make new ones, or use "
                                 "socket.ssl_identity=list: or pin: in the whole group"});
}

// A member whose certificate is not known here is taken for one that stays.
void expiry::check_quorum(std::int64_t now, const replica::view& in, findings& into) {
  std::vector<std::pair<const tls::certificate*, unsigned>> ends;
  unsigned left = 0;
  for (const replica::member& one : in.members) {
    left += one.weight;
    if (one.weight == 0) continue;
    if (own_->name == one.name) ends.emplace_back(&first_end(own_->shown), one.weight);
    const auto at = std::ranges::find(peers_, one.name, [](const auto& each) { return each.second.name; });
    if (at != peers_.end()) ends.emplace_back(&first_end(at->second.shown), one.weight);
  }
  const unsigned total = left;
  std::ranges::sort(ends, {}, [](const auto& each) { return each.first->not_after; });
  const tls::certificate* last = nullptr;
  for (auto at = ends.begin(); at != ends.end() && 2 * left > total; ++at) {
    last = at->first;
    left -= at->second;
  }
  if (last == nullptr || 2 * left > total) return;
  into.quorum = last->not_after;
  const auto near = stage_of(*last, now);
  if (!near) told_.erase("quorum");  // renewed meanwhile: the next end is news again
  if (!near || !is_news("quorum", near->rank)) return;
  into.lines.push_back({base::level::warning,
                        "the group loses its quorum on " + tls::date_words(into.quorum) +
                            ", when the certificates of members with half of its weight "
                            "have expired: renew them before",
                        warning{subject::quorum, {}, {}, into.quorum, near->days}});
}

bool expiry::is_news(const std::string& what, int rank) {
  if (told_.size() > names_told_max) told_.clear();
  const auto [at, is_new] = told_.emplace(what, rank);
  return is_new || rank < std::exchange(at->second, rank);
}

}  // namespace hauberk::engine
