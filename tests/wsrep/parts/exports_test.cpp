// tests/mariadb/faults/exports.py takes the names away from a real server.
#include "wsrep/server/exports.hpp"

#include <gmock/gmock.h>

#include <set>
#include <string>

#include "wsrep/server/ddl_support.hpp"

namespace hauberk::wsrep {
namespace {

server_exports exports_without(const std::string& missing) {
  static int something = 0;
  return server_exports([&](const char* name) { return name == missing ? nullptr : &something; });
}

TEST(ServerExports, EachMissingNameStopsTheStartOrIsOneLine) {
  std::set<std::string> names, needed;
  const server_exports none([&](const char* name) {
    names.insert(name);
    return nullptr;
  });
  EXPECT_FALSE(none.is_mariadb);
  // Only those who use `repl.nonblocking_ddl` hear of these.
  for (const char* const name :
       {"LOCK_gdl", "_Z21wsrep_create_applierslb", "thd_test_options", "server_version"}) {
    server_exports found = exports_without(name);
    found.ddl.is_debug_build = false;
    EXPECT_THAT(obstacle_to_passing(found), testing::HasSubstr("this build"));
    EXPECT_EQ(names.erase(name), 1U);
  }
  EXPECT_EQ(names.erase("safe_mutex_lock"), 1U) << "only a debug build has it";
  for (const std::string& name : names) {
    const server_exports found = exports_without(name);
    EXPECT_TRUE(found.is_mariadb);
    if (found.refusal.empty()) {
      EXPECT_THAT(found.warnings, testing::ElementsAre(testing::HasSubstr(name)));
    } else {
      EXPECT_THAT(found.refusal, testing::HasSubstr(name));
      needed.insert(name);
    }
  }
  EXPECT_THAT(needed,
              testing::UnorderedElementsAre(
                  "opt_bin_log", "_current_thd", "thd_kill_level", "thd_get_error_number", "wsrep_gtid_mode",
                  "my_message", "thd_priv_user", "thd_priv_host", testing::HasSubstr("find_tmp_table_share"),
                  "trust_function_creators", testing::HasSubstr("push_warning"),
                  testing::HasSubstr("check_global_access"), testing::HasSubstr("tablename_to_filename")));
}

TEST(ServerExports, OfAWholeServerNothingIsSaid) {
  const server_exports found = exports_without("");
  EXPECT_EQ(found.refusal, "");
  EXPECT_EQ(found.gtids.lacks, "");
  EXPECT_THAT(found.warnings, testing::IsEmpty());
}

}  // namespace
}  // namespace hauberk::wsrep
