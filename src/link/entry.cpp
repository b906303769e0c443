// Whether the sender of a hello gets a link, and whether it keeps that link.
#include <utility>

#include "link/link.hpp"

namespace hauberk::link {

// Admission comes before the policy: nodes take over parts of the policy of a peer that they refuse.
void link::greet(const mesh::hello& theirs) {
  called_ = printable(theirs.name, 255);
  // Connections without TLS look alike. If both policies are without TLS, the hello says which one is meant.
  if (as_ == tls::role::server && how_.prepared && !how_.security && !how_.prepared->security)
    is_by_prepared_ = theirs.policy_digest == how_.prepared->mine.policy_digest;
  const auto certificate = pipe_.peer();
  const channel through{by().security ? &*by().security : nullptr, certificate ? &*certificate : nullptr};
  if (const auto why = check_hello(by().mine, theirs, through)) {
    if (why->failed != tls::check::policy) return refuse(*why);
    other_policy_ = why;
  }
  const bool only_asks = theirs.is_visitor && !theirs.is_stream;
  const bool needs_admission = as_ == tls::role::server && !only_asks && how_.roster;
  std::string reason = needs_admission ? how_.roster(theirs, remote_, through.peer) : std::string();
  if (reason.empty()) return accept(theirs);
  unadmitted_ = std::make_unique<unadmitted_peer>(unadmitted_peer{theirs, std::move(reason)});
  lookups_ = how_.listed_hosts;
  if (lookups_.empty()) handle_lookup(false);
}

void link::handle_lookup(bool is_listed) {
  if (!unadmitted_ || now_in_ == state::down) return;
  if (!is_listed) return fail(errc::refused, unadmitted_->reason, tls::check::not_allowed);
  const mesh::hello theirs = std::move(unadmitted_->hello);
  unadmitted_.reset();
  accept(theirs);
}

void link::accept(const mesh::hello& theirs) {
  if (other_policy_)
    return refuse(*other_policy_,
                  {theirs.policy_text, theirs.anchors, theirs.is_member, theirs.policy_number});
  if (!how_.expects.empty() && theirs.name != how_.expects) return refuse(other_node(how_.expects, theirs));
  const auto certificate = pipe_.peer();
  if (const auto why = ask(theirs, certificate ? &*certificate : nullptr)) return refuse(*why);
  peer_ = theirs;
  if (newest_) judge_again();
  if (now_in_ == state::down) return;
  if (as_ == tls::role::server) {
    mesh::hello answer = by().mine;
    answer.secret.clear();  // the dialling side has no use for it, and may be a mere visitor
    say(answer);
  } else {
    say(mesh::welcome{});
    go_up();
  }
}

/// The host is asked last, so that it hears only of peers that have proved who they are.
std::optional<refusal> link::ask(const mesh::hello& theirs, const tls::certificate* certificate) const {
  const settings& now = newest_ ? *newest_ : how_;
  std::string why = now.allow ? now.allow(theirs, remote_, certificate) : std::string();
  if (!why.empty()) return refusal{errc::refused, why, why, tls::check::not_allowed};
  why = now.admit ? now.admit(theirs, remote_, certificate, as_ == tls::role::client) : std::string();
  if (why.empty()) return std::nullopt;
  why = "the host program of " + how_.mine.name + " does not admit " + printable(theirs.name, 255) + ": " +
        printable(why);
  return refusal{errc::refused, why, why, tls::check::host};
}

/// The peer has passed once; would it pass now?
void link::judge_again() {
  const std::string& digest = by().mine.policy_digest;
  const bool is_prepared = newest_->prepared && newest_->prepared->mine.policy_digest == digest;
  const face& now = is_prepared ? *newest_->prepared : *newest_;
  const auto certificate = pipe_.peer();
  if (certificate && now.security) {
    tls::verdict found = pipe_.judge_peer(*now.security);
    if (found.passed())
      found = {tls::identity_mismatch(*now.security, *certificate, peer_->name), tls::check::identity};
    if (!found.passed()) return fail(errc::bad_certificate, printable(found.words), found.failed);
  }
  if (const auto why = ask(*peer_, certificate ? &*certificate : nullptr)) return refuse(*why);
  // A visitor shares no policy, and its certificate has just passed under the new one.
  const bool is_proved_visitor = peer_->is_visitor && certificate && now.security;
  if (now_in_ != state::up && now.mine.policy_digest != digest && !is_proved_visitor)
    fail(errc::refused, "the group's policy changed while this link was made", tls::check::policy);
}

}  // namespace hauberk::link
