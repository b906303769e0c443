// The options' table as people read it from the tool.
#include <gmock/gmock.h>

#include <nlohmann/json.hpp>
#include <sstream>

#include "api/options/option_table.hpp"
#include "tool/commands.hpp"
#include "tool/log.hpp"

namespace hauberk::tool {
namespace {

using testing::HasSubstr;

std::string list_options(const options_request& what) {
  testing::internal::CaptureStdout();
  const int code = run_options(what);
  std::string text = testing::internal::GetCapturedStdout();
  EXPECT_EQ(code, 0);
  return text;
}

TEST(OptionList, HasEveryOptionWithAMeaning) {
  std::istringstream lines(list_options({{}, true}));
  std::size_t count = 0;
  for (std::string line; std::getline(lines, line); ++count) {
    const auto one = nlohmann::json::parse(line);
    EXPECT_EQ(one["key"], options::rows()[count].key);
    EXPECT_NE(one["meaning"], "") << one["key"];
    EXPECT_EQ(one["meaning"].get<std::string>().find_first_of("`[]"), std::string::npos) << one["key"];
  }
  EXPECT_EQ(count, options::rows().size());
  const std::string named = list_options({{"wsrep_node_name"}, false});
  EXPECT_THAT(named, HasSubstr("node.name "));
  EXPECT_THAT(named, HasSubstr("allowed: 1 to 255 bytes"));
  EXPECT_THAT(list_options({{"pc.weight"}, false}), HasSubstr("This member's votes in every quorum."));
}

TEST(OptionList, ShortensMeaningsOnlyInTheWholeTable) {
  const std::string table = list_options({{}, false});
  EXPECT_THAT(table, HasSubstr("  This member's votes in every quorum.\n"));
  EXPECT_THAT(table, HasSubstr("  The time between two heartbeats.\n"));
  EXPECT_THAT(table, HasSubstr("  The cipher suites for TLS 1.3 and TLS 1.2.\n"));
  EXPECT_THAT(table, testing::Not(HasSubstr(". ")));

  const std::string whole = "This member's votes in every quorum. 0 makes it an observer.";
  EXPECT_THAT(list_options({{"pc.weight"}, false}), HasSubstr(whole));
  EXPECT_THAT(list_options({{"pc.weight"}, true}), HasSubstr(whole));
  EXPECT_THAT(list_options({{}, true}), HasSubstr(whole));
}

TEST(Log, LinesAsJsonHaveTheirFields) {
  testing::internal::CaptureStderr();
  const logger log("info", true);
  const log_field fields[]{{"peer", "db2"}, {"address", ""}};
  log({log_level::warning, "refused a \"link\"", fields});
  log({log_level::debug, "too much", {}});
  const std::string text = testing::internal::GetCapturedStderr();
  const auto said = nlohmann::json::parse(text);
  EXPECT_EQ(said["level"], "warning");
  EXPECT_EQ(said["text"], "refused a \"link\"");
  EXPECT_EQ(said["peer"], "db2");
  EXPECT_FALSE(said.contains("address"));
  EXPECT_TRUE(said.contains("time"));
}

}  // namespace
}  // namespace hauberk::tool
