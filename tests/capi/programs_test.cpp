// The C face from outside: programs in C and Python, the shared library, and the examples, as processes over
// TLS.
#include <gmock/gmock.h>

#include <array>
#include <csignal>
#include <memory>

#include "loopback/group_cluster.hpp"
#include "tool/process.hpp"

namespace hauberk::test {
namespace {

using testing::HasSubstr;

class CPrograms : public GroupTest {
 protected:
  std::string identity_of(const std::string& name) {
    const node_files files = ca_.node(name);
    return "group.name=test; pc.durable=no; node.name=" + name + "; socket.ssl_cert=" + files.cert +
           "; socket.ssl_key=" + files.key + "; socket.ssl_ca=" + files.ca;
  }
  static void expect_success(process& program, const std::string& last_words) {
    EXPECT_EQ(program.wait_exit(60s), 0) << program.out() << program.err();
    EXPECT_THAT(program.out(), HasSubstr(last_words));
  }
};

TEST_F(CPrograms, C99JoinsPassesMessagesAndLeaves) {
  for (const char* linked : {GROUP_STATIC, GROUP_SHARED}) {
    process program({linked, identity_of("db1"), identity_of("db2"), identity_of("db3")});
    expect_success(program, "three nodes in C agree");
  }
}

TEST_F(CPrograms, TheCountersKeepTheirSumThroughAKillAndAStop) {
  for (const char* counter : {COUNTER_C, COUNTER_CPP}) {
    const temp_dir folder;
    const std::string text =
        identity_of("db1") +
        "; gmcast.listen_addr=127.0.0.1:0; pc.durable=yes; node.state_dir=" + (folder / "");
    {
      process killed({counter, text + "; pc.bootstrap=yes"});
      killed.write("5\n7\n");
      ASSERT_TRUE(eventually([&] { return killed.out() == "5\n12\n"; })) << killed.out() << killed.err();
    }
    for (const char* sums : {"12\n13\n", "13\n14\n"}) {
      process again({counter, text});
      again.write("\n1\n");
      again.end_input();
      expect_success(again, sums);
    }
  }
}

TEST_F(CPrograms, TheManualShowsTheCounterAsItIs) {
  const std::string program = content_of(SOURCE "/examples/counter.cpp");
  EXPECT_THAT(content_of(SOURCE "/docs/programming.md"), HasSubstr(program.substr(program.find('#'))));
}

TEST_F(CPrograms, TheSharedLibraryIsAGoodGuest) {
  process program(
      {GUEST, SHARED_LIBRARY, identity_of("db1") + "; gmcast.listen_addr=127.0.0.1:0; pc.bootstrap=yes"});
  expect_success(program, "a good guest");
}

TEST_F(CPrograms, PythonIsAMemberOfThree) {
  const auto one = start("db1"), two = start("db2");
  process python(
      {"python3", "-B", SOURCE "/tests/capi/group.py", SHARED_LIBRARY, options("db3"), "from Python"});
  ASSERT_TRUE(one->log().wait_messages(1)) << python.out() << python.err();
  EXPECT_EQ(one->log().messages().front().sender, "db3");
  EXPECT_EQ(one->log().messages().front().text, "from Python");
  one->send("from db1");
  ASSERT_TRUE(two->log().wait_messages(2));
  two->send("enough");
  expect_success(python, "farewell 0");
  EXPECT_THAT(python.out(), HasSubstr("view of db1(CN=db1) db2(CN=db2) db3(CN=db3)"));
  EXPECT_THAT(python.out(), HasSubstr(" db3 from Python\n"));
  EXPECT_THAT(python.out(), HasSubstr(" db1 from db1\n"));
  EXPECT_TRUE(one->log().wait_members({"db1", "db2"}));
}

TEST_F(CPrograms, HelloGroupInEachWay) {
  std::array<unsigned, 3> ports{};
  std::string peers;
  for (unsigned& port : ports) {
    port = free_port();
    peers += (peers.empty() ? "127.0.0.1:" : ",127.0.0.1:") + std::to_string(port);
  }
  const std::array programs{HELLO_CPP, HELLO_C, HELLO_COROUTINES};
  std::vector<std::unique_ptr<process>> all;
  for (std::size_t i = 0; i < ports.size(); ++i)
    all.push_back(std::make_unique<process>(std::vector<std::string>{
        programs[i], identity_of("db" + std::to_string(i + 1)) +
                         "; gmcast.listen_addr=127.0.0.1:" + std::to_string(ports[i]) +
                         "; gmcast.peers=" + peers + (i == 0 ? "; pc.bootstrap=yes" : "")}));
  std::string first;
  for (auto& one : all) {
    expect_success(*one, "hello from db3\n");  // all leave at once: the last may be told that nobody is there
    std::string hellos;
    for (const std::string& line : one->lines())
      if (line.find("hello") != std::string::npos) hellos += line + '\n';
    if (first.empty()) first = hellos;
    EXPECT_EQ(hellos, first);
  }
  for (const char* name : {"db1", "db2", "db3"})
    EXPECT_THAT(first, HasSubstr(std::string("hello from ") + name));
}

TEST_F(CPrograms, HelloGroupLeavesWhenItIsToldToEnd) {
  for (const char* program : {HELLO_CPP, HELLO_C, HELLO_COROUTINES}) {
    for (const int signal : {SIGINT, SIGTERM}) {
      process one({program, identity_of("db1") + "; gmcast.listen_addr=127.0.0.1:0; pc.bootstrap=yes"});
      ASSERT_TRUE(eventually([&] { return one.out().find("hello from db1\n") != std::string::npos; }))
          << one.out() << one.err();
      one.send_signal(signal);
      expect_success(one, "left the group\n");
    }
  }
}

}  // namespace
}  // namespace hauberk::test
