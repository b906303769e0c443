// The records of TLS 1.3: against OpenSSL's own at the other end, and against a peer that has the keys and
// sends what it should not.
#include "tls/connection/records.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/random.hpp"
#include "support/certificates.hpp"
#include "tls/diagnosis/words.hpp"
#include "unit/tls/bare.hpp"

namespace hauberk::tls {
namespace {

using testing::HasSubstr;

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
    EXPECT_EQ(SSL_set_ciphersuites(peer.connection(), suite.c_str()), 1);
    SSL_set_tlsext_max_fragment_length(peer.connection(), short_records);
    offer_secrets(SSL_get_SSL_CTX(peer.connection()));
    ask_for_secrets(peer.connection(), secrets_);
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
    std::string all, part(record_bytes, 0);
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
    if (!keys)
      keys = record_keys::make(SSL_get_current_cipher(peer.connection()), secrets_.client,
                               record_keys::use::seal);
    std::string record(record_keys::sealed_bytes(content.size()), 0);
    EXPECT_TRUE(keys && keys->seal(type, std::as_bytes(std::span(content)),
                                   reinterpret_cast<std::byte*>(record.data())));
    return record;
  }

 private:
  traffic_secrets secrets_;

 public:
  pipe ours;
  test::bare_peer peer;
  std::optional<record_keys> keys;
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

TEST_F(Records, AreShortForAClientThatAsks) {
  both.emplace(made, role::server, "TLS_AES_128_GCM_SHA256", std::uint8_t{TLSEXT_max_fragment_length_512});
  const std::string text(5000, 'x');
  ASSERT_TRUE(both->ours.write(std::as_bytes(std::span(text))));
  EXPECT_EQ(both->read_there(), text);
}

TEST_F(Records, NoChangedByteGetsThrough) {
  for (std::size_t at = 0; at < record_keys::sealed_bytes(6); ++at) {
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
  const std::string forged = std::string("[TLS receiving: ") + forged_record_words + "]";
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

TEST_F(Records, WhatHasNoPlaceIsAnsweredWithItsAlert) {
  struct wrong {
    unsigned char type;
    std::string content, alert;
  };
  for (const auto& [type, content, said] :
       std::vector<wrong>{{0, std::string(20, 0), "unexpected message"},  // all padding
                          {SSL3_RT_CHANGE_CIPHER_SPEC, "\1", "unexpected message"},
                          {data, std::string(record_bytes + 1, 'x'), "record overflow"},
                          {alert, "\2", "decode error"},
                          {handshake, "", "unexpected message"},
                          {handshake, {"\4\0\0\1x", 5}, "unexpected message"},  // a ticket, from a client
                          {handshake, {"\1\0\0\1x", 5}, "unexpected message"},  // a second ClientHello
                          {handshake, "\x18\xff\xff\xff", "unexpected message"},
                          {handshake, {"\x18\0\0\2\0\0", 6}, "decode error"},
                          {handshake, {"\x18\0\0\1\2", 5}, "illegal parameter"},
                          {handshake, key_update + key_update, "unexpected message"}}) {
    const std::string record = anew().sealed(type, content);
    EXPECT_THAT(both->read_here(record), testing::StartsWith("[TLS receiving: a record is")) << said;
    EXPECT_EQ(both->ours.failed_check(), check::frames);
    EXPECT_THAT(both->read_there(), HasSubstr(said));
  }
}

TEST_F(Records, AKeyChangeMayComeInPiecesButNotAroundData) {
  EXPECT_EQ(anew().read_here(both->sealed(data, "")), "");
  for (const char one : key_update) EXPECT_EQ(both->read_here(both->sealed(handshake, {one})), "");
  ASSERT_TRUE(both->keys->update());
  EXPECT_EQ(both->read_here(both->sealed(data, "new")), "new");
  EXPECT_EQ(both->read_here(both->sealed(handshake, "\x18")), "");
  EXPECT_THAT(both->read_here(both->sealed(data, "between")), HasSubstr("does not allow here"));
}

TEST_F(Records, WithoutDataTheyAreBounded) {
  for (const auto& [type, content] : {std::pair{data, ""}, std::pair{alert, "\1\x5a"}}) {  // user_canceled
    anew();
    for (unsigned i = 0; i < idle_records_max; ++i)
      ASSERT_EQ(both->read_here(both->sealed(type, content)), "");
    EXPECT_THAT(both->read_here(both->sealed(type, content)), HasSubstr("without data 33 times in a row"));
  }
}

TEST_F(Records, AnAlertEndsAllWhateverItsLevel) {
  std::string bytes = anew().sealed(alert, "\1\x30");  // unknown_ca, as a warning
  bytes += both->sealed(data, "behind it");
  EXPECT_THAT(both->read_here(bytes),
              testing::StartsWith("[TLS receiving: the peer refused our certificate"));
  EXPECT_TRUE(both->ours.told_by_peer());
}

// Authentic records of any kind, in any slices: what is read is the data up to some record, and nothing else.
TEST_F(Records, OfAnyKindBySeed) {
  for (std::uint64_t seed = 1; seed <= 300; ++seed) {
    base::random chance(seed);
    std::string bytes, sent;
    anew();
    for (int i = 0; i < 20; ++i) {
      const std::string content = noise(chance, chance.below(chance.percent(80) ? 8 : record_bytes));
      const auto type = static_cast<unsigned char>(chance.percent(90) ? data : 20 + chance.below(5));
      bytes += both->sealed(type, content);
      if (type == data) sent += content;
      if (!chance.percent(10)) continue;
      bytes += both->sealed(handshake, key_update);
      ASSERT_TRUE(both->keys->update());
    }
    std::string got;
    for (std::size_t at = 0, size = 0; at < bytes.size() && got.find("[TLS") == std::string::npos;
         at += size) {
      size = 1 + chance.below(chance.percent(50) ? 10 : 20000);
      got += both->read_here(std::string_view(bytes).substr(at, size), 1 + chance.below(20000));
    }
    const std::size_t end = std::min(got.find("[TLS"), got.find("[the peer closed"));
    ASSERT_TRUE(end == std::string::npos ? got == sent : sent.starts_with(got.substr(0, end)))
        << "seed " << seed;
  }
}

}  // namespace
}  // namespace hauberk::tls
