// Runs of messages: the same events as one by one, within the limits that the owner gives.
#include "unit/replica/trio.hpp"

namespace hauberk::replica {
namespace {

class Runs : public trio {
 protected:
  /// `a` commits two messages of its own, then three of `b`, and delivers nothing.
  Runs() : first_(members_[a].current().log_end + 1) {
    ticket_ = *members_[a].broadcast(now_, {base::buffer::copy("a1"), base::buffer::copy("a2")});
    members_[a].flush(now_);
    const std::uint32_t seat = static_cast<std::uint32_t>(members_[b].current().self.number);
    const data theirs{
        .first = 1,
        .payloads = {base::buffer::copy("b1"), base::buffer::copy("b2"), base::buffer::copy("b3")}};
    members_[a].handle_message(now_, ids_[b], envelope{seat, theirs});
    members_[a].flush(now_);
    members_[a].handle_message(now_, ids_[b],
                               envelope{seat, held{members_[a].current().epoch, first_ + 4, 0, 0}});
    members_[a].flush(now_);
  }
  std::string take(std::size_t count_max, std::uint64_t bytes_max) {
    members_[a].next_messages(now_, count_max, bytes_max, run_);
    std::string texts;
    for (const auto& one : run_.messages) texts += one.payload->text();
    return texts;
  }

  position_t first_;
  std::uint64_t ticket_ = 0;
  message_run run_;
};

TEST_F(Runs, EndWhereTheSenderChanges) {
  ASSERT_EQ(take(100, 100), "a1a2");
  EXPECT_EQ(run_.first, first_);
  EXPECT_EQ(run_.messages[1].ticket, ticket_ + 1);
  ASSERT_EQ(take(100, 100), "b1b2b3");
  EXPECT_EQ(run_.sender, members_[b].current().self);
  EXPECT_EQ(run_.messages[0].ticket, 0U);
  EXPECT_EQ(take(100, 100), "");
  EXPECT_EQ(members_[a].current().delivered, first_ + 4);
  EXPECT_EQ(members_[a].current().backlog_bytes, 0U);
}

TEST_F(Runs, KeepToTheirLimitsAndGoOnOneByOne) {
  EXPECT_EQ(take(1, 100), "a1");
  EXPECT_EQ(std::get<message_event>(members_[a].next_event(now_).value()).payload.text(), "a2");
  EXPECT_EQ(take(100, 3), "b1b2");
  EXPECT_EQ(take(100, 1), "b3");
}

TEST_F(Runs, ComeBehindEventsThatAreNoEntries) {
  members_[a].ask(now_, 7, weight_change{{base::random(9).id(), 1}, 2});  // of nobody: refused
  members_[a].flush(now_);
  EXPECT_EQ(take(100, 100), "");
  EXPECT_EQ(std::get<change_event>(members_[a].next_event(now_).value()).id, 7U);
  EXPECT_EQ(take(100, 100), "a1a2");
}

}  // namespace
}  // namespace hauberk::replica
