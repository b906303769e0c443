// tests/mariadb/faults/ddl_ends.py has the same with real servers.
#include "wsrep/core/apply_error.hpp"

#include <gmock/gmock.h>

#include <random>
#include <string>

#include "wsrep/server/binlog_events.hpp"

namespace hauberk::wsrep {
namespace {

using meaning = apply_error::meaning;

apply_error ddl_error(std::string_view statement, std::uint32_t code, const std::string& text = "") {
  return {.error = {code, text}, .kind = ddl_kind::of({statement}), .setting = {7}, .is_compared = true};
}

TEST(ApplyError, OnlyNamedErrorsCanWinAVote) {
  for (const std::uint32_t of_data : {1050U, 1060U, 1062U, 1146U, 1265U, 1452U, 1846U})
    EXPECT_FALSE(ddl_error("ALTER TABLE t ADD a INT", of_data).to_ballot(1).is_unlike_all()) << of_data;
  for (const std::uint32_t other : {3U, 1021U, 1114U, 1118U, 1205U, 1286U, 1317U, 1878U, 1969U, 4999U})
    EXPECT_TRUE(ddl_error("ALTER TABLE t ADD a INT", other).to_ballot(1).is_unlike_all()) << other;
  EXPECT_FALSE(apply_error{"Error_code: 1032;"}.to_ballot(1).is_unlike_all());
  EXPECT_TRUE(apply_error{"Error_code: 1114; Error_code: 1032;"}.to_ballot(1).is_unlike_all());
  EXPECT_TRUE((apply_error{"Error_code: 1032;", true}.to_ballot(1).is_unlike_all())) << "the volume is full";
}

TEST(ApplyError, OfAFileHasItsCauseInTheText) {
  const auto is_of_data = [](const std::string& text) {
    return !ddl_error("CREATE TABLE t (a INT)", 1005, text).to_ballot(1).is_unlike_all();
  };
  EXPECT_TRUE(is_of_data("`d`.`t` (errno: 150 \"a wrong foreign key\")"));
  EXPECT_FALSE(is_of_data("`d`.`t` (errno: 28 \"no space\")"));
  EXPECT_FALSE(is_of_data("`d`.`t 150 \"` (errno: 28 \"no space\")")) << "a table's name stays a name";
  EXPECT_FALSE(is_of_data(""));
}

TEST(ApplyError, OfAClientIsLikeThatOfAnApplierThatNamesOnlyAWarning) {
  apply_error applier = ddl_error("CREATE TABLE t (a INT)", 1050);
  applier.words = "Error_code: 1266;";
  EXPECT_TRUE(applier.to_ballot(1).is_like(ddl_error("CREATE TABLE t (a INT)", 1050).to_ballot(2)));
}

TEST(ApplyError, DroppingWhatIsNotThereIsHarmless) {
  for (const char* statement :
       {"DROP TABLE a, b", "drop index i on t", "/* x */ DROP -- y\n USER u", "REVOKE ALL ON *.* FROM u",
        "ALTER TABLE t DROP c",
        "alter online table `d`.`a,b` drop column `c``, d`, algorithm = instant, lock none;",
        "ALTER TABLE t NOWAIT DROP PRIMARY KEY", "/*!40000 ALTER TABLE t DROP FOREIGN KEY f */",
        "SET STATEMENT lock_wait_timeout = 1 FOR ALTER TABLE IF EXISTS t DROP KEY k"})
    EXPECT_EQ(ddl_error(statement, 1091).weigh(), meaning::harmless) << statement;
  for (const char* statement :
       {"ALTER TABLE t DROP c, ADD d INT", "ALTER TABLE t DROP c, DROP d",
        "ALTER TABLE t DROP PARTITION p, q", "ALTER TABLE t DROP c /*!50100 PARTITION BY HASH (id) */",
        "ALTER TABLE t ADD c INT COMMENT ', DROP d'", "/* DROP */ ALTER USER u", "DROPPED", ""})
    EXPECT_EQ(ddl_error(statement, 1091).weigh(), meaning::voted) << statement;
  EXPECT_EQ(ddl_error("DROP TABLE t", 1451).weigh(), meaning::voted);
  EXPECT_EQ(ddl_error("OPTIMIZE TABLE t", 1317).weigh(), meaning::harmless);

  apply_error strict = ddl_error("DROP TABLE t", 1051);
  strict.setting = {0};
  EXPECT_EQ(strict.weigh(), meaning::voted);
}

TEST(ApplyError, OfDataIsIgnoredBesideAnOlderServerAndOfTheMachineIsNot) {
  apply_error one = ddl_error("ALTER TABLE t ADD UNIQUE (a)", 1062);
  one.is_compared = false;
  EXPECT_EQ(one.weigh(), meaning::ignored);
  one.error = {1878};
  EXPECT_EQ(one.weigh(), meaning::voted);
  EXPECT_FALSE(one.to_ballot(1).accepts_any_error);
}

TEST(ApplyError, OfRowsThatTravelAsAStatementIsIgnoredUnlessItIsTheMachines) {
  EXPECT_EQ(ddl_error("INSERT INTO aria VALUES (@mine)", 1048).weigh(), meaning::ignored);
  EXPECT_EQ(ddl_error("INSERT INTO aria VALUES (1)", 1021).weigh(), meaning::voted);
}

TEST(ApplyError, OfRenamingOneTableThatIsNotThereIsHarmless) {
  EXPECT_EQ(ddl_error("RENAME TABLE temporary TO other", 1146).weigh(), meaning::harmless);
  EXPECT_EQ(ddl_error("RENAME TABLE a TO b, c TO d", 1146).weigh(), meaning::voted);
}

TEST(ApplyError, OnlyAStatementWithoutEffectAcceptsAnotherError) {
  for (const char* statement :
       {"ALTER TABLE t ADD a INT, ADD b INT", "CREATE TABLE t (a INT, b INT)", "TRUNCATE t",
        "RENAME TABLE a TO b, c TO d", "CREATE USER 'a,b'", "GRANT SELECT, INSERT ON t TO u", "DROP TABLE t"})
    EXPECT_TRUE(ddl_error(statement, 1317).to_ballot(1).accepts_any_error) << statement;
  for (const char* statement :
       {"CREATE OR REPLACE TABLE t (a INT)", "CREATE USER a, b", "DROP TABLE a, b", "DROP DATABASE d",
        "GRANT SELECT ON t TO u, v", "INSERT INTO t VALUES (1), (1)", ""})
    EXPECT_FALSE(ddl_error(statement, 1317).to_ballot(1).accepts_any_error) << statement;
}

std::string event_of(char type, const std::string& body) {
  std::string head(19, '\0');
  head[4] = type;
  head[9] = static_cast<char>(head.size() + body.size());
  return head + body;
}

std::string events_of(const std::string& statement, bool has_checksums) {
  std::string fixed(13, '\0');
  fixed[8] = 2;
  fixed[11] = 4;
  const std::string query = fixed + "vars" + "db" + '\0';
  const std::string checksum = has_checksums ? "crc!" : "";
  return event_of(15, std::string("format") + static_cast<char>(has_checksums) + "crc!") +
         event_of(2, query + "SET x = 1" + checksum) + event_of(2, query + statement + checksum);
}

TEST(BinlogEvents, HaveTheTextOfTheLastStatement) {
  for (const bool has_checksums : {false, true}) {
    const std::string events = events_of("DROP TABLE t", has_checksums);
    EXPECT_EQ(last_statement({events.data(), events.size()}).text, "DROP TABLE t");
    EXPECT_EQ(last_statement({events.data(), events.size()}).database, "db");
  }
}

// The checksum is zlib's CRC-32 of that event.
TEST(BinlogEvents, AreCopiedWithAStatementThatDoesNothing) {
  const std::string plain = events_of("DROP TABLE t", false), summed = events_of("DROP TABLE t", true);
  EXPECT_EQ(with_statement({plain.data(), plain.size()}, empty_statement), events_of("DO 0", false));
  std::string expected = events_of("DO 0        ", true);
  expected.replace(expected.size() - 4, 4, "\x71\x7a\xe0\x0a");
  EXPECT_EQ(with_statement({summed.data(), summed.size()}, "DO 0        "), expected);
}

TEST(BinlogEvents, ThatAreDamagedAreReadWithinTheirBounds) {
  const std::string whole = events_of("ALTER TABLE /*! `a``b` */ DROP 'c\\'', -- d\n LOCK=NONE # e", true);
  for (unsigned seed = 0; seed < 20000; ++seed) {
    std::minstd_rand chance(seed + 1);
    std::string events = whole.substr(0, whole.size() - chance() % 40);
    for (int count = 0; count < 3; ++count) events[chance() % events.size()] = static_cast<char>(chance());
    const sql_text text = last_statement({events.data(), events.size()});
    ASSERT_THAT(events, testing::HasSubstr(std::string(text.text))) << "seed " << seed;
    ASSERT_EQ(with_statement({events.data(), events.size()}, text.text).size(), events.size());
    const ddl_kind kind = ddl_kind::of(text);
    ASSERT_FALSE(kind.only_drops && kind.changes_nothing) << "seed " << seed;
  }
}

}  // namespace
}  // namespace hauberk::wsrep
