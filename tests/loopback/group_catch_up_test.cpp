// What a node has missed crosses once, for its application and its history file together.
#include <regex>

#include "engine/history_file/history_disk.hpp"
#include "history/ring.hpp"
#include "loopback/durable_cluster.hpp"

namespace hauberk::test {
namespace {

class GroupCatchUp : public GroupDurable, public testing::WithParamInterface<bool> {
 protected:
  void SetUp() override {
    common_ = std::string("gcache.mem_size=1M; pc.durable=") + (GetParam() ? "yes" : "no");
    form({"db1", "db2", "db3"});
    ASSERT_TRUE(!GetParam() || has_keepers(3));
    expect_messages("db3", send("db1", 50));
  }
  std::vector<seen_message> send(const std::string& name, std::size_t count, std::size_t bytes = 100) {
    written_ += count;
    return write(name, count, bytes);
  }
  /// Its file is then `lacking` messages behind its application.
  void stop_db3(std::size_t lacking) {
    const std::string older = folder_ + "/older";
    stop_and_note();
    if (lacking == 0) return;
    std::filesystem::copy_file(file_of("db3"), older);
    restart("db3", {}, had_);
    ASSERT_TRUE(at("db3").log().wait_members({"db1", "db2", "db3"}) && at("db3").log().wait_settled());
    (void)send("db3", lacking);
    stop_and_note();
    std::filesystem::rename(older, file_of("db3"));
  }
  void reform_without_db3() {
    const std::vector<seen_message> all = send("db1", 10);
    const recovered_position both{at("db1").log().views().back().history, all.back().position};
    expect_messages("db2", all);
    crash_all();
    for (const char* name : {"db1", "db2"}) restart(name, {}, both);
    for (const char* name : {"db1", "db2"})
      ASSERT_TRUE(at(name).log().wait_members({"db1", "db2"}) && at(name).log().wait_settled());
  }
  /// How often db3 has fetched the middle of what it missed, by the time that its file has all.
  std::size_t fetches() {
    const std::vector<seen_message> missed = send("db1", 5000, 1000);
    const position_t middle = missed.back().position - 2500;
    const std::size_t said = words_.said().size();
    restart("db3", {}, had_);
    EXPECT_TRUE(at("db3").log().wait_members({"db1", "db2", "db3"}) && at("db3").log().wait_settled());
    EXPECT_TRUE(eventually([&] { return at("db3")->metrics().delivered >= missed.back().position; }));
    (void)send("db1", 1);
    EXPECT_TRUE(eventually([&] {
      const std::vector<std::string> all = filed("db3");
      return all.size() == written_ && all == filed("db1");
    }));
    const std::string words = words_.said().substr(said);
    const std::regex line(R"(from the history file of db[12]: positions (\d+) to (\d+))");
    return static_cast<std::size_t>(std::count_if(
        std::sregex_iterator(words.begin(), words.end(), line), {}, [&](const std::smatch& one) {
          return std::stoull(one[1]) <= middle && middle <= std::stoull(one[2]);
        }));
  }

 private:
  void stop_and_note() {
    had_ = {at("db3").log().views().back().history, at("db3").log().messages().back().position};
    nodes_.erase("db3");
    ASSERT_TRUE(at("db1").log().wait_members({"db1", "db2"}));
  }
  /// The messages in that node's history file, which is in use.
  std::vector<std::string> filed(const std::string& name) {
    std::vector<std::string> all;
    const auto disk = engine::history_disk::open_to_read(file_of(name));
    if (!disk) return all;
    const history::ring file(**disk);
    if (file.first() == 0) return all;
    history::ring::cursor from = file.read(file.first());
    for (auto one = from.next(); one && *one; one = from.next()) {
      for (const base::buffer& payload : (*one)->payloads)
        all.emplace_back(reinterpret_cast<const char*>(payload.bytes().data()), payload.size());
    }
    return all;
  }

  recovered_position had_;
  std::size_t written_ = 0;
};

TEST_P(GroupCatchUp, FetchesOnce) {
  stop_db3(0);
  EXPECT_EQ(fetches(), 1U) << words_.said();
}

TEST_P(GroupCatchUp, FetchesOnceForAFileThatLags) {
  stop_db3(20);
  EXPECT_EQ(fetches(), 1U) << words_.said();
}

TEST_P(GroupCatchUp, FetchesOnceFromALaterHistory) {
  stop_db3(0);
  reform_without_db3();
  EXPECT_EQ(fetches(), 1U) << words_.said();
}

TEST_P(GroupCatchUp, FetchesOnceFromALaterHistoryForAFileThatLags) {
  stop_db3(20);
  reform_without_db3();
  EXPECT_EQ(fetches(), 1U) << words_.said();
}

INSTANTIATE_TEST_SUITE_P(Files, GroupCatchUp, testing::Bool(),
                         [](const auto& one) { return one.param ? "durable" : "plain"; });

}  // namespace
}  // namespace hauberk::test
