// Which anchors a policy means, where certificates were renewed, share a name, or are too many.
#include <gmock/gmock.h>

#include <fstream>

#include "base/limits.hpp"
#include "inspection/examine.hpp"
#include "support/certificates.hpp"
#include "tls/policy.hpp"
#include "unit/tls/shell.hpp"
#include "unit/tls/wire.hpp"

namespace hauberk::tls {
namespace {

using testing::AllOf;
using testing::HasSubstr;

struct Anchors : testing::Test {
  void must(const std::string& command) {
    const auto said = test::run("cd " + dir.path() + " && " + command);
    ASSERT_EQ(said.status, 0) << command << "\n" << said.text;
  }
  /// The same name and key, another certificate.
  std::string renewed(const test::test_ca& of) {
    must("openssl req -x509 -key " + of.files().key + " -days 3000 -subj /CN=test-ca -out renewed.pem");
    return dir / "renewed.pem";
  }
  std::string bundle(const std::string& name, const std::vector<std::string>& files) {
    std::string command = "cat";
    for (const std::string& one : files) command += " " + one;
    must(command + " > " + name);
    return dir / name;
  }

  test::temp_dir dir;
  test::test_ca ca, next{"next-ca"};
  settings local = ca.node("db1").settings();
};

TEST_F(Anchors, ARenewedCertificateStandsForTheOneInThePolicy) {
  const context before = test::load(local);
  settings fresh = local;
  fresh.ca_file = renewed(ca);
  settings by_policy = with_policy(fresh, before.policy_text()).value();
  EXPECT_THAT(test::load_error(by_policy).text,
              HasSubstr("put the bundle with all its anchors at this node"));
  by_policy.anchors_known = before.anchors_in_policy();
  const context after = test::load(by_policy);
  EXPECT_EQ(after.policy_text(), before.policy_text());
  EXPECT_EQ(after.anchors_pem(), test::load(fresh).anchors_pem()) << "what is on file is trusted";
  EXPECT_EQ(after.anchors_in_policy(), before.anchors_in_policy()) << "and still known";
  EXPECT_NE(after.anchors_on_file(), before.anchors_on_file());
  EXPECT_EQ(after.anchors_on_file().front().identity, before.anchors_on_file().front().identity);
}

TEST_F(Anchors, WhatIsOptionalAndNotOnFileIsNotTrusted) {
  settings wide = local;
  wide.ca_file = bundle("both.pem", {ca.files().cert, next.files().cert});
  const context both = test::load(wide);
  settings narrow = with_policy(local, both.policy_text()).value();
  const error missing = test::load_error(narrow);
  EXPECT_THAT(missing.text, HasSubstr("the trust anchor with the SHA-256 fingerprint"));
  narrow.anchors_known = both.anchors_in_policy();
  EXPECT_THAT(test::load_error(narrow).text, HasSubstr("the trust anchor CN=next-ca (key identifier "));
  narrow.anchors_optional = narrow.anchors;
  const context made = test::load(narrow);
  EXPECT_EQ(made.policy_text(), both.policy_text());
  EXPECT_EQ(made.anchors_pem(), test::load(local).anchors_pem());

  settings foreign = with_policy(next.node("db1").settings(), test::load(local).policy_text()).value();
  foreign.anchors_optional = foreign.anchors;
  EXPECT_EQ(test::load_error(foreign).code, errc::bad_certificate) << "nobody would be trusted";
}

// The plain recipe, typed twice with the same answers: no key identifiers in what it signs.
TEST_F(Anchors, TwoOfOneNameBothCountInEitherOrder) {
  std::vector<context> all;
  for (const std::string i : {"1", "2"}) {
    must("openssl req -newkey rsa:2048 -x509 -nodes -days 3650 -keyout ca" + i + ".key -out ca" + i +
         ".pem -subj '/O=Example/CN=CA'");
    for (const std::string kind : {"plain", "named"}) {
      const std::string stem = "a" + i + kind;
      must("openssl req -newkey rsa:2048 -nodes -keyout " + stem + ".key -out a.csr -subj /CN=a");
      must("printf 'authorityKeyIdentifier=keyid\n' > ext; openssl x509 -req -in a.csr -days 825 -CA ca" + i +
           ".pem -CAkey ca" + i + ".key -CAcreateserial -out " + stem + ".pem" +
           (kind == "named" ? " -extfile ext" : ""));
    }
  }
  for (const auto& order : {std::vector<std::string>{"ca1.pem", "ca2.pem"}, {"ca2.pem", "ca1.pem"}}) {
    const std::string name = "bundle" + order.front();
    for (const std::string stem : {"a1plain", "a2plain", "a1named", "a2named"}) {
      const test::node_files files{dir / (stem + ".pem"), dir / (stem + ".key"), bundle(name, order)};
      const auto made = context::load(files.settings(), std::time(nullptr), {});
      ASSERT_TRUE(made) << stem << " " << name << ": " << made.error().text;
      all.push_back(*made);
      for (const finding& one : examine(files.settings(), "a", std::time(nullptr)))
        EXPECT_NE(one.how, grade::bad) << one.check << ": " << one.got;
    }
  }
  for (const context& a : all) {
    for (const context& b : all) {
      pipe client(a, role::client), server(b, role::server);
      const auto ended = test::shake(client, server);
      ASSERT_TRUE(ended.both_ready()) << (ended.client ? ended.client->text : ended.server->text);
      EXPECT_TRUE(server.judge_peer(b).passed());
    }
  }
}

TEST_F(Anchors, HowManyThereMayBeIsSaidInCertificates) {
  constexpr std::size_t count = 300;
  std::string text;
  for (std::size_t i = 0; i < count; ++i) {
    const tls::pair_files into{dir / "one.pem", dir / "one-key.pem"};
    ASSERT_TRUE(make_ca({.name = "ca-" + std::to_string(i)}, into, std::time(nullptr)));
    std::ifstream file(into.cert);
    text.append(std::istreambuf_iterator<char>(file), {});
    std::filesystem::remove(into.cert);
    std::filesystem::remove(into.key);
  }
  std::ofstream(dir / "many.pem") << text;
  settings many = local;
  many.ca_file = bundle("all.pem", {ca.files().cert, dir / "many.pem"});
  const error refused = test::load_error(many);
  EXPECT_EQ(refused.code, errc::bad_option);
  EXPECT_THAT(refused.text, AllOf(HasSubstr("socket.ssl_ca: " + many.ca_file + ": 301 trust anchors"),
                                  HasSubstr("and a group has at most 24")));
  const auto found = examine(many, "db1", std::time(nullptr));
  EXPECT_THAT(found.back().got, HasSubstr("301 trust anchors")) << "doctor says so, too";
}

}  // namespace
}  // namespace hauberk::tls
