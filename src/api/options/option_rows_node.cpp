// The table of options: identity, addresses, membership, quorum and services.
#include <algorithm>
#include <set>
#include <utility>

#include "api/options/option_setters.hpp"
#include "api/options/server_profile.hpp"
#include "base/format.hpp"
#include "base/limits.hpp"
#include "base/names.hpp"
#include "base/options.hpp"
#include "base/utf8.hpp"

namespace hauberk::options {
namespace {

using namespace std::chrono_literals;
namespace grammar = base::options;

constexpr std::string_view addresses =
    "host or host:port, comma separated, IPv6 in brackets; ssl:// or tcp:// may come first";

verdict set_name(std::string& to, const std::string& text) {
  if (text.empty() || text.size() > base::limits::name_bytes_max) return not_allowed();
  to = text;
  return doubtful(base::as_utf8(text) == text ? "" : "the name is not UTF-8: save the file as UTF-8");
}

/// Only checks the value, in capitals or not. Other code reads it.
setter one_of(const std::set<std::string_view>& words) {
  return [=](draft&, const std::string& text) {
    return words.contains(grammar::lower(text)) ? good() : not_allowed();
  };
}

/// A missing port comes from base_port, which can stand later in the text: `config::parse` adds it.
std::string address_text(const std::string& host, std::optional<std::uint16_t> port) {
  if (port) return grammar::join_address(host, *port);
  return host.find(':') == std::string::npos ? host : '[' + host + ']';
}

verdict set_listen(draft& to, const std::string& text) {
  std::vector<std::string> listen = grammar::split_list(text);
  if (listen.empty()) return not_allowed();
  bool on_ssl = false;
  for (std::string& one : listen) {
    const auto address = grammar::parse_address(one);
    if (!address) return not_allowed();
    on_ssl = on_ssl || address->scheme == "ssl";
    const bool any = address->host.empty() || address->host == "*";
    one = address_text(any ? "::" : address->host, address->port);
  }
  to.listen = std::move(listen);
  to.listens_on_ssl = on_ssl;
  return good();
}

verdict check_health_address(draft& /*to*/, const std::string& text) {
  const auto address = grammar::parse_address(text);
  const bool has_port = address && address->scheme.empty() && address->port.value_or(0) != 0;
  return text.empty() || has_port ? good() : not_allowed();
}

verdict set_peers(draft& to, const std::string& text) {
  std::vector<std::string> peers = grammar::split_list(text), hosts;
  for (std::string& one : peers) {
    const auto address = grammar::parse_address(one);
    if (!address || address->host.empty() || address->host == "*" || address->port == std::uint16_t{0})
      return not_allowed();
    hosts.push_back(address->host.substr(0, address->host.find('%')));
    one = address_text(address->host, address->port);
  }
  to.peers = std::move(peers);
  return doubtful(doubts_about(hosts));
}

verdict set_host(std::string& to, const std::string& text) {
  const bool bare_v6 = std::count(text.begin(), text.end(), ':') > 1 && !text.starts_with('[');
  const auto address = grammar::parse_address(bare_v6 ? '[' + text + ']' : text);
  if (!text.empty() && (!address || address->port || !address->scheme.empty())) return not_allowed();
  to = address ? address->host : "";
  return good();
}

verdict set_node_address(draft& to, const std::string& written) {
  const bool bare_v6 = std::ranges::count(written, ':') > 1 && written.find_first_of("[/") == written.npos;
  const std::string text = bare_v6 ? '[' + written + ']' : written;
  const auto address = grammar::parse_address(text);
  if (!text.empty() && (!address || address->host.empty() || address->host == "*")) return not_allowed();
  to.node_address = text;
  return good();
}

verdict set_accepted_history(draft& to, const std::string& text) {
  const auto id = text.empty() ? uuid{} : parse_uuid(text);
  if (!id) return not_allowed();
  to.accepted_history = *id;
  return good();
}

// Other files are made from it: with `.old` behind, `lists.` before and more.
verdict set_state_file(draft& to, const std::string& text) {
  constexpr std::size_t bytes_max = 200;
  const bool is_plain = !text.empty() && text != "." && text != ".." && text.size() <= bytes_max &&
                        text.find('/') == std::string::npos;
  if (!is_plain) return not_allowed();
  to.state_file = text;
  return good();
}

// `force` starts a history even where the state file says that others may be ahead.
verdict set_bootstrap(draft& to, const std::string& text) {
  using enum startup::intent;
  const auto read = grammar::parse_boolean(text == "force" ? "yes" : text);
  if (!read) return not_allowed();
  to.intent = text == "force" ? force : *read ? bootstrap : join;
  to.has_force_option = to.has_force_option || to.intent == force;
  return good();
}

verdict set_expected_members(draft& to, const std::string& text) {
  to.expected_members = grammar::split_list(text);
  const std::set<std::string> distinct(to.expected_members.begin(), to.expected_members.end());
  if (distinct.size() != to.expected_members.size() || distinct.size() > base::limits::members_max)
    return not_allowed();
  // Consul's option of this name takes a count.
  const bool is_count = distinct.size() == 1 && grammar::parse_number(*distinct.begin());
  return is_count ? not_allowed() : good();
}

// The provider for MariaDB reads it. For a program it is safe to pass over: who wants more than there is
// finds out by a node that waits, not by two histories.
verdict set_ignore_sb(draft& to, const std::string& text) {
  const auto read = grammar::parse_boolean(text);
  if (!read) return not_allowed();
  to.ignores_split_brain = *read && to.is_server;
  return *read && !to.is_server ? no_effect("no effect: half of a group never goes on by itself") : good();
}

verdict check_yes_or_no(draft& /*to*/, const std::string& text) {
  return text.empty() || grammar::parse_boolean(text) ? good() : not_allowed();
}

}  // namespace

std::string doubts_about(const std::vector<std::string>& names) {
  constexpr std::size_t shown_max = 8;
  std::vector<std::string> doubts;
  std::size_t bad = 0;
  for (const std::string& one : names) {
    const std::string_view flaw = base::flaw_of_name(one);
    if (flaw.empty() || ++bad > shown_max) continue;
    doubts.push_back(fmt::format("'{}' {}", one.substr(0, base::limits::name_bytes_max), flaw));
  }
  if (bad > shown_max) doubts.push_back(fmt::format("and {} more", bad - shown_max));
  return base::join(doubts, "; ");
}

section identity_options() {
  std::vector<row> all = {
      {.key = "node.name",
       .allowed = "1 to 255 bytes",
       .apply = [](draft& v, auto& t) { return set_name(v.name, t); },
       .manual = "The name of this member. It must be unique in the group, and fit the certificate "
                 "(`socket.ssl_identity`). The default is the host name."},
      {.key = "group.name",
       .allowed = "1 to 255 bytes",
       .apply = [](draft& v, auto& t) { return set_name(v.group, t); },
       .manual = "The name of the group. Nodes with a different name are refused."},
      {.key = profile_key,
       .fallback = "program",
       .allowed = "program or mariadb",
       .apply = one_of({"program", server_profile}),  // `config::parse` reads it before all others
       .manual = "`mariadb` selects the [defaults for MariaDB](#defaults-at-a-mariadb-server). The provider "
                 "sets it by itself."},
      {.key = "gmcast.listen_addr",
       .allowed = addresses,
       .apply = set_listen,
       .manual = "The addresses that this node listens on. The default is all IPv4 addresses, with "
                 "`base_port`, and also IPv6 if [a configured address needs "
                 "that](../operating.md#addresses)."},
      {.key = "gmcast.peers",
       .allowed = addresses,
       .change = change_kind::node,
       .apply = set_peers,
       .manual = "The members that this node contacts first. They tell it about the others."},
      {.key = "node.address",
       .allowed = "host or host:port",
       .apply = set_node_address,
       .manual = "The [address](../operating.md#addresses) at which other members should reach this node. By "
                 "default they use the host that they see."},
      {.key = "node.health_addr",
       .allowed = "host:port, or *:port for all addresses",
       .apply = check_health_address,
       .manual = "The address at which a MariaDB server answers the [health checks](../load-balancers.md) of "
                 "load balancers. By default it answers none."},
      {.key = "base_host",
       .allowed = "a host name or address",
       .apply = [](draft& v, auto& t) { return set_host(v.base_host, t); },
       .manual = "This node's host for other members, without a port, if `node.address` is not set."},
      {.key = "base_port",
       .type = option_type::integer,
       .fallback = "4567",
       .allowed = "a port, 1 to 65535",
       .apply = number_at(1, 65535, [](draft& v) { return &v.base_port; }),
       .manual = "The port for addresses that have none."},
      {.key = "gmcast.segment",
       .type = option_type::integer,
       .fallback = "0",
       .allowed = "0 to 255",
       .apply = number_at(0, 255, [](draft& v) { return &v.replication.segment; }),
       .manual = "This node's [data centre](../data-centres.md). A message crosses to each other segment "
                 "once, and a node prefers donors in its own segment."},
      {.key = "gmcast.isolate",
       .type = option_type::integer,
       .fallback = "0",
       .allowed = "0 or 1",
       .change = change_kind::isolation,
       .apply = boolean_at([](draft& v) { return &v.is_isolated; }),
       .manual = "1 closes all links and the port. 0 opens them again."},
      {.key = "node.state_dir",
       .allowed = "a folder",
       .apply = text_at([](draft& v) { return &v.state_dir; }),
       .manual = "The directory of the state file and the history file. Without it, a node with a vote needs "
                 "`pc.durable=no`, and counts as a new node after a restart."},
      {.key = "node.state_file",
       .fallback = "hauberk.state",
       .allowed = "the name of a file, without a folder, of at most 200 bytes",
       .apply = set_state_file,
       .manual = "The name of the state file. CRLs are stored next to it. To change it later, rename that "
                 "file and the history file."},
  };
  return {"Identity and addresses", std::move(all)};
}

section membership_options() {
  std::vector<row> all = {
      {.key = "pc.bootstrap",
       .type = option_type::boolean,
       .fallback = "no",
       .allowed = "yes, no, true, false, on, off, 1, 0, or force",
       .change = change_kind::bootstrap,
       .apply = set_bootstrap,
       .manual = "At startup, it starts a new group, and `force` does so even if other nodes may have newer "
                 "data. At a running node, it [forces a "
                 "primary](../operating.md#most-nodes-are-gone-for-good) of this node and those that it "
                 "reaches."},
      {.key = "pc.bootstrap_expect",
       .allowed = "the names of the members, each once, such as db1,db2,db3",
       .apply = set_expected_members,
       .manual = "The first of these nodes [starts a new group](../operating.md#start-a-group) once all of "
                 "them run and none has a history. The option can stay set at all nodes."},
      {.key = "pc.restored",
       .type = option_type::boolean,
       .fallback = "no",
       .apply = boolean_at([](draft& v) { return &v.is_restored; }),
       .manual = "At a node that bootstraps: its state is a [restored "
                 "backup](../durability.md#restore-a-backup), so the newer messages of its history file are "
                 "set aside, and not delivered again."},
      {.key = "pc.overrule",
       .type = option_type::boolean,
       .fallback = "yes",
       .apply = boolean_at([](draft& v) { return &v.overrules; }),
       .manual = "At a node that bootstraps or is forced: nodes that have newer data give them up. With "
                 "`no`, they keep them and refuse to join, until you start them with `pc.accept_history`. A "
                 "server that comes from Galera takes an SST all the same."},
      {.key = "pc.accept_history",
       .allowed = "the UUID that the error names",
       .apply = set_accepted_history,
       .manual = "Lets a node give up its data for the group with this history: an [unrelated "
                 "one](../durability.md#commits-that-the-group-lacks), one that has [missed a "
                 "force](../outage.md#afterwards) or a restore, or the other side of a [split "
                 "brain](../outage.md#split-brain). It also saves a restored server an SST in a cluster that "
                 "has [Galera's UUID](../galera.md#change-a-cluster-over)."},
      {.key = "pc.recovery",
       .type = option_type::boolean,
       .fallback = "yes",
       .apply = boolean_at([](draft& v) { return &v.replication.recovers; }),
       .manual = "Lets the group re-form by itself after all nodes have crashed. A durable group always "
                 "does."},
      {.key = "pc.durable",
       .type = option_type::boolean,
       .fallback = "yes",
       .change = change_kind::group,
       .apply = boolean_at([](draft& v) { return &v.is_durable; }),
       .manual = "Makes commits [durable](../durability.md): nothing is delivered before it is on the disks "
                 "of a quorum. A node that does not set this option follows its group."},
      {.key = "pc.weight",
       .type = option_type::integer,
       .fallback = "1",
       .allowed = "0 to 255",
       .change = change_kind::weight,
       .apply = size_at(0, 255, [](draft& v) { return &v.weight; }),
       .manual = "This member's [votes](../membership.md#weight) in every quorum. 0 makes it an observer."},
      {.key = "pc.arbitrator",
       .type = option_type::boolean,
       .fallback = "no",
       .apply = boolean_at([](draft& v) { return &v.arbitrator; }),
       .manual = "Makes this member an [arbitrator](../membership.md#arbitrators), which votes but delivers "
                 "no messages. In a durable group it stores them in its history file."},
      {.key = "pc.wait_prim",
       .type = option_type::boolean,
       .fallback = "yes",
       .apply = boolean_at([](draft& v) { return &v.wait_prim; }),
       .manual = "Makes `join` block until this node is in a group with a quorum."},
      {.key = "pc.wait_prim_timeout",
       .type = option_type::duration,
       .fallback = "PT30S",
       .allowed = "a duration of 1ms to 24h, such as PT30S",
       .apply = duration_at(1ms, 24h, [](draft& v) { return &v.wait_prim_timeout; }),
       .manual = "The longest time that `join` blocks with `pc.wait_prim`."},
      {.key = "pc.ignore_sb",
       .type = option_type::boolean,
       .fallback = "no",
       .change = change_kind::node,
       .apply = set_ignore_sb,
       .manual = "Lets exactly half of a MariaDB cluster continue, which [can lose "
                 "commits](../crashes.md#two-servers-with-pcignore_sb). It implies `pc.durable=no`, and has "
                 "no effect in other programs."},
      {.key = "evs.auto_evict",
       .type = option_type::integer,
       .fallback = "0",
       .allowed = "0 to 1000",
       .change = change_kind::node,
       .apply = size_at(0, 1000, [](draft& v) { return &v.losses_max; }),
       .manual = "Evicts a member that the group has lost this many times within an hour. 0 means never."},
  };
  return {"Membership and quorum", std::move(all)};
}

// Only a service reads these. Without a default they stay out of the lists of other programs.
section service_options() {
  std::vector<row> all = {
      {.key = "service.on_difference",
       .allowed = "report, stop or ignore",
       .apply = one_of({"", "report", "stop", "ignore"}),
       .manual = "What this member does when [members differ](../services.md#members-that-differ). The "
                 "default is `stop`: it refuses calls while it differs from most others. With `report` it "
                 "only reports that, and with `ignore` it does not compare."},
      {.key = "service.encrypt_snapshots",
       .allowed = yes_or_no,
       .apply = check_yes_or_no,
       .manual = "Whether [snapshots and backups](../services.md#backups) are encrypted with the key in "
                 "`gcache.encryption_key_file`. The default is `yes` if the history file is encrypted."},
  };
  return {"Services", std::move(all)};
}

}  // namespace hauberk::options
