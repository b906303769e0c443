// `hauberk arbitrator`, with a socket in the place of systemd's. tests/mariadb/booted has the real one.
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <cstdlib>

#include "tool/running_group.hpp"
#include "unit/tls/shell.hpp"

namespace hauberk::test {
namespace {

using testing::HasSubstr;

class Arbitrator : public RunningGroup {
 protected:
  void TearDown() override { ::close(socket_); }

  void start_arbitrator() {
    sockaddr_un place{.sun_family = AF_UNIX, .sun_path = {}};
    const std::string path = dir_ / "notify";
    path.copy(std::data(place.sun_path), sizeof place.sun_path - 1);
    ASSERT_EQ(::bind(socket_, reinterpret_cast<const sockaddr*>(&place), sizeof place), 0);
    write_config(2);
    ::setenv("NOTIFY_SOCKET", path.c_str(), 1);
    nodes_[2] = std::make_unique<process>(std::vector<std::string>{"arbitrator", "--config", config(2)});
    ::unsetenv("NOTIFY_SOCKET");
  }
  /// Whether it says this soon. What it has said before is forgotten.
  [[nodiscard]] bool tells(const std::string& beginning) const {
    return eventually([&] {
      std::array<char, 1024> line{};
      return ::recv(socket_, line.data(), line.size() - 1, MSG_DONTWAIT) > 0 &&
             std::string_view(line.data()).starts_with(beginning);
    });
  }

  int socket_ = ::socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
};

TEST_F(Arbitrator, IsNotRestartedWithAPinThatHasFailed) {
  std::ofstream(dir_ / "pin") << "1234\n";
  write_config(0);
  const std::string options = " --config " + config(0) +
                              " --options 'socket.ssl=yes; socket.ssl_key=pkcs11:object=none; "
                              "socket.ssl_password_file=" +
                              (dir_ / "pin") + "'";
  for (const char* command : {HAUBERK_BINARY " arbitrator", HAUBERK_BINARY " monitor"}) {
    EXPECT_EQ(run(command + options).status, 3) << command;
    EXPECT_EQ(run(std::string("SYSTEMD_EXEC_PID=$$ exec ") + command + options).status, 2) << command;
  }
}

TEST_F(Arbitrator, KeepsOneOfTwoGoingAndTellsSystemdHowItIs) {
  start_arbitrator();
  ASSERT_TRUE(tells("STATUS=waits for the cluster g")) << nodes_[2]->err();
  for (const std::size_t i : {0U, 1U}) {
    write_config(i);
    start(i, i == 0);
  }
  ASSERT_TRUE(tells("STATUS=votes; members: ")) << nodes_[2]->err();
  ASSERT_TRUE(tells("READY=1"));
  ASSERT_TRUE(eventually([&] { return is_whole(0) && is_whole(1); }));
  nodes_[2]->send_signal(SIGHUP);
  begin_load({0});
  nodes_[1]->send_signal(SIGKILL);
  expect_load_goes_on();
  end_load();

  nodes_[0]->send_signal(SIGKILL);
  EXPECT_TRUE(tells("STATUS=has no quorum"));
  EXPECT_EQ(nodes_[2]->out(), "");
}

TEST_F(Arbitrator, TellsSystemdWhyItIsRefused) {
  write_config(0);
  start(0, true);
  more_ = "socket.ssl_identity=ca\n";
  start_arbitrator();
  EXPECT_TRUE(tells("STATUS=waits for the cluster g; link to " + address(0) +
                    ": the peer says: policy differs: socket.ssl_identity"))
      << nodes_[2]->err();
}

TEST_F(Arbitrator, LeavesAtTerm) {
  write_config(0);
  start(0, true);
  start_arbitrator();
  ASSERT_TRUE(tells("READY=1")) << nodes_[2]->err();
  nodes_[2]->send_signal(SIGTERM);
  EXPECT_EQ(nodes_[2]->wait_exit(), 0) << nodes_[2]->err();
  EXPECT_TRUE(eventually([&] { return nodes_[0]->err().find("left: n3") != std::string::npos; }))
      << nodes_[0]->err();
}

TEST_F(Arbitrator, DoesNotStartWithAWrongOption) {
  more_ = "pc.bootstrap=yes\n";
  start_arbitrator();
  EXPECT_EQ(nodes_[2]->wait_exit(), 2);
  EXPECT_THAT(nodes_[2]->err(), HasSubstr("an arbitrator cannot begin a group"));
  EXPECT_TRUE(tells("STATUS=option pc.arbitrator=yes is not allowed"));
}

}  // namespace
}  // namespace hauberk::test
