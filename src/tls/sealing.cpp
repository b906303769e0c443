#include "tls/sealing.hpp"

#include <openssl/crypto.h>
#include <openssl/rand.h>

#include <algorithm>
#include <boost/endian/conversion.hpp>
#include <optional>
#include <string_view>

#include "tls/openssl.hpp"

namespace hauberk::tls {
namespace {

unsigned char* octets(std::byte* bytes) { return reinterpret_cast<unsigned char*>(bytes); }
const unsigned char* octets(const std::byte* bytes) { return reinterpret_cast<const unsigned char*>(bytes); }

error sealing_failure() {
  return {errc::bad_file, "OpenSSL cannot encrypt with AES-256-GCM here: " + take_openssl_reason()};
}

result<secret_key> hmac_of(std::span<const std::byte> key, std::span<const std::byte> message) {
  secret_key made;
  if (EVP_Q_mac(nullptr, "HMAC", nullptr, "SHA256", nullptr, key.data(), key.size(), octets(message.data()),
                message.size(), octets(made.bytes.data()), made.bytes.size(), nullptr) == nullptr)
    return sealing_failure();
  return made;
}

}  // namespace

secret_key::~secret_key() { OPENSSL_cleanse(bytes.data(), bytes.size()); }

result<secret_key> secret_key::draw() {
  secret_key made;
  if (RAND_priv_bytes(octets(made.bytes.data()), sizeof made.bytes) != 1) return sealing_failure();
  return made;
}

result<secret_key> secret_key::extract(std::span<const std::byte> material) {
  constexpr std::string_view salt = "hauberk history key file";
  return hmac_of(std::as_bytes(std::span(salt)), material);
}

/// Keeps the key of the last id ready.
class sealer::direction {
 public:
  direction(const secret_key& key, bool seals) : key_(key), seals_(seals ? 1 : 0) {}

  [[nodiscard]] bool begin(std::uint64_t key_id, const std::byte* nonce, std::span<const std::byte> context) {
    if (key_id_ != key_id && !use(key_id)) return false;
    return EVP_CipherInit_ex2(get(), nullptr, nullptr, octets(nonce), seals_, nullptr) == 1 &&
           add(context, nullptr);
  }
  /// Null: the bytes are only authenticated.
  [[nodiscard]] bool add(std::span<const std::byte> bytes, std::byte* into) {
    while (!bytes.empty()) {
      const std::size_t count = std::min<std::size_t>(bytes.size(), 1U << 30U);
      int written = 0;
      if (EVP_CipherUpdate(get(), octets(into), &written, octets(bytes.data()), static_cast<int>(count)) != 1)
        return false;
      bytes = bytes.subspan(count);
      if (into != nullptr) into += count;
    }
    return true;
  }
  /// Writes the tag, or checks it.
  [[nodiscard]] bool end(std::byte* tag) {
    std::array<unsigned char, EVP_MAX_BLOCK_LENGTH> none{};
    int written = 0;
    if (seals_ == 0 && EVP_CIPHER_CTX_ctrl(get(), EVP_CTRL_AEAD_SET_TAG, tag_bytes, tag) != 1) return false;
    if (EVP_CipherFinal_ex(get(), none.data(), &written) != 1) return false;
    return seals_ == 0 || EVP_CIPHER_CTX_ctrl(get(), EVP_CTRL_AEAD_GET_TAG, tag_bytes, tag) == 1;
  }

 private:
  /// The expansion step of HKDF, with the id as its info.
  bool use(std::uint64_t key_id) {
    key_id_.reset();
    std::array<std::byte, 9> info{};
    boost::endian::store_little_u64(octets(info.data()), key_id);
    info.back() = std::byte{1};
    const auto derived = hmac_of(key_.bytes, info);
    if (!derived || context_ == nullptr ||
        EVP_CipherInit_ex2(get(), EVP_aes_256_gcm(), octets(derived->bytes.data()), nullptr, seals_,
                           nullptr) != 1)
      return false;
    key_id_ = key_id;
    return true;
  }
  [[nodiscard]] EVP_CIPHER_CTX* get() const { return context_.get(); }

  const secret_key key_;
  const int seals_;
  const std::unique_ptr<EVP_CIPHER_CTX, freer<EVP_CIPHER_CTX_free>> context_{EVP_CIPHER_CTX_new()};
  std::optional<std::uint64_t> key_id_;
};

sealer::sealer(const secret_key& key)
    : sealing_(std::make_unique<direction>(key, true)), unsealing_(std::make_unique<direction>(key, false)) {}

sealer::~sealer() = default;

result<void> sealer::seal(std::uint64_t key_id, std::span<const std::byte> context,
                          std::span<const std::span<const std::byte>> pieces, std::span<std::byte> sealed) {
  std::byte* const nonce = sealed.last(added_bytes).data();
  if (RAND_bytes(octets(nonce), nonce_bytes) != 1 || !sealing_->begin(key_id, nonce, context))
    return sealing_failure();
  std::byte* next = sealed.data();
  for (const std::span<const std::byte> piece : pieces) {
    if (!sealing_->add(piece, next)) return sealing_failure();
    next += piece.size();
  }
  return sealing_->end(nonce + nonce_bytes) ? result<void>() : sealing_failure();
}

bool sealer::unseal(std::uint64_t key_id, std::span<const std::byte> context, std::span<std::byte> sealed) {
  if (sealed.size() < added_bytes) return false;
  std::byte* const nonce = sealed.last(added_bytes).data();
  const bool is_sound = unsealing_->begin(key_id, nonce, context) &&
                        unsealing_->add(sealed.first(sealed.size() - added_bytes), sealed.data()) &&
                        unsealing_->end(nonce + nonce_bytes);
  if (!is_sound) ERR_clear_error();
  return is_sound;
}

}  // namespace hauberk::tls
