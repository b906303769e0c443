// Which echoes confirm a fence that relies on no clock, and who echoes at once.
#include "replica/leadership/confirmation.hpp"
#include "unit/replica/parts/one_member.hpp"

namespace hauberk::replica::parts {
namespace {

class confirming : public one_member {
 protected:
  confirming() {
    begin("abcde", 'b');
    heartbeats_.beat_what_is_due();
    (void)sent<beat>();
  }

  std::uint64_t begin_round() {
    const std::uint64_t round = confirmation_.begin_round();
    heartbeats_.beat_what_is_due();
    return round;
  }
  /// Of the newest beat, from this member's epoch and view.
  [[nodiscard]] beat usual_echo() const {
    beat made;
    made.echo = heartbeats_.newest();
    made.epoch = my_.epoch();
    made.history = the_history;
    made.view_number = my_.views.newest->number;
    return made;
  }
  void hear(std::string_view names, beat what) {
    what.number = ++number_;
    for (const char name : names) (void)heartbeats_.handle(peer_of(name), what, false);
  }

  confirmation confirmation_{my_, heartbeats_, storing_};
  std::uint64_t number_ = 1000;
};

TEST_F(confirming, takes_a_quorum_of_echoes_from_after_the_question) {
  const beat earlier = usual_echo();
  const std::uint64_t round = begin_round();
  hear("bcde", earlier);
  hear("b", usual_echo());
  EXPECT_FALSE(confirmation_.is_confirmed(round));
  hear("e", usual_echo());
  EXPECT_TRUE(confirmation_.is_confirmed(round));
}

TEST_F(confirming, counts_no_echo_from_a_later_epoch) {
  const std::uint64_t round = begin_round();
  beat later = usual_echo();
  ++later.epoch;
  hear("b", usual_echo());
  hear("cde", later);
  EXPECT_FALSE(confirmation_.is_confirmed(round));
}

TEST_F(confirming, counts_no_echo_from_a_later_view) {
  const std::uint64_t round = begin_round();
  beat later = usual_echo();
  ++later.view_number;
  hear("bcde", later);
  EXPECT_FALSE(confirmation_.is_confirmed(round));
}

TEST_F(confirming, takes_both_quorums_while_a_view_is_pending) {
  log_.append_view(my_.epoch(), std::make_shared<const view>(view_of("abc", 2)));
  const std::uint64_t first = begin_round();
  hear("de", usual_echo());
  EXPECT_FALSE(confirmation_.is_confirmed(first)) << "the new view has no quorum";
  const std::uint64_t second = begin_round();
  hear("b", usual_echo());
  EXPECT_TRUE(confirmation_.is_confirmed(first));
  EXPECT_FALSE(confirmation_.is_confirmed(second)) << "the old view has no quorum";
}

TEST_F(confirming, a_question_is_echoed_at_once_and_only_once) {
  beat asking = usual_echo();
  asking.asks_echo = number_ + 1;
  ++number_;  // that very beat was replaced by a later one while it waited for the link
  for (const std::size_t echoes : {1U, 0U}) {
    hear("d", asking);
    heartbeats_.beat_what_is_due();
    EXPECT_EQ(sent<beat>().size(), echoes);
  }
}

}  // namespace
}  // namespace hauberk::replica::parts
