// The file of a history ring, on a real disk.
#include "engine/history_file/history_disk.hpp"

#include <gtest/gtest.h>
#include <sys/stat.h>

#include <array>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <vector>

#include "history/ring.hpp"

namespace hauberk::engine {
namespace {

constexpr std::uint64_t small = 8U << 20U;

class HistoryDisk : public testing::Test {
 public:
  ~HistoryDisk() override { std::filesystem::remove_all(folder_); }

 protected:
  HistoryDisk() {
    std::string name = testing::TempDir() + "hauberk-history-XXXXXX";
    folder_ = mkdtemp(name.data());
  }

  [[nodiscard]] std::string path() const { return folder_ + "/hauberk.history"; }
  [[nodiscard]] std::string content() const {
    std::stringstream all;
    all << std::ifstream(path()).rdbuf();
    return all.str();
  }
  static replica::past record(position_t at, std::size_t bytes) {
    replica::past made;
    made.what.first = at;
    made.what.entry_epoch = 1;
    made.what.items.emplace_back(replica::order_run{{uuid{{1}}, 1}, at, 1});
    made.payloads = {base::buffer::copy(std::string(bytes, static_cast<char>('a' + at % 26)))};
    return made;
  }

  std::string folder_;
};

TEST_F(HistoryDisk, KeepsARingForTheNextProcess) {
  position_t last = 0;
  for (int life = 0; life < 3; ++life) {
    auto disk = history_disk::open(path(), small);
    ASSERT_TRUE(disk) << disk.error().text;
    history::ring kept(**disk, (*disk)->bytes());
    ASSERT_EQ(kept.last(), last);
    for (int i = 0; i < 100; ++i) ASSERT_TRUE(kept.append(record(++last, 50000)));
    ASSERT_TRUE((*disk)->sync());
    auto from = kept.read(last);
    const auto found = from.next();
    ASSERT_TRUE(found && *found);
    EXPECT_EQ((*found)->payloads.front().text(), record(last, 50000).payloads.front().text());
  }
  EXPECT_GT(last * 50000, small) << "it went round";
  EXPECT_LE(std::filesystem::file_size(path()), small);
  struct stat about {};
  ASSERT_EQ(::stat(path().c_str(), &about), 0);
  EXPECT_EQ(about.st_mode & 0777U, 0600U) << "what the group says stands there in clear";
}

/// What version 1 writes for a view and two messages, behind the first page. It is never to be made anew.
constexpr std::string_view version_1 =
    "48424b4849535431540b3a39010000000100000000000000000001000000000048000000000000000700000000000000"
    "000000000000000000000000000000000000000000000000157123f9280a673265100720044a5f125d0a100200000000"
    "000000000000000000000010031a320a140a1001000000000000000000000000000000100112036462311a0d31302e30"
    "2e302e313a3435363720012801480150014a1002000000000000000000000000000000b00101155497c28b0a27322510"
    "08180420042a140a100100000000000000000000000000000010013201003a010542010215df21a5a80a161202050652"
    "021008fa7f0b66697273747365636f6e64";

TEST_F(HistoryDisk, OpensAFileOfVersion1) {
  std::string there = "hauberk history 1\n";
  there.resize(4096, '\0');
  for (std::size_t i = 0; i + 1 < version_1.size(); i += 2)
    there += static_cast<char>(std::stoi(std::string(version_1.substr(i, 2)), nullptr, 16));
  std::ofstream(path(), std::ios::binary) << there;
  auto disk = history_disk::open(path(), small);
  ASSERT_TRUE(disk) << disk.error().text;
  history::ring kept(**disk, (*disk)->bytes());
  ASSERT_EQ(kept.first(), 7U);
  ASSERT_EQ(kept.last(), 9U);
  EXPECT_EQ(kept.history(), uuid{{2}});
  auto from = kept.read(7);
  const auto first = from.next(), second = from.next();
  ASSERT_TRUE(first && *first && second && *second);
  EXPECT_EQ(std::get<replica::order_view>((*first)->what.items.front()).what->members.front().name, "db1");
  EXPECT_EQ((*second)->payloads.front().text(), "first");
  EXPECT_EQ((*second)->payloads.back().text(), "second");
}

TEST_F(HistoryDisk, BecomesVersion2ByALabelAndKeepsWhatItHasGrownBy) {
  for (position_t last = 0; last < 400;) {
    auto disk = history_disk::open(path(), small);
    ASSERT_TRUE(disk) << disk.error().text;
    history::ring kept(**disk, (*disk)->bytes());
    ASSERT_EQ(kept.last(), last);
    ASSERT_EQ(kept.first(), std::min<position_t>(last, 1));
    ASSERT_EQ(kept.label(), last > 100 ? "promise" : "");
    ASSERT_TRUE(kept.relabel(last == 0 ? "" : "promise"));
    kept.retain_from(1);
    for (int i = 0; i < 100; ++i) ASSERT_TRUE(kept.append(record(++last, 50000)));
    ASSERT_TRUE(kept.sync());
    EXPECT_TRUE(content().starts_with(last == 100 ? "hauberk history 1\n" : "hauberk history 2\n"));
  }
  const auto disk = history_disk::open_to_read(path());
  ASSERT_TRUE(disk) << disk.error().text;
  EXPECT_EQ(history::ring(**disk).last(), 400U);
}

TEST_F(HistoryDisk, WritesPiecesWhereverTheyEnd) {
  auto disk = history_disk::open(path(), small);
  ASSERT_TRUE(disk);
  std::vector<std::vector<std::byte>> parts;
  std::vector<std::span<const std::byte>> pieces;
  std::vector<std::byte> all;
  for (std::size_t i = 0; i < 300; ++i) parts.emplace_back(i * 7 % 50, static_cast<std::byte>(i));
  for (const auto& one : parts) {
    pieces.emplace_back(one);
    all.insert(all.end(), one.begin(), one.end());
  }
  ASSERT_TRUE((*disk)->write(12345, pieces));
  std::vector<std::byte> read(all.size() + 10, std::byte{9});
  ASSERT_TRUE((*disk)->read(12345, read));
  all.resize(read.size());
  EXPECT_EQ(read, all) << "and zeros where nothing was written";
}

TEST_F(HistoryDisk, LeavesAloneWhatIsNotItsOwn) {
  for (const std::string there : {"Version: 2\nGID: 6f9c\n", "hauberk history 2\n", "hauberk history 3\n",
                                  "hauberk history 4\n", "x"}) {
    std::ofstream(path()) << there;
    const auto disk = history_disk::open(path(), small);
    ASSERT_FALSE(disk);
    EXPECT_EQ(disk.error().code, errc::refused) << disk.error().text;
    EXPECT_EQ(content(), there);
  }
  std::filesystem::remove(path());
  std::filesystem::create_symlink("/dev/null", path());
  EXPECT_FALSE(history_disk::open(path(), small));
}

TEST_F(HistoryDisk, IsOfOneProcessAtATime) {
  auto first = history_disk::open(path(), small);
  ASSERT_TRUE(first);
  const auto second = history_disk::open(path(), small);
  ASSERT_FALSE(second);
  EXPECT_NE(second.error().text.find("of another process"), std::string::npos) << second.error().text;
  first->reset();
  EXPECT_TRUE(history_disk::open(path(), small));
}

TEST_F(HistoryDisk, TakesNoMoreThanItsVolumeCanSpare) {
  const auto volume = std::filesystem::space(folder_);
  const auto disk = history_disk::open(path(), volume.capacity * 2);
  ASSERT_TRUE(disk) << disk.error().text;
  EXPECT_LE((*disk)->bytes() + history_disk::spared_bytes / 2, volume.available);
  EXPECT_LE(std::filesystem::file_size(path()), 4096U) << "it takes the room when it needs it";
}

}  // namespace
}  // namespace hauberk::engine
