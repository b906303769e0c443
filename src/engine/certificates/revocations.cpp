#include "engine/certificates/revocations.hpp"

#include <algorithm>
#include <utility>

#include "base/format.hpp"

namespace hauberk::engine {
namespace {

constexpr auto hearing = std::chrono::seconds(1);

// A peer that reads nothing and asks again and again makes no queue: see replaces_key in sending.cpp.
unsigned key_of(const wire::message& what) { return std::holds_alternative<mesh::list_answer>(what) ? 4 : 0; }

}  // namespace

// True when `said` was about lists. Without encryption there is no CA, and nothing to say about its lists.
bool revocations::hear(net::connection_id id, const wire::message& said) {
  const auto* told = std::get_if<mesh::lists>(&said);
  const auto* wanted = std::get_if<mesh::list_request>(&said);
  const auto* answer = std::get_if<mesh::list_answer>(&said);
  if (told == nullptr && wanted == nullptr && answer == nullptr) return false;
  if (!links_.process_of(id)) return true;  // a link that is not in use, or no longer: it is told again
  if (!spread_.knows(id)) {
    strand_.transport->close(
        id, error(errc::bad_certificate, "it speaks of revocation lists on a link without encryption"));
  } else if (told != nullptr) {
    spread_.handle_lists(strand_.now, id, *told);
  } else if (wanted != nullptr) {
    spread_.handle_request(strand_.now, id, *wanted);
  } else if (const auto list = spread_.handle_answer(id, *answer); !list) {
    strand_.transport->close(id, error(errc::bad_certificate, list.error().text));
  } else if (*list) {
    strand_.work_beside(
        [this, der = **list, teller = spread_.name_of(id)] { return guard_.learn(der, teller); },
        [this, id](const guard::judged_list& what) { hear_judged(id, what); });
  }
  say();
  return true;
}

// What is known may have come into force a moment ago, by a reload that the strand hears of later.
void revocations::hear_judged(net::connection_id from, const guard::judged_list& what) {
  if (strand_.is_out) return;
  const bool is_taken = what.what == guard::judgement::taken;
  if (is_taken) {
    strand_.material = std::max(strand_.material, what.number);
    spread_.handle_taken(strand_.now, what.id);
  }
  if (is_taken || what.what == guard::judgement::known) follow();
  if (const auto good = tell_spread(from, what); !good)
    strand_.transport->close(from, error(errc::bad_certificate, good.error().text));
  say();
}

/// Errors: refused, with what the teller has to hear.
result<void> revocations::tell_spread(net::connection_id from, const guard::judged_list& what) {
  if (what.what == guard::judgement::forged) return spread_.handle_forged(strand_.now, from, what.reason);
  if (what.what != guard::judgement::declined) return spread_.handle_good(strand_.now, from, what.id);
  const auto is_first = spread_.handle_declined(strand_.now, from);
  if (!is_first) return is_first.error();
  if (*is_first) link_log_.say("a revocation list that a peer has is not taken: " + what.reason);
  return {};
}

// Files, peers or the policy have changed what is in force. New links are judged by it at once, those that
// are up a moment later: whoever is cut off has heard of the list by then, and goes by it, too. Else, of a
// group most of which is revoked, that most would go on without the node that knows.
void revocations::follow() {
  std::vector<tls::revocation_list> now = guard_.lists();
  std::set<std::string> digests;
  for (const tls::revocation_list& one : now) digests.insert(one.id.digest);
  spread_.set_own(strand_.now, std::move(now),
                  [this](const std::string& issuer) { return guard_.takes_lists_of(issuer); });
  if (digests != seen_) {
    seen_ = std::move(digests);
    review_at_ = std::min(review_at_, strand_.now + hearing);
    tell_revoked();
  }
  evict_revoked();
  say();
}

void revocations::handle_time() {
  if (strand_.now >= review_at_) {
    review_at_ = base::never;
    strand_.transport->review();
  }
  spread_.handle_time(strand_.now);
  say();
}

void revocations::handle_up(net::connection_id id, const std::string& name) {
  spread_.handle_up(id, name);
  say();
}

void revocations::say() {
  for (list_spread::message& one : spread_.take_messages())
    strand_.transport->send(one.to, {net::outgoing{wire::encode(one.what), key_of(one.what)}});
}

// The other members do not hear of a CRL that cannot be passed on. They would relay for whom it revokes.
void revocations::evict_revoked() {
  const auto view = strand_.replica->current_view();
  const auto in_force = guard_.current();
  if (!view || !in_force->security || !in_force->security->has_local_list()) return;
  const auto is_revoked = [&](const tls::certificate& one) { return in_force->security->is_revoked(one); };
  for (const std::string& name : certificates_.names_of(is_revoked)) {
    const replica::member* const revoked = view->find_name(name);
    if (revoked != nullptr)
      changes_.ask(replica::eviction{revoked->seat, name, "its certificate is revoked"}, {});
  }
}

// The CA's word is obeyed, whomever it shuts out; but somebody should know how many.
void revocations::tell_revoked() {
  const auto in_force = guard_.current();
  if (!in_force->security) return;
  const tls::context& by = *in_force->security;
  std::vector<std::string> names;
  unsigned left = 0, total = 0;
  const auto view = strand_.replica->current_view();
  const auto known = certificates_.names_of([&](const tls::certificate& one) { return by.is_revoked(one); });
  const bool is_self = by.is_revoked(by.own());
  if (is_self)
    settings_.log(
        base::level::error,
        "our own certificate, " + by.own().subject +
            ", is on a revocation list: the other members close their links to this node. Have a new one "
            "made, with a new key, put both into socket.ssl_cert and socket.ssl_key, and reload");
  if (!view) return;
  for (const replica::member& one : view->members) {
    total += one.weight;
    if (std::ranges::find(known, one.name) != known.end() || (is_self && one.name == settings_.name))
      names.push_back(one.name);
    else
      left += one.weight;
  }
  std::ranges::sort(names);  // the view is in another order each time
  if (std::exchange(revoked_members_, names) == names || names.empty()) return;
  const bool is_end = 2 * left <= total;
  settings_.log(is_end ? base::level::error : base::level::warning,
                "the revocation lists in force cut off " + std::to_string(names.size()) + " of " +
                    std::to_string(view->members.size()) + " members: " + base::join(names, ", ") +
                    (is_end ? "; the rest is no quorum, and the group stops until they have new certificates"
                            : "; they come back with new certificates"));
}

}  // namespace hauberk::engine
