// Every way in which two nodes' certificates do not go together, in real handshakes: what the node says that
// refuses, what the refused one says, and what that one's files are answered when they are loaded.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>

#include "inspection/examine.hpp"
#include "support/certificates.hpp"
#include "tls/diagnosis/words.hpp"
#include "tls/trust/verify.hpp"
#include "unit/tls/authority.hpp"
#include "unit/tls/bare.hpp"
#include "unit/tls/shell.hpp"

namespace hauberk::tls {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

constexpr std::int64_t day = 86400;

/// Certificates by the openssl program, in a folder of its own.
class workshop {
 public:
  static void must(const std::string& command) {
    const auto said = test::run("cd " + dir().path() + " && " + command);
    ASSERT_EQ(said.status, 0) << command << "\n" << said.text;
  }
  static std::string at(const std::string& name) { return dir() / name; }

  /// NAME.pem and NAME.key. No key identifiers but those in `extensions`, whatever this OpenSSL adds by
  /// itself.
  static void root(const std::string& name, const std::string& subject, const std::string& extensions = {}) {
    request(name, subject, extensions, "CA:TRUE");
    must("openssl x509 -req -in " + name + ".csr -signkey " + name + ".key -days 900 -set_serial 0x" +
         serial() + " -extfile " + name + ".ext -out " + name + ".pem");
  }
  static void sign(const std::string& name, const std::string& by, const std::string& subject,
                   const std::string& extensions = {}, bool is_ca = false) {
    request(name, subject, extensions, is_ca ? "CA:TRUE" : "CA:FALSE");
    must("openssl x509 -req -in " + name + ".csr -CA " + by + ".pem -CAkey " + by +
         ".key -days 300 -set_serial 0x" + serial() + " -extfile " + name + ".ext -out " + name + ".pem");
  }
  static void join(const std::string& parts, const std::string& into) {
    must("cat " + parts + " > " + into + ".pem");
  }

  /// A node of `cert`.pem with its key, and the anchors in `ca`.pem.
  static settings node(const std::string& cert, const std::string& ca, const std::string& key = {}) {
    return test::node_files{at(cert + ".pem"), at((key.empty() ? cert : key) + ".key"), at(ca + ".pem")}
        .settings();
  }

 private:
  static const test::temp_dir& dir() {
    static const test::temp_dir made;
    return made;
  }
  static std::string serial() {
    static int last = 0x1000;
    return std::to_string(++last);
  }
  static void request(const std::string& name, const std::string& subject, const std::string& extensions,
                      const std::string& kind) {
    const bool names_key = extensions.find("KeyIdentifier") != std::string::npos;
    std::ofstream(at(name + ".ext")) << "basicConstraints=critical," << kind << "\n"
                                     << (names_key
                                             ? ""
                                             : "subjectKeyIdentifier=none\nauthorityKeyIdentifier=none\n")
                                     << extensions << "\n";
    if (!std::ifstream(at(name + ".key")))
      must("openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out " + name +
           ".key && chmod 600 " + name + ".key");
    must("openssl req -new -key " + name + ".key -subj '" + subject + "' -out " + name + ".csr");
  }
};

/// What is said of `shown` (a certificate file, and the intermediates behind it) by the node `judge`.
struct row {
  std::string name;
  settings judge, shown;
  std::vector<std::string> here;           ///< at the judge, whoever dials
  std::vector<std::string> there = {};     ///< at the node that shows it
  std::vector<std::string> at_start = {};  ///< when that node loads it; empty = it loads
  std::int64_t loaded_at = 0;              ///< by the clock of that node; 0 = now
};

void expect(const std::string& text, const std::vector<std::string>& parts, const std::string& where) {
  for (const std::string& part : parts) EXPECT_THAT(text, HasSubstr(part)) << where;
  EXPECT_THAT(text, AllOf(Not(HasSubstr("bytes were refused")), Not(HasSubstr("\n")))) << where;
}

/// What `hauberk doctor` says of the files themselves, before it tries to start a node with them.
std::string doctor_on(const settings& files, std::int64_t now) {
  std::string text;
  for (const finding& one : examine(files, "x", now))
    if (one.how == grade::bad && (one.check == "chain" || one.check == "usage")) text += one.got + "; ";
  return text;
}

void check(const row& one) {
  SCOPED_TRACE(one.name);
  const context judge = test::load(one.judge);
  for (const role as : {role::client, role::server}) {
    pipe node(judge, as);
    test::bare_peer other(as == role::client ? role::server : role::client, one.shown.cert_file,
                          one.shown.key_file);
    const auto why = other.refused_by(node);
    ASSERT_TRUE(why) << "it was taken";
    EXPECT_EQ(why->code, errc::bad_certificate);
    expect(why->text, one.here, as == role::client ? "dialling" : "listening");
  }
  const std::int64_t now = one.loaded_at == 0 ? std::time(nullptr) : one.loaded_at;
  const auto shown = context::load(one.shown, now, {});
  if (!one.at_start.empty()) {
    ASSERT_FALSE(shown) << "it was loaded";
    expect(shown.error().text, one.at_start, "at its start");
    return expect(doctor_on(one.shown, now), one.at_start, "hauberk doctor");
  }
  ASSERT_TRUE(shown) << shown.error().text;
  for (const bool dials : {true, false}) {
    const auto seen = dials ? test::shake(*shown, judge) : test::shake(judge, *shown);
    expect(test::text_of(dials ? seen.server : seen.client), one.here, "the judge");
    expect(test::text_of(dials ? seen.client : seen.server), one.there,
           dials ? "the refused one, which dials" : "the refused one, which listens");
  }
}

class causes : public testing::Test {
 protected:
  static void SetUpTestSuite() {
    shop::root("root", "/CN=Root");
    shop::sign("a", "root", "/CN=a");
    shop::root("other", "/CN=Other");
    shop::join("root.pem other.pem", "both");
    shop::sign("int", "root", "/CN=Int", {}, true);
    shop::sign("b", "int", "/CN=b");
    shop::join("b.pem int.pem", "b-int");
    shop::join("root.pem int.pem", "root-int");
  }
  using shop = workshop;
  const settings a_ = shop::node("a", "root");
};

TEST_F(causes, another_ca) {
  shop::sign("x", "other", "/CN=x");
  check({"leaf alone",
         a_,
         shop::node("x", "both"),
         {"certificate CN=x with issuer CN=Other does not chain to our trust anchor CN=Root",
          "the certificate of that CA did not come with it, and is not in socket.ssl_ca here",
          "is of another CA: have it made by ours"},
         {"the peer refused our certificate: unknown CA: is its socket.ssl_ca the same as ours?",
          "It lacks CN=Other, which has signed ours"}});
  shop::join("x.pem other.pem", "x-root");
  check({"with its root",
         a_,
         shop::node("x-root", "both", "x"),
         {"the root CN=Other is not in socket.ssl_ca here", "is of another CA: have it made by ours"},
         {"unknown CA"}});
  check({"its node has the wrong CA file",
         a_,
         shop::node("x", "root"),
         {"CN=Other"},
         {},
         {"certificate CN=x with issuer CN=Other", "is neither in socket.ssl_cert nor in socket.ssl_ca",
          "give the certificate and the CA file that go together"}});
}

TEST_F(causes, an_intermediate_is_missing) {
  check({"only its own socket.ssl_ca has it",
         a_,
         shop::node("b", "root-int"),
         {"the certificate of that CA did not come with it",
          "If it is an intermediate CA, append its certificate to socket.ssl_cert at that node"},
         {"we sent ours without the intermediate CA CN=Int", "append its certificate to socket.ssl_cert"}});
  shop::sign("c", "int", "/CN=c");
  shop::join("c.pem int.pem", "c-int");
  check({"the judge has its own from the same one",
         shop::node("c-int", "root", "c"),
         shop::node("b", "root"),
         {"the intermediate CA CN=Int did not come with it: append its certificate to socket.ssl_cert at "
          "that node"},
         {},
         {"If it is an intermediate CA, append its certificate to socket.ssl_cert;"}});
}

TEST_F(causes, an_intermediate_as_anchor) {
  shop::sign("o", "other", "/CN=o");
  shop::join("other.pem int.pem", "other-int");
  const std::vector<std::string> words{"CN=Int in socket.ssl_ca",
                                       "is an intermediate CA, and its root CN=Root is not there",
                                       "put the root into socket.ssl_ca"};
  check({"at the judge",
         shop::node("o", "other-int"),
         shop::node("b-int", "both", "b"),
         words,
         {"unknown CA"}});
  check({"at its own node", a_, shop::node("b", "int"), {"CN=Int"}, {}, words});
}

TEST_F(causes, two_cas_of_one_name) {
  shop::root("twin", "/CN=Root");
  shop::sign("t", "twin", "/CN=t");
  const std::vector<std::string> words{
      "certificate CN=t with issuer CN=Root",
      "in socket.ssl_ca here has the same name and another key, so there are two such CAs"};
  check({"the wrong file at its own node",
         a_,
         shop::node("t", "root"),
         words,
         {},
         {"in socket.ssl_ca has the same name and another key", "go together"}});
  shop::join("t.pem twin.pem", "t-root");
  check({"with its root",
         a_,
         shop::node("t-root", "root", "t"),
         {"has the same name and another key"},
         {},
         {"another key"}});
  const auto seen = test::shake(test::load(a_), test::load(shop::node("t", "twin")));
  expect(test::text_of(seen.client), words, "each node has made its own CA");
  expect(test::text_of(seen.server), {"unknown CA", "or has another CA of that name"}, "the refused one");

  shop::sign("fake", "root", "/CN=Int", {}, true);
  shop::join("b.pem fake.pem", "b-fake");
  check({"an intermediate of that name",
         a_,
         shop::node("b-fake", "root", "b"),
         {"the CA certificate CN=Int after it in socket.ssl_cert at that node has the right name and "
          "another key"},
         {},
         {"after it in socket.ssl_cert has the right name and another key: put the one there that has "
          "signed it"}});
}

TEST_F(causes, a_ca_that_may_not_sign) {
  shop::root("lists", "/CN=Lists", "keyUsage=cRLSign");
  shop::sign("l", "lists", "/CN=l");
  shop::join("root.pem lists.pem", "root-lists");
  check({"by its key usage",
         shop::node("a", "root-lists"),
         shop::node("l", "root-lists"),
         {"certificate CN=l cannot be used: CA certificate CN=Lists in socket.ssl_ca here may not sign "
          "certificates",
          "its key usage lacks keyCertSign"},
         {},
         {"its key usage lacks keyCertSign"}});
  shop::sign("end", "root", "/CN=End");
  shop::sign("e", "end", "/CN=e");
  shop::join("e.pem end.pem", "e-end");
  check(
      {"a node's certificate",
       a_,
       shop::node("e-end", "root", "e"),
       {"certificate CN=e cannot be used: CA certificate CN=End in socket.ssl_cert at that node may not sign "
        "certificates"},
       {},
       {"CA certificate CN=End in socket.ssl_cert may not sign certificates"}});
}

TEST_F(causes, the_name_of_its_ca) {
  shop::sign("same", "root", "/CN=Root");
  check({"as typed at each prompt",
         a_,
         shop::node("same", "root"),
         {"it has the name of its CA", "with another subject than the CA's"},
         {},
         {"it has the name of its CA"}});
}

TEST_F(causes, usages) {
  shop::sign("old", "root", "/CN=old", "keyUsage=keyEncipherment\nextendedKeyUsage=serverAuth,clientAuth");
  const std::vector<std::string> signs{"its key usage lacks digitalSignature",
                                       "have it made anew with digitalSignature"};
  const context judge = test::load(a_);
  pipe listening(judge, role::server);
  const auto why =
      test::bare_peer(role::client, shop::at("old.pem"), shop::at("old.key")).refused_by(listening);
  expect(test::text_of(why), signs, "the judge");
  expect(test::load_error(shop::node("old", "root")).text, signs, "at its start");
  shop::sign("half", "root", "/CN=half", "extendedKeyUsage=codeSigning");
  check({"for code",
         a_,
         shop::node("half", "root"),
         {"must be absent or have serverAuth and clientAuth"},
         {},
         {"must be absent or have serverAuth and clientAuth"}});
  EXPECT_THAT(alert_words(SSL_AD_UNSUPPORTED_CERTIFICATE, test::load(a_).inside()),
              HasSubstr("socket.ssl_profile=strict expects the extended key usages"))
      << "from a strict node";
  shop::sign("fit", "root", "/CN=fit", "extendedKeyUsage=serverAuth,clientAuth\nsubjectAltName=DNS:fit");
  settings strict = shop::node("fit", "root");
  strict.rules = profile::strict;
  expect(test::load_error(strict).text, {" does not meet socket.ssl_profile=strict"}, "a plain CA");
}

TEST_F(causes, a_ca_that_was_made_anew_with_its_key) {
  shop::root("ca", "/CN=CA", "subjectKeyIdentifier=hash");
  shop::sign("k", "ca", "/CN=k", "authorityKeyIdentifier=keyid:always");
  shop::sign("s", "ca", "/CN=s", "authorityKeyIdentifier=keyid,issuer:always");
  shop::must("cp ca.pem ca-before.pem");
  shop::root("ca", "/CN=CA", "subjectKeyIdentifier=hash");
  shop::sign("m", "ca", "/CN=m");
  const settings judge = shop::node("m", "ca");
  const auto seen = test::shake(test::load(judge), test::load(shop::node("k", "ca-before")));
  EXPECT_TRUE(seen.both_ready()) << test::text_of(seen.client) << test::text_of(seen.server);
  check(
      {"its serial is named",
       judge,
       shop::node("s", "ca-before"),
       {"in socket.ssl_ca here has the key that signed it, but another serial than it names", "was renewed"},
       {"unknown CA"}});
  shop::root("ca", "/CN=CA", "subjectKeyIdentifier=01:02:03:04");
  check({"its key is named otherwise",
         shop::node("m", "ca"),
         shop::node("k", "ca-before"),
         {"in socket.ssl_ca here has the key that signed it, but another key identifier than it names"},
         {"unknown CA"}});
}

TEST_F(causes, dates) {
  const std::int64_t now = std::time(nullptr);
  test::test_ca ca("Dated", now - 60 * day);
  const settings judge = ca.node("judge").settings();
  const settings old = ca.node("old", 10).settings();
  check({"expired",
         judge,
         old,
         {"certificate CN=old expired on 20", "(it is 20", "renew it"},
         {"certificate expired: CN=old did, on 20", "renew it"},
         {},
         now - 55 * day});
  const pair_files into{shop::at("new.pem"), shop::at("new.key")};
  ASSERT_TRUE(make_node({.name = "new", .days = 30}, ca.files(), into, now + 3600));
  const settings young = test::node_files{into.cert, into.key, judge.ca_file}.settings();
  check({"of the future",
         judge,
         young,
         {"certificate CN=new is not valid before 20", "(it is 20", "the clocks of the two nodes differ"},
         {"certificate expired, or not valid yet, by its clock. By ours it is 20", "compare the clocks"},
         {},
         now + 7200});
  EXPECT_THAT(alert_words(SSL_AD_BAD_CERTIFICATE, test::load(a_).inside()),
              HasSubstr("is the clock there behind?"))
      << "from an older node";
}

TEST_F(causes, revoked) {
  test::test_ca ca("Listed");
  test::revoker lists(ca);
  const test::node_files out = ca.node("out");
  lists.revoke(out.cert);
  settings judge = ca.node("in").settings();
  judge.crl_file = lists.list();
  check({"on a list here",
         judge,
         out.settings(),
         {"certificate CN=out", "was revoked by its CA", "have a new one made with a new key"},
         {"certificate revoked: CN=out, serial ", "have a new one made with a new key"}});
}

TEST_F(causes, no_certificate) {
  pipe node(test::load(a_), role::server);
  const auto why = test::bare_peer(role::client).refused_by(node);
  expect(test::text_of(why),
         {"the peer presented no certificate", "set socket.ssl_cert and socket.ssl_key there"}, "");
}

}  // namespace
}  // namespace hauberk::tls
