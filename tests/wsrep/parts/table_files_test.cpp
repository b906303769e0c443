// What the provider reads from the files of tables, and which of them it syncs.
#include "wsrep/folder/table_files.hpp"

#include <gmock/gmock.h>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <fstream>
#include <regex>
#include <string>
#include <thread>

#include "support/certificates.hpp"
#include "wsrep/os/table_sync.hpp"
#include "wsrep/server/server.hpp"

namespace hauberk::wsrep {
namespace {

TEST(TableStatement, NamesTheTableHoweverItIsWritten) {
  for (const char* text :
       {"ALTER TABLE d.t ADD a INT", "alter online ignore table if exists `d` . `t` force",
        "/* x.y */ ALTER -- e.u\n TABLE \"t\" RENAME TO u",
        "CREATE OR REPLACE UNIQUE INDEX `on` USING BTREE ON t(a)", "DROP INDEX IF EXISTS i ON d.t",
        "SET STATEMENT sql_mode='' FOR ALTER TABLE t FORCE", "OPTIMIZE TABLE t"})
    EXPECT_EQ(altered_table({text, "d", sql_text::ansi_quotes}), (table_name{"d", "t"})) << text;
  EXPECT_EQ(altered_table({"OPTIMIZE TABLE e.`A-b c`", "", sql_text::ansi_quotes}),
            (table_name{"e", "A-b c"}));
}

TEST(TableStatement, IsNothingWhereTheServerMightReadItOtherwise) {
  for (const char* text :
       {"", "ALTER", "ALTER TABLE", "ALTER TABLE d.", "ALTER TABLE .t FORCE", "ALTER TABLE `t",
        "ALTER TABLE 't' FORCE", "ALTER TABLE t\xc3\xa4 FORCE", "ALTER TABLE /*!999999 e.*/t FORCE",
        "ALTER TABLE /*M!999999 e.*/t FORCE", "ALTER TABLE t import tablespace", "OPTIMIZE TABLE t, u",
        "ALTER VIEW t AS SELECT 1", "CREATE TABLE t (a INT)", "DROP TABLE t",
        "CREATE TRIGGER g BEFORE INSERT ON t FOR EACH ROW DO 1"})
    EXPECT_FALSE(altered_table({text, "d", sql_text::ansi_quotes})) << text;
  EXPECT_FALSE(altered_table({"ALTER TABLE t FORCE", "", sql_text::ansi_quotes}));
}

class DataFolder : public testing::Test {
 protected:
  void put(const std::string& name, const std::string& text = "") const {
    std::filesystem::create_directories(at(name).parent_path());
    std::ofstream(at(name), std::ios::app) << text;
  }
  [[nodiscard]] std::filesystem::path at(const std::string& name) const { return folder.path() + "/" + name; }

  test::temp_dir folder;
};

class TableFiles : public DataFolder {
 protected:
  TableFiles() {
    names.name_case = &name_case;
    names.has_binary_log = names.gtids.is_on = &has_log;
    names.binary_log_name = &log_name;
    names.binary_log_index_name = &index_name;
    names.position_in_tables = [] { return to_abi(recovered_position{uuid{{1}}, 7}); };
    names.ddl.spell_file_name = [](const char* name, char* into, std::size_t room) {
      return static_cast<unsigned>(std::regex_replace(name, std::regex("-"), "@002d").copy(into, room));
    };
    names.make_uuid = [](unsigned char* into) {
      std::ranges::copy(std::string_view("earlier own tail"), into);
    };
    for (const char* name : {"d/t", "a@002db/t", "mysql/t"}) {
      put(std::string(name) + ".frm", "first");
      put(std::string(name) + ".ibd");
    }
  }
  static std::string definition(const std::string& version) {
    return std::string(65, '\0') + '\x10' + version;
  }
  void redefine(const std::string& text) const { std::ofstream(at("d/t.frm")) << text; }
  /// With the default database `d`.
  abi::buffer events(const std::string& statement) {
    constexpr std::size_t head_bytes = 19, fixed_bytes = 13;
    bytes = std::string(head_bytes + fixed_bytes, '\0') + "d" + '\0' + statement;
    bytes[4] = 2;
    bytes[9] = static_cast<char>(bytes.size());
    bytes[head_bytes + 8] = 1;
    return {bytes.data(), bytes.size()};
  }
  table_before before(const std::string& statement = "ALTER TABLE t FORCE") {
    return files.look_before(events(statement)).value_or(table_before());
  }

  unsigned name_case = 0;
  bool has_log = false;
  std::string bytes, log_path = at("log");
  const char *log_name = log_path.c_str(), *index_name = nullptr;
  server_exports names{[](const char* /*name*/) { return nullptr; }};
  table_files files{names, folder.path()};
};

TEST_F(TableFiles, AreFoundByTheServersSpelling) {
  EXPECT_EQ(before().path, "d/t");
  EXPECT_EQ(before().tables, 7U);
  EXPECT_EQ(before("ALTER TABLE `a-b`.t FORCE").path, "a@002db/t");
  EXPECT_EQ(before("ALTER TABLE D.T FORCE").path, "");
  name_case = 1;
  EXPECT_EQ(before("ALTER TABLE D.T FORCE").path, "d/t");
}

TEST_F(TableFiles, CountOnlyForInnodbOutsideTheSystemsDatabase) {
  put("d/aria.frm");
  EXPECT_EQ(before("ALTER TABLE aria FORCE").path, "");
  EXPECT_EQ(before("ALTER TABLE mysql.t FORCE").path, "");
  EXPECT_EQ(before("TRUNCATE t").path, "") << "it keeps the definition";
}

TEST_F(TableFiles, ShowWhichStatementsHaveNothingToDo) {
  put("d/aria.frm");
  for (const char* idle : {"CREATE TABLE IF NOT EXISTS t (id INT)", "drop table if exists `d`.`gone`;",
                           "/*!40000 ALTER TABLE `t` DISABLE KEYS */", "DO 0"})
    EXPECT_TRUE(files.is_idle({idle, "d"})) << idle;
  for (const char* other :
       {"CREATE TABLE IF NOT EXISTS gone (id INT)", "CREATE TABLE t (id INT)", "DROP TABLE IF EXISTS t",
        "DROP TABLE IF EXISTS gone, t", "DROP TABLE gone", "ALTER TABLE aria DISABLE KEYS",
        "ALTER TABLE t ENABLE KEYS, ADD n INT", "DROP TABLE IF EXISTS `\xe9`"})
    EXPECT_FALSE(files.is_idle({other, "d"})) << other;
}

TEST_F(TableFiles, ShowANewDefinitionAndALostRenaming) {
  const table_before noted = before();
  EXPECT_EQ(files.effect_since(noted, true), table_effect::none);
  put("d/#sql-alter-1-2.frm", definition("later   own tail"));
  EXPECT_EQ(files.effect_since(noted, false), table_effect::none);
  EXPECT_EQ(files.effect_since(noted, true), table_effect::unknown);
  EXPECT_FALSE(table_files(names, folder.path()).look_before(events("ALTER TABLE t FORCE")))
      << "after a restart";
  std::filesystem::rename(at("d/#sql-alter-1-2.frm"), at("d/t.frm"));
  EXPECT_EQ(files.effect_since(noted, true), table_effect::whole);
  std::filesystem::remove(at("d/t.ibd"));
  EXPECT_EQ(files.effect_since(noted, true), table_effect::unknown);
}

TEST_F(TableFiles, TakeNoEarlierOrLaterDefinitionForThatOfTheStatement) {
  const table_before noted = before();
  redefine(definition("later   own tail"));
  ASSERT_EQ(files.effect_since(noted, true), table_effect::whole);
  const auto written = std::filesystem::last_write_time(at("d/t.frm"));
  for (const int minutes : {-1, 1}) {
    std::filesystem::last_write_time(at("d/t.frm"), written + std::chrono::minutes(minutes));
    EXPECT_EQ(files.effect_since(noted, true), table_effect::unknown);
  }
}

TEST_F(TableFiles, TakeNoDefinitionOfAnotherProcessForThatOfTheStatement) {
  const table_before noted = before();
  for (const std::string& bytes :
       {definition("later   new tail"), definition("later   own"), std::string()}) {
    redefine(bytes);
    EXPECT_EQ(files.effect_since(noted, true), table_effect::unknown);
  }
}

TEST_F(TableFiles, ShowAStatementThatWasLogged) {
  has_log = true;
  EXPECT_EQ(before().path, "") << "the log cannot be found";
  put("log.index", at("log.1").native() + "\n");
  put("log.1", "event");
  const table_before noted = before();
  put("log.index", at("log.2").native() + "\n");
  put("log.2", "event");
  EXPECT_EQ(files.effect_since(noted, true), table_effect::none);
  put("log.1", "event");
  EXPECT_EQ(files.effect_since(noted, true), table_effect::unknown);
}

class TableSync : public DataFolder {
 protected:
  /// What has changed just now is synced again until the volume's clock has moved on.
  static void settle(os::table_sync& syncs) {
    const auto until = std::chrono::steady_clock::now() + std::chrono::seconds(10);
    while (syncs.run() && syncs.count() != 0 && std::chrono::steady_clock::now() < until)
      std::this_thread::yield();
    ASSERT_EQ(syncs.count(), 0U);
  }
  static std::size_t count_of(os::table_sync& syncs) {
    EXPECT_TRUE(syncs.run());
    const std::size_t count = syncs.count();
    settle(syncs);
    return count;
  }
};

TEST_F(TableSync, TakesWhatHasChangedAndNothingOfInnodb) {
  for (const char* name : {"ibdata1", "aria_log_control", "d/t.ibd", "d/t.frm", "d/m.MYD", "e/db.opt"})
    put(name);
  os::table_sync syncs(folder.path(), false);
  settle(syncs);
  for (const char* name : {"ibdata1", "aria_log_control", "d/t.ibd", "d/t.frm"}) put(name, "more");
  EXPECT_EQ(count_of(syncs), 0U);
  put("d/m.MYD", "more");
  EXPECT_EQ(count_of(syncs), 1U);
  std::filesystem::rename(at("d/t.frm"), at("e/t.frm"));
  EXPECT_EQ(count_of(syncs), 2U) << "both folders";
  put("f/db.opt");
  EXPECT_EQ(count_of(syncs), 3U) << "the file, its folder, and the data folder";
  std::filesystem::remove_all(at("e"));
  EXPECT_EQ(count_of(syncs), 1U);
}

TEST_F(TableSync, WithAScopeTakesOnlyItsTablesAndLeavesTheRestForLater) {
  for (const char* name : {"d/m.frm", "d/m.MYD", "d/n.frm", "d/n.MYD", "e/db.opt"}) put(name);
  os::table_sync syncs(folder.path(), false);
  settle(syncs);
  for (const char* name : {"d/m.MYD", "d/n.MYD", "d/t.frm", "e/t.frm"}) put(name, "more");
  ASSERT_TRUE(syncs.run(os::table_sync::scope{.tables = {{"d", {"m", "t"}}, {"none", {"t"}}}}));
  EXPECT_EQ(syncs.count(), 2U) << "d/m.MYD and d";
  EXPECT_GE(count_of(syncs), 2U) << "d/n.MYD and e";
}

TEST_F(TableSync, FollowsALinkedDatabaseAndTakesDefinitionsIfTheServerDoesNot) {
  put("else.where/t.frm");
  std::filesystem::create_directory_symlink(at("else.where"), at("d"));
  std::filesystem::create_symlink(at("else.where/t.frm"), at("ibdata1"));
  os::table_sync syncs(folder.path(), true);
  settle(syncs);
  put("d/t.frm", "more");
  EXPECT_EQ(count_of(syncs), 1U) << "the link to a file is not opened";
}

}  // namespace
}  // namespace hauberk::wsrep
