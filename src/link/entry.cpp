// Whether the sender of a hello gets a link, and whether it keeps that link.
#include <utility>

#include "link/machine.hpp"

namespace hauberk::link {

/// Connections without TLS look alike. If both policies are without TLS, the hello says which one is meant.
void link::machine::choose_face(const mesh::hello& theirs) {
  if (as == tls::role::client || !how.prepared || how.security || how.prepared->security) return;
  by = theirs.policy_digest == how.prepared->mine.policy_digest ? &*how.prepared : &how;
}

// Admission comes before the policy: nodes take over parts of the policy of a peer that they refuse.
void link::machine::greet(const mesh::hello& theirs) {
  called = printable(theirs.name, 255);
  choose_face(theirs);
  const auto certificate = pipe.peer();
  const channel through{by->security ? &*by->security : nullptr, certificate ? &*certificate : nullptr};
  if (const auto why = check_hello(by->mine, theirs, through)) {
    if (why->failed != tls::check::policy) return refuse(*why);
    other_policy = why;
  }
  const bool only_asks = theirs.is_visitor && !theirs.is_stream;
  const bool needs_admission = as == tls::role::server && !only_asks && how.roster;
  std::string reason = needs_admission ? how.roster(theirs, remote, through.peer) : std::string();
  if (reason.empty()) return accept(theirs);
  unadmitted = std::make_unique<unadmitted_peer>(unadmitted_peer{theirs, std::move(reason)});
  lookups = how.listed_hosts;
  if (lookups.empty()) handle_lookup(false);
}

void link::machine::handle_lookup(bool is_listed) {
  if (!unadmitted || now_in == state::down) return;
  if (!is_listed) return fail(errc::refused, unadmitted->reason, tls::check::not_allowed);
  const mesh::hello theirs = std::move(unadmitted->hello);
  unadmitted.reset();
  accept(theirs);
}

void link::machine::accept(const mesh::hello& theirs) {
  if (other_policy) {
    theirs_is = {theirs.policy_text, theirs.anchors, theirs.is_member, theirs.policy_number};
    return refuse(*other_policy);
  }
  if (!how.expects.empty() && theirs.name != how.expects) return refuse(other_node(how.expects, theirs));
  const auto certificate = pipe.peer();
  if (const auto why = ask(theirs, certificate ? &*certificate : nullptr)) return refuse(*why);
  peer = theirs;
  if (newest) review();
  if (now_in == state::down) return;
  if (as == tls::role::server) {
    mesh::hello answer = by->mine;
    answer.secret.clear();  // the dialling side has no use for it, and may be a mere visitor
    say(answer);
  } else {
    say(mesh::welcome{});
    go_up();
  }
}

/// The host is asked last, so that it hears only of peers that have proved who they are.
std::optional<refusal> link::machine::ask(const mesh::hello& theirs,
                                          const tls::certificate* certificate) const {
  const settings& now = newest ? *newest : how;
  std::string why = now.allow ? now.allow(theirs, remote, certificate) : std::string();
  if (!why.empty()) return refusal{errc::refused, why, why, tls::check::not_allowed};
  why = now.admit ? now.admit(theirs, remote, certificate, as == tls::role::client) : std::string();
  if (why.empty()) return std::nullopt;
  why = "the host program of " + how.mine.name + " does not admit " + printable(theirs.name, 255) + ": " +
        printable(why);
  return refusal{errc::refused, why, why, tls::check::host};
}

/// The peer has passed once; would it pass now?
void link::machine::review() {
  const std::string& digest = by->mine.policy_digest;
  const bool is_prepared = newest->prepared && newest->prepared->mine.policy_digest == digest;
  const face& now = is_prepared ? *newest->prepared : *newest;
  const auto certificate = pipe.peer();
  if (certificate && now.security) {
    tls::verdict found = pipe.judge_peer(*now.security);
    if (found.passed())
      found = {tls::identity_mismatch(*now.security, *certificate, peer->name), tls::check::identity};
    if (!found.passed()) return fail(errc::bad_certificate, printable(found.words), found.failed);
  }
  if (const auto why = ask(*peer, certificate ? &*certificate : nullptr)) return refuse(*why);
  // A visitor shares no policy, and its certificate has just passed under the new one.
  const bool is_proved_visitor = peer->is_visitor && certificate && now.security;
  if (now_in != state::up && now.mine.policy_digest != digest && !is_proved_visitor)
    fail(errc::refused, "the group's policy changed while this link was made", tls::check::policy);
}

}  // namespace hauberk::link
