// The parts of non-blocking DDL that need no server.
#include <gmock/gmock.h>

#include <array>
#include <atomic>
#include <fstream>
#include <future>
#include <string>
#include <utility>
#include <vector>

#include "support/certificates.hpp"
#include "wsrep/calls/ddl_choice.hpp"
#include "wsrep/commit/open_changes.hpp"
#include "wsrep/folder/statement_file.hpp"
#include "wsrep/folder/table_files.hpp"
#include "wsrep/os/process.hpp"
#include "wsrep/server/binlog_events.hpp"
#include "wsrep/server/ddl_support.hpp"
#include "wsrep/server/lock_waits.hpp"
#include "wsrep/sync/commit_hold.hpp"

namespace hauberk::wsrep {
namespace {

TEST(LockWaits, only_sessions_that_wait_for_a_table_count) {
  constexpr const char* waits = "Waiting for table metadata lock";
  constexpr std::uint64_t session_of_ddl = 9;
  lock_waits found;
  const auto take = [&](const char* id, const char* user, const char* state, const char* statement) {
    found.take_row(std::array{id, user, "", "shop", "Query", "1", state, statement}, session_of_ddl);
  };
  take("1", "app", waits, "/* job */ lock table `read` write");
  take("2", "app", waits, "LOCK TABLES `a` WRITE,`b` READ /*!32311 LOCAL */");
  take("3", "app", "Opening tables", "LOCK TABLES a READ");
  take("4", "app", waits, "SELECT 'LOCK TABLES a READ'");
  take("5", "system user", nullptr, nullptr);
  EXPECT_THAT(found.lockers, testing::ElementsAre(testing::Pair(1, table_locks::to_write),
                                                  testing::Pair(2, table_locks::some_to_read)));
  EXPECT_FALSE(found.has_replicated_work);
  take("5", "system user", "Waiting to execute in isolation", nullptr);
  EXPECT_TRUE(std::exchange(found.has_replicated_work, false));
  take("9", "app", waits, "TRUNCATE a");
  EXPECT_TRUE(found.has_replicated_work);
}

TEST(NonblockingDdl, clauses_that_reach_beyond_the_table_are_named) {
  for (const char* const plain :
       {"ALTER TABLE t ADD INDEX (a)", "alter table t engine = innodb",
        "ALTER TABLE t ENGINE='InnoDB', FORCE", "ALTER TABLE t RENAME COLUMN a TO b, RENAME INDEX c TO d",
        "ALTER TABLE t ADD next INT", "ALTER TABLE t ADD `partition` INT COMMENT 'references' /* rename */",
        "OPTIMIZE TABLE t", "ALTER TABLE engine ADD engine INT, ADD INDEX (engine)"})
    EXPECT_EQ(far_reaching_clause({plain}), "") << plain;
  EXPECT_EQ(far_reaching_clause({"ALTER TABLE t FORCE, rename u"}), "RENAME");
  const char* const with_path = "ALTER TABLE t ADD a TEXT DEFAULT 'C:\\', RENAME TO u";
  EXPECT_EQ(far_reaching_clause({with_path, "", sql_text::no_backslash_escapes}), "RENAME");
  EXPECT_EQ(far_reaching_clause({"ALTER TABLE t ENGINE Aria"}), "ENGINE");
  EXPECT_EQ(far_reaching_clause({"ALTER TABLE t PARTITION BY HASH (a)"}), "PARTITION");
  EXPECT_EQ(far_reaching_clause({"ALTER TABLE t ADD a INT REFERENCES u (a)"}), "REFERENCES");
  EXPECT_EQ(far_reaching_clause({"ALTER TABLE t ADD a INT DEFAULT (NEXT VALUE FOR s)"}), "a sequence");
}

TEST(NonblockingDdl, the_log_gives_a_reason_only_for_statements_that_may_take_long) {
  EXPECT_TRUE(may_rebuild_table({"SET STATEMENT lock_wait_timeout = 1 FOR ALTER TABLE t FORCE"}));
  EXPECT_TRUE(may_rebuild_table({"OPTIMIZE TABLE t, u"}));
  EXPECT_TRUE(may_rebuild_table({"CREATE UNIQUE INDEX i ON t (a)"}));
  for (const char* const other :
       {"CREATE TABLE t (a INT)", "ALTER USER u ACCOUNT LOCK", "SET PASSWORD = ''", ""})
    EXPECT_FALSE(may_rebuild_table({other})) << other;
}

TEST(NonblockingDdl, only_releases_that_name_all_locked_tables_qualify) {
  for (const char* const good :
       {"10.11.19-MariaDB-0+deb12u1", "10.11.100", "11.8.9-MariaDB-log", "11.4.13", "12.3.3"})
    EXPECT_TRUE(is_release_for_passing(good)) << good;
  for (const char* const other :
       {"10.11.18-MariaDB", "10.11.2", "11.8.8", "10.6.30", "12.0.19", "10.11.", ""})
    EXPECT_FALSE(is_release_for_passing(other)) << other;
}

TEST(NonblockingDdl, the_option_is_read_in_any_case) {
  EXPECT_EQ(ddl_option_of("With_Binlog"), ddl_option::with_binlog);
  EXPECT_EQ(ddl_option_of("ON"), ddl_option::yes);
  EXPECT_EQ(ddl_option_of(""), ddl_option::no);
}

TEST(NonblockingDdl, a_path_is_read_back_only_in_ascii) {
  EXPECT_EQ(names_in("my@002ddb/t@00201"), (table_name{"my-db", "t 1"}));
  EXPECT_EQ(names_in("d/aux@@@"), (table_name{"d", "aux"}));
  for (const char* const other : {"d/@0k", "d/@00e4", "d/@4e2d", "d/@00", "d/@"})
    EXPECT_EQ(names_in(other), std::nullopt) << other;
}

std::string table_map(const std::string& database, const std::string& table) {
  std::string made(19 + 8, '\0');
  for (const std::string& name : {database, table}) made += static_cast<char>(name.size()) + name + '\0';
  made[4] = 19;
  made[9] = static_cast<char>(made.size());
  return made;
}

TEST(NonblockingDdl, a_table_is_touched_by_a_key_or_by_its_map) {
  const closed_tables closed(std::vector{hash_part(hash_part(0, "d", 1), "t", 1)});
  write_set other, keyed, mapped;
  add_table_key(other.keys, "d", "u", abi::exclusive);
  add_table_key(keyed.keys, "d", "t", abi::shared);
  const std::string events = table_map("d", "u") + table_map("d", "t");
  mapped.add(events.data(), events.size());
  EXPECT_FALSE(closed.are_touched_by(other));
  EXPECT_TRUE(closed.are_touched_by(keyed));
  EXPECT_TRUE(closed.are_touched_by(mapped));
  add_mapped_tables(mapped);
  EXPECT_EQ(mapped.keys.merged().size(), 3U) << "the database and both tables";
  for (std::size_t size = 0; size < events.size(); ++size)
    EXPECT_LE(mapped_tables({events.data(), size}).size(), 2U);
}

TEST(NonblockingDdl, a_part_waits_for_the_statement_and_an_echo_does_not) {
  open_changes changes;
  changes.begin(7, {});
  transaction part(1), echo(0);
  part.has_parts = true;
  EXPECT_EQ(changes.blocker_of(part), 7U);
  EXPECT_EQ(changes.blocker_of(echo), 0U);
}

TEST(NonblockingDdl, the_file_of_a_statement_is_of_one_position) {
  const test::temp_dir folder;
  const statement_file file(folder.path());
  const saved_statement one{7, std::string("a\0\nb", 4), {1, 2}, table_before{0, 0, 3, 4, 5, "d/t", 6}};
  ASSERT_TRUE(file.save(one));
  EXPECT_EQ(file.load(7), one);
  EXPECT_EQ(file.load(8), std::nullopt);
  std::ofstream(file.path(), std::ios::app) << "x";
  EXPECT_EQ(file.load(7), std::nullopt);
}

TEST(NonblockingDdl, a_statement_file_of_format_1_opens) {
  using namespace std::string_literals;
  const test::temp_dir folder;
  const statement_file file(folder.path());
  std::ofstream(file.path())
      << "hauberk statement 1 c7f2c8813cf89bc1\n\x08\x07\x12\x01x\x1a\x08\x01\0\0\0\0\0\0\0"s;
  EXPECT_EQ(file.load(7), (saved_statement{7, "x", {1}}));
}

TEST(NonblockingDdl, a_held_commit_waits_unless_it_is_aborted) {
  commit_hold commits;
  const std::atomic<bool> is_aborted{true};
  commits.enter(commit_hold::stage::passed);
  EXPECT_TRUE(commits.admit(9, &is_aborted));
  EXPECT_FALSE(commits.await_statement(&is_aborted));
  EXPECT_EQ(commits.enter(commit_hold::stage::held), 9U);
  EXPECT_TRUE(commits.admit(9, &is_aborted)) << "its replay, or a second view at that position";
  EXPECT_FALSE(commits.admit(10, &is_aborted));
  auto later = std::async(std::launch::async, [&] { return commits.admit(10); });
  commits.enter(commit_hold::stage::none);
  EXPECT_TRUE(later.get());
}

TEST(NonblockingDdl, a_thread_that_waits_for_a_mutex_of_the_server_is_noticed) {
  for (const int kind : {PTHREAD_MUTEX_NORMAL, PTHREAD_MUTEX_ADAPTIVE_NP}) {
    pthread_mutexattr_t how{};
    pthread_mutex_t mutex{};
    ::pthread_mutexattr_init(&how);
    ::pthread_mutexattr_settype(&how, kind);
    ::pthread_mutex_init(&mutex, &how);
    ASSERT_TRUE(os::try_lock(&mutex));
    EXPECT_FALSE(os::has_waiter(&mutex));
    auto other = std::async(std::launch::async,
                            [&] { return ::pthread_mutex_lock(&mutex) + ::pthread_mutex_unlock(&mutex); });
    for (const auto until = os::now() + std::chrono::seconds(30);
         !os::has_waiter(&mutex) && os::now() < until;)
      os::sleep(std::chrono::milliseconds(1));
    EXPECT_TRUE(os::has_waiter(&mutex));
    os::unlock(&mutex);
    EXPECT_EQ(other.get(), 0);
  }
}

class OpenChanges : public testing::Test {
 protected:
  using news = open_changes::news;
  static constexpr position_t change = 10;

  OpenChanges() {
    changes.start(5);
    show({"a", "b", "c"});
    changes.begin(change, {});
  }
  void show(const std::vector<std::string>& names, const std::string& older = "") {
    view now;
    for (const std::string& name : names) {
      server_card card;
      card.lets_commits_pass = name == older ? passing::unknown : passing::always;
      now.members.emplace_back().name = name;
      now.members.back().card = card.text();
    }
    changes.take_view(now, true);
  }
  news hear(const char* sender, wire::Progress::Stage stage, std::uint32_t error = 0, position_t read = 0) {
    wire::Progress said;
    said.set_change(change);
    said.set_stage(stage);
    said.set_has_failed(error != 0);
    said.set_error(error);
    said.set_read(read);
    return changes.hear(++last, sender, said);
  }
  std::optional<wire::Progress::Stage> owed() {
    const std::optional<wire::Progress> one = changes.take_owed();
    return one ? std::optional(one->stage()) : std::nullopt;
  }

  open_changes changes;
  position_t last = change;
};

TEST_F(OpenChanges, the_end_waits_for_a_majority_and_for_each_server_that_lets_commits_pass) {
  hear("c", wire::Progress::RUNNING);
  hear("a", wire::Progress::DONE);
  hear("b", wire::Progress::DONE);
  EXPECT_EQ(owed(), std::nullopt);
  show({"a", "b"});
  EXPECT_EQ(owed(), wire::Progress::END);
  EXPECT_EQ(owed(), std::nullopt);
  show({"a", "b"});
  EXPECT_EQ(owed(), wire::Progress::END) << "it may have been lost with the quorum";
}

TEST_F(OpenChanges, one_failure_decides_nothing_and_a_success_wins_a_tie) {
  show({"a", "b", "c"}, "c");
  hear("a", wire::Progress::DONE, 1062);
  EXPECT_EQ(changes.verdict_on(change), std::nullopt);
  hear("b", wire::Progress::DONE);
  EXPECT_EQ(changes.verdict_on(change), ddl_outcome());
}

TEST_F(OpenChanges, the_first_end_counts) {
  hear("a", wire::Progress::DONE);
  hear("b", wire::Progress::DONE);
  EXPECT_EQ(hear("c", wire::Progress::END, 1062), news::ends);
  EXPECT_EQ(hear("a", wire::Progress::END), news::none);
  EXPECT_EQ(changes.verdict_on(change), (ddl_outcome{true, 1062}));
  EXPECT_FALSE(changes.is_closed(change));
  changes.close(change);
  EXPECT_TRUE(changes.is_closed(change));
}

TEST_F(OpenChanges, data_from_within_a_change_are_noticed_at_its_end) {
  changes.start(15);
  EXPECT_EQ(hear("a", wire::Progress::END, 0, 14), news::none) << "another END lies in between";
  EXPECT_EQ(hear("a", wire::Progress::END, 0, 15), news::missed);
}

TEST_F(OpenChanges, a_server_with_old_files_is_told_that_the_change_is_over) {
  ASSERT_EQ(hear("a", wire::Progress::END), news::ends);
  const position_t end = last;
  hear("b", wire::Progress::DONE, 0, end - 1);
  EXPECT_EQ(owed(), std::nullopt) << "that one was only late";
  hear("b", wire::Progress::DONE, 0, end);
  EXPECT_EQ(owed(), wire::Progress::ABSENT);
}

}  // namespace
}  // namespace hauberk::wsrep
