// Secrets from the handshake, keys from secrets, records from keys.
#include "tls/connection/record_keys.hpp"

#include <openssl/core_names.h>
#include <openssl/kdf.h>

#include <cstring>
#include <limits>
#include <string_view>

namespace hauberk::tls {
namespace {

int secrets_index() {
  static const int index = SSL_get_ex_new_index(0, nullptr, nullptr, nullptr, nullptr);
  return index;
}

// OpenSSL hands out secrets in one way only: as lines "LABEL RANDOM SECRET", in hex, meant for a key log.
void take_secret(const SSL* connection, const char* text) noexcept {
  auto* const all = static_cast<traffic_secrets*>(SSL_get_ex_data(connection, secrets_index()));
  const std::string_view line(text);
  const bool is_client = line.starts_with("CLIENT_TRAFFIC_SECRET_0 ");
  if (all == nullptr || (!is_client && !line.starts_with("SERVER_TRAFFIC_SECRET_0 "))) return;
  secret& one = is_client ? all->client : all->server;
  if (OPENSSL_hexstr2buf_ex(one.bytes.data(), one.bytes.size(), &one.size, text + line.rfind(' ') + 1, 0) !=
      1)
    one.size = 0;
}

const unsigned char* raw(const std::byte* bytes) { return reinterpret_cast<const unsigned char*>(bytes); }
unsigned char* raw(std::byte* bytes) { return reinterpret_cast<unsigned char*>(bytes); }

/// `into` null: `from` is only authenticated.
bool run(EVP_CIPHER_CTX* cipher, std::span<const std::byte> from, std::byte* into) {
  int done = 0;
  const int size = static_cast<int>(from.size());
  return from.empty() || (EVP_CipherUpdate(cipher, raw(into), &done, raw(from.data()), size) == 1 &&
                          (into == nullptr || done == size));
}

bool finish(EVP_CIPHER_CTX* cipher) {
  std::array<unsigned char, EVP_MAX_BLOCK_LENGTH> rest{};
  int count = 0;
  return EVP_CipherFinal_ex(cipher, rest.data(), &count) == 1 && count == 0;
}

std::array<OSSL_PARAM, 2> tag_at(const std::byte* tag) {
  return {OSSL_PARAM_construct_octet_string(OSSL_CIPHER_PARAM_AEAD_TAG, const_cast<std::byte*>(tag),
                                            record_keys::tag_bytes),
          OSSL_PARAM_construct_end()};
}

}  // namespace

void offer_secrets(SSL_CTX* context) { SSL_CTX_set_keylog_callback(context, take_secret); }

void ask_for_secrets(SSL* connection, traffic_secrets& into) {
  (void)SSL_set_ex_data(connection, secrets_index(), &into);  // without them OpenSSL keeps the records
}

std::optional<record_keys> record_keys::make(const SSL_CIPHER* suite, const secret& first, use to) {
  const std::uint32_t id = SSL_CIPHER_get_id(suite);
  const char* const name = id == TLS1_3_CK_AES_128_GCM_SHA256         ? "AES-128-GCM"
                           : id == TLS1_3_CK_AES_256_GCM_SHA384       ? "AES-256-GCM"
                           : id == TLS1_3_CK_CHACHA20_POLY1305_SHA256 ? "ChaCha20-Poly1305"
                                                                      : nullptr;
  const EVP_MD* const digest = SSL_CIPHER_get_handshake_digest(suite);
  if (name == nullptr || digest == nullptr || first.size != static_cast<std::size_t>(EVP_MD_get_size(digest)))
    return std::nullopt;
  const std::unique_ptr<EVP_CIPHER, freer<EVP_CIPHER_free>> cipher(EVP_CIPHER_fetch(nullptr, name, nullptr));
  record_keys made;
  made.cipher_.reset(EVP_CIPHER_CTX_new());
  made.digest_ = EVP_MD_get0_name(digest);
  made.secret_ = first;
  const int encrypts = to == use::seal ? 1 : 0;
  if (cipher == nullptr || made.cipher_ == nullptr ||
      EVP_CipherInit_ex2(made.cipher_.get(), cipher.get(), nullptr, nullptr, encrypts, nullptr) != 1 ||
      !made.use_secret())
    return std::nullopt;
  return made;
}

// HKDF-Expand-Label, without a context.
bool record_keys::expand(const char* label, std::size_t size, secret& into) const {
  const std::unique_ptr<EVP_KDF, freer<EVP_KDF_free>> kdf(
      EVP_KDF_fetch(nullptr, OSSL_KDF_NAME_TLS1_3_KDF, nullptr));
  const std::unique_ptr<EVP_KDF_CTX, freer<EVP_KDF_CTX_free>> context(EVP_KDF_CTX_new(kdf.get()));
  const auto octets = [](const char* key, const void* bytes, std::size_t count) {
    return OSSL_PARAM_construct_octet_string(key, const_cast<void*>(bytes), count);
  };
  constexpr std::string_view prefix = "tls13 ";
  int mode = EVP_KDF_HKDF_MODE_EXPAND_ONLY;
  const std::array by{OSSL_PARAM_construct_int(OSSL_KDF_PARAM_MODE, &mode),
                      OSSL_PARAM_construct_utf8_string(OSSL_KDF_PARAM_DIGEST, const_cast<char*>(digest_), 0),
                      octets(OSSL_KDF_PARAM_KEY, secret_.bytes.data(), secret_.size),
                      octets(OSSL_KDF_PARAM_PREFIX, prefix.data(), prefix.size()),
                      octets(OSSL_KDF_PARAM_LABEL, label, std::strlen(label)),
                      OSSL_PARAM_construct_end()};
  into.size = size;
  return context != nullptr && size <= into.bytes.size() &&
         EVP_KDF_derive(context.get(), into.bytes.data(), size, by.data()) == 1;
}

bool record_keys::use_secret() {
  secret key;
  const bool is_done =
      expand("key", static_cast<std::size_t>(EVP_CIPHER_CTX_get_key_length(cipher_.get())), key) &&
      expand("iv", nonce_bytes, iv_) &&
      EVP_CipherInit_ex2(cipher_.get(), nullptr, key.bytes.data(), nullptr, -1, nullptr) == 1;
  sequence_ = is_done ? 0 : std::numeric_limits<std::uint64_t>::max();
  return is_done;
}

bool record_keys::update() {
  sequence_ = std::numeric_limits<std::uint64_t>::max();  // whatever fails, the old keys are used no more
  secret next;
  if (!expand("traffic upd", secret_.size, next)) return false;
  secret_ = next;
  return use_secret();
}

// The only place where a nonce is made: each number is used once, also by a record that fails.
bool record_keys::begin_record(const std::byte* head) {
  if (sequence_ == std::numeric_limits<std::uint64_t>::max()) return false;
  const std::uint64_t number = sequence_++;
  std::array<unsigned char, nonce_bytes> nonce{};
  std::memcpy(nonce.data(), iv_.bytes.data(), nonce_bytes);
  for (std::size_t i = 0; i < sizeof number; ++i)
    nonce[nonce_bytes - 1 - i] ^= static_cast<unsigned char>(number >> (8 * i));
  return EVP_CipherInit_ex2(cipher_.get(), nullptr, nullptr, nonce.data(), -1, nullptr) == 1 &&
         run(cipher_.get(), {head, head_bytes}, nullptr);
}

bool record_keys::seal(unsigned char type, std::span<const std::byte> content, std::byte* into) {
  const std::size_t length = sealed_bytes(content.size()) - head_bytes;
  const std::array<unsigned char, head_bytes> head{SSL3_RT_APPLICATION_DATA, 3, 3,
                                                   static_cast<unsigned char>(length >> 8U),
                                                   static_cast<unsigned char>(length)};
  std::memcpy(into, head.data(), head_bytes);
  std::byte* const end = into + head_bytes + content.size();
  *end = std::byte{type};
  return begin_record(into) && run(cipher_.get(), content, into + head_bytes) &&
         run(cipher_.get(), {end, 1}, end) && finish(cipher_.get()) &&
         EVP_CIPHER_CTX_get_params(cipher_.get(), tag_at(end + 1).data()) == 1;
}

bool record_keys::open(std::span<const std::byte> record, std::byte* into) {
  if (record.size() < head_bytes + tag_bytes) return false;
  const auto sealed = record.subspan(head_bytes, record.size() - head_bytes - tag_bytes);
  if (begin_record(record.data()) &&
      EVP_CIPHER_CTX_set_params(cipher_.get(), tag_at(record.last(tag_bytes).data()).data()) == 1 &&
      run(cipher_.get(), sealed, into) && finish(cipher_.get()))
    return true;
  OPENSSL_cleanse(into, sealed.size());
  return false;
}

}  // namespace hauberk::tls
