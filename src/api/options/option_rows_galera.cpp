// The table of options: those of Galera that are refused, or that have no effect.
#include <utility>

#include "api/options/option_setters.hpp"
#include "base/options.hpp"

namespace hauberk::options {
namespace {

namespace grammar = base::options;

verdict refuse_split_brain(draft&, const std::string& text) {
  if (grammar::parse_boolean(text) == false) return good();
  return refused(
      "without a quorum two halves of the group would go on separately, and their histories could never be "
      "merged: remove this option");
}

verdict check_duration(draft&, const std::string& text) {
  return grammar::parse_duration(text) ? no_effect() : not_allowed();
}

// Managers of MariaDB clusters set it by default, beside certificates.
verdict set_dynamic(draft& to, const std::string& text) {
  const auto read = grammar::parse_boolean(text);
  if (!read) return not_allowed();
  if (*read && to.is_server)
    return withheld(
        "a server never accepts both TLS and plaintext. With certificates all its links have TLS, and a "
        "server without any cannot join");
  if (*read) return refused("a node alone cannot accept both TLS and plaintext: use socket.ssl=yes or no");
  return good();
}

verdict withhold_freeze(draft&, const std::string& text) {
  if (text.empty() || text == "-1") return no_effect("no effect");
  return withheld("the history cannot be frozen here: make gcache.size large enough at the next start");
}

}  // namespace

section unsupported_options() {
  std::vector<row> all = {
      {.key = "pc.ignore_quorum",
       .type = option_type::boolean,
       .fallback = "no",
       .allowed = "no",
       .apply = refuse_split_brain,
       .manual = "`yes` is refused. No part of a group continues without a quorum."},
      {.key = "socket.dynamic",
       .type = option_type::boolean,
       .fallback = "no",
       .apply = set_dynamic,
       .manual = "A node never accepts both TLS and plaintext. A program refuses `yes`, and a MariaDB server "
                 "ignores it with a warning."},
      {.key = "gcache.freeze_purge_at_seqno",
       .allowed = "-1",
       .apply = withhold_freeze,
       .manual = "It is not offered. The history always holds the newest `gcache.size` of messages."},
      {.key = "evs.delay_margin",
       .type = option_type::duration,
       .fallback = "PT1S",
       .apply = check_duration,
       .manual = "It has no effect."},
      {.key = "gmcast.mcast_addr",
       .apply = ignored("all links are unicast TLS"),
       .manual = "It has no effect, because all links are unicast."},
      {.key = "gmcast.mcast_ttl",
       .type = option_type::integer,
       .apply = ignored("all links are unicast TLS"),
       .manual = "It has no effect, because all links are unicast."},
      {.key = "gmcast.version",
       .apply = ignored("links agree on a protocol version themselves"),
       .manual = "It has no effect, because nodes negotiate the protocol version."},
  };
  return {"Galera options that are not supported", std::move(all)};
}

}  // namespace hauberk::options
