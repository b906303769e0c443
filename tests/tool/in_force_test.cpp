// `hauberk doctor` beside the running node of its file, and the steps of the manual that revoke a
// certificate.
#include <gmock/gmock.h>

#include "tool/running_group.hpp"
#include "unit/tls/authority.hpp"

namespace hauberk::test {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

class InForce : public RunningGroup {
 protected:
  static constexpr const char* all_in_force = "good:in force ";

  void start_first() {
    write_config(0);
    start(0, true);
    ASSERT_TRUE(eventually([&] { return !stories_[0]->events("view").empty(); })) << nodes_[0]->err();
  }
  [[nodiscard]] said doctor(std::size_t i, const std::string& edit, bool as_json) const {
    std::vector<std::string> arguments{"doctor", "--config", config(i), "--options", edit};
    if (as_json) arguments.emplace_back("--json");
    return tool(arguments);
  }
  /// The findings about the running node, as GRADE:CHECK, if its file had these options, too.
  [[nodiscard]] std::string compared(const std::string& edit = "group.name=g", std::size_t i = 0) const {
    std::istringstream lines(doctor(i, edit, true).out);
    std::string found;
    for (std::string line; std::getline(lines, line);)
      if (const auto one = nlohmann::json::parse(line); one["event"] == "check" && one["where"] == "running")
        found += one["grade"].get<std::string>() + ":" + one["check"].get<std::string>() + " ";
    return found;
  }
  [[nodiscard]] std::string text(const std::string& edit = "group.name=g") const {
    return doctor(0, edit, false).out;
  }
  void expect_in_force_after_hup() {
    nodes_[0]->send_signal(SIGHUP);
    EXPECT_TRUE(eventually([&] { return compared() == all_in_force; })) << text() << nodes_[0]->err();
  }
  static void overwrite(const std::string& file, const std::string& with) {
    std::filesystem::copy_file(with, file, std::filesystem::copy_options::overwrite_existing);
  }
};

TEST_F(InForce, ANodeThatDoesNotRunPassesNoComparison) {
  write_config(0);
  EXPECT_EQ(compared(), "");
  EXPECT_THAT(text(), HasSubstr("not compared with a running node"));
  EXPECT_THAT(doctor(0, "group.name=g", true).out, HasSubstr(R"("compared":false)"));
}

TEST_F(InForce, EachOptionThatWasEditedIsNamed) {
  start_first();
  EXPECT_EQ(compared(), all_in_force);
  EXPECT_THAT(doctor(0, "group.name=g", true).out, HasSubstr(R"("compared":true)"));
  const std::string key = dir_ / "history.key";
  std::ofstream(key) << std::string(64, '1');
  for (const std::string edit :
       {"gmcast.allowed=10.0.0.0/8", "handshake.pending_max=7", "handshake.timeout=9s", "socket.ssl=no",
        "socket.ssl_watch=yes", "socket.ssl_cipher=TLS_AES_256_GCM_SHA384", "socket.ssl_groups=P-384:P-256",
        "socket.ssl_identity=list:n1,n2", "socket.ssl_rekey=1000", "pc.durable=yes"})
    EXPECT_EQ(compared(edit), "warning:" + edit.substr(0, edit.find('=')) + " ") << text(edit);
  EXPECT_EQ(compared("gcache.encryption_key_file=" + key), "warning:gcache.encryption ");
  EXPECT_THAT(compared("socket.ssl_profile=strict"), HasSubstr("warning:socket.ssl_profile "));
  const said edited = doctor(0, "gmcast.allowed=n2", false);
  EXPECT_THAT(
      edited.out,
      AllOf(
          HasSubstr(
              "gmcast.allowed: the configuration has n2, but the running node has none. Restart the node.\n"),
          HasSubstr("the running node does not use all")));
  EXPECT_EQ(edited.code, 0) << "a script may check the file, and then restart the node";
}

TEST_F(InForce, ANodeWithoutAStateFileIsAskedAlthoughNoCipherIsInCommon) {
  more_ = "node.state_dir=\nsocket.ssl_cipher=TLS_AES_128_GCM_SHA256\n";
  start_first();
  EXPECT_EQ(compared("socket.ssl_cipher=TLS_AES_256_GCM_SHA384"), "warning:socket.ssl_cipher ");
}

TEST_F(InForce, APlaintextNodeWithCertificatesInItsFile) {
  more_ = "socket.ssl=no\n";
  start_first();
  EXPECT_EQ(compared(), all_in_force);
  EXPECT_EQ(compared("socket.ssl=yes"), "warning:socket.ssl ");
}

TEST_F(InForce, ARenewedCertificateWhoseFormerOneIsRevoked) {
  start_first();
  revoker authority(ca_);
  authority.revoke(files_[0].cert);
  const node_files renewed = ca_.node(name(0));
  overwrite(files_[0].cert, renewed.cert);
  overwrite(files_[0].key, renewed.key);
  EXPECT_EQ(compared(), "warning:certificate ");
  more_ = "socket.ssl_crl=" + authority.list() + "\n";
  write_config(0);
  // A node whose certificate is refused loads its files again, perhaps before it is compared.
  const std::string found = compared();
  const bool has_reloaded = nodes_[0]->err().find("they are loaded again") != std::string::npos;
  const bool has_new_one = has_reloaded && !found.starts_with("warning:certificate ");
  EXPECT_EQ(found,
            std::string(has_new_one ? "" : "warning:certificate ") + "warning:crl warning:socket.ssl_crl ");
  expect_in_force_after_hup();
}

TEST_F(InForce, ACaThatWasAddedToTheFileOrRemovedFromIt) {
  const test_ca next("next-ca");
  files_[0].ca = dir_ / "bundle.pem";
  overwrite(files_[0].ca, ca_.files().cert);
  start_first();
  std::ofstream(files_[0].ca, std::ios::app) << content_of(next.files().cert);
  EXPECT_EQ(compared(), "warning:ca ");
  expect_in_force_after_hup();
  overwrite(files_[0].ca, ca_.files().cert);
  EXPECT_EQ(compared(), "warning:ca ");
  expect_in_force_after_hup();
}

TEST_F(InForce, ARevocationListThatHasChangedInItsFile) {
  revoker authority(ca_);
  const std::string file = authority.list();
  more_ = "socket.ssl_crl=" + file + "\n";
  start_first();
  EXPECT_EQ(compared(), all_in_force);
  overwrite(file, authority.list());
  EXPECT_THAT(text(), AllOf(HasSubstr("warning  running: crl: "),
                            HasSubstr(", but the running node has number 1. Send HUP")));
  expect_in_force_after_hup();

  // No greeting tells of the list of a CA that is none of this node's.
  const test_ca other("other-ca");
  std::ofstream(file, std::ios::app) << content_of(revoker(other).list());
  EXPECT_EQ(compared(), "warning:crl ");
  expect_in_force_after_hup();
}

TEST_F(InForce, AnotherKeyInTheKeyFileOfTheHistory) {
  const std::string key = dir_ / "history.key", former = dir_ / "former.key";
  for (const std::string& each : {key, former}) std::ofstream(each) << std::string(64, '1');
  more_ = "gcache.encryption_key_file=" + key + "\n";
  start_first();
  EXPECT_EQ(compared(), all_in_force);
  std::ofstream(key) << std::string(64, '2');
  EXPECT_EQ(compared("gcache.encryption_old_key_file=" + former), "warning:gcache.encryption_key_file ");
}

TEST_F(InForce, WhatCannotBeComparedIsAWarning) {
  start_first();
  const std::string elsewhere = "gmcast.listen_addr=" + address(1);
  EXPECT_EQ(compared(elsewhere), "warning:in force ");
  EXPECT_THAT(text(elsewhere), HasSubstr("the history file is in use"));
  EXPECT_EQ(compared("group.name=other"), "warning:in force ");
  EXPECT_EQ(compared("socket.ssl_ca=" + (dir_ / "missing.pem")), "warning:in force ");

  write_config(1);
  EXPECT_EQ(compared("gmcast.listen_addr=" + address(0), 1), "warning:in force ") << "it is another node";

  test_ca other("other-ca");
  const node_files foreign = other.node(name(0));
  EXPECT_THAT(compared("socket.ssl_cert=" + foreign.cert + ";socket.ssl_key=" + foreign.key +
                       ";socket.ssl_ca=" + foreign.ca),
              "warning:certificate warning:in force ");
}

TEST_F(InForce, ARevocationAtOneNodeOutlastsTheRestartOfTheOthers) {
  start_all();
  revoker authority(ca_);
  authority.revoke(files_[2].cert);
  const std::string list = "socket.ssl_crl=" + authority.list();
  std::ofstream(config(0), std::ios::app) << list << '\n';
  expect_in_force_after_hup();
  ASSERT_TRUE(eventually([&] { return stories_[1]->events("view").back()["members"].size() == 2; }));
  for (const auto& node : nodes_) node->send_signal(SIGKILL);
  for (const auto& node : nodes_) (void)node->wait_exit();

  start(1);  // alone, and its options name no list
  EXPECT_TRUE(eventually([&] { return compared(list, 1) == "warning:socket.ssl_crl "; }))
      << compared(list, 1);
  EXPECT_THAT(tool({"doctor", "--config", config(2), "--peer", address(1)}).out,
              AllOf(HasSubstr("revoked"), Not(HasSubstr("the peer accepts"))));
}

}  // namespace
}  // namespace hauberk::test
