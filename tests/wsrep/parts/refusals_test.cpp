// Which transactions were refused: as servers tell one another, and what a crash leaves of it on their disks.
#include <gtest/gtest.h>

#include <deque>
#include <fstream>
#include <memory>
#include <sstream>
#include <string>

#include "support/certificates.hpp"
#include "wsrep/certify/refusals.hpp"
#include "wsrep/os/files.hpp"

namespace hauberk::wsrep {
namespace {

const uuid history = *parse_uuid("5e4a500e-8129-44fa-be7f-46bd86e5d2ab"),
           fresh = *parse_uuid("c3e5c1c4-0e6a-4b7b-9a51-1de1bd0ae7fb");

bool is_third(position_t at) { return at % 3 == 0; }

view founding(const uuid& of, position_t start) {
  view made;
  made.history = of;
  made.start = start;
  made.members.emplace_back().name = "a";
  made.joined = {"a"};
  return made;
}

class JudgedPage : public testing::Test {
 protected:
  std::string file() const { return folder_ / "page"; }
  void* map(const std::string& path) {
    void* const memory = mapped_.emplace_back(os::map_file(path, judged_page::bytes)).get();
    EXPECT_NE(memory, nullptr);
    return memory;
  }
  std::string content() const {
    std::ostringstream all;
    all << std::ifstream(file()).rdbuf();
    return all.str();
  }
  std::optional<judgements> load(const std::string& content) {
    if (!std::exchange(is_copy_open_, true)) copy_.use(map(folder_ / "copy"));
    std::fstream(folder_ / "copy", std::ios::in | std::ios::out) << content;
    return copy_.load();
  }
  /// What a server says first that starts from there, after its process was killed.
  wire::Message first_word(const recovered_position& here) {
    refusals_to_tell next;
    next.keep_in(map(file()));
    next.start(here);
    wire::Message word;
    next.tell(word);
    return word;
  }

  test::temp_dir folder_;
  std::deque<std::shared_ptr<void>> mapped_;
  judged_page copy_;
  bool is_copy_open_ = false;
};

TEST_F(JudgedPage, has_what_was_judged_when_the_process_is_gone) {
  refusals_to_tell one;
  one.keep_in(map(file()));
  one.start({history, 10});
  for (position_t at = 11; at <= 50; ++at) one.note(at, is_third(at));
  const wire::Message word = first_word({history, 45});
  EXPECT_EQ(word.told_after(), 10U);
  EXPECT_EQ(word.told_upto(), 50U);
  refusals_heard to;
  to.hear(word);
  for (position_t at = 11; at <= 50; ++at) EXPECT_EQ(to.is_refused(at), is_third(at)) << at;
}

TEST_F(JudgedPage, says_nothing_that_is_not_of_the_servers_data) {
  refusals_to_tell one;
  one.keep_in(map(file()));
  one.start({history, 10});
  one.note(11, true);
  EXPECT_EQ(first_word({history, 12}).told_upto(), 0U) << "what was judged in between is unknown";
  one.start({history, 10});
  one.note(11, true);
  EXPECT_EQ(first_word({fresh, 10}).told_upto(), 0U);
}

TEST_F(JudgedPage, knows_the_history_of_its_data_behind_any_number_of_forks) {
  refusals_to_tell one;
  one.start({history, 10});
  for (std::uint8_t i = 0; i < 20; ++i) one.follow(founding(uuid{{9, i}}, 30 + i));
  EXPECT_EQ(one.shares({history, 25}), 25U);
  EXPECT_EQ(one.shares({history, 35}), 29U);
  EXPECT_EQ(one.shares({uuid{{9, 1}}, 35}), 31U);
}

TEST_F(JudgedPage, shares_what_was_before_a_fork) {
  refusals_to_tell one;
  one.keep_in(map(file()));
  one.start({history, 10});
  for (position_t at = 11; at <= 20; ++at) one.note(at, is_third(at));
  one.follow(founding(fresh, 17));
  EXPECT_EQ(one.is_refused(15), true);
  EXPECT_EQ(one.is_refused(18), std::nullopt) << "there is another one now";
  one.note(17, false);
  one.note(18, false);
  EXPECT_EQ(first_word({fresh, 17}).told_upto(), 18U);
  EXPECT_EQ(first_word({history, 12}).told_upto(), 16U) << "the tables were not shown the fork yet";
}

TEST_F(JudgedPage, ends_where_a_restored_founder_uses_positions_again) {
  refusals_to_tell one;
  one.keep_in(map(file()));
  one.start({history, 10});
  for (position_t at = 11; at <= 20; ++at) one.note(at, is_third(at));
  one.follow(founding(history, 17));
  EXPECT_EQ(first_word({history, 12}).told_upto(), 16U);
}

TEST_F(JudgedPage, says_nothing_of_a_copy) {
  refusals_to_tell one;
  one.keep_in(map(file()));
  one.start({history, 10});
  for (position_t at = 11; at <= 20; ++at) one.note(at, is_third(at));
  one.forget({history, 15});
  EXPECT_EQ(first_word({history, 15}).told_upto(), 0U);
}

TEST_F(JudgedPage, keeps_the_newest_refusals) {
  judged_page page;
  page.use(map(file()));
  page.begin({history, {}, 0, 0, {}});
  constexpr position_t last = 3 * judged_page::refusals_max;
  for (position_t at = 1; at <= last; ++at) {
    page.note(at, at % 2 == 0);
    const auto now = page.load();
    ASSERT_TRUE(now);
    ASSERT_EQ(now->upto, at);
    for (position_t each = now->after + 1; each <= at; ++each)
      ASSERT_EQ(now->is_refused(each), each % 2 == 0);
  }
  EXPECT_GE(page.load()->refused.size(), judged_page::refusals_max);
  EXPECT_EQ(page.load()->after, last / 2 * 2 - 2 * judged_page::refusals_max);
}

// A crash of the machine leaves a part of it as it was before.
TEST_F(JudgedPage, torn_at_any_byte_it_says_what_is_true_or_nothing) {
  judged_page page;
  page.use(map(file()));
  page.begin({history, {}, 0, 0, {}});
  position_t at = 0;
  const auto go_on = [&](position_t count) {
    for (const position_t upto = at + count; at < upto;) {
      ++at;
      page.note(at, is_third(at));
    }
    return content();
  };
  std::size_t whole = 0;
  for (const position_t step : {1U, 2U, 3U, 40U, 1500U}) {
    const std::string older = go_on(100), newer = go_on(step);
    ASSERT_EQ(newer.size(), 4096U);
    for (std::size_t torn = 0; torn <= newer.size(); torn += torn < 320 ? 1 : 13)
      for (const auto& [first, second] : {std::pair(&older, &newer), std::pair(&newer, &older)}) {
        const auto now = load(first->substr(0, torn) + second->substr(torn));
        if (!now) continue;
        ++whole;
        ASSERT_LE(now->upto, at);
        for (position_t each = now->after + 1; each <= now->upto; ++each)
          ASSERT_EQ(now->is_refused(each), is_third(each)) << each << ", torn at " << torn;
      }
  }
  EXPECT_GT(whole, 1000U);
}

TEST_F(JudgedPage, of_the_first_release_opens) {
  constexpr std::array<std::uint64_t, 512> words{0xa,
                                                 0xa,
                                                 0x13,
                                                 0,
                                                 3,
                                                 0xb5f3fdd33e0e3fc5,
                                                 0xfa4429810e504a5e,
                                                 0xabd2e586bd467fbe,
                                                 0,
                                                 0,
                                                 0,
                                                 0,
                                                 0,
                                                 0,
                                                 0,
                                                 0,
                                                 0,
                                                 0xf76e320b580adc5e,
                                                 0xb,
                                                 0xa,
                                                 0x14,
                                                 0,
                                                 3,
                                                 0xb5f3fdd33e0e3fc5,
                                                 0xfa4429810e504a5e,
                                                 0xabd2e586bd467fbe,
                                                 0,
                                                 0,
                                                 0,
                                                 0,
                                                 0,
                                                 0,
                                                 0,
                                                 0,
                                                 0,
                                                 0x58f776c07330e24c,
                                                 12,
                                                 15,
                                                 18};
  std::string bytes;
  for (const std::uint64_t word : words)
    for (unsigned shift = 0; shift < 64; shift += 8) bytes += static_cast<char>(word >> shift);
  EXPECT_EQ(load(bytes), (judgements{history, {}, 10, 20, {12, 15, 18}}));
}

TEST_F(JudgedPage, of_something_else_says_nothing) {
  EXPECT_EQ(load(""), std::nullopt);
  EXPECT_EQ(load(std::string(4096, '\xff')), std::nullopt);
  EXPECT_EQ(load(std::string(5000, 'x')), std::nullopt);
}

TEST_F(JudgedPage, is_not_needed) {
  refusals_to_tell one;
  EXPECT_EQ(os::map_file(folder_ / "nowhere/page", judged_page::bytes), nullptr);
  one.start({history, 10});
  one.note(11, true);
  EXPECT_EQ(one.is_refused(11), true);
}

TEST(Refusals, are_heard_as_they_were_told) {
  refusals_to_tell from;
  refusals_heard to;
  from.start({history, 10});
  for (position_t at = 11; at <= 20; ++at) from.note(at, is_third(at));
  EXPECT_EQ(to.is_refused(15), std::nullopt);
  wire::Message word;
  from.tell(word);
  from.told(word);
  to.hear(word);
  EXPECT_EQ(to.is_refused(10), std::nullopt);
  for (position_t at = 11; at <= 20; ++at) EXPECT_EQ(to.is_refused(at), is_third(at)) << at;
  EXPECT_EQ(to.is_refused(21), std::nullopt);
  const auto hear = [&](position_t after, position_t upto) {
    wire::Message more;
    more.set_told_after(after);
    more.set_told_upto(upto);
    to.hear(more);
  };
  hear(25, 30);  // of somebody who has told more than was heard here
  EXPECT_EQ(to.is_refused(25), std::nullopt);
  EXPECT_EQ(to.is_refused(26), false);
  hear(19, 26);
  for (position_t at = 11; at <= 30; ++at) EXPECT_EQ(to.is_refused(at), at <= 20 && is_third(at)) << at;
}

TEST(Refusals, are_told_once_and_all_again_to_who_comes_in) {
  refusals_to_tell from;
  from.start({history, 10});
  from.note(11, true);
  wire::Message first, second, third;
  from.tell(first);
  from.told(first);
  from.note(12, false);
  from.tell(second);
  from.told(second);
  EXPECT_EQ(second.told_after(), 11U);
  EXPECT_EQ(second.answers(), 0U);
  from.answer(7, wire::SOUND);
  from.tell(third);
  EXPECT_EQ(third.told_after(), 10U);
  EXPECT_EQ(third.answers(), 7U);
  EXPECT_EQ(third.stand(), wire::SOUND);
}

}  // namespace
}  // namespace hauberk::wsrep
