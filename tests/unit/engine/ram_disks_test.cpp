// Block devices that have their data in memory, in a folder that is laid out like sysfs.
#include "engine/ram_disks.hpp"

#include <gtest/gtest.h>

#include <fstream>

#include "support/certificates.hpp"

namespace hauberk::test {
namespace {

class RamDevices : public testing::Test {
 protected:
  std::filesystem::path device(const std::string& name, const std::vector<std::string>& slaves = {}) {
    std::filesystem::path made = sys_ / name;
    std::filesystem::create_directories(made / "slaves");
    for (const std::string& one : slaves) std::filesystem::create_symlink(sys_ / one, made / "slaves" / one);
    return made;
  }

  temp_dir sys_;
};

TEST_F(RamDevices, AreKnownByNameAlsoForAPartition) {
  EXPECT_EQ(engine::ram_disk_behind(device("zram0")), "zram0");
  EXPECT_EQ(engine::ram_disk_behind(device("vda")), "");
  EXPECT_EQ(engine::ram_disk_behind(sys_ / "missing"), "");
  std::ofstream(device("ram1/part") / "partition") << "1\n";
  EXPECT_EQ(engine::ram_disk_behind(sys_ / "ram1/part"), "ram1");
}

TEST_F(RamDevices, AreFoundBelowOtherDevicesUnlessADiskIsBesideThem) {
  device("ram0");
  device("vda");
  device("dm-0", {"ram0"});
  EXPECT_EQ(engine::ram_disk_behind(device("dm-1", {"dm-0"})), "ram0");
  EXPECT_EQ(engine::ram_disk_behind(device("md0", {"ram0", "vda"})), "");
  EXPECT_EQ(engine::ram_disk_behind(device("dm-2", {"dm-2"})), "") << "a circle ends";
}

}  // namespace
}  // namespace hauberk::test
