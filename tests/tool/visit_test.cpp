// Who visits a node while a change of the group's policy is prepared there meets the policy that he has.
#include "tool/doctor/visit.hpp"

#include <gmock/gmock.h>

#include <algorithm>

#include "link/greeting.hpp"
#include "loopback/net/party.hpp"

namespace hauberk::tool {
namespace {

using net::test::character;
using net::test::face_of;
using net::test::member;
using net::test::party;

/// What a visit came to: the words of what is bad, and the policy in the peer's greeting.
struct seen {
  std::string bad, greeting;
};

seen visit_by(const party& node, const test::node_files& files, const std::string& policy) {
  character who = member("db2", files);
  visitor asks;
  asks.security = who.security;
  asks.mine = face_of(who, policy).mine;
  asks.now = std::time(nullptr);
  seen all;
  for (const tls::finding& one : visit(asks, node.address())) {
    if (one.how == tls::grade::bad) all.bad += one.check + ": " + one.got + "\n";
    if (one.check == "greeting") all.greeting = one.got;
  }
  return all;
}

TEST(Visit, MeetsThePolicyThatItHasInUseOrPrepared) {
  test::test_ca now, next("next CA");
  const character active = member("db1", now.node("db1")), prepared = member("db1", next.node("db1"));
  party node(active);
  node.use(face_of(active, "first"), face_of(prepared, "second"));
  for (const auto& [files, policy] :
       {std::pair{now.node("db2"), "first"}, std::pair{next.node("db2"), "second"}}) {
    const seen all = visit_by(node, files, policy);
    EXPECT_EQ(all.bad, "");
    EXPECT_THAT(all.greeting, testing::HasSubstr(std::string("policy digest ") + policy));
  }
  const seen neither = visit_by(node, next.node("db2"), "third");
  EXPECT_THAT(neither.bad, testing::HasSubstr("handshake"));
}

TEST(Visit, WarnsOfAClockThatIsFarFromOurs) {
  test::test_ca ca;
  const character known = member("db1", ca.node("db1"));
  party node(known);
  for (const auto& [ahead, how, words] : {std::tuple{-3600, tls::grade::warning, "s behind ours"},
                                          std::tuple{7200, tls::grade::warning, "s ahead of ours"},
                                          std::tuple{0, tls::grade::good, "it agrees with ours"}}) {
    hauberk::link::face shown = face_of(known, "the same");
    shown.mine.clock = std::time(nullptr) + ahead;
    node.use(shown);
    const character who = member("db2", ca.node("db2"));
    visitor asks;
    asks.security = who.security;
    asks.mine = face_of(who, "the same").mine;
    asks.now = std::time(nullptr);
    const auto all = visit(asks, node.address());
    const auto clock = std::ranges::find(all, "peer's clock", &tls::finding::check);
    ASSERT_NE(clock, all.end());
    EXPECT_EQ(clock->how, how);
    EXPECT_THAT(clock->got, testing::HasSubstr(words));
    EXPECT_THAT(clock->change, testing::HasSubstr(ahead == 0 ? "" : "run a time service"));
  }
}

}  // namespace
}  // namespace hauberk::tool
