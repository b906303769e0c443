#include "tool/node/feed.hpp"

#include <gmock/gmock.h>

#include <string>
#include <thread>
#include <utility>
#include <vector>

namespace hauberk::tool {
namespace {

using namespace std::chrono_literals;
using testing::ElementsAre;
using step = feed::step;

/// A feed, and a group that takes what it offers unless told otherwise.
class Feed : public testing::Test {
 protected:
  void read(const std::vector<std::string>& lines) {
    batch made;
    for (const std::string& one : lines) made.push_back(std::as_bytes(std::span(one)));
    feed_.add(made);
  }
  /// What it offers now, in one batch; the tickets go on from those before.
  std::vector<std::string> offered() {
    std::vector<std::string> made;
    EXPECT_EQ(feed_.next(is_over_), step::send);
    const auto is_taken = feed_.offer([&](const batch& payloads) -> result<ticket_t> {
      for (const auto& one : payloads)
        made.emplace_back(reinterpret_cast<const char*>(one.data()), one.size());
      return std::exchange(next_, next_ + payloads.size());
    });
    EXPECT_TRUE(is_taken && *is_taken);
    return made;
  }
  result<bool> refused(errc why) {
    return feed_.offer([&](const batch&) -> result<ticket_t> { return error(why, "no"); });
  }

  stop sender_;
  feed feed_{sender_};
  ticket_t next_ = 1;
  bool is_over_ = false;
};

TEST_F(Feed, IsDoneWhenAllIsInTheStream) {
  EXPECT_EQ(feed_.next(false), step::read);
  read({"a", "b"});
  EXPECT_THAT(offered(), ElementsAre("a", "b"));
  EXPECT_EQ(feed_.next(false), step::read) << "there may be more beside what is on its way";
  read({"c"});
  EXPECT_THAT(offered(), ElementsAre("c"));
  for (const ticket_t one : {1U, 2U, 3U}) {
    EXPECT_EQ(feed_.next(true), step::wait);
    feed_.end(one, outcome_kind::committed);
  }
  EXPECT_EQ(feed_.next(true), step::done);
  EXPECT_EQ(feed_.count(), feed::balance());
}

TEST_F(Feed, WhatNeverCameIsSentAgainBeforeAllThatFollowed) {
  read({"a", "b", "c"});
  offered();
  read({"d"});
  feed_.end(1, outcome_kind::committed);
  feed_.end(2, outcome_kind::never);
  EXPECT_EQ(feed_.next(false), step::wait) << "the end of c is not known";
  feed_.end(3, outcome_kind::never);
  EXPECT_THAT(offered(), ElementsAre("b", "c", "d"));
  feed_.end(4, outcome_kind::never);  // once more
  feed_.end(6, outcome_kind::never);
  feed_.end(5, outcome_kind::never);
  EXPECT_THAT(offered(), ElementsAre("b", "c", "d"));
  for (const ticket_t one : {7U, 8U, 9U}) feed_.end(one, outcome_kind::committed);
  EXPECT_EQ(feed_.next(true), step::done);
  EXPECT_EQ(feed_.count(), feed::balance());
}

TEST_F(Feed, NothingOvertakesWhatWasOnItsWayWhenTheQuorumWasLost) {
  read({"a"});
  offered();
  read({"b"});
  feed_.doubt();
  EXPECT_EQ(feed_.next(false), step::wait);
  feed_.end(1, outcome_kind::committed);  // the quorum came back in time
  EXPECT_THAT(offered(), ElementsAre("b"));
  read({"c"});
  EXPECT_FALSE(refused(errc::not_primary));
  EXPECT_EQ(feed_.next(false), step::wait);
  feed_.end(2, outcome_kind::never);
  EXPECT_THAT(offered(), ElementsAre("b", "c"));
}

TEST_F(Feed, LooksOnceMoreBeforeItSends) {
  read({"a"});
  offered();
  read({"b"});
  EXPECT_EQ(feed_.next(false), step::send);
  feed_.end(1, outcome_kind::never);
  const auto sent = refused(errc::internal);  // not even asked
  ASSERT_TRUE(sent);
  EXPECT_FALSE(*sent);
  EXPECT_THAT(offered(), ElementsAre("a", "b"));
}

TEST_F(Feed, SaysWhatTheStreamLacks) {
  read({"a", "b", "c", "d"});
  offered();
  feed_.end(1, outcome_kind::unknown);
  feed_.end(2, outcome_kind::never);
  EXPECT_EQ(feed_.count(), (feed::balance{3, 1, 0}));
  feed_.end(3, outcome_kind::committed);  // though b was not: nobody had noticed
  feed_.end(4, outcome_kind::committed);
  EXPECT_THAT(offered(), ElementsAre("b"));
  feed_.end(5, outcome_kind::committed);
  EXPECT_EQ(feed_.next(true), step::done);
  EXPECT_EQ(feed_.count(), (feed::balance{0, 1, 1}));
}

TEST_F(Feed, ABatchThatTheWindowNeverTakesGoesOneByOne) {
  read({"a", "b"});
  EXPECT_TRUE(refused(errc::payload_too_large)) << "of several";
  EXPECT_THAT(offered(), ElementsAre("a"));
  EXPECT_FALSE(refused(errc::payload_too_large)) << "one that is too large is an error";
}

TEST_F(Feed, WakesTheSenderWhenThereIsSomethingToDo) {
  read({"a"});
  offered();
  EXPECT_EQ(feed_.next(true), step::wait);
  std::thread ends([&] { feed_.end(1, outcome_kind::never); });
  EXPECT_TRUE(sender_.wait(-1ms)) << "woken, not stopped";
  ends.join();
  EXPECT_THAT(offered(), ElementsAre("a"));
}

}  // namespace
}  // namespace hauberk::tool
