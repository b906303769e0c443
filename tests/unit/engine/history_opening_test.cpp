// A history file is encrypted, decrypted and given other keys, and keeps its entries through all that.
#include "engine/history_file/history_opening.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <sstream>

#include "engine/history_file/history_writer.hpp"
#include "history/ring.hpp"
#include "history/store.hpp"
#include "history_of_version_2.hpp"

namespace hauberk::engine {
namespace {

using testing::HasSubstr;

class HistoryOpening : public testing::Test {
 public:
  ~HistoryOpening() override { std::filesystem::remove_all(folder_); }

 protected:
  HistoryOpening() {
    std::string name = testing::TempDir() + "hauberk-history-XXXXXX";
    folder_ = mkdtemp(name.data());
    std::filesystem::create_directory(folder_ + "/data");
    node_.history_file = folder_ + "/data/history";
    node_.history_bytes = 8U << 20U;
  }

  [[nodiscard]] std::string key(char digit) const {
    std::string path = folder_ + "/key" + digit;
    std::ofstream(path) << std::string(64, digit) << "\n";
    std::filesystem::permissions(path, std::filesystem::perms::owner_all);
    return path;
  }
  static std::string content_of(const std::istream& file) {
    std::stringstream all;
    all << file.rdbuf();
    return all.str();
  }
  [[nodiscard]] std::string content() const { return content_of(std::ifstream(node_.history_file)); }
  void overwrite(std::size_t at, const std::string& bytes) const {
    std::fstream file(node_.history_file, std::ios::in | std::ios::out | std::ios::binary);
    file.seekp(static_cast<std::streamoff>(at)) << bytes;
  }
  static std::string text_at(position_t position) {
    return "secret " + std::to_string(position) + std::string(5000, 'x');
  }

  /// As a node does.
  result<void> start(const encryption_options& keys) {
    stop();
    node_.encryption = keys;
    if (auto prepared = prepare_history(node_); !prepared) return prepared;
    auto file = open_history(node_, node_.encryption);
    if (!file) return file.error();
    file_ = std::move(*file);
    ring_ = std::make_unique<history::ring>(*file_, file_->bytes());
    return {};
  }
  void stop() {
    ring_.reset();
    file_.reset();
  }
  void append(int count) {
    for (; count > 0; --count) {
      replica::past record;
      record.what.first = ++last_;
      record.what.entry_epoch = 1;
      record.what.items.emplace_back(replica::order_run{{uuid{{1}}, 1}, last_, 1});
      record.payloads = {base::buffer::copy(text_at(last_))};
      ASSERT_TRUE(ring_->append(record));
    }
    ASSERT_TRUE(ring_->sync());
  }
  /// The payloads up to the end, or up to damage.
  [[nodiscard]] std::vector<std::string> payloads() const {
    std::vector<std::string> all;
    for (auto from = ring_->read(ring_->first());;) {
      const auto read = from.next();
      const std::optional<replica::past> record = read ? *read : std::nullopt;
      if (!record) return all;
      for (const base::buffer& one : record->payloads) all.emplace_back(one.text());
    }
  }
  void expect_all_from(position_t first) const {
    ASSERT_EQ(ring_->first(), first);
    std::vector<std::string> all;
    while (first <= last_) all.push_back(text_at(first++));
    EXPECT_TRUE(payloads() == all);
  }

  std::string folder_;
  settings node_;
  std::unique_ptr<history_disk> file_;
  std::unique_ptr<history::ring> ring_;
  position_t last_ = 0;
};

TEST_F(HistoryOpening, AKeepersFileThatIsDamagedWhereItHasToBeCutWorksAgain) {
  const uuid own{{9}};
  constexpr position_t shared = 100;
  ASSERT_TRUE(start({}));
  ring_->clear(own);
  ASSERT_TRUE(ring_->relabel("a label"));
  append(1000);
  stop();
  spool_space space{node_.history_file, 0, 0};
  history_writer writer(node_, space);
  ASSERT_TRUE(writer.open(std::nullopt));
  writer.relabel({.does = replica::label_file::step::take_new_id}, uuid{{1}});
  writer.write({.by = std::make_shared<const replica::view>(history::line_from(own, {})), .by_at = 1});
  ASSERT_EQ(writer.state().marks.size(), 1U);
  writer.sync_the_proof(0);
  overwrite(content().find(text_at(shared).substr(0, 12)), "damage");

  const auto forced = std::make_shared<const replica::view>(history::line_from(uuid{{10}}, {{own, shared}}));
  writer.write({.by = forced});
  ASSERT_EQ(writer.ring(), nullptr);
  ASSERT_TRUE(writer.reopen());
  writer.write({.by = forced});
  ASSERT_NE(writer.ring(), nullptr);
  EXPECT_LE(writer.ring()->last(), shared);
}

TEST_F(HistoryOpening, AFileThatHasMissedAForkIsNotFromALaterRun) {
  const uuid own{{9}};
  constexpr position_t left_at = 77;
  ASSERT_TRUE(start({}));
  ring_->clear(own);
  last_ = 100;
  append(10);
  stop();
  const auto is_later_than = [&](const replica::view& decided) {
    spool_space space{node_.history_file, 0, 0};
    history_writer writer(node_, space);
    EXPECT_TRUE(writer.open(left_at, std::make_shared<const replica::view>(decided)));
    EXPECT_EQ(writer.ring()->last(), last_);
    return writer.is_from_later_run();
  };
  EXPECT_TRUE(is_later_than(history::line_from(own, {})));
  EXPECT_TRUE(is_later_than(history::line_from(uuid{{8}}, {})));
  EXPECT_FALSE(is_later_than(history::line_from(uuid{{10}}, {{own, left_at - 2}})));
}

TEST_F(HistoryOpening, EncryptsAndDecryptsAllThatIsThere) {
  for (const std::string label : {"", "secret promise"}) {
    ASSERT_TRUE(start({}));
    if (last_ == 0) ring_->clear(uuid{{9}});
    ASSERT_TRUE(ring_->relabel(label));
    append(50);
    const std::ifstream old_file(node_.history_file);
    ASSERT_TRUE(start({true, key('1'), {}}));
    EXPECT_EQ(content_of(old_file).find("secret"), std::string::npos) << "it was overwritten";
    append(50);
    EXPECT_EQ(content().find("secret"), std::string::npos);
    ASSERT_TRUE(start({true, key('1'), {}}));
    expect_all_from(1);

    ASSERT_TRUE(start({false, key('1'), {}}));
    ASSERT_TRUE(start({false, "/not/needed", {}}));
    expect_all_from(1);
    EXPECT_EQ(ring_->label(), label);
    EXPECT_EQ(ring_->history(), uuid{{9}});
    EXPECT_TRUE(content().starts_with(label.empty() ? "hauberk history 1\n" : "hauberk history 2\n"));
  }
}

TEST_F(HistoryOpening, DestroysNothingWithoutTheKey) {
  ASSERT_TRUE(start({true, key('1'), {}}));
  append(5);
  const std::string before = content();
  for (const auto& [keys, cause] : std::initializer_list<std::pair<encryption_options, std::string>>{
           {{}, "set gcache.encryption_key_file"},
           {{true, "/none", {}}, "gcache.encryption_key_file=/none: cannot open"},
           {{true, key('2'), {}}, key('2') + ": the history file"},
           {{false, key('2'), {}}, key('2') + ": the history file"},
           {{true, key('2'), "/none"}, "gcache.encryption_old_key_file=/none: cannot open"},
           {{true, key('2'), key('3')}, key('3') + ": the history file"}}) {
    const auto started = start(keys);
    ASSERT_FALSE(started);
    EXPECT_THAT(started.error().text, HasSubstr(cause));
    EXPECT_TRUE(content() == before);
  }
}

TEST_F(HistoryOpening, ChangesTheKeyAtAStartAndWhileItIsInUse) {
  ASSERT_TRUE(start({true, key('1'), {}}));
  append(5);
  ASSERT_TRUE(start({true, key('2'), key('1')}));
  ASSERT_TRUE(change_history_key(file_.get(), key('3'), node_));
  append(5);
  EXPECT_FALSE(start({true, key('1'), key('2')}));
  ASSERT_TRUE(start({true, key('3'), "/not/needed"}));
  expect_all_from(1);
}

TEST_F(HistoryOpening, HasBothKeysAfterHalfAChangeAndOneAfterTheNextStart) {
  for (const auto& [used, other] : {std::pair{'1', '2'}, {'2', '1'}}) {
    std::filesystem::remove(node_.history_file);
    ASSERT_TRUE(start({true, key('1'), {}}));
    const std::string second_slot = content().substr(1024, 512);
    ASSERT_TRUE(change_history_key(file_.get(), key('2'), node_));
    overwrite(1024, second_slot);
    EXPECT_TRUE(start({true, key(used), {}}));
    EXPECT_FALSE(start({true, key(other), {}}));
  }
}

TEST_F(HistoryOpening, RepeatsNoNonceInARestoredFile) {
  ASSERT_TRUE(start({true, key('1'), {}}));
  append(1);
  const std::string backup = content();
  std::vector<std::string> futures;
  for (int life = 0; life < 2; ++life, --last_) {
    stop();
    std::ofstream(node_.history_file, std::ios::binary) << backup;
    ASSERT_TRUE(start({true, key('1'), {}}));
    append(1);
    futures.push_back(content());
  }
  ASSERT_EQ(futures[0].size(), futures[1].size());
  std::size_t different = 0;
  for (std::size_t at = 0; at < futures[0].size(); ++at)
    different += futures[0][at] != futures[1][at] ? 1U : 0U;
  EXPECT_GT(different, 4500U) << "the same record in the same place";
}

TEST_F(HistoryOpening, NoticesEachChangeOfWhatIsSealed) {
  file_cipher cipher(tls::secret_key::draw().value());
  const std::array<std::byte, 3> clear{std::byte{1}}, context{std::byte{2}};
  std::array<std::byte, clear.size() + file_cipher::added_bytes> sealed{};
  ASSERT_TRUE(cipher.seal(7, context, std::array{std::span<const std::byte>(clear)}, sealed));
  const auto opens = [&](std::uint64_t key_id, std::span<const std::byte> with, auto bytes) {
    return cipher.unseal(key_id, with, bytes);
  };
  EXPECT_FALSE(opens(8, context, sealed));
  EXPECT_FALSE(opens(7, clear, sealed));
  for (std::byte& one : sealed) {
    one ^= std::byte{1};
    EXPECT_FALSE(opens(7, context, sealed));
    one ^= std::byte{1};
  }
  EXPECT_TRUE(opens(7, context, sealed));
}

TEST_F(HistoryOpening, KeepsWhatFollowsDamageAndTheOldFileIfItCannotWriteANewOne) {
  ASSERT_TRUE(start({}));
  append(100);
  overwrite(20'000, "damage");
  const std::string before = content();
  std::filesystem::create_directory(node_.history_file + ".new");
  EXPECT_THAT(start({true, key('1'), {}}).error().text, HasSubstr("cannot be written anew"));
  EXPECT_TRUE(content() == before);
  std::filesystem::remove(node_.history_file + ".new");
  std::ofstream(node_.history_file + ".new") << "left by a power cut";
  ASSERT_TRUE(start({true, key('1'), {}}));
  EXPECT_LT(ring_->first(), 20U);
  expect_all_from(ring_->first());
}

TEST_F(HistoryOpening, GivesAFileOfVersion2SegmentsThatSuitItsSize) {
  ASSERT_TRUE(start({}));
  ASSERT_TRUE(ring_->relabel("promise"));
  append(1000);
  for (const std::uint64_t bytes : {128U << 20U, 5U << 20U}) {
    node_.history_bytes = bytes;
    ASSERT_TRUE(start({}));
    EXPECT_EQ(file_->segment_bytes(), history::ring::segment_bytes_for(file_->bytes(), 0));
    EXPECT_EQ(ring_->label(), "promise");
    expect_all_from(1);
  }
}

TEST_F(HistoryOpening, WarnsOfAKeyBesideTheFile) {
  std::filesystem::rename(key('1'), folder_ + "/data/key");
  EXPECT_THAT(check_history_keys(node_.history_file, {true, folder_ + "/data/key", {}}).value(),
              testing::ElementsAre(HasSubstr("in the folder of the history file")));
}

TEST_F(HistoryOpening, OpensFilesOfVersion2) {
  for (const bool is_encrypted : {false, true}) {
    stop();
    std::ofstream(node_.history_file, std::ios::binary) << file_of_version_2(is_encrypted);
    ASSERT_TRUE(start({is_encrypted, key('1'), {}}));
    EXPECT_EQ(ring_->label(), "promise");
    ASSERT_EQ(ring_->first(), 7U);
    EXPECT_EQ(ring_->history(), uuid{{2}});
    EXPECT_THAT(payloads(), testing::ElementsAre("first", "second", "third"));
  }
}

// Only its first line differs. It has to stay so in a copy, or an older release would take the tail for
// committed.
TEST_F(HistoryOpening, OpensAFileOfVersion3AndKeepsThatVersionWhenItIsEncrypted) {
  const std::string line = "hauberk history 3\n";
  std::ofstream(node_.history_file, std::ios::binary)
      << file_of_version_2(false).replace(0, line.size(), line);
  for (const bool is_encrypted : {false, true}) {
    stop();
    ASSERT_TRUE(start({is_encrypted, key('1'), {}}));
    EXPECT_TRUE(ring_->may_have_tail());
    EXPECT_TRUE(content().starts_with(line));
    EXPECT_EQ(ring_->label(), "promise");
    EXPECT_THAT(payloads(), testing::ElementsAre("first", "second", "third"));
  }
}

}  // namespace
}  // namespace hauberk::engine
