// A pipe behind its handshake: against another program that uses OpenSSL, and against a peer that has the
// keys and sends what it should not.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <openssl/kdf.h>

#include "base/random.hpp"
#include "support/certificates.hpp"
#include "unit/tls/bare.hpp"

namespace hauberk::tls {
namespace {

using testing::HasSubstr;

constexpr std::size_t full_record = 16 * 1024, record_overhead = 5 + 1 + 16;
constexpr int idle_max = 32;

/// Makes the records of TLS_AES_128_GCM_SHA256 that `SSL_write` refuses to make (RFC 8446 sections 5.2, 7.3).
class sealer {
 public:
  explicit sealer(const std::string& secret_hex)
      : key_(expand(secret_hex, "key", 16)), iv_(expand(secret_hex, "iv", 12)) {}

  std::string seal(unsigned char type, const std::string& content) {
    std::vector<unsigned char> nonce = iv_;
    nonce.back() ^= sequence_++;
    const std::size_t length = content.size() + 1 + 16;
    std::vector<unsigned char> record{SSL3_RT_APPLICATION_DATA, 3, 3,
                                      static_cast<unsigned char>(length >> 8U),
                                      static_cast<unsigned char>(length)};
    record.insert(record.end(), content.begin(), content.end());
    record.push_back(type);
    record.resize(5 + length);
    const std::unique_ptr<EVP_CIPHER_CTX, freer<EVP_CIPHER_CTX_free>> cipher(EVP_CIPHER_CTX_new());
    int count = 0;
    EVP_EncryptInit(cipher.get(), EVP_aes_128_gcm(), key_.data(), nonce.data());
    EVP_EncryptUpdate(cipher.get(), nullptr, &count, record.data(), 5);
    EVP_EncryptUpdate(cipher.get(), &record[5], &count, &record[5], static_cast<int>(length - 16));
    unsigned char* const tag = &record[record.size() - 16];
    EVP_EncryptFinal(cipher.get(), tag, &count);
    EXPECT_EQ(EVP_CIPHER_CTX_ctrl(cipher.get(), EVP_CTRL_AEAD_GET_TAG, 16, tag), 1);
    return {record.begin(), record.end()};
  }

 private:
  static std::vector<unsigned char> expand(const std::string& secret_hex, const std::string& label,
                                           std::size_t size) {
    const std::string info = std::string{0, static_cast<char>(size), static_cast<char>(6 + label.size())} +
                             "tls13 " + label + '\0';
    const std::unique_ptr<EVP_PKEY_CTX, freer<EVP_PKEY_CTX_free>> hkdf(
        EVP_PKEY_CTX_new_id(EVP_PKEY_HKDF, nullptr));
    EVP_PKEY_derive_init(hkdf.get());
    EVP_PKEY_CTX_set_hkdf_mode(hkdf.get(), EVP_KDF_HKDF_MODE_EXPAND_ONLY);
    EVP_PKEY_CTX_set_hkdf_md(hkdf.get(), EVP_sha256());
    EVP_PKEY_CTX_ctrl_str(hkdf.get(), "hexkey", secret_hex.c_str());
    EVP_PKEY_CTX_add1_hkdf_info(hkdf.get(), reinterpret_cast<const unsigned char*>(info.data()),
                                static_cast<int>(info.size()));
    std::vector<unsigned char> bytes(size);
    EXPECT_EQ(EVP_PKEY_derive(hkdf.get(), bytes.data(), &size), 1);
    return bytes;
  }

  std::vector<unsigned char> key_, iv_;
  unsigned char sequence_ = 0;
};

/// The certificates of both, made once for many handshakes.
struct ends {
  const context& context_with(const std::string& suite) {
    if (ours) return *ours;
    settings how = ca.node("a").settings();
    how.ciphers = suite;
    return ours.emplace(test::load(how));
  }

  test::test_ca ca;
  test::node_files theirs = ca.node("b");
  std::optional<context> ours;
};

/// One of our pipes, and `SSL_read` and `SSL_write` at the other end.
class mixed_pair {
 public:
  mixed_pair(ends& made, role ours_is, const std::string& suite, std::uint8_t short_records = 0)
      : ours(made.context_with(suite), ours_is),
        peer(ours_is == role::client ? role::server : role::client, made.theirs.cert, made.theirs.key) {
    const bool is_13 = suite.starts_with("TLS_");
    EXPECT_EQ((is_13 ? SSL_set_ciphersuites : SSL_set_cipher_list)(peer.connection(), suite.c_str()), 1);
    if (!is_13) SSL_set_max_proto_version(peer.connection(), TLS1_2_VERSION);
    SSL_set_tlsext_max_fragment_length(peer.connection(), short_records);
    SSL_set_app_data(peer.connection(), this);
    SSL_CTX_set_keylog_callback(SSL_get_SSL_CTX(peer.connection()),
                                [](const SSL* connection, const char* text) {
                                  const std::string line = text;
                                  if (line.starts_with("CLIENT_TRAFFIC_SECRET_0"))
                                    static_cast<mixed_pair*>(SSL_get_app_data(connection))->client_secret_ =
                                        line.substr(line.rfind(' ') + 1);
                                });
    if (ours_is == role::client)
      SSL_set_verify(peer.connection(), SSL_VERIFY_PEER, [](int, auto*) { return 1; });
    EXPECT_EQ(test::text_of(peer.refused_by(ours)), "(no error)");
    EXPECT_EQ(ours.cipher(), suite);
  }

  /// What our pipe reads of `bytes`, with room for `room` at a time; an error is appended in brackets.
  std::string read_here(std::string_view bytes, std::size_t room = 40000) {
    std::string all, part(room, 0);
    for (std::size_t at = 0; at < bytes.size(); at += 30000) {
      test::give(ours, bytes.substr(at, 30000));
      for (auto got = ours.read(std::as_writable_bytes(std::span(part))); !got || *got != 0;
           got = ours.read(std::as_writable_bytes(std::span(part)))) {
        if (!got) return all + "[" + got.error().text + "]";
        all.append(part, 0, *got);
      }
    }
    return all;
  }
  /// What OpenSSL reads of our output; the same.
  std::string read_there() {
    for (auto bytes = ours.output(); !bytes.empty(); bytes = ours.output()) {
      BIO_write(SSL_get_rbio(peer.connection()), bytes.data(), static_cast<int>(bytes.size()));
      ours.output_consumed(bytes.size());
    }
    std::string all, part(full_record, 0);
    for (std::size_t got = 0; SSL_read_ex(peer.connection(), part.data(), part.size(), &got) == 1;)
      all.append(part, 0, got);
    const int why = SSL_get_error(peer.connection(), 0);
    if (why == SSL_ERROR_WANT_READ) return all;
    return all + "[" + (why == SSL_ERROR_ZERO_RETURN ? "closed" : take_openssl_reason()) + "]";
  }
  /// OpenSSL's output, after it has written `text`.
  std::string written_there(const std::string& text) {
    std::size_t count = 0;
    EXPECT_TRUE(text.empty() || SSL_write_ex(peer.connection(), text.data(), text.size(), &count) == 1);
    std::string bytes(BIO_ctrl_pending(SSL_get_wbio(peer.connection())), 0);
    BIO_read(SSL_get_wbio(peer.connection()), bytes.data(), static_cast<int>(bytes.size()));
    return bytes;
  }
  /// A record of a client, with its keys, in the place of OpenSSL's.
  std::string sealed(unsigned char type, const std::string& content) {
    if (!sealer_) sealer_.emplace(client_secret_);
    return sealer_->seal(type, content);
  }

  pipe ours;
  test::bare_peer peer;

 private:
  std::string client_secret_;
  std::optional<sealer> sealer_;
};

std::string noise(base::random& chance, std::size_t size) {
  std::string text(size, 0);
  for (char& one : text) one = chance.percent(30) ? '\0' : static_cast<char>(chance.next());
  return text;
}

class RecordsBeside : public testing::TestWithParam<std::tuple<role, std::string>> {
 protected:
  ends made;
  mixed_pair both{made, std::get<0>(GetParam()), std::get<1>(GetParam())};
};

// As a server OpenSSL sends tickets first.
TEST_P(RecordsBeside, OpenSslAllSizesArriveWithPaddingAndKeyChanges) {
  base::random chance(1);
  for (const std::size_t size : {1U, 15U, 16U, 17U, 1000U, 16383U, 16384U, 16385U, 300000U}) {
    for (const std::size_t room : {1U, 16384U, 16385U, 50000U}) {
      const std::string text = noise(chance, size);
      SSL_set_block_padding(both.peer.connection(), chance.percent(50) ? 0 : 512);
      if (chance.percent(30)) SSL_key_update(both.peer.connection(), static_cast<int>(chance.below(2)));
      if (chance.percent(30)) {
        ASSERT_TRUE(both.ours.renew_keys());
      }
      ASSERT_TRUE(both.read_here(both.written_there(text), room) == text) << size << " into " << room;
      ASSERT_TRUE(both.ours.write(std::as_bytes(std::span(text))));
      ASSERT_TRUE(both.read_there() == text) << size;
    }
  }
  EXPECT_GT(both.ours.keys_changed().ours, 5U);
  EXPECT_GT(both.ours.keys_changed().theirs, 5U);
}

TEST_P(RecordsBeside, OpenSslBothEndsCloseInOrder) {
  both.ours.shut_down();
  EXPECT_EQ(both.read_there(), "[closed]");
  const std::string last = both.written_there("last");
  SSL_shutdown(both.peer.connection());
  EXPECT_EQ(both.read_here(last + both.written_there("")), "last[the peer closed the TLS connection]");
}

INSTANTIATE_TEST_SUITE_P(Suites, RecordsBeside,
                         testing::Combine(testing::Values(role::client, role::server),
                                          testing::Values("TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384",
                                                          "TLS_CHACHA20_POLY1305_SHA256",
                                                          "TLS_AES_128_CCM_SHA256")));

class Records : public testing::Test {
 protected:
  mixed_pair& anew() { return both.emplace(made, role::server, "TLS_AES_128_GCM_SHA256"); }
  static constexpr unsigned char data = SSL3_RT_APPLICATION_DATA, handshake = SSL3_RT_HANDSHAKE,
                                 alert = SSL3_RT_ALERT;
  const std::string key_update{"\x18\0\0\1\0", 5};
  ends made;
  std::optional<mixed_pair> both;
};

TEST_F(Records, AreFullForALargeWrite) {
  const std::string text(6 * full_record + 1, 'x');
  ASSERT_TRUE(anew().ours.write(std::as_bytes(std::span(text))));
  EXPECT_EQ(both->ours.output_size(), text.size() + 7 * record_overhead);
}

TEST_F(Records, AreShortForAClientThatAsks) {
  both.emplace(made, role::server, "TLS_AES_128_GCM_SHA256", std::uint8_t{TLSEXT_max_fragment_length_512});
  const std::string text(5000, 'x');
  ASSERT_TRUE(both->ours.write(std::as_bytes(std::span(text))));
  EXPECT_EQ(both->read_there(), text);
}

TEST_F(Records, NoChangedByteGetsThrough) {
  for (std::size_t at = 0; at < record_overhead + 6; ++at) {
    std::string bytes = anew().sealed(data, "secret");
    bytes[at] = static_cast<char>(bytes[at] ^ 1);
    EXPECT_THAT(both->read_here(bytes + std::string(300, '\0')),
                testing::StartsWith("[TLS receiving: a record"))
        << at;
    EXPECT_THAT(both->read_there(), HasSubstr("alert")) << at;
    EXPECT_FALSE(both->ours.write(std::as_bytes(std::span(bytes))));
  }
}

TEST_F(Records, WhatIsNotAuthenticIsNotLeftInTheCallersMemory) {
  std::string bytes = anew().sealed(data, "secret"), into(100, 0);
  bytes.back() = static_cast<char>(bytes.back() ^ 1);
  test::give(both->ours, bytes);
  EXPECT_FALSE(both->ours.read(std::as_writable_bytes(std::span(into))));
  EXPECT_EQ(into, std::string(100, 0));
}

TEST_F(Records, NoneIsRepeatedLeftOutReflectedOrOfOldKeys) {
  const std::string forged =
      "[TLS receiving: a record could not be authenticated: bytes were changed on the way, or the peer is "
      "broken]";
  const std::string first = anew().sealed(data, "1");
  EXPECT_EQ(both->read_here(first + first), "1" + forged);
  (void)anew().sealed(data, "1");
  EXPECT_EQ(both->read_here(both->sealed(data, "2")), forged);
  ASSERT_TRUE(anew().ours.write(std::as_bytes(std::span(first))));
  const auto own = both->ours.output();
  EXPECT_EQ(both->read_here(std::string(reinterpret_cast<const char*>(own.data()), own.size())), forged);
  const std::string change = anew().sealed(handshake, key_update);
  EXPECT_EQ(both->read_here(change + both->sealed(data, "old")), forged);
}

TEST_F(Records, WhatHasNoPlaceIsAnsweredWithAnAlert) {
  struct wrong {
    unsigned char type;
    std::string content, words;
  };
  for (const auto& [type, content, words] :
       std::vector<wrong>{{0, std::string(20, 0), "of a kind"},  // all padding
                          {SSL3_RT_CHANGE_CIPHER_SPEC, "\1", "of a kind"},
                          {data, std::string(full_record + 1, 'x'), "longer than TLS allows"},
                          {alert, "\2", "of a kind"},
                          {handshake, "", "of a kind"},
                          {handshake, {"\4\0\0\1x", 5}, "of a kind"},  // a ticket, from a client
                          {handshake, {"\1\0\0\1x", 5}, "of a kind"},  // a second ClientHello
                          {handshake, "\x18\xff\xff\xff", "of a kind"},
                          {handshake, {"\x18\0\0\1\2", 5}, "of a kind"},
                          {handshake, key_update + key_update, "of a kind"}}) {
    SCOPED_TRACE(testing::PrintToString(content.substr(0, 10)));
    const std::string record = anew().sealed(type, content);
    EXPECT_THAT(both->read_here(record), testing::StartsWith("[TLS receiving: a record is " + words));
    EXPECT_EQ(both->ours.failed_check(), check::frames);
    EXPECT_THAT(both->read_there(), HasSubstr("alert"));
  }
}

TEST_F(Records, WithoutDataTheyAreBounded) {
  // Empty records, user_canceled, and both in turn, which starts OpenSSL's count of empty records anew.
  for (const int alert_every : {1000, 1, 20}) {
    anew();
    std::string said;
    for (int i = 1; i <= idle_max + 2 && said.empty(); ++i)
      said = both->read_here(i % alert_every == 0 ? both->sealed(alert, "\1\x5a") : both->sealed(data, ""));
    EXPECT_THAT(said, HasSubstr("a record without data")) << alert_every;
    EXPECT_EQ(both->ours.failed_check(), check::frames);
  }
}

TEST_F(Records, DataMayFollowTheMostWithoutDataInAnyPieces) {
  anew();
  std::string bytes, arrived;
  for (int round = 0; round < 2; ++round) {
    for (int i = 0; i < idle_max; ++i) bytes += both->sealed(data, "");
    bytes += both->sealed(data, "data");
  }
  for (const char byte : bytes) arrived += both->read_here({&byte, 1});
  EXPECT_EQ(arrived, "datadata");
}

TEST_F(Records, AFloodOfKeyChangesIsNotWorkedThroughAndDataDoesNotExcuseIt) {
  anew();
  for (int i = 0; i < 500; ++i) {
    ASSERT_EQ(SSL_key_update(both->peer.connection(), SSL_KEY_UPDATE_REQUESTED), 1);
    ASSERT_EQ(SSL_do_handshake(both->peer.connection()), 1);
  }
  EXPECT_THAT(both->read_here(both->written_there("data")),
              testing::StartsWith("[TLS receiving: the peer changed its keys 33 times in a row"));
  EXPECT_EQ(both->ours.keys_changed().theirs, 33U);
}

TEST_F(Records, AFloodOfTicketsIsBounded) {
  both.emplace(made, role::client, "TLS_AES_128_GCM_SHA256");
  for (int i = 0; i < 2 * idle_max; ++i) ASSERT_EQ(SSL_new_session_ticket(both->peer.connection()), 1);
  EXPECT_THAT(both->read_here(both->written_there("data")),
              testing::StartsWith("[TLS receiving: the peer sent a record without data 33 times"));
}

// OpenSSL answers each with a warning, which waits in our output for as long as the peer does not read.
TEST_F(Records, AFloodOfRequestsToRenegotiateIsBounded) {
  both.emplace(made, role::client, "ECDHE-ECDSA-AES128-GCM-SHA256");
  for (int i = 0; i < 500; ++i) {
    ASSERT_EQ(SSL_renegotiate(both->peer.connection()), 1);
    ASSERT_EQ(SSL_do_handshake(both->peer.connection()), 1);
  }
  EXPECT_THAT(both->read_here(both->written_there("")), HasSubstr("without data 33 times in a row"));
  EXPECT_LT(both->ours.output_size(), 2000U);
}

// A program may use OpenSSL on the threads that it lends us.
TEST_F(Records, AnErrorThatOthersLeftInOpenSslsQueueEndsNothing) {
  const std::string record = anew().written_there("data");
  ERR_raise(ERR_LIB_PEM, ERR_R_PASSED_NULL_PARAMETER);
  EXPECT_EQ(both->read_here(record.substr(0, 10)), "");
  EXPECT_EQ(both->read_here(record.substr(10)), "data");
}

TEST_F(Records, AnAlertEndsAllWhateverItsLevel) {
  std::string bytes = anew().sealed(alert, "\1\x30");  // unknown_ca, as a warning
  bytes += both->sealed(data, "behind it");
  EXPECT_THAT(both->read_here(bytes),
              testing::StartsWith("[TLS receiving: the peer refused our certificate"));
  EXPECT_TRUE(both->ours.told_by_peer());
}

}  // namespace
}  // namespace hauberk::tls
