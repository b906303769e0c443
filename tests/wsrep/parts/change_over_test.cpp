// What is left in a data folder that has been with both providers.
#include "wsrep/folder/change_over.hpp"

#include <gmock/gmock.h>

#include <filesystem>
#include <fstream>
#include <set>
#include <string>

#include "support/certificates.hpp"

namespace hauberk::wsrep {
namespace {

class ChangeOver : public testing::Test {
 protected:
  ChangeOver() {
    for (const std::string& name : ours) std::ofstream(folder / name) << std::string(2000, 'x');
  }
  void put_position(const std::string& seqno, const std::string& comment = "") {
    std::ofstream(folder / "grastate.dat") << "uuid: " << history << "\nseqno: " << seqno << "\n" << comment;
  }
  void put_cache(const std::string& end) {
    std::ofstream(folder / "galera.cache") << "Version: 2\nGID: " << history << "\n"
                                           << end << std::string(2000, '\0');
  }
  /// The files that are left, without grastate.dat.
  std::set<std::string> settle(const std::string& cache = "galera.cache") {
    EXPECT_TRUE(settle_change_over(folder.path(), galera_cache(folder.path(), {{"gcache.name", cache}})));
    std::set<std::string> left;
    for (const auto& one : std::filesystem::directory_iterator(folder.path()))
      left.insert(one.path().filename());
    left.erase("grastate.dat");
    return left;
  }
  grastate saved() { return grastate_file(folder.path()).load().value_or(grastate()); }

  const std::string history = "5e4a500e-8129-44fa-be7f-46bd86e5d2ab";
  const std::set<std::string> ours{"hauberk.checkpoint.gvwstate.dat", "hauberk.galera.cache",
                                   "hauberk.gtid.gvwstate.dat", "hauberk.judged.gvwstate.dat",
                                   "hauberk.record.gvwstate.dat"};
  test::temp_dir folder;
};

TEST_F(ChangeOver, what_we_knew_before_galera_ran_is_removed) {
  put_position("40");
  put_cache("seqno_max: 40\nsynced: 1\n");
  EXPECT_THAT(settle(), testing::ElementsAre("galera.cache", "hauberk.galera.cache"));
}

TEST_F(ChangeOver, so_it_is_after_a_crash_of_galera) {
  put_position("-1");
  put_cache("synced: 0\n");
  EXPECT_THAT(settle(), testing::ElementsAre("galera.cache", "hauberk.galera.cache"));
  EXPECT_FALSE(saved().is_own);
}

TEST_F(ChangeOver, a_position_that_was_written_by_hand_removes_nothing) {
  put_position("40");
  EXPECT_EQ(settle(), ours);
}

TEST_F(ChangeOver, galeras_cache_goes_once_the_data_are_ours) {
  put_position("50", "# written by Hauberk\n");
  put_cache("seqno_max: 40\nsynced: 1\n");
  EXPECT_EQ(settle(), ours);
  put_cache("seqno_max: 40\nsynced: 1\n");
  EXPECT_EQ(settle("hauberk.galera.cache"), ours) << "the history file is no cache of Galera";
}

TEST_F(ChangeOver, a_start_that_galera_has_refused_after_our_crash_leaves_our_files) {
  put_position("-1");
  put_cache("seqno_max: -1\nsynced: 1\n");
  EXPECT_EQ(settle(), ours);
  EXPECT_TRUE(saved().is_own);
}

TEST_F(ChangeOver, a_folder_that_never_was_ours_stays_galeras) {
  for (const std::string& name : ours) std::filesystem::remove(folder / name);
  put_position("-1");
  put_cache("seqno_max: -1\nsynced: 1\n");
  EXPECT_THAT(settle(), testing::ElementsAre("galera.cache"));
  EXPECT_FALSE(saved().is_own);
}

}  // namespace
}  // namespace hauberk::wsrep
