// What needs a session is tested with real servers: tests/mariadb/faults/ddl_sessions.py.
#include "wsrep/server/portable_ddl.hpp"

#include <gmock/gmock.h>

#include <random>
#include <string>

#include "wsrep/server/binlog_events.hpp"
#include "wsrep/server/ddl_kind.hpp"

namespace hauberk::wsrep {
namespace {

std::string query_event(const std::string& text) {
  constexpr std::size_t bytes_before_text = 19 + 13 + 1;
  std::string event = std::string(bytes_before_text, '\0') + text;
  event[4] = 2;
  event[9] = static_cast<char>(event.size());
  return event;
}

std::string text_of(const std::string& events) {
  return std::string(last_statement({events.data(), events.size()}).text);
}

class PortableDdl : public testing::Test {
 protected:
  PortableDdl() {
    names.own_session = []() -> void* { return nullptr; };
    names.ddl.lacks_privilege = [](void* /*session*/, std::uint64_t /*one*/, bool /*is_silent*/) {
      return true;
    };
  }
  std::string sent(const std::string& statement) {
    const std::string events = query_event(statement);
    return text_of(portable_events(names, {events.data(), events.size()}, false));
  }
  std::string applied(const std::string& statement) {
    const std::string events = query_event(statement);
    return text_of(with_settings(names, {events.data(), events.size()}, {}));
  }

  server_exports names{[](const char* /*name*/) -> void* { return nullptr; }};
};

TEST_F(PortableDdl, OnlyTheDefaultOfANewColumnIsVolatile) {
  for (const char* statement :
       {"ALTER TABLE t ADD a UUID DEFAULT UUID()",
        "alter table t drop b, add (a int, c int default (1 + rand ()))",
        "ALTER TABLE t ADD a INT DEFAULT (@x)", "ALTER TABLE t ADD a INT DEFAULT NEXT VALUE FOR s"})
    EXPECT_TRUE(has_volatile_default({statement})) << statement;
  for (const char* statement :
       {"ALTER TABLE t ADD a INT DEFAULT 1, ALTER b SET DEFAULT UUID()",
        "CREATE TABLE t (a INT DEFAULT RAND())", "ALTER TABLE t ADD (a INT DEFAULT 0, user UUID)",
        "ALTER TABLE t ADD a TEXT DEFAULT 'a@b UUID()'"})
    EXPECT_FALSE(has_volatile_default({statement})) << statement;
}

TEST_F(PortableDdl, WhatDoesNotTravelIsRefused) {
  for (const char* statement :
       {"ALTER TABLE t ADD a INT DEFAULT ?", "CREATE DEFINER=a@b EVENT e ON SCHEDULE AT @t DO DO 1",
        "SET STATEMENT time_zone = @z FOR ALTER TABLE t FORCE", "GRANT r TO CURRENT_ROLE",
        "GRANT SELECT ON d.* TO a, b IDENTIFIED BY 'x'"})
    EXPECT_NE(why_not_portable(names, {statement}), "") << statement;
  for (const char* statement :
       {"ALTER TABLE t COMMENT '?'", "CREATE DEFINER=a@b EVENT e ON SCHEDULE EVERY 1 DAY DO SET @a = RAND()",
        "SET STATEMENT old_passwords = 0 FOR CREATE USER a@b", "GRANT SELECT ON d.* TO CURRENT_USER, a",
        "CREATE ROLE r WITH ADMIN CURRENT_ROLE", "CREATE FUNCTION f() RETURNS TEXT RETURN CURRENT_USER"})
    EXPECT_EQ(why_not_portable(names, {statement}), "") << statement;
}

TEST_F(PortableDdl, AnApplierHasNoLimitOfTime) {
  EXPECT_EQ(sent("ALTER TABLE d.t WAIT 5 ADD nowait INT"), "ALTER TABLE d.t        ADD nowait INT");
  EXPECT_EQ(sent("CREATE INDEX i ON t (a(3)) nowait"), "CREATE INDEX i ON t (a(3))       ");
  EXPECT_EQ(sent("RENAME TABLE a NOWAIT TO wait, nowait TO b"), "RENAME TABLE a        TO wait, nowait TO b");
  EXPECT_EQ(applied("SET STATEMENT max_statement_time=1 FOR TRUNCATE t"),
            "SET STATEMENT max_statement_time=1 , max_statement_time=0 FOR TRUNCATE t");
  EXPECT_EQ(applied("TRUNCATE t"), "TRUNCATE t");
}

TEST_F(PortableDdl, AReplacedObjectIsNamedAsItIsWritten) {
  EXPECT_EQ(
      drop_of_replaced({"CREATE OR REPLACE DEFINER=event@user function d.`a b`() RETURNS INT RETURN 1"}),
      "DROP function IF EXISTS d.`a b`");
  EXPECT_EQ(drop_of_replaced({"CREATE TABLE t (a INT)"}), "");
}

TEST_F(PortableDdl, AnyWordsAreReadWithinTheirBounds) {
  const std::vector<std::string> words{"SET",    "STATEMENT", "FOR",   "ALTER", "CREATE", "OR",      "DROP",
                                       "RENAME", "TABLE",     "INDEX", "ON",    "ADD",    "DEFAULT", "WAIT",
                                       "NOWAIT", "1",         "(",     ")",     ",",      ".",       "`",
                                       "'",      "\\",        "/*!",   "*/",    "@",      "t"};
  for (unsigned seed = 1; seed <= 20000; ++seed) {
    std::minstd_rand chance(seed);
    std::string statement = "/**/";
    for (auto count = chance() % 12; count != 0; --count) statement += words[chance() % words.size()] + " ";
    ASSERT_EQ(sent(statement).size(), statement.size()) << statement;
    ASSERT_EQ(applied(statement), statement);
    ASSERT_TRUE(!has_volatile_default({statement}) || may_rebuild_table({statement})) << statement;
    ASSERT_TRUE(possible_tables({statement, "d"})) << statement;
  }
}

}  // namespace
}  // namespace hauberk::wsrep
