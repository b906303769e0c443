#include "inspection/glimpse.hpp"

#include "base/assert.hpp"
#include "inspection/cards.hpp"
#include "tls/openssl.hpp"

namespace hauberk::tls {

glimpse take_glimpse(const std::function<bool(std::span<const std::byte>)>& send,
                     const std::function<std::size_t(std::span<std::byte>)>& receive) {
  const ssl_ctx_ptr rules(SSL_CTX_new(TLS_client_method()));
  HAUBERK_ASSERT(rules != nullptr, "out of memory");
  // Whoever only looks takes what is offered, so that weak and strange things are seen, too.
  SSL_CTX_set_security_level(rules.get(), 0);
  SSL_CTX_set_min_proto_version(rules.get(), TLS1_VERSION);
  SSL_CTX_set_verify(rules.get(), SSL_VERIFY_NONE, nullptr);
  const ssl_ptr connection(SSL_new(rules.get()));  // owns the two ends below
  BIO *const in = BIO_new(BIO_s_mem()), *const out = BIO_new(BIO_s_mem());
  HAUBERK_ASSERT(connection != nullptr && in != nullptr && out != nullptr, "out of memory");
  BIO_set_mem_eof_return(in, -1);
  SSL_set_bio(connection.get(), in, out);
  SSL_set_connect_state(connection.get());

  std::vector<std::byte> input(16 * 1024);
  for (;;) {
    ERR_clear_error();
    const int state = SSL_get_error(connection.get(), SSL_do_handshake(connection.get()));
    std::vector<std::byte> output(BIO_ctrl_pending(out));
    std::size_t count = 0;
    if (!output.empty() && BIO_read_ex(out, output.data(), output.size(), &count) != 1) break;
    if (!send(std::span(output).first(count))) break;
    if (state != SSL_ERROR_WANT_READ && state != SSL_ERROR_WANT_WRITE) break;
    const std::size_t received = receive(input);
    if (received == 0 || BIO_write_ex(in, input.data(), received, &count) != 1) break;
  }
  ERR_clear_error();

  const SSL_CIPHER* agreed = SSL_get_current_cipher(connection.get());
  glimpse made{{}, SSL_get_version(connection.get()), agreed == nullptr ? "" : SSL_CIPHER_get_name(agreed)};
  const STACK_OF(X509)* all = SSL_get_peer_cert_chain(connection.get());
  for (int i = 0; i < sk_X509_num(all); ++i) made.chain.push_back(card_of(sk_X509_value(all, i)));
  return made;
}

}  // namespace hauberk::tls
