// From settings to a usable context: algorithms, files, own chain, then one SSL_CTX a role. The own chain is
// verified here as peers will verify it, so that a wrong file is found by the person who made the mistake.
#include "tls/context.hpp"

#include <openssl/bn.h>
#include <openssl/x509v3.h>

#include <algorithm>
#include <array>
#include <span>

#include "base/assert.hpp"
#include "base/format.hpp"
#include "tls/algorithms.hpp"
#include "tls/diagnosis/cause.hpp"
#include "tls/files/material.hpp"
#include "tls/files/pem_file.hpp"
#include "tls/policy.hpp"
#include "tls/rehearsal.hpp"
#include "tls/trust/anchors.hpp"
#include "tls/trust/revocation.hpp"
#include "tls/trust/validity.hpp"
#include "tls/trust/verify.hpp"

namespace hauberk::tls {

/// What a context was made of.
struct context::state::source {
  settings from;
  material read;
  algorithms spoken;
  std::vector<std::string> groups;  ///< those of `spoken` that this OpenSSL has
  std::vector<signed_list> on_file;
  std::map<std::string, std::string> list_issuers;  ///< whose lists may be told to us
};

namespace {

constexpr long chain_bytes_max = 64 * 1024L;  // what a peer may send us as its chain

error unusable(const settings& from, const std::string& what, std::error_code why = errc::bad_certificate) {
  return {why, "socket.ssl_cert: " + from.cert_file + ": " + what};
}

result<void> check_dates(const settings& from, const certificate& own, std::int64_t now) {
  const std::string today = " (it is " + date_words(now) + " here)";
  if (now > own.not_after) {
    return unusable(from, "certificate " + own.subject + " expired on " + date_words(own.not_after) + today +
                              ": renew it");
  }
  if (now < own.not_before) {
    return unusable(from, "certificate " + own.subject + " is not valid before " +
                              date_words(own.not_before) + today + ": check the clock, or wait");
  }
  return {};
}

std::string anchors_text(std::span<const certificate> all) {
  const std::size_t shown = std::min<std::size_t>(all.size(), 3);
  return base::join(all.first(shown), " or ", &certificate::subject) +
         (all.size() > shown ? fmt::format(" or {} more", all.size() - shown) : "");
}

void apply_rules(X509_VERIFY_PARAM* rules, const settings& from, bool looks_up) {
  X509_VERIFY_PARAM_set_depth(rules, chain_depth_max);
  X509_VERIFY_PARAM_set_auth_level(rules, security_level);
  if (from.rules == profile::strict) X509_VERIFY_PARAM_set_flags(rules, X509_V_FLAG_X509_STRICT);
  if (looks_up) X509_VERIFY_PARAM_set_flags(rules, X509_V_FLAG_CRL_CHECK | X509_V_FLAG_CRL_CHECK_ALL);
}

x509_store_ptr make_store(const material& read, const std::vector<list_in_force>& revoked,
                          const settings& from) {
  x509_store_ptr store(X509_STORE_new());
  HAUBERK_ASSERT(store != nullptr, "out of memory");
  for (const x509_ptr& anchor : read.anchors)
    HAUBERK_ASSERT(X509_STORE_add_cert(store.get(), anchor.get()) == 1, "out of memory");
  for (const list_in_force& one : revoked)
    HAUBERK_ASSERT(X509_STORE_add_crl(store.get(), one.list.get()) == 1, "out of memory");
  find_issuers_by_signature(store.get());
  apply_rules(X509_STORE_get0_param(store.get()), from, !revoked.empty());
  return store;
}

/// The own chain as a peer will see it, for both roles.
result<void> check_own_chain(const settings& from, const material& read, const context::state& made,
                             std::int64_t now, X509_STORE* store, bool looks_up) {
  const certificate& own = made.own;
  if (const std::string why = objection(read.own.get(), read.shared_pair, from.rules); !why.empty()) {
    return unusable(from, "certificate " + own.subject + " cannot be used: " + why);
  }
  STACK_OF(X509)* untrusted = sk_X509_new_null();
  HAUBERK_ASSERT(untrusted != nullptr, "out of memory");
  for (const x509_ptr& each : read.intermediates) sk_X509_push(untrusted, each.get());
  result<void> good;
  for (const int purpose : {X509_PURPOSE_SSL_SERVER, X509_PURPOSE_SSL_CLIENT}) {
    const std::unique_ptr<X509_STORE_CTX, freer<X509_STORE_CTX_free>> check(X509_STORE_CTX_new());
    HAUBERK_ASSERT(
        check != nullptr && X509_STORE_CTX_init(check.get(), store, read.own.get(), untrusted) == 1,
        "out of memory");
    X509_VERIFY_PARAM* rules = X509_STORE_CTX_get0_param(check.get());
    X509_VERIFY_PARAM_set_purpose(rules, purpose);
    X509_VERIFY_PARAM_set_time(rules, now);
    apply_rules(rules, from, looks_up);
    X509_STORE_CTX_set_app_data(check.get(), const_cast<settings*>(&from));
    X509_STORE_CTX_set_verify_cb(check.get(), [](int ok, X509_STORE_CTX* about) {
      const auto* by = static_cast<const settings*>(X509_STORE_CTX_get_app_data(about));
      return ok == 1 || is_forgiven(about, needs_lists(*by)) ? 1 : 0;
    });
    if (X509_verify_cert(check.get()) == 1) continue;
    const bool lacks_ca = from.ca_file.empty() && is_issuer_trouble(X509_STORE_CTX_get_error(check.get()));
    good = unusable(
        from,
        lacks_ca
            ? "certificate " + own.subject + " is signed by " + own.issuer +
                  ": set socket.ssl_ca to the file with that CA's certificate (without socket.ssl_ca a "
                  "certificate has to be self-signed)"
            : cause_words(check.get(),
                          {.is_own = true,
                           .anchors = made.anchors +
                                      (from.ca_file.empty() ? "" : " in socket.ssl_ca " + from.ca_file)}));
    break;
  }
  sk_X509_free(untrusted);
  ERR_clear_error();
  return good;
}

bool set_ciphers(SSL_CTX* ctx, const algorithms& spoken) {
  if (SSL_CTX_set_ciphersuites(ctx, base::join(spoken.suites, ":").c_str()) != 1) return false;
  if (!spoken.ciphers.empty())
    return SSL_CTX_set_cipher_list(ctx, base::join(spoken.ciphers, ":").c_str()) == 1;
  // It leaves out those that no provider has, as with FIPS. Those of TLS 1.3 come first.
  const SSL_CIPHER* const first = sk_SSL_CIPHER_value(SSL_CTX_get_ciphers(ctx), 0);
  return first != nullptr && std::ranges::count(spoken.suites, SSL_CIPHER_get_name(first)) != 0;
}

/// Those of the groups that this OpenSSL has; each is tried alone, since one unknown name spoils a list.
std::vector<std::string> known_groups(SSL_CTX* ctx, const algorithms& spoken, const base::logger& words) {
  std::vector<std::string> known;
  for (const std::string& group : spoken.groups) {
    if (SSL_CTX_set1_groups_list(ctx, group.c_str()) == 1) {
      known.push_back(group);
      continue;
    }
    // Our own default names a group that only newer releases have; that is no news to anybody.
    words(spoken.groups_written ? base::level::warning : base::level::debug,
          "socket.ssl_groups: " + group + " is not known to this OpenSSL (" +
              OpenSSL_version(OPENSSL_VERSION) + ") and left out");
  }
  ERR_clear_error();
  return known;
}

bool set_rules(SSL_CTX* ctx, X509_STORE* store, const settings& from, bool looks_up) {
  SSL_CTX_set_security_level(ctx, security_level);
  SSL_CTX_set_options(ctx, SSL_OP_NO_TICKET | SSL_OP_NO_COMPRESSION | SSL_OP_NO_RENEGOTIATION |
                               SSL_OP_CIPHER_SERVER_PREFERENCE);
  SSL_CTX_set_session_cache_mode(ctx, SSL_SESS_CACHE_OFF);
  SSL_CTX_set_mode(ctx, SSL_MODE_NO_AUTO_CHAIN);
  SSL_CTX_set_max_cert_list(ctx, chain_bytes_max);
  SSL_CTX_set_dh_auto(ctx, 1);
  SSL_CTX_set_verify(ctx, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, judge);
  apply_rules(SSL_CTX_get0_param(ctx), from, looks_up);
  static constexpr std::array<unsigned char, 7> id{'h', 'a', 'u', 'b', 'e', 'r', 'k'};
  SSL_CTX_set1_cert_store(ctx, store);
  return SSL_CTX_set_num_tickets(ctx, 0) == 1 &&
         SSL_CTX_set_session_id_context(ctx, id.data(), static_cast<unsigned>(id.size())) == 1;
}

result<ssl_ctx_ptr> make_ctx(const context::state::source& by, X509_STORE* store, bool looks_up,
                             const SSL_METHOD* method) {
  const auto& [from, read, spoken, groups, on_file, list_issuers] = by;
  ssl_ctx_ptr ctx(SSL_CTX_new(method));
  HAUBERK_ASSERT(ctx != nullptr, "out of memory");
  if (!set_rules(ctx.get(), store, from, looks_up)) return step_failed("setting up TLS");
  const auto number = [](int version) { return version == 12 ? TLS1_2_VERSION : TLS1_3_VERSION; };
  if (SSL_CTX_set_min_proto_version(ctx.get(), number(spoken.version_min)) != 1 ||
      SSL_CTX_set_max_proto_version(ctx.get(), number(spoken.version_max)) != 1)
    return step_failed("socket.ssl_min_version: setting TLS " + spoken.versions_text());
  if (!set_ciphers(ctx.get(), spoken)) {
    ERR_clear_error();
    return error(errc::bad_option, "socket.ssl_cipher: this OpenSSL (" +
                                       std::string(OpenSSL_version(OPENSSL_VERSION)) + ") has none of " +
                                       base::join(spoken.written, ":") + ": add TLS_AES_128_GCM_SHA256");
  }
  if (SSL_CTX_set1_groups_list(ctx.get(), base::join(groups, ":").c_str()) != 1) {
    return step_failed("socket.ssl_groups: setting " + base::join(groups, ":"));
  }
  std::string signatures = base::join(spoken.signatures, ":");  // OpenSSL's macro takes no constant one
  if (SSL_CTX_set1_sigalgs_list(ctx.get(), signatures.data()) != 1)
    return step_failed("socket.ssl_sigalgs: setting " + signatures);
  // Else a server asks clients for what the machine's openssl.cnf says.
  if (SSL_CTX_set1_client_sigalgs_list(ctx.get(), signatures.data()) != 1)
    return step_failed("socket.ssl_sigalgs: setting " + signatures + " for clients");
  STACK_OF(X509)* chain = sk_X509_new_null();
  for (const x509_ptr& each : read.intermediates) sk_X509_push(chain, each.get());
  const bool taken = SSL_CTX_use_cert_and_key(ctx.get(), read.own.get(), read.key.get(), chain, 1) == 1;
  sk_X509_free(chain);
  if (!taken) {
    return unusable(from, "OpenSSL does not take certificate and key: " + take_openssl_reason());
  }
  return ctx;
}

/// What depends on the lists in force.
result<void> fill(context::state& made, X509_STORE* store, chosen_lists&& chosen) {
  made.lists = std::make_shared<const chosen_lists>(std::move(chosen));
  for (const auto& [side, method] :
       {std::pair{&made.client, TLS_client_method()}, std::pair{&made.server, TLS_server_method()}}) {
    auto ctx = make_ctx(*made.from, store, !made.lists->all.empty(), method);
    if (!ctx) return ctx.error();
    *side = std::move(*ctx);
  }
  SSL_CTX_set_client_hello_cb(made.server.get(), read_tag, nullptr);
  return {};
}

/// The signature that a key of ours makes, with its shortest digest; nothing where TLS 1.3 has no name for
/// it.
std::string_view signature_by(std::string_view key) {
  static constexpr std::array<std::array<std::string_view, 2>, 7> names{
      {{"EC P-256", "ecdsa_secp256r1_sha256"},
       {"EC P-384", "ecdsa_secp384r1_sha384"},
       {"EC P-521", "ecdsa_secp521r1_sha512"},
       {"ED25519", "ed25519"},
       {"ED448", "ed448"},
       {"RSA-PSS", "rsa_pss_pss_sha256"},
       {"RSA", "rsa_pss_rsae_sha256"}}};
  for (const auto& [kind, name] : names)
    if (key.starts_with(kind)) return name;
  return {};
}

result<void> check_chain_size(const settings& from, const material& read) {
  constexpr long framing_bytes = 8;
  long bytes = i2d_X509(read.own.get(), nullptr) + framing_bytes;
  for (const x509_ptr& issuer : read.intermediates) bytes += i2d_X509(issuer.get(), nullptr) + framing_bytes;
  if (bytes <= chain_bytes_max) return {};
  return unusable(from, "its chain of " + std::to_string(read.intermediates.size() + 1) +
                            " certificates has more than the 64 KiB that peers accept: keep only this node's "
                            "certificate and its intermediate CAs there");
}

/// Lists that our key cannot serve are a mistake that would show only at the peer.
result<void> check_key_type(const settings& from, const material& read, const algorithms& spoken) {
  const auto without_digest = [](std::string_view name) { return name.substr(0, name.find("_sha")); };
  const std::string key = key_words(read.key.get());
  const std::string_view own = signature_by(key);
  const bool can_sign = std::ranges::any_of(spoken.signatures, [&](const std::string& name) {
    return own.empty() || without_digest(name) == without_digest(own);
  });
  if (!can_sign)
    return error(errc::bad_option, "socket.ssl_sigalgs: no name in the list fits the " + key +
                                       " key in socket.ssl_key: add " + std::string(own));
  if (spoken.version_max != 12) return {};
  const bool rsa = key.starts_with("RSA");
  const bool fits = std::any_of(spoken.ciphers.begin(), spoken.ciphers.end(), [&](const std::string& name) {
    return rsa == (name.find("ECDSA") == std::string::npos);
  });
  if (fits) return {};
  return error(
      errc::bad_option,
      "socket.ssl_cipher: no name in the list fits the " + key.substr(0, key.find(' ')) +
          " key in socket.ssl_key: add " +
          (from.max_version.empty() ? "TLS_AES_128_GCM_SHA256 for TLS 1.3, which goes with every key, or add "
                                    : "") +
          (rsa ? "ECDHE-RSA-AES128-GCM-SHA256" : "ECDHE-ECDSA-AES128-GCM-SHA256"));
}

}  // namespace

result<context> context::load(const settings& from, std::int64_t now, const base::logger& words) {
  auto spoken = read_algorithms(from);
  if (!spoken) {
    const auto key = read_material(from, {});  // for advice that fits it
    return key ? read_algorithms(from, key_words(key->key.get())).error() : spoken.error();
  }
  auto who = read_identity(from.identity);
  if (!who) return who.error();
  auto read = read_material(from, words);
  if (!read) return read.error();
  auto on_file = read_revocations(from, *read, words);
  if (!on_file) return on_file.error();
  chosen_lists chosen = choose_lists(*on_file, from.lists_told, *read);
  if (auto good = check_lists(chosen, from, *read, now, words); !good) return good.error();

  auto made = std::make_shared<state>();
  made->own = describe(read->own.get());
  for (const x509_ptr& each : read->intermediates) made->own.issuers.push_back(describe(each.get()));
  made->shared_pair = read->shared_pair;
  made->checks_names = who->names.value_or(!read->shared_pair);
  made->who = std::move(*who);
  made->rules = from.rules;
  made->needs_lists = needs_lists(from);
  made->rekey = from.rekey;
  made->policy = policy_text_of(from, *read, *spoken, made->who.text(made->checks_names));
  if (auto good = check_size(made->policy, from); !good) return good.error();
  for (const x509_ptr& anchor : read->anchors) made->anchors_pem += pem_of(anchor.get());
  for (const x509_ptr& anchor : read->anchors) made->trusted.push_back(describe(anchor.get()));
  made->anchors = anchors_text(made->trusted);
  if (auto good = check_dates(from, made->own, now); !good) return good.error();
  const x509_store_ptr store = make_store(*read, chosen.all, from);
  if (auto good = check_own_chain(from, *read, *made, now, store.get(), !chosen.all.empty()); !good)
    return good.error();
  if (auto good = check_key_type(from, *read, *spoken); !good) return good.error();
  if (auto good = check_chain_size(from, *read); !good) return good.error();

  const ssl_ctx_ptr scratch(SSL_CTX_new(TLS_method()));
  HAUBERK_ASSERT(scratch != nullptr, "out of memory");
  std::vector<std::string> groups = known_groups(scratch.get(), *spoken, words);
  if (groups.empty()) {
    return error(errc::bad_option, "socket.ssl_groups: this OpenSSL (" +
                                       std::string(OpenSSL_version(OPENSSL_VERSION)) + ") knows none of " +
                                       base::join(spoken->groups, ":") + ": add P-256");
  }
  for (const std::string& remark : spoken->remarks) words(base::level::info, remark);
  auto issuers = list_issuers(*read);
  made->from = std::make_shared<const state::source>(state::source{from, std::move(*read), std::move(*spoken),
                                                                   std::move(groups), std::move(*on_file),
                                                                   std::move(issuers)});
  if (auto good = fill(*made, store.get(), std::move(chosen)); !good) return good.error();
  if (auto good = rehearse(*made, made->from->read.key.get(), now); !good)
    return unusable(from,
                    "certificate " + made->own.subject + " cannot be used in TLS here: " + good.error().text,
                    good.error().code);
  return context(std::move(made));
}

context context::with_lists(const std::vector<base::buffer>& told) const {
  auto made = std::make_shared<state>(*state_);
  chosen_lists chosen = choose_lists(made->from->on_file, told, made->from->read);
  const x509_store_ptr store = make_store(made->from->read, chosen.all, made->from->from);
  HAUBERK_ASSERT(fill(*made, store.get(), std::move(chosen)), "what was good goes on to be");
  return context(std::move(made));
}

result<revocation_list> context::judge_list(const base::buffer& der, std::int64_t now) const {
  auto taken = take_told(der, state_->from->read);
  if (!taken) return taken.error();
  const revocation_list& is = taken->is;
  std::string why = taken->obstacle;
  if (why.empty() && state_->needs_lists) {
    if (is.id.this_update > now + clock_tolerance) why = "is from the future (check the clocks)";
    if (is.next_update != 0 && is.next_update < now) why = "is out of date";
    if (!why.empty()) why += ", and socket.ssl_profile=strict takes no such list";
  }
  if (why.empty()) return is;
  return error(errc::bad_certificate, list_words(is) + " " + why);
}

bool context::is_revoked(const certificate& shown) const {
  BIGNUM* number = nullptr;
  if (BN_hex2bn(&number, shown.serial.c_str()) == 0) return false;
  const integer_ptr serial(BN_to_ASN1_INTEGER(number, nullptr));
  BN_free(number);
  return std::ranges::any_of(state_->lists->all, [&](const list_in_force& one) {
    X509_REVOKED* found = nullptr;
    return name_text(X509_CRL_get_issuer(one.list.get())) == shown.issuer &&
           X509_CRL_get0_by_serial(one.list.get(), &found, serial.get()) == 1;
  });
}

bool context::has_local_list() const {
  return std::ssize(state_->lists->all) > std::ranges::count_if(lists(), &revocation_list::may_be_told);
}

std::string summary(const certificate& of) {
  return "certificate " + of.subject + " (" + (of.names.empty() ? "no names" : base::join(of.names, ", ")) +
         "), serial " + of.serial + ", valid until " + date_words(of.not_after);
}

const certificate& context::own() const { return state_->own; }
const std::vector<certificate>& context::anchors() const { return state_->trusted; }
bool context::checks_names() const { return state_->checks_names; }
bool context::lists_peers() const { return !state_->who.listed.empty() || !state_->who.pins.empty(); }
const std::string& context::anchors_pem() const { return state_->anchors_pem; }
const std::vector<base::anchor_id>& context::anchors_on_file() const { return state_->from->read.on_file; }
const std::vector<base::anchor_id>& context::anchors_in_policy() const {
  return state_->from->read.in_policy;
}
const std::vector<revocation_list>& context::lists() const { return state_->lists->known; }
const std::string* context::list_issuer(const std::string& id) const {
  const auto at = state_->from->list_issuers.find(id);
  return at == state_->from->list_issuers.end() ? nullptr : &at->second;
}
const rekey_limits& context::rekey() const { return state_->rekey; }
const std::string& context::policy_text() const { return state_->policy; }

std::string sha256_hex(std::string_view bytes) {
  return base::hex(std::as_bytes(std::span<const char>(sha256(bytes))));
}

}  // namespace hauberk::tls
