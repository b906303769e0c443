#include "wsrep/server/statement.hpp"

#include <gtest/gtest.h>

namespace hauberk::wsrep {
namespace {

class ReportedErrors : public testing::Test {
 protected:
  ReportedErrors() {
    names.is_mariadb = true;
    names.ignored_errors = &variable;
    names.skips_errors = &skips;
    names.on_error = &hook;
  }

  static constexpr unsigned of_rows = 2;
  unsigned variable = 7;
  bool skips = true;
  server_exports::error_hook hook = [](unsigned /*code*/, const char* /*text*/, unsigned long /*flags*/) {};
  server_exports names{[](const char* /*name*/) { return nullptr; }};
};

TEST_F(ReportedErrors, AreThoseOfDdlAndOnlyForAWhile) {
  {
    const reported_errors reported(names);
    EXPECT_FALSE(ignored_errors{variable}.has_needless_drops());
    EXPECT_EQ(variable & of_rows, of_rows);
    EXPECT_FALSE(skips);
    EXPECT_EQ(reported.setting().bits, 7U);
  }
  EXPECT_EQ(variable, 7U);
  EXPECT_TRUE(skips);
}

TEST_F(ReportedErrors, LeaveWhatAnOperatorSetsMeanwhile) {
  {
    const reported_errors reported(names);
    variable = of_rows;
  }
  EXPECT_EQ(variable, of_rows);
  variable = 7;
  {
    const reported_errors reported(names);
    variable = 4;
    hook(1878, "", 0);
    EXPECT_FALSE(ignored_errors{variable}.has_all_ddl()) << "the error would be lost";
  }
  EXPECT_EQ(variable, 4U);
}

}  // namespace
}  // namespace hauberk::wsrep
