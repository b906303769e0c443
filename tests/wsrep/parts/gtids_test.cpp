// What real servers seldom or never do; tests/mariadb/faults/gtids.py has the rest.
#include "wsrep/server/gtids.hpp"

#include <gmock/gmock.h>

#include <cstring>
#include <filesystem>
#include <fstream>
#include <map>
#include <stdexcept>

#include "support/certificates.hpp"

namespace hauberk::wsrep {
namespace {

/// What mariadbd has under the names that are looked up.
struct played_counter {
  bool is_on = true, is_new_cluster = false, has_other_layout = false;
  const char *address = "gcomm://a,b", *start_position = "";
  unsigned long server_id = 1;  // NOLINT(google-runtime-int)
  std::uint32_t domain = 100;
  binlog_gtid counter, tables, last_logged;
  std::optional<binlog_gtid>
      own_choice;  ///< of a founder: the last that it has logged under its own server id
} played;

bool played_take_domain(void*, void*, int) {
  (played.has_other_layout ? played.counter.origin.server : played.counter.origin.domain) = played.domain;
  return false;
}
binlog_gtid played_in_tables() { return played.tables; }
bool played_last_logged(binlog_gtid* of) {
  if (of->origin != played.last_logged.origin) return false;
  *of = played.last_logged;
  return true;
}
void played_read_again() {
  const std::uint32_t domain = played.counter.origin.domain;
  const binlog_gtid nothing{{domain, static_cast<std::uint32_t>(played.server_id)}, 0};
  played.counter = played.tables.origin.server != 0             ? played.tables
                   : played.last_logged.origin.domain == domain ? played.last_logged
                                                                : nothing;
  played.counter.origin.domain = domain;
}

class Gtids : public testing::Test {
 protected:
  void SetUp() override { played = {}; }

  /// A start as far as its first view, within which the server sets its counter.
  gtids start(position_t tables = 0) {
    played.counter = {};
    gtids made(folder, server_exports([this](const char* name) { return names[name]; }).gtids,
               [this](log_level level, const std::string& text) { said[level] += text; });
    view_image first;
    first.members.resize(1);
    first.at.position = tables;
    made.before(first);
    played_read_again();
    if (played.is_new_cluster)
      played.tables = played.counter = played.own_choice.value_or(played.last_logged);
    made.after(first);
    return made;
  }
  void let_it_take_positions() {
    names["_Z25wsrep_start_position_initPKc"] = reinterpret_cast<void*>(+[](const char* text) {
      played.counter = *binlog_gtid::parse(std::strchr(text, ',') + 1);
      return false;
    });
  }
  static void stop(gtids& one) {
    view_image last;
    last.status = abi::disconnected;
    one.before(last);
    one.after(last);
  }

  const test::temp_dir temporary;
  const std::string folder = temporary.path();
  const std::string file = folder + "/hauberk.gtid.gvwstate.dat";
  std::map<log_level, std::string> said;
  std::map<std::string, void*> names{
      {"wsrep_gtid_mode", &played.is_on},
      {"wsrep_new_cluster", &played.is_new_cluster},
      {"wsrep_cluster_address", &played.address},
      {"wsrep_start_position", &played.start_position},
      {"server_id", &played.server_id},
      {"wsrep_gtid_domain_id", &played.domain},
      {"wsrep_gtid_server", &played.counter},
      {"_Z27wsrep_gtid_domain_id_updateP7sys_varP3THD13enum_var_type",
       reinterpret_cast<void*>(played_take_domain)},
      {"_Z23wsrep_get_SE_checkpointI19wsrep_server_gtid_tET_v", reinterpret_cast<void*>(played_in_tables)},
      {"_Z27wsrep_get_binlog_gtid_seqnoR19wsrep_server_gtid_t", reinterpret_cast<void*>(played_last_logged)},
      {"_Z15wsrep_init_gtidv", reinterpret_cast<void*>(played_read_again)}};
};

TEST_F(Gtids, AfterACrashThatLeftNoGtidInTheTablesTheBinaryLogIsAskedForTheRememberedDomain) {
  played.tables = {{7, 3}, 50};
  start();
  played.domain = 100;
  played.tables = {};
  played.last_logged = {{7, 3}, 60};
  start();
  EXPECT_EQ(played.counter.text(), "7-3-60");
}

TEST_F(Gtids, AFailedStatementKeepsItsNumberThoughACrashHasErasedThePosition) {
  let_it_take_positions();
  played.tables = {{7, 3}, 61};
  start().rest({});
  played.tables = {};
  played.last_logged = {{7, 3}, 60};
  for (int crashes = 0; crashes < 2; ++crashes) {
    start();
    EXPECT_EQ(played.counter.text(), "7-3-61");
  }
  // Nor does the server id of a cluster get lost that has logged nothing yet.
  std::filesystem::remove(file);
  played = {};
  played.tables = {{7, 3}, 0};
  start().rest({});
  played.tables = {};
  start();
  EXPECT_EQ(played.counter.text(), "7-3-0");
}

TEST_F(Gtids, WhatItKnowsOfTheNumberOutlastsRegularStops) {
  let_it_take_positions();
  played.tables = {{7, 3}, 61};
  played.last_logged = {{7, 3}, 60};
  gtids first = start(200);
  stop(first);
  start(200);
  played.tables = {};
  gtids crashed = start(210);
  EXPECT_EQ(played.counter.text(), "7-3-61");
  stop(crashed);  // before anything was written to the tables
  start(210);
  EXPECT_EQ(played.counter.text(), "7-3-61");
}

// The last commit came from a source, in another domain, and recovery has completed it.
TEST_F(Gtids, AFailedStatementKeepsItsNumberBehindTransactionsOfASource) {
  let_it_take_positions();
  played.tables = {{7, 3}, 61};
  start().rest({{}, 200});
  played.tables = {};
  played.last_logged = {{7, 3}, 60};
  start(210);
  EXPECT_EQ(played.counter.text(), "7-3-61");
  start(190);
  EXPECT_EQ(played.counter.text(), "7-3-60") << "older tables have not had that statement";
  played.last_logged = {{7, 3}, 70};
  start(220);
  EXPECT_EQ(played.counter.text(), "7-3-70");
}

TEST_F(Gtids, DomainZeroInTheTablesYieldsToTheConfigurationWithAWarning) {
  played.tables = {{0, 1}, 50};
  start();
  EXPECT_EQ(played.counter.text(), "100-1-50");
  EXPECT_NE(said[log_level::warning].find("0-1-50"), std::string::npos);
}

TEST_F(Gtids, AClusterInDomainZeroStaysThere) {
  played.domain = 0;
  played.tables = {{0, 1}, 50};
  start();
  played.domain = 100;
  start();
  EXPECT_EQ(played.counter.text(), "0-1-50");
}

TEST_F(Gtids, AFileWithoutAPositionOpens) {
  std::ofstream(file) << "gtid: 7-1-50 stopped\n";
  played.tables = {{9, 1}, 50};
  start();
  EXPECT_EQ(played.counter.text(), "7-1-50");
}

TEST_F(Gtids, ADamagedFileIsNotBelievedAndIsWrittenAgain) {
  for (const char* text :
       {"", "gtid: 7-1 stopped", "gtid: 7-1-5x stopped", "gtid: 4294967296-1-5 stopped", "gtid: 7-1-5 sto"}) {
    std::ofstream(file) << text;
    played.tables = {{9, 1}, 50};
    start();
    EXPECT_EQ(played.counter.text(), "9-1-50") << text;
    std::string line;
    std::getline(std::ifstream(file), line);
    EXPECT_EQ(line, "gtid: 9-1-50 running 00000000-0000-0000-0000-000000000000:0");
  }
}

TEST_F(Gtids, AFileThatCannotBeWrittenIsTold) {
  std::filesystem::create_directory(file);
  played.tables = {{9, 1}, 50};
  start();
  EXPECT_NE(said[log_level::warning].find("wsrep_gtid_domain_id=9"), std::string::npos);
}

TEST_F(Gtids, AFounderWhoseNumberCannotBeMadeThatOfItsDataSaysSo) {
  for (const std::uint64_t logged : {49U, 51U}) {
    played = {};
    played.tables = {{100, 1}, 50};
    gtids first = start();
    stop(first);
    said.clear();
    played.is_new_cluster = true;
    played.last_logged = {{100, 1}, logged};
    start();
    EXPECT_NE(said[log_level::error].find("its data are at 100-1-50"), std::string::npos) << logged;
  }
}

TEST_F(Gtids, AFounderAfterACrashGoesOnBehindWhatItHasLoggedUnderAnotherServerId) {
  let_it_take_positions();
  for (const char* recovered : {"H:9,100-3-14", "H:9,0-0-0"}) {
    played = {};
    played.tables = {{100, 3}, 5};
    start().rest({});
    played.is_new_cluster = true;
    played.start_position = recovered;
    played.last_logged = {{100, 3}, 14};
    played.own_choice = {{100, 1}, 2};
    start();
    EXPECT_EQ(played.counter.number, 14U) << recovered;
    played.start_position = "H:9,100-1-2";
    start();
    EXPECT_EQ(played.counter.number, 14U) << "after one more crash";
  }
}

TEST_F(Gtids, AFounderWithoutAGtidInItsTablesGoesByAllOfItsDomainInTheBinaryLog) {
  let_it_take_positions();
  played.tables = {{100, 3}, 5};
  start().rest({});
  played.is_new_cluster = true;
  played.own_choice = binlog_gtid{};
  played.last_logged = {{100, 1}, 14};
  start();
  EXPECT_EQ(played.counter.text(), "100-3-14");
}

TEST_F(Gtids, AServerThatLacksANameStartsOnlyWithoutTheMode) {
  names.erase("_Z15wsrep_init_gtidv");
  EXPECT_THAT([&] { start(); },
              testing::ThrowsMessage<std::runtime_error>(testing::HasSubstr("wsrep_init_gtid")));
  played.is_on = false;
  EXPECT_NO_THROW(start());
}

TEST_F(Gtids, OneWhoseCounterIsLaidOutOtherwiseDoesNotStart) {
  played.has_other_layout = true;
  EXPECT_THAT([&] { start(); },
              testing::ThrowsMessage<std::runtime_error>(testing::HasSubstr("wsrep_gtid_server")));
  EXPECT_EQ(played.counter.origin.domain, 0U);
  EXPECT_EQ(played.domain, 100U);
}

TEST_F(Gtids, WithoutTheModeNothingIsSaidOrKept) {
  start();
  ASSERT_TRUE(std::filesystem::exists(file));
  played.is_on = false;
  start();
  EXPECT_FALSE(std::filesystem::exists(file));
  EXPECT_EQ(played.counter.origin.domain, 0U);
  EXPECT_TRUE(said.empty());
}

TEST_F(Gtids, AModeThatIsTurnedOnLaterChangesNothingAndIsTold) {
  played.is_on = false;
  gtids running = start();
  played.is_on = true;
  played.counter = {{0, 1}, 5};
  running.before({});
  running.after({});
  EXPECT_EQ(played.counter.text(), "0-1-5");
  EXPECT_NE(said[log_level::warning].find("in domain 0"), std::string::npos);
}

}  // namespace
}  // namespace hauberk::wsrep
