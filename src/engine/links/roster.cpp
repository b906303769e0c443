#include "engine/links/roster.hpp"

#include <algorithm>
#include <utility>

#include "base/format.hpp"
#include "base/limits.hpp"
#include "base/options.hpp"
#include "link/greeting.hpp"
#include "mesh/address.hpp"
#include "tls/sealing.hpp"

namespace hauberk::engine {
namespace {

/// The same for all engines of one node in this process, since the one that takes a snapshot writes no state
/// file for the one that joins afterwards.
result<std::string> new_secret(const node_options& node) {
  static const result<tls::secret_key> seed = tls::secret_key::draw();
  if (!seed) return seed.error();
  return tls::sha256_hex(
      fmt::format("{}\n{}\n{}\n{}", base::hex(seed->bytes), node.group, node.name, node.state_dir));
}

/// Release 0.3 vouches for its peers by their process ids.
std::string digest_of_process(const uuid& process) { return tls::sha256_hex(to_string(process)); }

bool is_set_to(const std::string& field, const std::string& value) {
  return !field.empty() && field == value;
}

/// Many certificates that tutorials make are for "localhost".
template <typename Predicate>
bool proves_any(const tls::certificate& certificate, Predicate is_wanted) {
  return std::ranges::any_of(certificate.names, [&](const std::string& name) {
    return !mesh::is_loopback(name) && is_wanted(name);
  });
}

bool is_this_machine(const std::string& host) {
  return mesh::is_loopback(host) || net::own_host({base::options::join_address(host, 1)}, 1) == host;
}

/// A stranger chooses its name, and an operator pastes the command into a shell.
std::string argument_for(const std::string& name) {
  constexpr std::string_view plain = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-";
  return name.find_first_not_of(plain) == std::string::npos && !name.starts_with('-') ? name : "NAME";
}

}  // namespace

result<void> roster::begin(const std::string& secret, std::vector<mesh::admitted_node> admitted) {
  const result<std::string> own = secret.empty() ? new_secret(options_) : secret;
  if (!own) return own.error();
  secret_ = *own;
  secret_digest_ = tls::sha256_hex(secret_);
  admitted_ = std::move(admitted);
  use(options_);
  return {};
}

void roster::use(const node_options& options) {
  std::vector<std::string> hosts;
  for (const std::string& address : options.meshing.seeds)
    if (const auto parts = mesh::split_address(address); parts && parts->host.find('/') == std::string::npos)
      hosts.push_back(base::options::lower(parts->host));
  const std::lock_guard hold(mutex_);
  listed_ = net::allow_list::read(hosts).value();  // only a network can be wrong
  is_open_by_option_ = options.is_open;
}

// ---- the rule ----

mesh::admitted_node roster::self() const {
  return {.name = options_.name, .secret_digest = secret_digest_, .has_peers = !listed_.empty()};
}

template <typename Predicate>
bool roster::has_any(Predicate matches) const {
  const auto counts = [&](const mesh::admitted_node& node) {
    return matches(node) && (node.is_invited || !is_banned(node.name));
  };
  return matches(self()) || std::ranges::any_of(admitted_, counts) ||
         std::ranges::any_of(invitations_, matches, &invitation::node) ||
         std::ranges::any_of(vouched_,
                             [&](const auto& told) { return std::ranges::any_of(told.second, counts); });
}

bool roster::is_banned(const std::string& name) const { return view_ && view_->find_ban(name) != nullptr; }

// Its mark and its listed name count no more. A key that members share still does.
bool roster::has_banned_certificate(const applicant& peer) const {
  if (peer.certificate == nullptr || peer.security == nullptr) return false;
  const std::string& key = peer.certificate->key_digest;
  return proves_any(*peer.certificate, [this](const std::string& name) { return is_banned(name); }) &&
         !is_set_to(peer.security->own().key_digest, key) &&
         !has_any([&](const mesh::admitted_node& node) { return is_set_to(node.key_digest, key); });
}

bool roster::has_no_list() const {
  return !has_any([](const mesh::admitted_node& node) { return node.has_peers; });
}

bool roster::is_listed_name(const std::string& name) const {
  return std::ranges::count(listed_.names(), base::options::lower(name)) != 0 ||
         std::ranges::count(options_.expected_members, name) != 0 ||
         has_any([&](const mesh::admitted_node& node) { return node.name == name; });
}

bool roster::has_members_credentials(const applicant& peer) const {
  const std::string digest = peer.hello.secret.empty() ? "" : tls::sha256_hex(peer.hello.secret);
  if (has_any([&](const mesh::admitted_node& node) { return is_set_to(node.secret_digest, digest); }))
    return true;
  if (peer.certificate == nullptr || peer.security == nullptr) return false;
  const std::string& key = peer.certificate->key_digest;
  return peer.certificate->has_member_mark || peer.security->lists_peers() ||
         is_set_to(peer.security->own().key_digest, key) ||
         has_any([&](const mesh::admitted_node& node) { return is_set_to(node.key_digest, key); }) ||
         proves_any(*peer.certificate, [this](const std::string& name) { return is_listed_name(name); });
}

bool roster::is_at_listed_address(const applicant& peer) const {
  if (!listed_.empty() && listed_.allows(peer.host, {})) return true;
  const bool lists_proven_names =
      peer.security != nullptr && peer.security->checks_names() &&
      proves_any(peer.security->own(), [this](const std::string& name) {
        return std::ranges::count(listed_.names(), base::options::lower(name)) != 0;
      });
  return mesh::is_loopback(peer.host) && !lists_proven_names;
}

std::string roster::refusal_of(const applicant& peer) const {
  const std::string process = digest_of_process(peer.hello.process);
  const auto is_expected = [&](const mesh::admitted_node& node) {
    if (node.name != peer.hello.name) return false;
    return node.is_invited || is_set_to(node.host, peer.host) || node.secret_digest == process;
  };
  const std::lock_guard hold(mutex_);
  const bool evades_ban = has_banned_certificate(peer) && !is_banned(peer.hello.name);
  if (is_open_by_option_ || has_no_list() || (has_members_credentials(peer) && !evades_ban) ||
      is_at_listed_address(peer) || has_any(is_expected))
    return {};
  return fmt::format(
      "{0} has not admitted '{1}' from {2}: it is not a known member, and is in no list of peers. To let it "
      "join, run this at {0}: hauberk member allow {3}",
      options_.name, link::printable(peer.hello.name, base::limits::name_bytes_max), peer.host,
      argument_for(peer.hello.name));
}

// With TLS an address proves nothing here: clients and monitors run on the members' machines, too.
std::string roster::change_refusal_of(const applicant& visitor) const {
  const bool is_plain = visitor.certificate == nullptr;
  const bool is_local = is_plain && is_this_machine(visitor.host);
  const std::lock_guard hold(mutex_);
  if (is_open_by_option_ || (has_members_credentials(visitor) && !has_banned_certificate(visitor))) return {};
  if (!is_plain)
    return "the certificate " + link::printable(visitor.certificate->subject, base::limits::name_bytes_max) +
           " may look at the group, but only a member's may change it: run the command with a member's "
           "options";
  if (is_local || has_no_list() || is_at_listed_address(visitor)) return {};
  return fmt::format(
      "a command from {} may look at the group, but not change it: run it at the machine of {}, or as a user "
      "who can read a member's state file",
      visitor.host, options_.name);
}

std::vector<std::string> roster::listed_hosts() const {
  const std::lock_guard hold(mutex_);
  return listed_.names();
}

bool roster::knows(const std::string& name) const {
  const std::lock_guard hold(mutex_);
  return is_banned(name) || has_any([&](const mesh::admitted_node& node) { return node.name == name; });
}

bool roster::is_open() const {
  const std::lock_guard hold(mutex_);
  return is_open_by_option_ || has_no_list();
}

// ---- who is on it ----

// A name alone replaces no entry: a node that takes the name of a running member does not get into the group.
void roster::add(const mesh::hello& hello, const std::string& host,
                 const std::optional<tls::certificate>& certificate) {
  const bool has_credentials = certificate || !hello.secret_digest.empty();
  const mesh::admitted_node peer{hello.name, hello.secret_digest, certificate ? certificate->key_digest : "",
                                 has_credentials ? "" : host, hello.has_peers};
  const auto is_same = [&](const mesh::admitted_node& node) {
    const bool has_same_proof =
        node.is_invited || is_set_to(node.key_digest, peer.key_digest) || is_set_to(node.host, host);
    return is_set_to(node.secret_digest, peer.secret_digest) || (node.name == peer.name && has_same_proof);
  };
  const std::lock_guard hold(mutex_);
  if (std::erase_if(invitations_, [&](const invitation& one) { return is_same(one.node); }) != 0)
    has_news_ = true;
  std::erase_if(admitted_, is_same);
  if (admitted_.size() >= base::limits::roster_max) {
    const auto former = std::ranges::find_if(admitted_, [this](const mesh::admitted_node& node) {
      return !view_ || view_->find_name(node.name) == nullptr;
    });
    admitted_.erase(former == admitted_.end() ? admitted_.begin() : former);
  }
  admitted_.push_back(peer);
}

void roster::add_invitation(base::time_point now, const mesh::admitted_node& node) {
  const auto is_told = [&](const invitation& one) { return one.node == node && one.is_own; };
  if (std::ranges::none_of(invitations_, is_told)) has_news_ = true;
  std::erase_if(invitations_, [&](const invitation& one) { return one.node == node; });
  if (invitations_.size() >= base::limits::invitations_max) invitations_.erase(invitations_.begin());
  invitations_.push_back({node, now + invitation_lasts});
}

void roster::invite(base::time_point now, const std::string& name) {
  const std::lock_guard hold(mutex_);
  add_invitation(now, {.name = name, .is_invited = true});
}

void roster::expect(base::time_point now, const std::string& secret_digest) {
  const std::lock_guard hold(mutex_);
  add_invitation(now, {.secret_digest = secret_digest});
}

void roster::hear(net::connection_id link, const mesh::peers& told) {
  std::vector<mesh::admitted_node> nodes = told.roster;
  if (nodes.empty())
    for (const mesh::peer_address& peer : told.known)
      nodes.push_back({.name = peer.name, .secret_digest = digest_of_process(peer.process)});
  const std::lock_guard hold(mutex_);
  vouched_[link] = std::move(nodes);
}

// The peer may be restarting, and forget whom it has invited.
void roster::remove_link(base::time_point now, net::connection_id link) {
  const std::lock_guard hold(mutex_);
  const auto told = vouched_.extract(link);
  if (told.empty()) return;
  for (const mesh::admitted_node& node : told.mapped()) {
    const bool is_new = std::ranges::count(invitations_, node, &invitation::node) == 0;
    if (node.is_invited && is_new && invitations_.size() < base::limits::invitations_max)
      invitations_.push_back({node, now + invitation_lasts, false});
  }
}

void roster::follow(replica::view_ptr view) {
  const std::lock_guard hold(mutex_);
  view_ = std::move(view);
  if (std::erase_if(admitted_, [this](const mesh::admitted_node& node) { return is_banned(node.name); }) != 0)
    has_news_ = true;
}

void roster::introduce(mesh::hello& hello) const {
  hello.secret = secret_;
  hello.secret_digest = secret_digest_;
  const std::lock_guard hold(mutex_);
  hello.has_peers = !listed_.empty();
}

std::vector<mesh::admitted_node> roster::to_tell() const {
  const std::lock_guard hold(mutex_);
  std::vector<mesh::admitted_node> nodes = admitted_;
  nodes.push_back(self());
  for (const invitation& one : invitations_)
    if (one.is_own) nodes.push_back(one.node);
  return nodes;
}

bool roster::has_news(base::time_point now) {
  const std::lock_guard hold(mutex_);
  const auto ended = std::erase_if(invitations_, [&](const invitation& one) { return one.until <= now; });
  return std::exchange(has_news_, false) || ended != 0;
}

std::vector<mesh::admitted_node> roster::admitted() const {
  const std::lock_guard hold(mutex_);
  return admitted_;
}

}  // namespace hauberk::engine
