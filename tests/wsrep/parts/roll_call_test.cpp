// What a server does that lacks a verdict, or whose data are apart.
#include "wsrep/certify/roll_call.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace hauberk::wsrep {
namespace {

using kind = way_out::kind;

/// This server is "me". It has position 10, and lacks the verdict on 11.
class RollCall : public testing::Test {
 protected:
  void show(const std::vector<std::string>& members, const std::vector<std::string>& lost = {},
            const std::vector<std::string>& banned = {}) {
    view now;
    now.primary = true;
    now.number = ++number_;
    now.start = ++at_;
    now.joined = {members.back()};
    now.lost = lost;
    now.banned = banned;
    for (const std::string& name : members) {
      now.members.emplace_back().name = name;
      now.members.back().arbitrator = name == "arbitrator";
    }
    call.begin(now, true);
  }
  void answer(const std::string& name, position_t has, wire::Stand stand) {
    wire::Message said;
    said.set_answers(number_);
    said.set_seen(has);
    said.set_stand(stand);
    call.hear(++at_, name, name == "me", said);
  }
  [[nodiscard]] kind lacking() const { return call.decide(11, false).what; }
  [[nodiscard]] kind apart() const { return call.decide(11, true).what; }

  roll_call call;

 private:
  std::uint64_t number_ = 0;
  position_t at_ = 20;
};

TEST_F(RollCall, waits_until_all_members_with_data_have_answered_the_newest_view) {
  show({"me", "arbitrator", "b"});
  answer("me", 10, wire::BEHIND);
  answer("b", 15, wire::SOUND);
  EXPECT_EQ(lacking(), kind::copy);
  show({"me", "arbitrator", "b", "c"});
  answer("me", 10, wire::BEHIND);
  answer("c", 3, wire::BEHIND);
  EXPECT_EQ(lacking(), kind::wait) << "b may know it by now";
}

TEST_F(RollCall, of_those_that_lack_the_same_only_the_first_skips) {
  for (const auto& [name, has, expected] :
       {std::tuple("a", 9U, kind::skip), std::tuple("a", 10U, kind::wait), std::tuple("z", 10U, kind::skip),
        std::tuple("z", 11U, kind::copy)}) {
    show({"me", name});
    answer("me", 10, wire::BEHIND);
    answer(name, has, wire::BEHIND);
    EXPECT_EQ(lacking(), expected) << name << " has " << has;
  }
}

TEST_F(RollCall, a_server_that_asks_for_a_copy_gets_none_of_older_data) {
  show({"me"}, {"a"});
  answer("me", 10, wire::BEHIND);
  call.hear_request(30, "a", 11);
  EXPECT_EQ(lacking(), kind::copy);
}

TEST_F(RollCall, nothing_is_skipped_while_a_server_is_away_that_may_have_it) {
  show({"me"}, {"a", "b", "c"});
  answer("me", 10, wire::BEHIND);
  EXPECT_EQ(lacking(), kind::wait_away);
  EXPECT_EQ(call.decide(11, false).whom, "a, b, c");
  call.hear_request(30, "a", 10);
  show({"me", "b"}, {}, {"c"});
  answer("me", 10, wire::BEHIND);
  answer("b", 8, wire::BEHIND);
  EXPECT_EQ(lacking(), kind::skip);
}

TEST_F(RollCall, data_that_are_apart_count_only_when_no_others_are_as_new) {
  show({"me", "z"});
  answer("me", 10, wire::APART);
  answer("z", 10, wire::BEHIND);
  EXPECT_EQ(apart(), kind::wait);
  answer("z", 10, wire::SOUND);
  EXPECT_EQ(apart(), kind::copy);
  answer("z", 11, wire::APART);
  EXPECT_EQ(apart(), kind::copy);
  answer("z", 10, wire::APART);
  EXPECT_EQ(apart(), kind::skip);
}

}  // namespace
}  // namespace hauberk::wsrep
