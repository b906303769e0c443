#include "api/options/option_change.hpp"

#include <utility>

#include "api/options/galera_keys.hpp"
#include "base/options.hpp"

namespace hauberk::options {
namespace {

error bad(std::string words) { return {errc::bad_option, std::move(words)}; }

std::string shown(std::string_view key, std::string_view value) {
  return "option " + std::string(key) + "=" + std::string(value);
}

std::string tls::settings::*file_of(std::string_view key) {
  if (key == "socket.ssl_cert") return &tls::settings::cert_file;
  if (key == "socket.ssl_key") return &tls::settings::key_file;
  if (key == "socket.ssl_ca") return &tls::settings::ca_file;
  return key == "socket.ssl_crl" ? &tls::settings::crl_file : nullptr;
}

/// How long keys are used, as `socket.ssl_rekey` reads it.
std::string text_of(const tls::rekey_limits& keys) {
  const std::string bytes = keys.bytes == 0 ? "" : std::to_string(keys.bytes >> 10U) + "K,";
  return std::to_string(keys.records) + "," + bytes + base::options::text_of(keys.age);
}

result<void> add(sorted_changes& to, const std::string& key, const std::string& value) {
  const auto found = known(key);
  if (!found) return found.error();
  const row& of = **found;
  draft read;
  const verdict outcome = of.apply(read, value);
  const auto refusal = [&](const std::string& words) { return bad(shown(key, value) + words); };
  const bool is_wanted = read.bootstraps() || read.is_isolated || base::options::parse_boolean(value) == true;
  to.kinds.insert(of.change);
  switch (of.change) {
    case change_kind::refused:
      if (outcome.what == verdict::kind::withheld) return refusal(" is refused: " + outcome.words);
      if (outcome.what == verdict::kind::no_effect)
        return refusal(" has no effect here" + (outcome.words.empty() ? "" : ": " + outcome.words));
      return refusal(": cannot be changed while the node runs: set it at the next start");
    case change_kind::reload:
      to.reloads = is_wanted;
      break;
    case change_kind::bootstrap:
      to.forces = is_wanted;
      break;
    case change_kind::isolation:
      to.is_isolated = is_wanted;
      break;
    case change_kind::weight:
      to.weight = read.weight;
      break;
    case change_kind::file:
      to.files.emplace_back(file_of(of.key), value);
      return {};
    case change_kind::group:
      to.of_group.emplace_back(key, value);
      return {};
    case change_kind::watch:
    case change_kind::entry:
    case change_kind::node:
      to.of_node.emplace_back(key, value);
      return {};
  }
  if (outcome.what != verdict::kind::not_allowed) return {};
  return refusal(" is not allowed: expected " + std::string(of.allowed));
}

}  // namespace

result<const row*> known(std::string_view key) {
  if (const row* found = find(key)) return found;
  if (is_galera_key(key)) return bad("option '" + std::string(key) + "' is Galera's, and not needed here");
  return bad("unknown option '" + std::string(key) + "': did you mean '" + std::string(nearest(key)) + "'?");
}

result<sorted_changes> sort_changes(const engine::wish& wanted) {
  sorted_changes made;
  for (const auto& [key, value] : wanted)
    if (auto done = add(made, key, value); !done) return done.error();
  return made;
}

std::vector<std::pair<std::string_view, std::string>> common_texts(const engine::common_settings& of) {
  const tls::settings& tls = of.security;
  const wire::compression& by = of.compression;
  return {{"socket.ssl", of.is_encrypted ? "yes" : "no"},
          {"socket.ssl_cert", tls.cert_file},
          {"socket.ssl_key", tls.key_file},
          {"socket.ssl_ca", tls.ca_file},
          {"socket.ssl_crl", tls.crl_file},
          {"socket.ssl_cipher", tls.ciphers},
          {"socket.ssl_min_version", tls.min_version},
          {"socket.ssl_max_version", tls.max_version},
          {"socket.ssl_groups", tls.groups},
          {"socket.ssl_sigalgs", tls.signatures},
          {"socket.ssl_profile", tls.rules == tls::profile::strict ? "strict" : "standard"},
          {"socket.ssl_identity", tls.identity},
          {"socket.ssl_rekey", text_of(tls.rekey)},
          {"socket.ssl_compression", std::string(algorithm_names[static_cast<std::size_t>(by.how)]) +
                                         (by.level != 0 ? ":" + std::to_string(by.level) : "")},
          {"gcs.fc_policy", std::string(replica::flow_policy_names[static_cast<std::size_t>(of.flow)])},
          {"pc.durable", of.is_durable ? "yes" : "no"},
          {"evs.keepalive_period", base::options::text_of(of.timing.keepalive_period)},
          {"evs.suspect_timeout", base::options::text_of(of.timing.suspect_timeout)}};
}

result<void> set_common(engine::common_settings& to, const std::string& key, const std::string& value) {
  if (key == "socket.ssl_anchors") {
    if (value != "file")
      return bad(shown(key, value) + " is not allowed: expected file, which means the CAs in socket.ssl_ca");
    to.security.anchors.clear();
    return {};
  }
  const auto found = known(key);
  if (!found) return found.error();
  if ((*found)->change != change_kind::group)
    return bad(shown(key, value) + " is not an option of the whole group: set it at each node");
  draft changed;
  changed.security = to.security;
  changed.compression = to.compression;
  changed.replication.policy = to.flow;
  changed.is_durable = to.is_durable;
  changed.wants_tls = to.is_encrypted;
  changed.replication.keepalive_period = to.timing.keepalive_period;
  changed.replication.suspect_timeout = to.timing.suspect_timeout;
  const verdict outcome = (*found)->apply(changed, value);
  if (outcome.what == verdict::kind::not_allowed)
    return bad(shown(key, value) + " is not allowed: expected " + std::string((*found)->allowed));
  if (outcome.what == verdict::kind::refused) return bad(shown(key, value) + ": " + outcome.words);
  changed.encrypted = *changed.wants_tls;
  to = changed.common();
  return {};
}

}  // namespace hauberk::options
