// The options' table as people read it: from the tool, and beside the call that changes them.
#include <gmock/gmock.h>

#include <fstream>
#include <nlohmann/json.hpp>
#include <set>
#include <sstream>

#include "api/options/option_table.hpp"
#include "tool/admin/option_list.hpp"
#include "tool/log.hpp"

namespace hauberk::tool {
namespace {

using testing::HasSubstr;
using keys = std::set<std::string>;

TEST(OptionList, HasEveryOptionWithAMeaning) {
  std::istringstream lines(list_options({{}, true}));
  std::size_t count = 0;
  for (std::string line; std::getline(lines, line); ++count) {
    const auto one = nlohmann::json::parse(line);
    EXPECT_EQ(one["key"], options::rows()[count].key);
    EXPECT_NE(one["meaning"], "") << one["key"];
  }
  EXPECT_EQ(count, options::rows().size());
  const std::string named = list_options({{"wsrep_node_name"}, false});
  EXPECT_THAT(named, HasSubstr("node.name "));
  EXPECT_THAT(named, HasSubstr("allowed: 1 to 255 bytes"));
}

/// The keys that a part of the comment names.
keys named_in(const std::string& text) {
  keys found;
  for (const options::row& one : options::rows())
    for (const char* end : {"`", "="})
      if (text.find("`" + std::string(one.key) + end) != std::string::npos)
        found.insert(std::string(one.key));
  return found;
}

TEST(OptionList, SaysTheSameAsTheCommentOfSetOption) {
  std::ostringstream whole;
  whole << std::ifstream(SOURCE "/include/hauberk/group.hpp").rdbuf();
  const std::string text = whole.str();
  const auto begin = text.find("/// Changes an option while the node runs"),
             end = text.find("set_option(", begin);
  const auto own = text.find("Options of this node", begin);
  ASSERT_LT(begin, own);
  ASSERT_LT(own, end);
  keys group, node;
  for (const options::row& one : options::rows()) {
    const auto scope = options::scope_of(one.change);
    if (scope == "for the group") group.insert(std::string(one.key));
    if (scope == "at once" || scope == "by a reload") node.insert(std::string(one.key));
  }
  EXPECT_EQ(named_in(text.substr(begin, own - begin)), group);
  EXPECT_EQ(named_in(text.substr(own, end - own)), node);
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
