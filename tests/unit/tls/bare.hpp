// The other end of a pipe with OpenSSL's own means and no checks: another program, which shows certificates
// that no node of ours would start with, or none.
#pragma once

#include <array>
#include <optional>

#include "tls/openssl.hpp"
#include "unit/tls/wire.hpp"

namespace hauberk::test {

class bare_peer {
 public:
  /// Without `cert` it has none; the file may hold more than one.
  explicit bare_peer(tls::role as, const std::string& cert = {}, const std::string& key = {})
      : ctx_(SSL_CTX_new(as == tls::role::client ? TLS_client_method() : TLS_server_method())) {
    SSL_CTX_set_security_level(ctx_.get(), 0);
    if (!cert.empty()) {
      EXPECT_EQ(SSL_CTX_use_certificate_chain_file(ctx_.get(), cert.c_str()), 1) << cert;
      EXPECT_EQ(SSL_CTX_use_PrivateKey_file(ctx_.get(), key.c_str(), SSL_FILETYPE_PEM), 1) << key;
    }
    connection_.reset(SSL_new(ctx_.get()));
    SSL_set_bio(connection_.get(), BIO_new(BIO_s_mem()), BIO_new(BIO_s_mem()));
    as == tls::role::client ? SSL_set_connect_state(connection_.get())
                            : SSL_set_accept_state(connection_.get());
  }

  [[nodiscard]] SSL* connection() const { return connection_.get(); }

  /// Shakes hands with `node`, and says how that failed there.
  std::optional<error> refused_by(tls::pipe& node) {
    for (int turn = 0; turn < 10; ++turn) {
      SSL_do_handshake(connection_.get());
      std::array<std::byte, 4096> part{};
      for (int got = 0; (got = BIO_read(SSL_get_wbio(connection_.get()), part.data(), int{part.size()})) > 0;)
        give(node, std::span(part).first(static_cast<std::size_t>(got)));
      if (const auto done = node.handshake(); !done) return done.error();
      while (!node.output().empty()) {
        const auto bytes = node.output();
        BIO_write(SSL_get_rbio(connection_.get()), bytes.data(), static_cast<int>(bytes.size()));
        node.output_consumed(bytes.size());
      }
    }
    ERR_clear_error();
    return std::nullopt;
  }

 private:
  tls::ssl_ctx_ptr ctx_;
  tls::ssl_ptr connection_;
};

}  // namespace hauberk::test
