// How `hauberk log` finds out which of MariaDB's transactions were committed.
#include "tool/admin/endings.hpp"

#include <gmock/gmock.h>

#include <functional>
#include <sstream>

#include "tool/admin/binlog_writer.hpp"

namespace hauberk::tool {
namespace {

constexpr std::uint64_t first_part = 64, part = 0, last_part = 1, whole = 65, rollback = 10, change = 69;

std::string varint(std::uint64_t value) {
  std::string made;
  for (; value >= 0x80; value >>= 7U) made += static_cast<char>(value | 0x80U);
  return made + static_cast<char>(value);
}
std::string number(std::uint64_t tag, std::uint64_t value) { return varint(tag << 3U) + varint(value); }
std::string bytes(std::uint64_t tag, const std::string& value) {
  return varint(tag << 3U | 2U) + varint(value.size()) + value;
}
std::string head(std::size_t size) {
  return std::string{'\x0a', static_cast<char>(size | 0x80U), '\x80', '\x80', '\x80', '\0'} +
         std::string(size, 'e');
}
std::span<const std::byte> span_of(const std::string& text) { return std::as_bytes(std::span(text)); }

class Endings : public testing::Test {
 protected:
  Endings() { view("ab", true); }

  void view(const std::string& servers, bool admits) {
    replica::view now;
    now.number = log_.size() + 1;
    for (const char one : servers) now.members.emplace_back().card = bytes(1, std::string(16, one));
    if (admits) now.joined.emplace_back();
    log_.emplace_back([now](position_t at, endings& to) { to.take_view(at, now); });
  }
  void raw(char server, const std::string& payload) {
    const base::seat_id sender{{}, static_cast<std::uint32_t>(server)};
    log_.emplace_back([=](position_t at, endings& to) { to.take_message(at, sender, span_of(payload)); });
  }
  /// `unseen`: how many positions before it its server had not seen.
  void send(char server, std::uint64_t flags, std::uint64_t transaction = 7, position_t unseen = 0) {
    raw(server, head(flags == rollback ? 0 : 20) + number(2, log_.size() - unseen) + number(3, flags) +
                    number(5, transaction) + bytes(16, std::string(16, server)));
  }
  void tell(position_t refused) {
    raw('b', head(0) + number(11, 1) + number(12, log_.size()) +
                 (refused == 0 ? "" : bytes(13, varint(refused - 1))));
  }
  void skip(position_t from, std::uint64_t view) {
    raw('b', head(0) + bytes(21, number(1, from) + number(2, view)));
  }

  /// A letter for each position of a file that begins at `first`: + is shown, - is left out, ? is marked.
  std::string shown(position_t first = 1, position_t span = endings::usual_span) {
    std::string letters;
    for (position_t from = first; from <= log_.size(); from += span) {
      endings ends(first, from, span);
      for (position_t at = first; at <= log_.size(); ++at) log_[at - 1](at, ends);
      counts = ends.finish();
      for (position_t at = from; at <= log_.size() && ends.covers(at); ++at)
        letters += std::string_view("+-?").at(static_cast<std::size_t>(ends.of(at)));
    }
    return letters;
  }

  ending_counts counts;

 private:
  std::vector<std::function<void(position_t, endings&)>> log_;
};

TEST_F(Endings, DdlCountsUnlessItWasSkippedOrHasFailedAtMostServers) {
  constexpr std::uint64_t run = 0, skipped = 1, result = 3;
  const auto send_ddl = [this] { raw('a', head(20) + number(3, change) + bytes(31, "")); };
  const auto vote = [this](position_t ddl, std::uint64_t kind, bool has_failed = false) {
    raw('b', head(0) + bytes(32, number(1, ddl) + number(2, kind) + number(6, has_failed ? 1 : 0)));
  };
  for (int count = 0; count < 4; ++count) send_ddl();
  vote(2, skipped, true);
  vote(3, run);
  for (const bool has_failed : {false, true, true}) vote(4, result, has_failed);
  tell(0);
  EXPECT_EQ(shown().substr(1, 4), "-+-?");
}

TEST_F(Endings, PartsShareTheEndOfTheirTransactionInAnySpan) {
  for (const std::uint64_t flags : {first_part, part}) {
    send('a', flags);
    send('b', flags);
    send('a', flags, 8);
  }
  send('a', rollback);
  send('b', last_part);
  for (const position_t span : {1U, 2U, 4U, 100U}) EXPECT_EQ(shown(1, span), "+-+?-+?++") << span;
  EXPECT_EQ(counts, (ending_counts{1, 1, 1}));
  EXPECT_EQ(shown(5), "-+?++") << "the first parts lie before the file";
}

TEST_F(Endings, AViewWithoutItsServerRollsATransactionBack) {
  send('a', first_part);
  send('b', first_part);
  view("b", false);
  view("ab", true);
  send('a', last_part);
  send('b', last_part);
  EXPECT_EQ(shown(), "+-+++-+");
  EXPECT_EQ(counts, (ending_counts{1, 1, 0}));
}

TEST_F(Endings, ARollbackBehindTheCommitChangesNothing) {
  send('a', first_part);
  send('a', last_part);
  send('a', rollback);
  EXPECT_EQ(shown(), "++++");
}

TEST_F(Endings, OneThatMayHaveMetAnotherNeedsAVerdict) {
  send('a', whole);
  send('a', whole, 8, 1);
  send('b', whole, 9, 1);
  send('a', whole, 9, 1);
  send('a', change, 0, 4);
  send('a', whole, 10, 1);
  EXPECT_EQ(shown(), "+++??+?");
  tell(4);
  EXPECT_EQ(shown(), "+++-++++");
  EXPECT_EQ(counts, (ending_counts{5, 1, 0}));
}

TEST_F(Endings, SoDoesOneThatHasNotSeenWhatLiesBeforeTheFile) {
  send('b', whole);
  send('a', whole, 7, 1);
  EXPECT_EQ(shown(3), "?");
}

TEST_F(Endings, ARefusedPartEndsItsTransaction) {
  send('a', first_part);
  send('b', whole);
  send('a', last_part, 7, 1);
  EXPECT_EQ(shown(), "+?+?");
  tell(4);
  EXPECT_EQ(shown(), "+-+-+");
}

TEST_F(Endings, APartThatWasOnlyTooOldIsSentAgain) {
  send('a', first_part);
  view("abc", true);
  send('a', last_part, 7, 1);
  tell(4);
  EXPECT_EQ(shown(), "+?+-+");
  send('a', last_part);
  EXPECT_EQ(shown(), "+++-++");
}

TEST_F(Endings, ASkipVoidsWhatItCoversIfItCounts) {
  for (int i = 0; i < 3; ++i) send('a', whole);
  skip(2, 99);
  EXPECT_EQ(shown(), "+++++");
  skip(3, 1);
  EXPECT_EQ(shown(), "++--++");
  EXPECT_EQ(shown(3), "??++") << "the view that it names is not in the file";
  skip(4, 1);
  EXPECT_EQ(shown(), "+++-+++") << "the earlier skip is void";
}

TEST_F(Endings, AnEndMayLieFarBehindItsRows) {
  send('a', first_part);
  for (std::size_t i = 0; i < verdicts::waiting_max + 10; ++i) send('b', whole);
  send('a', rollback);
  const std::string letters = shown();
  EXPECT_EQ(letters.substr(0, 3), "+-+");
  EXPECT_EQ(counts, (ending_counts{verdicts::waiting_max + 10, 1, 0}));
}

TEST_F(Endings, AProgramsMessagesAreNoTransactions) {
  raw('a', "hello");
  raw('a', bytes(1, "an ordinary message of protobuf") + number(3, first_part));
  raw('a', head(20).substr(0, 10));
  raw('a', "");
  EXPECT_EQ(shown(), "+++++");
  EXPECT_EQ(counts, ending_counts());
}

TEST(BinlogWriter, DoesNotCommitWhatHasNoEnd) {
  std::ostringstream out;
  binlog_writer writer(out);
  writer.add(5, span_of(head(20)), true);
  EXPECT_THAT(out.str(), testing::Not(testing::HasSubstr("ROLLBACK")));
  writer.add(6, span_of(head(20)), false);
  EXPECT_THAT(out.str(), testing::HasSubstr("BEGIN /* position 6: the file does not say"));
  EXPECT_THAT(out.str(), testing::EndsWith(
                             "ROLLBACK /* position 6: the file does not say whether this was committed */"));
}

}  // namespace
}  // namespace hauberk::tool
