// What running processes meet in a deployment: certificates that other programs make and replace, health
// checks, and an address that stands for all interfaces.
#include <arpa/inet.h>
#include <sys/socket.h>

#include "tool/running_group.hpp"
#include "unit/tls/shell.hpp"

namespace hauberk::test {
namespace {

using testing::HasSubstr;

class Deployment : public RunningGroup {
 protected:
  /// Each node gets a CA file of its own.
  Deployment() {
    for (std::size_t i = 0; i < 3; ++i) {
      files_[i].ca = dir_ / (name(i) + "-ca.pem");
      replace(files_[i].ca, ca_.files().cert);
    }
  }
  void replace(const std::string& path, const std::string& source) const {
    std::filesystem::copy_file(source, dir_ / "new");
    std::filesystem::rename(dir_ / "new", path);
  }
  void install(std::size_t i, const node_files& from) const {
    replace(files_[i].cert, from.cert);
    replace(files_[i].key, from.key);
    replace(files_[i].ca, from.ca);
  }
  /// Another certificate for the node's key.
  void sign(std::size_t i, const std::string& subject, const std::string& names) const {
    const outcome made =
        run("openssl req -x509 -days 30 -key " + files_[i].key + " -subj " + subject + " -CA " +
            ca_.files().cert + " -CAkey " + ca_.files().key +
            " -addext basicConstraints=CA:FALSE -addext subjectAltName=" + names + " -out " + files_[i].cert);
    ASSERT_EQ(made.status, 0) << made.text;
  }
  bool has_new_policy(std::size_t i) {
    return std::ranges::any_of(stories_[i]->events("policy"),
                               [](const auto& one) { return one["step"] == "activated"; });
  }
  void expect_group_works() {
    expect_all_count();
    begin_load({0, 1, 2});
    expect_load_goes_on();
    expect_same_stream();
  }
};

TEST_F(Deployment, CertificatesNeedNoSubjectAndNoAddress) {
  for (std::size_t i = 0; i < 3; ++i) sign(i, "/", "critical,DNS:" + name(i));
  start_all();
  expect_group_works();
}

TEST_F(Deployment, OneCertificateMayHaveTheNamesOfAll) {
  sign(0, "/CN=cluster", "DNS:n1,DNS:n2,DNS:n3");
  files_[1] = files_[2] = files_[0];
  start_all();
  expect_group_works();
}

TEST_F(Deployment, AHangupBringsBackAGroupWhoseCertificatesHaveAllExpired) {
  test_ca yesterday("test-ca", std::time(nullptr) + 12 - 86400);
  for (std::size_t i = 0; i < 3; ++i) install(i, yesterday.node(name(i), 1));
  start_all();
  for (const auto& one : stories_)
    ASSERT_TRUE(eventually([&] { return one->events("view").back()["primary"] == false; }));
  for (std::size_t i = 0; i < 3; ++i) {
    install(i, yesterday.node(name(i)));
    nodes_[i]->send_signal(SIGHUP);
  }
  expect_group_works();
}

TEST_F(Deployment, ARenewedCaInWatchedFilesComesIntoForceWithoutAView) {
  more_ = "socket.ssl_watch=yes\n";
  start_all();
  const std::size_t views = stories_[0]->events("view").size();
  const std::string renewed = dir_ / "renewed.pem";
  ASSERT_EQ(run("openssl req -x509 -days 3000 -subj /CN=test-ca -key " + ca_.files().key + " -out " + renewed)
                .status,
            0);
  for (std::size_t i = 0; i < 3; ++i) {
    replace(files_[i].ca, renewed);
    ASSERT_TRUE(eventually([&] { return nodes_[i]->err().find("were loaded again") != std::string::npos; }))
        << nodes_[i]->err();
    const said links = tool({"links", "--config", config(0)});
    EXPECT_THAT(links.out, HasSubstr("3 links of 3")) << links.err;
  }
  EXPECT_TRUE(eventually([&] { return has_new_policy(0); })) << nodes_[0]->err();
  expect_group_works();
  EXPECT_EQ(stories_[0]->events("view").size(), views);
}

TEST_F(Deployment, RotateTakesUpACaAndCertificatesThatAllGotAtOnce) {
  start_all();
  test_ca next("next-ca");
  for (std::size_t i = 0; i < 3; ++i) install(i, next.node(name(i)));
  const said answer = rotate(0, {"--ca"});
  EXPECT_EQ(answer.code, 0) << answer.out << answer.err;
  EXPECT_TRUE(eventually([&] { return has_new_policy(0); })) << nodes_[0]->err();
  expect_group_works();
}

TEST_F(Deployment, HealthChecksOfThePortFillNoLog) {
  start_all();
  sockaddr_in port{};
  port.sin_family = AF_INET;
  port.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  port.sin_port = htons(static_cast<std::uint16_t>(ports_[0]));
  expect_group_works();
  const std::size_t known = nodes_[0]->err().size();
  for (int check = 0; check < 15; ++check) {
    const int file = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    ASSERT_EQ(::connect(file, reinterpret_cast<sockaddr*>(&port), sizeof port), 0);
    ::shutdown(file, SHUT_WR);
    for (char byte = 0; ::read(file, &byte, 1) > 0;) continue;  // until the node has closed its end
    ::close(file);
  }
  expect_group_works();
  const std::string lines = nodes_[0]->err().substr(known);
  EXPECT_THAT(lines, HasSubstr("a health check?"));
  EXPECT_LE(std::ranges::count(lines, '\n'), 5) << lines;
}

TEST_F(Deployment, AMemberThatListensEverywhereIsNamedWithItsMachine) {
  for (std::size_t i = 0; i < 3; ++i) {
    more_ = "gmcast.allowed=127.0.0.1\ngmcast.listen_addr=0.0.0.0:" + std::to_string(ports_[i]) + "\n";
    write_config(i);
    start(i, i == 0);
  }
  expect_all_count();
  EXPECT_THAT(stories_[0]->events("view").back().dump(), HasSubstr(address(1)));
  const said twin = tool({"node", "--config", config(1), "--options",
                          "node.state_dir=; gmcast.listen_addr=127.0.0.1:" + std::to_string(free_port())});
  EXPECT_THAT(twin.err, HasSubstr("belongs to a live member of the group (" + address(1) + ")"));
}

}  // namespace
}  // namespace hauberk::test
