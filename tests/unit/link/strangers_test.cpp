// Who answers or dials, and is not the one that was meant: another node, or Galera.
#include "harness.hpp"

namespace hauberk::link::testing {
namespace {

using namespace std::chrono_literals;
using ::testing::HasSubstr;
using ::testing::Not;

TEST(stranger, a_dial_for_one_node_makes_no_link_with_another) {
  for (const std::string expected : {"db2", "db3"}) {
    settings dialler = secured("db1");
    dialler.expects = expected;
    pair both(dialler, secured("db2"));
    both.settle();
    EXPECT_EQ(both.at_dialler.ups.size(), expected == "db2" ? 1U : 0U);
    EXPECT_EQ(both.at_listener.ups.size(), expected == "db2" ? 1U : 0U);
  }
}

TEST(stranger, the_handshake_of_galera_is_recognised) {
  for (const settings& how : {node("db1"), secured("db1")}) {
    link dialler(how, tls::role::client, "db2:4567", start);
    feed(dialler, std::string_view("\x24\0\0\x02\xe6\xb0\xba\x3d\0\x01\x10\0", 12));
    heard said;
    said.drain(dialler);
    EXPECT_THAT(said.text(), HasSubstr("speaks Galera's protocol"));
  }
}

TEST(stranger, one_that_waits_to_be_greeted_is_told_from_a_health_check) {
  const auto words_after = [](base::duration silence) {
    link listener(node("db2"), tls::role::server, "10.0.0.9:1", start);
    listener.handle_time(start + silence);
    listener.handle_end("");
    heard said;
    said.drain(listener);
    return said.text();
  };
  EXPECT_THAT(words_after(3s), ::testing::EndsWith("to speak first (a port monitor?)"));
  EXPECT_THAT(words_after(100ms), Not(HasSubstr("speak first")));
}

}  // namespace
}  // namespace hauberk::link::testing
