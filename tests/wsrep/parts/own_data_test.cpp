// What the provider makes of a server's options and of its own tables. tests/mariadb/faults/own_data.py has
// real servers.
#include <gmock/gmock.h>

#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

#include "support/certificates.hpp"
#include "wsrep/core/copy_request.hpp"
#include "wsrep/folder/former_data.hpp"
#include "wsrep/folder/own_tables.hpp"
#include "wsrep/os/files.hpp"
#include "wsrep/server/configuration.hpp"

namespace hauberk::wsrep {
namespace {

configuration configured_with(std::vector<std::string> arguments) {
  return {.of_server = std::move(arguments)};
}

TEST(ServerConfiguration, EncryptsTablesWithAKeyPluginOrASwitchThatNeedsOne) {
  for (const char* argument : {"--plugin-load-add=file_key_management.so", "--loose-innodb-encrypt-tables",
                               "--innodb_encrypt_tables=force", "--hashicorp-key-management-vault-url=x"})
    EXPECT_TRUE(configured_with({argument}).encrypts_tables()) << argument;
  EXPECT_FALSE(
      configured_with({"--innodb_encrypt_log=ON", "--skip-innodb-encrypt-log", "--plugin_load=server_audit",
                       "--loose-skip-file-key-management", "innodb_encrypt_tables"})
          .encrypts_tables());
}

TEST(ServerConfiguration, SyncsEachCommitOnlyWithItsBinaryLog) {
  EXPECT_TRUE(configured_with({}).syncs_each_commit());
  EXPECT_TRUE(configured_with({"--log-bin", "--sync_binlog=1"}).syncs_each_commit());
  EXPECT_TRUE(configured_with({"--log_bin=name", "--disable-log-bin"}).syncs_each_commit());
  EXPECT_FALSE(configured_with({"--log_bin=name"}).syncs_each_commit());
  EXPECT_FALSE(configured_with({"--innodb-flush-log-at-trx-commit=2"}).syncs_each_commit());
}

TEST(ServerConfiguration, OnlyTheCommandLineBootstrapsByHand) {
  EXPECT_FALSE(configured_with({"--wsrep_new_cluster=ON"}).is_bootstrapped_by_hand());
  const configuration typed{.of_server = {}, .command_line = {"mariadbd", "--wsrep-new-cluster"}};
  EXPECT_TRUE(typed.is_bootstrapped_by_hand());
}

TEST(ServerConfiguration, FindsTheBindAddressAmongTheOptionsOfSocat) {
  const auto address_by = [](const std::string& options) {
    return configuration{.of_server = {}, .of_scripts = {"--sockopt=" + options}}.backup_bind_address();
  };
  EXPECT_EQ(address_by("bind=127.0.0.1"), "127.0.0.1");
  EXPECT_EQ(address_by(",pf=ip6,bind=[::1],keepalive"), "[::1]");
  EXPECT_EQ(address_by("keepalive"), "");
}

TEST(ReceiveAddress, KeepsItsPortOnLoopback) {
  EXPECT_EQ(on_loopback("AUTO"), "127.0.0.1");
  EXPECT_EQ(on_loopback("[fd00::1]"), "127.0.0.1");
  EXPECT_EQ(on_loopback("db1:4445"), "127.0.0.1:4445");
  EXPECT_EQ(on_loopback("[fd00::1]:4445"), "127.0.0.1:4445");
  EXPECT_EQ(on_loopback("[::1]:4445"), "[::1]:4445");
}

class OwnData : public testing::Test {
 protected:
  void SetUp() override {
    for (const char* name : {"ibdata1", "ib_logfile0", "aria_log_control", "mysql/user.frm", "empty/db.opt",
                             "bin.index", "bin.000001", "error.log", "ssl/key.pem", "hauberk.gvwstate.dat"})
      add(name);
  }
  void add(const std::string& name, const std::string& text = "") const {
    std::filesystem::create_directories(std::filesystem::path(folder_ / name).parent_path());
    std::ofstream(folder_ / name) << text;
  }
  void add_table(const std::string& name, char engine) const {
    add(name + ".frm", std::string("\xfe\x01\x0a") + engine + std::string(60, '\0'));
  }

  test::temp_dir folder_;
  configuration options_;
};

TEST_F(OwnData, AreNotThoseOfEveryInstallation) {
  EXPECT_FALSE(has_user_tables(folder_.path()));
  add("shop/orders.frm");
  EXPECT_TRUE(has_user_tables(folder_.path()));
}

TEST_F(OwnData, AreReplicatedByInnodbOrByTheMode) {
  constexpr std::uint64_t replicate_myisam = 8;
  add_table("mysql/db", 42);
  add_table("shop/#sql-alter-1", 9);
  add_table("shop/orders", 12);
  add_table("shop/old", 9);
  add_table("shop/notes", 42);
  EXPECT_THAT(unreplicated_tables(folder_.path(), 0),
              testing::ElementsAre("shop.notes (Aria)", "shop.old (MyISAM)"));
  EXPECT_THAT(unreplicated_tables(folder_.path(), replicate_myisam),
              testing::ElementsAre("shop.notes (Aria)"));
}

TEST_F(OwnData, MoveWithoutTheFilesThatTheJoinerStillNeeds) {
  add("shop/orders.frm");
  const auto kept = keep_former_data(folder_.path(), options_, "rsync", "bin.index", "1");
  ASSERT_TRUE(kept) << kept.error().text;
  EXPECT_THAT(os::names_in(*kept),
              testing::UnorderedElementsAre("ibdata1", "ib_logfile0", "aria_log_control", "mysql", "empty",
                                            "shop", "bin.index", "bin.000001"));
  EXPECT_THAT(os::names_in(folder_.path()),
              testing::UnorderedElementsAre(".snapshot", "error.log", "ssl", "hauberk.gvwstate.dat"));
}

TEST_F(OwnData, StayIfAPartLiesElsewhere) {
  add("shop/orders.frm");
  options_.of_server = {"--innodb_log_group_home_dir=ssl"};
  EXPECT_FALSE(keep_former_data(folder_.path(), options_, "rsync", "", "1"));
  options_.of_server = {"--innodb_log_group_home_dir=./"};
  add("shop/orders.isl");
  EXPECT_FALSE(keep_former_data(folder_.path(), options_, "mariabackup", "", "1"));
  EXPECT_TRUE(has_user_tables(folder_.path()));
  EXPECT_THAT(shelters_in(folder_.path()), testing::IsEmpty());
}

TEST_F(OwnData, AreNotLeftToAnUnknownScriptLater) {
  ASSERT_TRUE(protect_former_data(folder_.path(), "custom"));
  ASSERT_TRUE(keep_former_data(folder_.path(), options_, "mariabackup", "", "1"));
  EXPECT_FALSE(protect_former_data(folder_.path(), "custom"));
  EXPECT_THAT(protect_former_data(folder_.path(), "mariabackup").value(), testing::IsEmpty());
  EXPECT_THAT(protect_former_data(folder_.path(), "rsync").value(),
              testing::ElementsAre(folder_ / ".snapshot/former-data-1"));
}

}  // namespace
}  // namespace hauberk::wsrep
