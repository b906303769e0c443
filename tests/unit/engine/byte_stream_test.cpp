// What a peer may not do on a stream: each of these ends it, with words, and nothing grows. There is no
// socket: frames are handed in as the connection would.
#include "engine/streams/byte_stream.hpp"

#include <gmock/gmock.h>

namespace hauberk::engine {
namespace {

using namespace std::chrono_literals;
using testing::HasSubstr;

mesh::stream_data data(std::size_t bytes, bool is_last = false) {
  return {base::buffer::copy(std::string(bytes, 'x')), is_last};
}

class ByteStream : public testing::Test {
 protected:
  static constexpr net::connection_id link = 7;

  byte_stream make(bool opened_here) {
    return {std::make_shared<way_out>(nullptr), link, "db2", "copy", opened_here, uuid{{1}}};
  }
  static std::string words_of(byte_stream& from) {
    std::array<std::byte, 16> into{};
    for (;;) {
      const auto got = from.read(into, 0ms);
      if (!got) return got.error().text;
      if (*got == 0) return "the end";
    }
  }
};

TEST_F(ByteStream, WhatCameIsReadBeforeTheEndIsTold) {
  auto one = make(true);
  one.handle_up();
  one.handle(link, data(20));
  one.handle(link, data(3, true));
  one.handle_end(error(errc::closed, "gone"), true);
  std::array<std::byte, 16> into{};
  EXPECT_EQ(one.read(into, 0ms).value(), 16U);
  EXPECT_EQ(one.read(into, 0ms).value(), 7U);
  EXPECT_EQ(one.read(into, 0ms).value(), 0U);
}

TEST_F(ByteStream, WhoWasOnlyLateHasNotFailed) {
  auto one = make(true);
  one.handle_up();
  std::array<std::byte, 16> into{};
  EXPECT_EQ(one.read(into, 0ms).error().code, errc::timed_out);
  EXPECT_TRUE(one.has_failed());
  one.handle(link, data(20));
  EXPECT_TRUE(one.read(into, 0ms));
  EXPECT_FALSE(one.has_failed());
}

TEST_F(ByteStream, ShortOfItsEndIsAnError) {
  auto one = make(true);
  one.handle_up();
  one.handle(link, data(20));
  one.handle_end(error(errc::ok, "all was read"), true);
  EXPECT_THAT(words_of(one), HasSubstr("the stream 'copy' with db2 has ended: all was read"));
}

TEST_F(ByteStream, CallsWhoeverNeedsNotWaitAnyMore) {
  auto one = make(true);
  std::string called;
  using wait = byte_stream::wait;
  one.call_when(wait::taken, [&] { called += 't'; });
  one.call_when(wait::read, [&] { called += 'r'; });
  one.call_when(wait::write, [&] { called += 'w'; });
  one.call_when(wait::finish, [&] { called += 'f'; });
  one.handle_up();
  const std::vector<std::byte> bytes(200);
  EXPECT_EQ(one.write_some(bytes).value(), 0U);
  EXPECT_EQ(called, "");
  one.handle(link, mesh::stream_room{150, false});
  EXPECT_EQ(called, "wt");
  EXPECT_EQ(one.write_some(bytes).value(), 150U);
  EXPECT_EQ(one.write_some(bytes).value(), 0U);
  one.handle(link, data(1));
  EXPECT_EQ(called, "wtr");
  one.close("");
  EXPECT_EQ(called, "wtrf");
  EXPECT_EQ(one.write_some(bytes).error().code, errc::closed);
}

TEST_F(ByteStream, NobodySendsMoreThanThereIsRoomFor) {
  auto one = make(true);
  one.handle_up();
  for (int i = 0; i < 2; ++i) one.handle(link, data(1024 * 1024));
  one.handle(link, data(1));
  EXPECT_THAT(words_of(one), HasSubstr("2097153 bytes came, there was room for 2097152"));
}

TEST_F(ByteStream, HasMoreRoomOnALongLineUpToABound) {
  for (const auto& [round_trip, room] : {std::pair{1ms, 2097152U}, {80ms, 10000000U}, {9000ms, 16777216U}}) {
    auto one = make(true);
    one.handle_up(round_trip);
    one.handle(link, data(room + 1));
    EXPECT_THAT(words_of(one), HasSubstr("there was room for " + std::to_string(room)));
  }
}

TEST_F(ByteStream, NothingComesBeforeTheApplicationTakesIt) {
  auto one = make(false);
  one.handle_up();
  one.handle(link, data(1));
  EXPECT_THAT(words_of(one), HasSubstr("1 bytes came, there was room for 0"));
}

TEST_F(ByteStream, NothingFollowsTheEnd) {
  auto one = make(true);
  one.handle_up();
  one.handle(link, data(1, true));
  one.handle(link, data(0));
  std::array<std::byte, 16> into{};
  EXPECT_EQ(one.read(into, 0ms).value(), 1U);
  EXPECT_THAT(one.write(into, 0ms).error().text, HasSubstr("something came after the end"));
}

TEST_F(ByteStream, AllIsReadOnlyAfterTheEndWasSent) {
  auto one = make(true);
  one.handle_up();
  one.handle(link, mesh::stream_room{100, true});
  EXPECT_THAT(words_of(one), HasSubstr("there was no end yet"));
}

TEST_F(ByteStream, FramesOfTheGroupHaveNoPlaceOnIt) {
  auto one = make(true);
  one.handle_up();
  one.handle(link, mesh::peers{});
  EXPECT_THAT(words_of(one), HasSubstr("a stream carries nothing of the group"));
}

TEST_F(ByteStream, WhoPromisesRoomAndTakesNothingGetsABoundedQueue) {
  auto one = make(true);
  one.handle_up();
  one.handle(link, mesh::stream_room{UINT64_MAX, false});
  const std::vector<std::byte> much(64 * 1024);
  std::size_t written = 0;
  while (one.write(much, 0ms)) written += much.size();
  EXPECT_GE(written, 960U * 1024);
  EXPECT_LE(written, 1024U * 1024);
}

TEST_F(ByteStream, WhatTheSocketTookMakesRoom) {
  auto one = make(true);
  one.handle_up();
  one.handle(link, mesh::stream_room{UINT64_MAX, false});
  const std::vector<std::byte> much(64 * 1024);
  for (int i = 0; i < 100; ++i) {
    ASSERT_TRUE(one.write(much, 0ms)) << i;
    one.handle_written(link, much.size() + 64);
  }
}

TEST_F(ByteStream, AWordThatAllWasReadFinishesIt) {
  auto one = make(true);
  one.handle_up();
  EXPECT_EQ(one.finish(0ms).error().code, errc::timed_out);
  one.handle_end(error(errc::ok, "the application has read all"), true);
  EXPECT_TRUE(one.finish(0ms));
  std::array<std::byte, 1> into{};
  EXPECT_FALSE(one.write(into, 0ms));
}

// ---- a connection that breaks ----

TEST_F(ByteStream, WaitsForAnotherConnectionOnceItIsUsed) {
  auto one = make(true);
  one.handle_up();
  const error cut(errc::closed, "cut");
  one.handle(link, mesh::stream_room{150, false});
  EXPECT_TRUE(one.handle_break(link, cut));
  const std::vector<std::byte> bytes(20);
  EXPECT_EQ(one.write_some(bytes).value(), 0U) << "nobody knows yet what has come";
  EXPECT_EQ(one.go_on(8), link);
  one.handle_up();
  one.handle(link, data(1));  // late, from the one before
  one.handle(8, mesh::stream_room{.upto = 150, .goes_on = true});
  EXPECT_EQ(one.write_some(bytes).value(), 20U);
  EXPECT_TRUE(one.handle_break(8, cut));
  EXPECT_EQ(one.go_on(9), 8U);
  one.handle(9, mesh::stream_room{.upto = 150, .received = 21, .goes_on = true});
  EXPECT_THAT(words_of(one), HasSubstr("more has come than was sent"));
}

TEST_F(ByteStream, KeepsNoMoreForAReaderThatNeverSaysWhatHasCome) {
  auto one = make(true);
  one.handle_up();
  one.handle(link, mesh::stream_room{1U << 30U, false});
  const std::vector<std::byte> bytes(64 * 1024);
  for (int i = 0; i < 100; ++i) {
    EXPECT_EQ(one.write_some(bytes).value(), bytes.size());
    one.handle_written(link, 1U << 30U);
  }
  EXPECT_FALSE(one.handle_break(link, error(errc::closed, "cut")));
}

}  // namespace
}  // namespace hauberk::engine
