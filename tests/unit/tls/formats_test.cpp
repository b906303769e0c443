// Files as other programs and people leave them: what can be read is taken, and what cannot is called by its
// name, with a command that works as it is printed.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <sstream>

#include "authority/crl.hpp"
#include "tls/files/pem_blocks.hpp"
#include "unit/tls/shell.hpp"
#include "unit/tls/wire.hpp"

#include "support/certificates.hpp"

namespace hauberk::tls {
namespace {

using testing::AllOf;
using testing::HasSubstr;

std::string content(const std::string& path) {
  std::ostringstream text;
  text << std::ifstream(path, std::ios::binary).rdbuf();
  return text.str();
}

std::string replaced(std::string text, const std::string& what, const std::string& by) {
  for (std::size_t at = 0; (at = text.find(what, at)) != std::string::npos; at += by.size())
    text.replace(at, what.size(), by);
  return text;
}

std::string wide(const std::string& text, bool is_little) {
  std::string made(is_little ? "\xff\xfe" : "\xfe\xff");
  for (const char one : text) made += is_little ? std::string{one, '\0'} : std::string{'\0', one};
  return made;
}

class Formats : public testing::Test {
 protected:
  std::string must(const std::string& command) const {
    const auto said = test::run("cd " + dir_.path() + " && " + command);
    EXPECT_EQ(said.status, 0) << command << "\n" << said.text;
    return said.text;
  }
  std::string write(const std::string& name, const std::string& text) const {
    std::ofstream(dir_ / name, std::ios::binary) << text;
    std::filesystem::permissions(dir_ / name, std::filesystem::perms(0600));
    return dir_ / name;
  }
  /// What loading warns of; it has to succeed.
  static std::string warnings(const settings& of) {
    test::heard ear;
    const auto made = context::load(of, std::time(nullptr), ear.logger());
    EXPECT_TRUE(made) << made.error().text;
    return ear.at(base::level::warning);
  }
  /// The words end with a command, after this one's name. It works, as it is.
  std::string run_advice(const std::string& words, const std::string& program) const {
    const std::size_t at = words.find(program);
    EXPECT_NE(at, std::string::npos) << words;
    return at == std::string::npos ? "" : must(words.substr(at));
  }

  test::temp_dir dir_;
  test::test_ca ca_;
  test::node_files node_ = ca_.node("db1");
  settings good_ = node_.settings();
};

TEST_F(Formats, AKeyComesFromAUri) {
  const auto refusal = [](const settings& of) {
    const auto made = context::load(of, std::time(nullptr), {});
    return made ? std::string() : made.error().text;
  };
  settings by = good_;
  by.key_file = "file://" + write("open.pem", content(node_.key));
  EXPECT_EQ(warnings(by), "");
  std::filesystem::permissions(dir_ / "open.pem", std::filesystem::perms(0644));
  EXPECT_THAT(refusal(by), HasSubstr("open to all users"));
  must("umask 077; openssl pkey -in open.pem -aes128 -passout pass:secret -out locked.pem");
  by.key_file = "file:" + dir_ / "locked.pem";
  EXPECT_THAT(refusal(by), HasSubstr("needs a PIN or passphrase"));
  by.password_file = write("wrong", "other\n");
  EXPECT_THAT(refusal(by), HasSubstr("and the PIN or passphrase"));
  by.password_file = write("right", "secret\n");
  EXPECT_EQ(warnings(by), "");
  by.key_file = "nothing:object=db1";
  EXPECT_THAT(refusal(by), HasSubstr("no provider of OpenSSL reads 'nothing:'"));
}

TEST_F(Formats, EveryWayToWriteTextIsReadAlikeOrRefusedWithItsCause) {
  const std::string plain = content(node_.cert);
  const std::string open = "-----BEGIN CERTIFICATE-----";
  struct variant {
    const char* name;
    std::string text;
    const char* refusal;  // empty: it is read
  };
  const variant all[] = {{"a byte-order mark", "\xef\xbb\xbf" + plain, ""},
                         {"Windows line ends", replaced(plain, "\n", "\r\n"), ""},
                         {"old Mac line ends", replaced(plain, "\n", "\r"), ""},
                         {"blanks at line ends", replaced(plain, "\n", "  \n"), ""},
                         {"empty lines", replaced(plain, "\n", "\n\n"), ""},
                         {"text before it", "subject=CN = db1\n" + plain + "\nthe end\n", ""},
                         {"no line end", plain.substr(0, plain.size() - 1), ""},
                         {"long lines",
                          open + "\n" + replaced(plain.substr(28, plain.size() - 28 - 26), "\n", "") +
                              "\n-----END CERTIFICATE-----\n",
                          ""},
                         {"indented", "  " + replaced(plain, "\n", "\n  "), ""},
                         {"no-break spaces", "\u00a0" + replaced(plain, "\n", "\n\u00a0"), ""},
                         {"one line", replaced(plain, "\n", " "), "in a line of its own"},
                         {"quoted line breaks", replaced(plain, "\n", "\\n"), "in a line of its own"},
                         {"UTF-16, little", wide(plain, true), "UTF-16"},
                         {"UTF-16, big", wide(plain, false), "UTF-16"},
                         {"UTF-16, no mark", wide(plain, true).substr(2), "UTF-16"}};
  for (const auto& [name, text, refusal] : all) {
    SCOPED_TRACE(name);
    settings one = good_;
    one.cert_file = write("cert", text);
    if (*refusal != '\0') {
      EXPECT_THAT(test::load_error(one).text,
                  AllOf(HasSubstr("socket.ssl_cert: " + one.cert_file), HasSubstr(refusal)));
      continue;
    }
    EXPECT_EQ(warnings(one), "");
    EXPECT_EQ(test::load(one).own().fingerprint, test::load(good_).own().fingerprint);
  }
}

TEST_F(Formats, BlocksOfABundleCountOrAreNamedWithTheirLine) {
  test::test_ca second("second-ca");
  const std::string one = content(node_.ca), other = content(second.files().cert);
  const std::string joined = one.substr(0, one.size() - 1) + other;
  const auto lines = [](const std::string& text) {
    return std::to_string(1 + std::count(text.begin(), text.end(), '\n'));
  };
  const auto anchors = [&](const std::string& text, std::size_t count) {
    settings bundle = good_;
    bundle.ca_file = write("bundle", text);
    EXPECT_EQ(test::load(bundle).anchors().size(), count);
    return warnings(bundle);
  };
  EXPECT_EQ(anchors(one + other, 2), "");
  must("openssl x509 -in " + second.files().cert + " -trustout -addtrust emailProtection -out trusted");
  EXPECT_EQ(anchors(one + content(dir_ / "trusted"), 2), "");
  EXPECT_EQ(anchors(one + "# " + replaced(other, "\n", "\n# "), 1), "") << "commented out on purpose";
  must("openssl x509 -in " + second.files().cert + " -trustout -addreject serverAuth -out distrusted");
  EXPECT_THAT(anchors(one + content(dir_ / "distrusted"), 1), HasSubstr("not to be trusted for TLS"));

  // Any block that cannot be read ends the load, also one that OpenSSL would pass over.
  const std::string line = "line " + lines(one) + ": the block ";
  const auto refused = [&](const std::string& text) {
    settings bundle = good_;
    bundle.ca_file = write("bundle", text);
    return test::load_error(bundle).text;
  };
  for (const std::string& bent :
       {other.substr(1), replaced(other, "-----BEGIN", "\u2014BEGIN"), "> " + replaced(other, "\n", "\n> ")})
    EXPECT_THAT(refused(one + bent), HasSubstr(line + "has a damaged BEGIN line"));
  EXPECT_THAT(refused(joined),
              AllOf(HasSubstr("line 1: "), HasSubstr("END CERTIFICATE----- in a line of its own")));
  EXPECT_THAT(refused(one + other.substr(0, 300)),
              HasSubstr("certificate 2 in the file cannot be read (" + line + "has no END line"));
  EXPECT_THAT(refused(one + other.substr(0, 300) + "\n" + one), HasSubstr(line + "has no END line"));
  EXPECT_THAT(refused(one + replaced(other, "END CERTIFICATE-----", "END CERTIFICATE---")),
              HasSubstr(line + "has no END line"));
  EXPECT_THAT(refused(one + other.substr(0, 200) + "\u00e9" + other.substr(200)),
              HasSubstr(line + "is damaged"));
  EXPECT_THAT(refused(one + other.substr(0, 200) + other.substr(260)),
              HasSubstr("certificate 2 in the file cannot be read (line"));
  EXPECT_THAT(refused(other.substr(1)), HasSubstr("line 1: the block has a damaged BEGIN line"));
}

TEST_F(Formats, DerIsTaken) {
  must("openssl x509 -in " + node_.cert + " -outform der -out cert.der; openssl x509 -in " + node_.ca +
       " -outform der -out ca.der; openssl pkey -in " + node_.key + " -outform der -out key.der; " +
       "openssl pkcs8 -topk8 -in " + node_.key +
       " -outform der -passout pass:sesame -out locked.der; chmod 600 *.der");
  settings binary = good_;
  binary.cert_file = dir_ / "cert.der", binary.key_file = dir_ / "key.der", binary.ca_file = dir_ / "ca.der";
  EXPECT_EQ(warnings(binary), "");
  binary.key_file = dir_ / "locked.der";
  EXPECT_THAT(test::load_error(binary).text, HasSubstr("no passphrase is given"));
  binary.password_file = write("word", "sesame\n");
  EXPECT_EQ(warnings(binary), "");
  binary.key_file = dir_ / "cert.der";
  EXPECT_THAT(test::load_error(binary).text, HasSubstr("holds a certificate, expected a private key"));
  binary.key_file = dir_ / "key.der", binary.cert_file = dir_ / "key.der";
  EXPECT_THAT(test::load_error(binary).text, HasSubstr("holds a private key, expected a certificate"));
}

TEST_F(Formats, Pkcs12IsTaken) {
  test::test_ca second("second-ca");
  must("cat " + node_.ca + " " + second.files().cert +
       " >others; for kind in '' -legacy '-keypbe NONE -certpbe NONE'; do " +
       "openssl pkcs12 -export $kind -in " + node_.cert + " -inkey " + node_.key +
       " -certfile others -passout pass:sesame -out \"store$kind\" || exit 1; done; chmod 600 store*");
  for (const char* name : {"store", "store-legacy", "store-keypbe NONE -certpbe NONE"}) {
    SCOPED_TRACE(name);
    settings both = good_;
    both.cert_file = both.key_file = dir_ / name;
    both.password_file.clear();
    const std::string asked = test::load_error(both).text;
    EXPECT_THAT(asked, AllOf(HasSubstr("is PKCS #12 (.p12, .pfx) and locked"),
                             HasSubstr("socket.ssl_password_file")));
    both.password_file = write("word", "wrong\n");
    EXPECT_THAT(test::load_error(both).text, HasSubstr("the passphrase is another one"));
    both.password_file = write("word", "sesame\n");
    EXPECT_EQ(warnings(both), "");
    EXPECT_EQ(test::load(both).own().subject, "CN=db1");
  }
  settings alone = good_;  // the key alone
  alone.key_file = dir_ / "store";
  EXPECT_THAT(test::load_error(alone).text, HasSubstr("is PKCS #12 (.p12, .pfx) and locked"));
  // The command of the message makes a file for both options.
  settings both = good_;
  both.cert_file = both.key_file = dir_ / "store";
  run_advice(test::load_error(both).text + " -passin pass:sesame", "openssl pkcs12");
  both.cert_file = both.key_file = dir_ / "store.pem";
  EXPECT_EQ(warnings(both), "");
}

TEST_F(Formats, Pkcs7IsTakenInAnyOrder) {
  for (const char* form : {"pem", "der"}) {
    must("openssl crl2pkcs7 -nocrl -certfile " + node_.ca + " -certfile " + node_.cert + " -outform " + form +
         " -out " + form + ".p7b");
    settings one = good_;
    one.cert_file = one.ca_file = dir_ / (std::string(form) + ".p7b");
    one.ca_file = node_.ca;
    EXPECT_EQ(warnings(one), "");
    EXPECT_EQ(test::load(one).own().subject, "CN=db1");
  }
}

TEST_F(Formats, ListsToo) {
  const crl_request what{ca_.files(), dir_ / "index", dir_ / "crl.pem", 30};
  ASSERT_TRUE(write_crl(what, std::time(nullptr)));
  must("openssl crl -in crl.pem -outform der -out crl.der");
  settings listed = good_;
  for (const std::string& file : {dir_ / "crl.der", write("indented", "  " + content(dir_ / "crl.pem"))}) {
    listed.crl_file = file;
    EXPECT_EQ(test::load(listed).lists().size(), 1U);
  }
  listed.crl_file = write("wide", wide(content(dir_ / "crl.pem"), true));
  EXPECT_THAT(test::load_error(listed).text, HasSubstr("is in UTF-16"));
}

TEST_F(Formats, KeysThatAreNoneOfTls) {
  must("ssh-keygen -q -t ed25519 -N '' -f ssh");
  settings bad = good_;
  bad.key_file = dir_ / "ssh";
  EXPECT_THAT(test::load_error(bad).text, HasSubstr("is an OpenSSH key"));
  bad.key_file = write("ppk", "PuTTY-User-Key-File-3: ssh-ed25519\n");
  EXPECT_THAT(test::load_error(bad).text, HasSubstr("is a PuTTY key"));
  bad = good_;
  must("base64 -w0 " + node_.cert + " >coded");
  bad.cert_file = dir_ / "coded";
  run_advice(test::load_error(bad).text, "base64 -d");
  bad.cert_file = dir_ / "coded.pem";
  EXPECT_EQ(warnings(bad), "");
}

// OpenSSL 1.0 locked keys with DES unless told otherwise.
TEST_F(Formats, OldLocksAreCalledByTheirNames) {
  const std::string legacy = " -passout pass:sesame -provider legacy -provider default -out ";
  must("openssl genrsa -out rsa.key 2048 && openssl pkcs8 -topk8 -in rsa.key -v1 PBE-MD5-DES" + legacy +
       "'one key' && openssl rsa -in rsa.key -des -traditional" + legacy + "two && chmod 600 'one key' two");
  settings locked = good_;
  locked.password_file = write("word", "sesame\n");
  for (const char* name : {"one key", "two"}) {
    locked.key_file = dir_ / name;
    const std::string said = test::load_error(locked).text;
    EXPECT_THAT(said, AllOf(HasSubstr("an old cipher"), HasSubstr("DES-CBC")));
    run_advice(said, "openssl pkey");
    locked.key_file += ".new";
    EXPECT_THAT(test::load_error(locked).text, HasSubstr("does not belong to the certificate"))
        << "it was read";
  }
}

// 5 GB of nothing, a device and a FIFO: refused at once.
TEST_F(Formats, NoFileIsReadBeyondItsLimit) {
  const std::string large = write("large", "");
  std::filesystem::resize_file(large, std::uintmax_t{5} << 30U);
  must("mkfifo -m 600 pipe");
  for (const std::string& file : {large, dir_ / "pipe", std::string("/dev/zero")}) {
    for (std::string settings::*which : {&settings::cert_file, &settings::key_file, &settings::ca_file,
                                         &settings::crl_file, &settings::password_file}) {
      settings bad = good_;
      bad.*which = file;
      const std::string said = test::load_error(bad).text;
      EXPECT_THAT(said, HasSubstr(file == large ? "expected at most 4 MiB" : "not a regular file"));
    }
  }
}

TEST_F(Formats, AnEncryptedBlockNeverAsksOnTheTerminal) {
  const std::string locked = replaced(content(node_.cert), "BEGIN CERTIFICATE-----\n",
                                      "BEGIN CERTIFICATE-----\nProc-Type: 4,ENCRYPTED\nDEK-Info: "
                                      "AES-256-CBC,00112233445566778899AABBCCDDEEFF\n\n");
  settings bad = good_;
  bad.cert_file = write("locked", locked);
  EXPECT_THAT(test::load_error(bad).text, HasSubstr("certificate 1 in the file cannot be read"));
}

}  // namespace
}  // namespace hauberk::tls
