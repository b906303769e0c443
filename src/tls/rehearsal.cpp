#include "tls/rehearsal.hpp"

#include <openssl/ec.h>
#include <openssl/x509v3.h>

#include "base/assert.hpp"

namespace hauberk::tls {
namespace {

constexpr int turns_max = 16;             // a handshake takes three
constexpr std::size_t room = 256 * 1024;  // more than the longest chain

struct side {
  findings found;
  ssl_ptr connection;

  side(const context::state& ours, SSL_CTX* ctx, std::int64_t now) : connection(SSL_new(ctx)) {
    HAUBERK_ASSERT(connection != nullptr, "out of memory");
    found.ours = &ours;
    SSL_set_app_data(connection.get(), &found);
    X509_VERIFY_PARAM* const rules = SSL_get0_param(connection.get());
    X509_VERIFY_PARAM_set_time(rules, now);
    X509_VERIFY_PARAM_clear_flags(rules, X509_V_FLAG_CRL_CHECK | X509_V_FLAG_CRL_CHECK_ALL);
  }
  side(const side&) = delete;
  side& operator=(const side&) = delete;

  /// False: it failed.
  bool go_on() {
    ERR_clear_error();
    const int done = SSL_do_handshake(connection.get());
    return done == 1 || SSL_get_error(connection.get(), done) == SSL_ERROR_WANT_READ;
  }
  [[nodiscard]] bool is_done() const { return SSL_is_init_finished(connection.get()) == 1; }
};

/// Nothing when it went well, else OpenSSL's reason.
std::string shake_hands(side& client, side& server) {
  BIO *one = nullptr, *other = nullptr;
  HAUBERK_ASSERT(BIO_new_bio_pair(&one, room, &other, room) == 1, "out of memory");
  SSL_set_bio(client.connection.get(), one, one);
  SSL_set_bio(server.connection.get(), other, other);
  SSL_set_connect_state(client.connection.get());
  SSL_set_accept_state(server.connection.get());
  for (int turn = 0; turn < turns_max; ++turn) {
    for (side* const at : {&client, &server}) {
      if (at->go_on()) continue;
      const std::string reason = take_openssl_reason();
      return at->found.words.empty() ? reason : at->found.words;
    }
    if (client.is_done() && server.is_done()) return {};
  }
  return "it does not end";
}

/// A certificate that only says what its key is.
x509_ptr blank_certificate(EVP_PKEY* key, std::int64_t now) {
  x509_ptr made(X509_new());
  HAUBERK_ASSERT(made != nullptr, "out of memory");
  ASN1_TIME_set(X509_getm_notBefore(made.get()), now);
  ASN1_TIME_set(X509_getm_notAfter(made.get()), now + 3600);
  X509_set_pubkey(made.get(), key);
  const bool has_digest = EVP_PKEY_is_a(key, "ED25519") == 0;
  return X509_sign(made.get(), key, has_digest ? EVP_sha256() : nullptr) > 0 ? std::move(made) : nullptr;
}

/// Whether the same rules make a link with this key. Nobody is at the other end, so nobody is judged.
bool works_with(const context::state& ours, EVP_PKEY* key, std::int64_t now) {
  const x509_ptr blank = key == nullptr ? nullptr : blank_certificate(key, now);
  if (blank == nullptr) return false;
  side client(ours, ours.client.get(), now), server(ours, ours.server.get(), now);
  for (side* const at : {&client, &server}) {
    SSL_certs_clear(at->connection.get());
    if (SSL_use_cert_and_key(at->connection.get(), blank.get(), key, nullptr, 1) != 1) return false;
    SSL_set_verify(at->connection.get(), SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT,
                   [](int, X509_STORE_CTX*) { return 1; });
  }
  return shake_hands(client, server).empty();
}

/// A kind of key that can be used here; nothing: there is none.
std::string usable_kind(const context::state& ours, std::int64_t now) {
  const auto works = [&](EVP_PKEY* made) { return works_with(ours, key_ptr(made).get(), now); };
  if (works(EVP_EC_gen("P-256"))) return "EC P-256";
  if (works(EVP_EC_gen("P-384"))) return "EC P-384";
  if (works(EVP_PKEY_Q_keygen(nullptr, nullptr, "ED25519"))) return "ED25519";
  return works(EVP_RSA_gen(2048U)) ? "RSA 2048" : "";
}

}  // namespace

result<void> rehearse(const context::state& ours, const EVP_PKEY* key, std::int64_t now) {
  side client(ours, ours.client.get(), now), server(ours, ours.server.get(), now);
  const std::string reason = shake_hands(client, server);
  if (reason.empty()) return {};
  const std::string usable = usable_kind(ours, now);
  ERR_clear_error();
  if (usable.empty())
    return error(errc::bad_option, "no link can be made by " + std::string(OpenSSL_version(OPENSSL_VERSION)) +
                                       " with any key (" + reason + "): its configuration, " +
                                       openssl_configuration() + ", forbids what this group speaks");
  return error(errc::bad_certificate, "no link can be made with its key, " + key_words(key) +
                                          ": have a certificate made with a key of another kind, " + usable +
                                          " say (hauberk certs)");
}

}  // namespace hauberk::tls
