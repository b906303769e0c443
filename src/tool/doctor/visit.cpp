#include "tool/doctor/visit.hpp"

#include <ctime>
#include <span>
#include <variant>

#include "api/options/values.hpp"
#include "base/format.hpp"
#include "engine/draw_uuid.hpp"
#include "engine/policy/policy.hpp"
#include "inspection/glimpse.hpp"
#include "link/greeting.hpp"
#include "tool/client/conversation.hpp"

namespace hauberk::tool {
namespace {

using tls::finding;
using tls::grade;

constexpr const char* resolvable = "a name that resolves";

/// Nothing if nobody listens there.
std::optional<tls::glimpse> glimpse_at(const visitor& who, const std::string& address) {
  auto line = caller::dial(address, who.dial_patience);
  if (!line) return std::nullopt;
  line->set_patience(who.patience);
  const auto send = [&](std::span<const std::byte> bytes) { return line->send(bytes).has_value(); };
  const auto receive = [&](std::span<std::byte> into) {
    const auto got = line->receive(into);
    return got ? *got : 0;
  };
  return tls::take_glimpse(send, receive);
}

/// For a visit that never came to words: what the peer shows to anybody, and what of it stands in our way.
void look_closer(const visitor& who, const std::string& address, std::vector<finding>& all) {
  const auto look = glimpse_at(who, address);
  if (!look) return;
  if (look->chain.empty()) {
    if (!who.security) return;
    all.push_back({grade::warning, "presents", "a TLS server with a certificate", "no certificate is shown",
                   "check that a Hauberk node with TLS listens at this address",
                   "the peer shows no certificate"});
    return;
  }
  if (!who.security)
    all.push_back({grade::bad, "encryption", "a plaintext group (socket.ssl=no)", "the peer speaks TLS",
                   "give this node certificates of its group's CA",
                   "the peer speaks TLS, but this node has socket.ssl=no"});
  const tls::certificate_card& own = look->chain.front();
  const std::string names = base::join(own.is.names, ", ");
  all.push_back(tls::good(
      "presents", link::printable(look->version + ", " + look->cipher + "; certificate " + own.is.subject +
                                  ", names " + names + ", issuer " + own.is.issuer + ", " + own.key +
                                  ", SHA-256 " + own.is.fingerprint)));
  finding dates = tls::examine_dates("the peer's certificate", own.is, who.now);
  if (dates.how == grade::bad) all.push_back(std::move(dates));
}

class visiting {
 public:
  visiting(const visitor& who, std::string address, caller line)
      : who_(who), address_(std::move(address)), with_(std::move(line), who.security, who.mine) {}

  std::vector<finding> run() {
    with_.set_patience(who_.patience);
    if (secure()) greet();
    return std::move(all_);
  }

 private:
  void add(finding one) { all_.push_back(std::move(one)); }
  /// For people, `lead` stands before `got`.
  void add_bad(std::string check, std::string expected, const char* lead, const std::string& got,
               std::string change) {
    add({grade::bad, std::move(check), std::move(expected), got, std::move(change), lead + got});
  }

  [[nodiscard]] bool meets_itself(const tls::certificate& shown) const {
    return who_.may_meet_itself && who_.security && shown.fingerprint == who_.security->own().fingerprint;
  }

  // ---- TLS ----

  bool secure() {
    if (const auto done = with_.secure(); !done) {
      if (blame_path(done.error())) return false;
      add_bad("handshake", "TLS as socket.ssl_* says, each side with a certificate that the other takes",
              "the connection to this peer failed: ", link::printable(done.error().text),
              "check the address, and the certificates and socket.ssl options of both nodes");
      look_closer(who_, address_, all_);
      return false;
    }
    add(tls::good("handshake", who_.security ? with_.version() + ", " + with_.cipher()
                                             : "none: plaintext (socket.ssl=no)"));
    if (who_.security) describe_peer();
    return true;
  }

  /// True when the peer is not to blame, but the way to it.
  bool blame_path(const error& why) {
    if (why.code != errc::timed_out) return false;
    const std::string lost = with_.lost_packets();
    if (lost.empty()) return false;
    add_bad("path", "packets of every size to arrive", "the network loses packets: ", lost,
            "find the largest packet that passes (`ping -M do -s 1372 HOST`), and give the interfaces an MTU "
            "28 bytes above it");
    return true;
  }

  void describe_peer() {
    const auto peer = with_.peer();
    if (!peer) return;
    const std::string names = base::join(peer->names, ", ");
    add(tls::good("certificate",
                  link::printable(peer->subject + ", names " + names + ", issuer " + peer->issuer +
                                  ", serial " + peer->serial + ", SHA-256 " + peer->fingerprint)));
    add(tls::examine_dates("the peer's certificate", *peer, who_.now));
    const tls::certificate& own = who_.security->own();
    if (meets_itself(*peer) || !tls::share_serial(own, *peer)) return;
    add({grade::warning, "serial", "a serial that no other certificate of the CA has",
         "the same serial as this node's, " + own.serial,
         "renew both with `hauberk certs renew`, or set socket.ssl_identity=pin:… or list:… in the whole "
         "group",
         "the certificates of the peer and of this node have the same serial number, " + own.serial +
             ", so neither can be revoked without the other"});
  }

  // ---- the greeting ----

  void greet() {
    auto sent = with_.say(who_.mine);
    auto answer = sent ? with_.next_message() : result<wire::message>(sent.error());
    if (answer) return judge(*answer);
    if (blame_path(answer.error())) return;
    add_bad("acceptance", "a hello from a node of group '" + who_.mine.group + "'",
            "the peer did not accept this node: ", link::printable(answer.error().text),
            "see the peer's log, which says why");
    if (!who_.security) look_closer(who_, address_, all_);
  }

  void judge(const wire::message& answer) {
    const auto* const refused = std::get_if<mesh::goodbye>(&answer);
    const std::string group = refused == nullptr ? "" : refused->policy.text;
    const std::string& own = who_.mine.policy_text;
    if (who_.follows_durability && group != own && engine::with_durability(own, group) == group)
      return add(
          tls::good("acceptance", "the peer accepts this node, which takes over the group's pc.durable"));
    if (refused != nullptr)
      return add_bad("acceptance", "a hello: that this node may be a member", "this node was ",
                     "refused: " + link::printable(refused->text),
                     "correct that at this node or at the peer");
    if (const auto* theirs = std::get_if<mesh::hello>(&answer)) return judge_hello(*theirs);
    add_bad("acceptance", "a hello", "the peer did not answer with a greeting, but with ", "another frame",
            "check that it is a Hauberk node of a compatible version");
  }

  void judge_clock(std::int64_t ahead) {
    const std::string words = mesh::clock_words(ahead);
    if (words.empty()) return add(tls::good("peer's clock", "it agrees with ours"));
    add({grade::warning, "peer's clock", "the time that we have", "it is " + words,
         "run a time service (chrony, systemd-timesyncd) on both machines, since these clocks decide whether "
         "a certificate is valid"});
  }

  /// Lists spread, so an older one here does no harm in the group; but nobody else has the newest to copy.
  void judge_lists(const std::vector<base::list_id>& theirs) {
    if (!who_.security) return;
    for (const base::list_id& one : theirs) {
      const std::string* const issuer = who_.security->list_issuer(one.issuer);
      if (issuer == nullptr) continue;
      const tls::revocation_list* const own = tls::find_list(who_.security->lists(), one.issuer);
      const std::string what = "the revocation list of " + *issuer, groups = tls::list_words(one);
      const std::string ours = own == nullptr ? "none" : tls::list_words(own->id);
      if (own != nullptr && own->id == one) {
        add(tls::good("crl", fmt::format("{} here is the group's, {}", what, groups)));
      } else if (own == nullptr || is_newer(one, own->id)) {
        add({grade::warning, "crl", fmt::format("{} that the group has, {}", what, groups),
             ours + (own == nullptr ? " here" : " in socket.ssl_crl here"),
             "put the newest list into socket.ssl_crl; until then this node gets it from its peers",
             fmt::format("the group has {} of {}, but this node has {}", groups, what,
                         own == nullptr ? ours : "only " + ours)});
      } else {
        add({grade::warning, "crl", fmt::format("{} that is here, {}", what, ours), "the group has " + groups,
             "it spreads once this node is up. To spread it sooner, reload a member that has it "
             "(socket.ssl_reload)",
             fmt::format("this node has {} of {}, but the group has only {}", ours, what, groups)});
      }
    }
  }

  void judge_name(const std::string& theirs, const uuid& process) {
    if (theirs != who_.mine.name) return;
    const std::optional<bool> runs_here = who_.runs_here ? who_.runs_here(process) : std::nullopt;
    if (runs_here == false)
      return add_bad("member", "a name that no other running node has", "this node's name is taken: ",
                     "'" + link::printable(theirs) + "' is the name of the node that runs there",
                     "give this node its own name and certificate. If these are the files of that node, run "
                     "the command at its machine");
    if (const auto peer = with_.peer(); runs_here || (peer && meets_itself(*peer)))
      return add(tls::good("member", "this node itself, which is running"));
    add({grade::warning, "member", "a peer with another name than ours",
         "it is called '" + link::printable(theirs) + "', too",
         "unless the peer is this very node, give each its own node.name and certificate",
         "the peer is called '" + link::printable(theirs) + "', as this node is"});
  }

  void judge_hello(const mesh::hello& theirs) {
    const auto peer = with_.peer();
    const link::channel through{who_.security ? &*who_.security : nullptr, peer ? &*peer : nullptr};
    add(tls::good("acceptance", "the peer accepts this node: certificate, name, group, protocol and policy"));
    if (const auto why = link::check_hello(who_.mine, theirs, through)) {
      add_bad("greeting", "a hello that this node accepts, too",
              "this node would refuse the peer: ", link::printable(why->here),
              "correct that at this node or at the peer");
    } else {
      add(tls::good("greeting", fmt::format("'{}' of group '{}', protocol {} to {}, policy digest {}",
                                            link::printable(theirs.name), link::printable(theirs.group),
                                            theirs.protocol_min, theirs.protocol_max,
                                            link::printable(theirs.policy_digest.substr(0, 16)))));
    }
    if (theirs.clock != 0) judge_clock(theirs.clock - std::time(nullptr));
    judge_lists(theirs.lists);
    judge_name(theirs.name, theirs.process);
    [[maybe_unused]] const auto last =
        with_.say(mesh::goodbye{static_cast<std::uint32_t>(errc::closed), "hauberk doctor was only looking"});
  }

  const visitor& who_;
  const std::string address_;
  conversation with_;
  std::vector<finding> all_;
};

}  // namespace

visitor visitor_of(const config& options, own_policy by, std::int64_t now) {
  const config::values& values = options.inside();
  visitor made;
  made.security = std::move(by.security);
  made.now = now;
  made.follows_durability = values.follows_durability;
  made.dial_patience = std::chrono::duration_cast<std::chrono::milliseconds>(values.sockets.dial_timeout);
  made.patience = std::chrono::duration_cast<std::chrono::milliseconds>(values.handshake_timeout);
  made.mine.protocol_min = replica::own_protocols.min;
  made.mine.protocol_max = replica::own_protocols.max;
  made.mine.group = values.group;
  made.mine.name = values.name;
  made.mine.process = engine::draw_uuid();
  made.mine.address = values.address;
  made.mine.policy_text = std::move(by.text);
  made.mine.policy_digest = tls::sha256_hex(made.mine.policy_text);
  made.mine.secret = std::move(by.secret);
  made.mine.permits_plaintext = !made.security;
  return made;
}

std::vector<finding> visit(const visitor& who, const std::string& address) {
  auto line = caller::dial(address, who.dial_patience);
  if (!line) {
    const std::string why = link::printable(line.error().text),
                      problem = "this peer cannot be reached: " + why;
    if (line.error().code == errc::bad_address)
      return {{grade::bad, "reach", resolvable, why, "correct the name, or add it to DNS or /etc/hosts",
               problem}};
    return {{grade::bad, "reach", "a node that listens there", why,
             "start it, or correct the address, the network or the firewall", problem}};
  }
  return visiting(who, address, std::move(*line)).run();
}

std::optional<tls::certificate> certificate_shown_at(const std::string& address) {
  const auto look = glimpse_at({}, address);
  if (!look || look->chain.empty()) return std::nullopt;
  return look->chain.front().is;
}

bool is_unresolved(const tls::finding& found) { return found.expected == resolvable; }

}  // namespace hauberk::tool
