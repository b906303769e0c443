// Durable files on a RAM disk: the node's log and `hauberk doctor` say so, and the node runs all the same.
#include <gmock/gmock.h>
#include <linux/magic.h>
#include <sys/statfs.h>

#include "tool/running_group.hpp"

namespace hauberk::test {
namespace {

using testing::HasSubstr;
using testing::Not;

class RamDisk : public RunningGroup {
 protected:
  void SetUp() override {
    struct statfs volume {};
    const bool is_tmpfs = ::statfs("/dev/shm", &volume) == 0 && volume.f_type == TMPFS_MAGIC;
    if (!is_tmpfs || std::filesystem::space("/dev/shm").available < (256U << 20U) ||
        ::mkdtemp(ram_.data()) == nullptr)
      GTEST_SKIP() << "/dev/shm is no tmpfs with room for a history file";
  }
  void TearDown() override {
    for (auto& node : nodes_) node.reset();
    std::filesystem::remove_all(ram_);
  }

  void start_first() {
    write_config(0);
    start(0, true);
    ASSERT_TRUE(eventually([&] { return !stories_[0]->events("view").empty(); })) << nodes_[0]->err();
  }
  [[nodiscard]] std::string doctor() const { return tool({"doctor", "--config", config(0)}).out; }
  [[nodiscard]] std::string history_words() const {
    return "the history file " + ram_ + "/hauberk.history is on a RAM disk (tmpfs)";
  }

  std::string ram_ = "/dev/shm/hauberk-XXXXXX";
};

TEST_F(RamDisk, IsNamedBeforeAndAtTheStartOfADurableNode) {
  more_ = "pc.durable=yes\nnode.state_dir=" + ram_ + "\n";
  write_config(0);
  const std::string before = doctor();
  start_first();
  for (const std::string& words :
       {history_words(), "the state folder " + ram_ + " is on a RAM disk (tmpfs)"}) {
    EXPECT_THAT(before, HasSubstr("warning  disk: " + words));
    EXPECT_THAT(nodes_[0]->err(), HasSubstr(" warning " + words));
  }
  const auto status = tool({"status", "--config", config(0)});
  EXPECT_NE(status.code, 0);
  EXPECT_THAT(status.out, HasSubstr("is on a RAM disk (tmpfs)"));
}

TEST_F(RamDisk, IsNamedOnceTheGroupIsSwitchedToDurable) {
  more_ = "node.state_dir=" + ram_ + "\n";
  start_first();
  EXPECT_THAT(nodes_[0]->err() + doctor(), Not(HasSubstr("RAM disk")));
  ASSERT_EQ(rotate(0, {"pc.durable=yes"}).code, 0);
  EXPECT_TRUE(eventually([&] { return nodes_[0]->err().find(history_words()) != std::string::npos; }))
      << nodes_[0]->err();
  EXPECT_THAT(doctor(), HasSubstr(history_words()));
}

TEST_F(RamDisk, IsRefusedForTheHistoryFileAlone) {
  more_ = "pc.durable=yes\ngcache.dir=" + ram_ + "\n";
  write_config(0);
  for (const char* command : {"node", "arbitrator"}) {
    const auto started = tool({command, "--config", config(0)});
    EXPECT_EQ(started.code, 2) << command;
    EXPECT_THAT(started.err, HasSubstr(history_words()));
  }
}

TEST_F(RamDisk, KeepsAGroupInMemoryFromBecomingDurable) {
  more_ = "gcache.dir=" + ram_ + "\n";
  start_first();
  const auto switched = rotate(0, {"pc.durable=yes"});
  EXPECT_NE(switched.code, 0);
  EXPECT_THAT(switched.out + switched.err, HasSubstr(history_words()));
}

TEST_F(RamDisk, IsNamedBehindASymbolicLink) {
  std::filesystem::create_directory_symlink(ram_, dir_ / "link");
  more_ = "pc.durable=yes\ngcache.dir=" + dir_ / "link" + "\n";
  write_config(0);
  EXPECT_THAT(doctor(), HasSubstr("link/hauberk.history is on a RAM disk"));
}

TEST_F(RamDisk, IsNamedForEachFolderOfAServer) {
  for (const char* variable : {"datadir", "innodb_log_group_home_dir"}) {
    std::ofstream(config(0)) << "[mysqld]\ndatadir=" << dir_.path() << "\nwsrep_data_home_dir=" << dir_.path()
                             << "\nwsrep_provider=/none/libhauberk_wsrep.so\nwsrep_node_address="
                             << address(0) << "\nwsrep_provider_options=pc.durable=yes\n"
                             << variable << '=' << ram_ << '\n';
    EXPECT_THAT(doctor(), HasSubstr("the data folder " + ram_ + " is on a RAM disk")) << variable;
  }
}

}  // namespace
}  // namespace hauberk::test
