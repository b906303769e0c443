// An announced address is only a hint: a process is also reached where its link came from.
#include <gmock/gmock.h>

#include "mesh/address.hpp"
#include "unit/mesh/groups.hpp"

namespace hauberk::mesh::testing_ {
namespace {

using testing::ElementsAre;

TEST(Whereabouts, AnAddressThatMeansNothingElsewhereIsReplaced) {
  for (const char* told : {"127.0.0.1:7", "127.0.1.1:7", "localhost:7", "[::1]:7", "[fe80::1%eth9]:7"}) {
    EXPECT_EQ(reachable_address(told, "10.0.0.1"), "10.0.0.1:7");
    EXPECT_EQ(reachable_address(told, "127.0.0.1"), told);
  }
  EXPECT_EQ(reachable_address("127.example:7", "10.0.0.1"), "127.example:7");
}

TEST(Whereabouts, NodesThatAnnounceWrongAddressesFormAFullMeshAndHeal) {
  for (std::uint64_t seed = 1; seed <= 40 && !HasFailure(); ++seed) {
    SCOPED_TRACE(seed);
    network net(seed);
    const std::size_t size = 3 + seed % 4;
    for (std::size_t i = 0; i < size; ++i) {
      const std::vector<std::string> wrong{"127.0.0.1:4567", "172.17.0.1:4567",
                                           "192.168.0." + std::to_string(i) + ":4567"};
      net.add(address_of(i), {address_of(0)}, wrong[net.chance().below(wrong.size())]);
    }
    net.run(15s);
    net.expect_full_mesh();
    net.kill(0);  // nobody tells of the others any more
    net.cut_some();
    net.run(15s);
    net.expect_full_mesh();
  }
}

TEST_F(MeshByHand, StreamsTryTheAddressThatHasWorkedFirst) {
  mesh m = make(id(1));
  m.handle_up(now, 5, false, "10.9.9.2", greeting(2));
  EXPECT_THAT(m.addresses_of("db2"), ElementsAre("10.0.0.2:4567", "10.9.9.2:4567"));
  EXPECT_EQ(take<tell>(m).back().what.known[0],
            (peer_address{id(2), "db2", "10.0.0.2:4567", "10.9.9.2:4567"}));
  m.note_reached(now, id(2), "10.9.9.2:4567");
  EXPECT_THAT(m.addresses_of("db2"), ElementsAre("10.9.9.2:4567", "10.0.0.2:4567"));

  mesh forwarded = make(id(1), {"gateway:14567"});
  forwarded.handle_up(now, id_of_dial(1), true, "10.9.9.2", greeting(2));
  EXPECT_THAT(forwarded.addresses_of("db2"), ElementsAre("10.9.9.2:14567", "10.0.0.2:4567", "gateway:14567"));
}

TEST_F(MeshByHand, AGuessedAddressProvesNoDeathAndLeadsToNoOtherNode) {
  mesh m = make(id(1));
  m.handle_up(now, 5, false, "10.9.9.2", greeting(2));
  m.handle_down(now += 5s, 5, hauberk::error(errc::closed, "reset"));
  unsigned guesses = 0;
  for (int step = 0; step < 40; ++step) {
    const auto next = m.next_effect();
    if (!next) m.handle_time(now += 2s);
    EXPECT_FALSE(next && std::holds_alternative<peer_refused>(*next));
    const dial* one = next ? std::get_if<dial>(&*next) : nullptr;
    if (one == nullptr) continue;
    const bool is_guess = one->address == "10.9.9.2:4567";
    EXPECT_EQ(one->expects, is_guess ? "db2" : "");
    if (!is_guess)
      m.handle_dial_failed(now += 3s, one->token, failure::timed_out, "no answer");
    else if (++guesses == 1)
      m.handle_dial_failed(now, one->token, failure::refused, "refused");
    else
      m.handle_dial_failed(now, one->token, failure::rejected, std::string(words_other_node));
  }
  EXPECT_EQ(guesses, 2U) << "it is dropped once another node has answered";
}

TEST_F(MeshByHand, AGuessTakesNoSeedFromItsOwner) {
  mesh m = make(id(1), {"10.0.0.3:4567"});
  (void)letters(m);
  m.handle_dial_failed(now, 1, failure::refused, "refused");
  m.handle_up(now, 5, false, "10.0.0.3", greeting(2));  // through a router, where db3 listens
  m.handle_time(now + 2s);
  ASSERT_EQ(take<dial>(m).size(), 1U);
}

TEST_F(MeshByHand, AFailedDialToALinkedPeerMattersOnlyIfTheLinkIsToBeReplaced) {
  mesh m = make(id(1), {"10.0.0.2:4567"});
  const auto fail_dial = [&] {
    const auto dials = take<dial>(m);
    ASSERT_EQ(dials.size(), 1U);
    m.handle_dial_failed(now, dials[0].token, failure::rejected, "connection reset");
  };
  m.handle_up(now, 5, false, "10.0.0.2", greeting(2));  // its dial has crossed ours
  fail_dial();
  EXPECT_EQ(warnings, std::vector<std::string>());
  m.renew_link(now += 1min, 5);
  fail_dial();
  ASSERT_EQ(warnings.size(), 1U);
  EXPECT_NE(warnings[0].find("the link to db2 cannot be replaced"), std::string::npos);
}

TEST_F(MeshByHand, AddressesThatNeverAnswerDoNotKeepTheTurn) {
  mesh m = make(id(1));
  m.handle_up(now, 5, false, "10.0.0.2", greeting(2));
  m.handle_peers(now, 5, {{{id(3), "db3", "10.1.0.3:4567", "10.2.0.3:4567"}}});
  m.handle_peers(now, 5, {{{id(3), "db3", "10.1.0.3:4567", "10.3.0.3:4567"}}});
  std::set<std::string> dialled;
  for (int round = 0; round < 3; ++round) {
    const auto dials = take<dial>(m);
    ASSERT_EQ(dials.size(), 1U);
    dialled.insert(dials[0].address);
    m.handle_dial_failed(now += 3s, dials[0].token, failure::timed_out, "no answer");
  }
  EXPECT_EQ(dialled.size(), 3U);
}

}  // namespace
}  // namespace hauberk::mesh::testing_
