#include "inspection/inspect.hpp"

#include <gtest/gtest.h>

#include "support/certificates.hpp"
#include "unit/tls/shell.hpp"

namespace hauberk::tls {
namespace {

TEST(inspecting, says_what_is_in_a_file) {
  test::test_ca ca("the CA");
  const pair_files into{ca.dir() + "/n.pem", ca.dir() + "/n-key.pem"};
  ASSERT_TRUE(make_node({.name = "db1", .alternatives = {"10.1.2.3", "fd00::1"}}, ca.files(), into,
                        std::time(nullptr)));
  const auto read = inspect_file(into.cert);
  ASSERT_TRUE(read) << read.error().text;
  ASSERT_EQ(read->certificates.size(), 1U);
  const certificate_card& card = read->certificates.front();
  EXPECT_EQ(card.is.names, std::vector<std::string>{"db1"});
  EXPECT_EQ(card.addresses, (std::vector<std::string>{"10.1.2.3", "fd00:0:0:0:0:0:0:1"}));
  EXPECT_EQ(card.is.issuer, "CN=the CA");
  EXPECT_EQ(card.key, "EC P-256");
  EXPECT_EQ(card.signature, "ecdsa-with-SHA256");
  EXPECT_TRUE(card.serves && card.dials && card.has_usages && card.has_san);
  EXPECT_FALSE(card.is_ca || card.is_self_signed || read->has_key);
  std::string fingerprint = test::run("openssl x509 -noout -fingerprint -sha256 -in " + into.cert).text;
  fingerprint = fingerprint.substr(fingerprint.find('=') + 1);
  std::erase(fingerprint, ':');
  std::erase(fingerprint, '\n');
  for (char& c : fingerprint) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  EXPECT_EQ(card.is.fingerprint, fingerprint);

  const auto of_ca = inspect_file(ca.files().cert);
  ASSERT_TRUE(of_ca);
  EXPECT_TRUE(of_ca->certificates.front().is_ca && of_ca->certificates.front().is_self_signed);
  const auto of_key = inspect_file(into.key);
  ASSERT_TRUE(of_key);
  EXPECT_TRUE(of_key->has_key && of_key->certificates.empty());
  EXPECT_TRUE(is_issued_by(into.cert, ca.files().cert).value());
  EXPECT_FALSE(is_issued_by(into.cert, into.cert).value());
}

TEST(inspecting, finds_those_who_share_a_serial) {
  certificate one;
  one.issuer = "CN=ca";
  one.serial = "01";
  one.fingerprint = "aa";
  certificate other = one, copy = one, foreign = one, own = one;
  other.fingerprint = "bb";
  foreign.issuer = "CN=another";
  foreign.fingerprint = "cc";
  own.serial = "02";
  own.fingerprint = "dd";
  EXPECT_FALSE(share_serial(one, copy));
  EXPECT_FALSE(share_serial(one, foreign));
  EXPECT_FALSE(share_serial(one, own));
  EXPECT_TRUE(share_serial(one, other));
  EXPECT_TRUE(share_serial(other, copy));
}

}  // namespace
}  // namespace hauberk::tls
