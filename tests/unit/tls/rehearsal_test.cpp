// What TLS cannot use here is refused when it is loaded, by its name.
#include "tls/rehearsal.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>

#include "support/certificates.hpp"
#include "unit/tls/shell.hpp"
#include "unit/tls/wire.hpp"

namespace hauberk::tls {
namespace {

using testing::AllOf;
using testing::HasSubstr;

class Rehearsal : public testing::Test {
 protected:
  /// A node whose key is made by these options of `openssl req -newkey`.
  settings with_key(const std::string& kind) {
    const std::string name = dir_ / ("k" + std::to_string(count_++));
    const auto said = test::run(
        "openssl req -newkey " + kind + " -nodes -keyout " + name + ".key -subj /CN=db1 -out " + name +
        ".csr && openssl x509 -req -days 10 -set_serial 7 -in " + name + ".csr -CA " + ca_.files().cert +
        " -CAkey " + ca_.files().key + " -out " + name + ".pem && chmod 600 " + name + ".key");
    EXPECT_EQ(said.status, 0) << said.text;
    return test::node_files{name + ".pem", name + ".key", ca_.files().cert}.settings();
  }

  test::temp_dir dir_;
  test::test_ca ca_;
  int count_ = 0;
};

TEST_F(Rehearsal, CurvesThatTls13DoesNotHave) {
  for (const char* curve : {"secp256k1", "brainpoolP256r1", "secp224r1"}) {
    const std::string said =
        test::load_error(with_key("ec -pkeyopt ec_paramgen_curve:" + std::string(curve))).text;
    const std::string name = std::string(curve) == "secp224r1" ? "P-224" : curve;
    EXPECT_THAT(said, AllOf(HasSubstr("CN=db1 cannot be used in TLS here"),
                            HasSubstr("its key, EC " + name + ":"), HasSubstr("EC P-256")));
  }
}

TEST_F(Rehearsal, EveryKindThatLinksIsTaken) {
  for (const char* kind : {"ec -pkeyopt ec_paramgen_curve:P-256", "ec -pkeyopt ec_paramgen_curve:P-384",
                           "ec -pkeyopt ec_paramgen_curve:P-521", "ed25519", "ed448", "rsa:2048",
                           "rsa-pss -pkeyopt rsa_keygen_bits:2048"}) {
    const settings one = with_key(kind);
    const auto made = context::load(one, std::time(nullptr) + 1, {});
    ASSERT_TRUE(made) << kind << ": " << made.error().text;
    EXPECT_TRUE(test::shake(*made, *made).both_ready()) << kind;
  }
}

TEST_F(Rehearsal, AChainThatIsTooLongIsNotBlamedOnTheKey) {
  const settings from = ca_.node("db1").settings();
  for (int i = 0; i < 300; ++i)
    std::ofstream(from.cert_file, std::ios::app) << std::ifstream(from.ca_file).rdbuf();
  EXPECT_THAT(test::load_error(from).text, HasSubstr("its chain of 301 certificates"));
}

// Each would be searched to the end of the file, which takes minutes.
TEST_F(Rehearsal, ManyBlocksWithoutAnEndAreRefusedAtOnce) {
  settings from = ca_.node("db1").settings();
  from.ca_file = dir_ / "open.pem";
  {
    std::ofstream file(from.ca_file);
    for (int i = 0; i < 140'000; ++i) file << "-----BEGIN CERTIFICATE-----\n";
  }
  const std::clock_t began = std::clock();
  EXPECT_THAT(test::load_error(from).text, HasSubstr("has no END line"));
  EXPECT_LT(std::clock() - began, 20 * CLOCKS_PER_SEC);
}

// The dates are judged by the time that is given, as everything else that is loaded.
TEST_F(Rehearsal, KnowsNoClock) {
  const settings from = ca_.node("db1").settings();
  EXPECT_TRUE(context::load(from, std::time(nullptr) + 800 * 86400, {}));
}

}  // namespace
}  // namespace hauberk::tls
