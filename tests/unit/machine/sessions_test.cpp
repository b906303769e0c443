#include "machine/sessions.hpp"

#include <gmock/gmock.h>

#include <random>

namespace hauberk::machine {
namespace {

/// Its result is the count of commands, and then the command.
struct tally : state_machine {
  std::string apply(std::string_view command) override { return std::to_string(++count).append(command); }
  void snapshot(std::ostream& /*to*/) const override {}
  void restore(std::istream& /*from*/) override {}
  int count = 0;
};

struct session_table : testing::Test {
  verdict run(const envelope& head, std::string_view command = {}) {
    return known.apply(head, command, state);
  }

  sessions known;
  tally state;
};

TEST_F(session_table, a_repetition_gets_the_first_result_until_its_sender_has_gone_on) {
  EXPECT_EQ(run({7, 1}).what, verdict::no_session);
  run({7});
  EXPECT_EQ(run({7, 1, 0, 1}).result, "1");
  EXPECT_EQ(run({7, 4, 1, 1}).result, "2");
  run({7});
  EXPECT_EQ(run({7, 1, 0, 1}).result, "1");
  EXPECT_EQ(run({7, 5, 4, 4}).result, "3");
  EXPECT_EQ(run({7, 1, 0, 1}).what, verdict::too_late);
  EXPECT_EQ(run({7, 4, 0, 4}).result, "2");
  EXPECT_EQ(state.count, 3);
}

TEST_F(session_table, a_command_does_not_overtake_the_one_before) {
  run({7});
  EXPECT_EQ(run({7, 3, 2, 2}).what, verdict::too_early);
  EXPECT_EQ(run({7, 2, 0, 2}).result, "1");
  EXPECT_EQ(run({7, 3, 2, 2}).result, "2");
}

TEST_F(session_table, the_least_recently_used_is_forgotten_and_then_refused) {
  for (std::uint64_t id = 1; id <= sessions::count_max; ++id) run({id});
  run({1, 1});
  run({sessions::count_max + 1});
  EXPECT_EQ(run({2, 1}).what, verdict::no_session);
  EXPECT_EQ(run({1, 1}).result, "1");
  EXPECT_EQ(run({3, 1}).result, "2");
}

TEST_F(session_table, large_results_are_dropped_but_their_commands_not_repeated) {
  const std::string large(sessions::result_bytes_max - 10, 'x');
  for (std::uint64_t id = 1; id <= 20; ++id) {
    run({id});
    run({id, 1}, id == 20 ? large + large : large);
  }
  EXPECT_LE(known.encode().size(), sessions::bytes_max);
  EXPECT_EQ(run({1, 1}).what, verdict::too_late);
  EXPECT_EQ(run({19, 1}).what, verdict::done);
  EXPECT_EQ(run({20, 1}).what, verdict::too_late);
  EXPECT_EQ(state.count, 20);
}

TEST_F(session_table, a_member_that_takes_copies_decides_as_one_that_does_not) {
  std::mt19937_64 dice(1);
  sessions copied;
  tally other;
  const std::string filling(sessions::result_bytes_max, 'x');
  for (std::uint64_t id = 1; id <= sessions::count_max; ++id) run({id});
  for (int step = 0; step < 300; ++step) {
    if (step % 60 == 0) copied.decode(known.encode());
    const std::uint64_t session = dice() % 2 == 0 ? dice() % 50 : sessions::count_max + dice() % 50;
    const envelope head{session, dice() % 4, 0, dice() % 3};
    const std::string_view command = std::string_view(filling).substr(dice() % filling.size());
    const verdict here = run(head, command), there = copied.apply(head, command, other);
    ASSERT_TRUE(here.what == there.what && here.result == there.result) << step;
  }
  EXPECT_TRUE(known.encode() == copied.encode());
}

TEST_F(session_table, damaged_text_is_refused_or_read_without_harm) {
  run({7});
  run({7, 1}, "abc");
  const std::string whole = known.encode();
  for (std::size_t size = 1; size < whole.size(); ++size)
    EXPECT_THROW(known.decode(std::string_view(whole).substr(0, size)), std::runtime_error) << size;
  std::mt19937 dice(2);
  int refused = 0;
  for (int i = 0; i < 2000; ++i) {
    std::string text = whole + whole;
    text[dice() % text.size()] = static_cast<char>(dice());
    try {
      known.decode(text);
    } catch (const std::runtime_error&) {
      ++refused;
    }
  }
  EXPECT_GT(refused, 500);
}

TEST(envelopes, format_1_stays_and_a_later_one_is_refused) {
  using namespace std::string_literals;
  std::string stored =
                  "\x01hsm\x01"
                  "\7\0\0\0\0\0\0\0"
                  "\2\1\0\0\0\0\0\0"
                  "\3\0\0\0\0\0\0\0"
                  "\4\0\0\0\0\0\0\0"s,
              written;
  envelope{7, 258, 3, 4}.write(written);
  EXPECT_EQ(written, stored);
  stored += "add";
  std::string_view message = stored;
  const envelope head = envelope::take(message).value_or(envelope{});
  EXPECT_THAT(head, testing::FieldsAre(7, 258, 3, 4));
  EXPECT_EQ(message, "add");
  EXPECT_FALSE(envelope::take(message));
  stored[4] = 2;
  message = stored;
  EXPECT_THROW(envelope::take(message), std::runtime_error);
}

}  // namespace
}  // namespace hauberk::machine
