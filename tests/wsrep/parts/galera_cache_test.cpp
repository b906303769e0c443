// What Galera's cache tells about where its group ended. tests/mariadb/run.sh switch has files that Galera
// wrote.
#include <gtest/gtest.h>

#include <cstdint>
#include <cstring>
#include <fstream>
#include <string>

#include "support/certificates.hpp"
#include "wsrep/folder/galera_cache.hpp"

namespace hauberk::wsrep {
namespace {

constexpr std::int8_t write_entry = 0, view_entry = 3;

class GaleraCache : public ::testing::Test {
 protected:
  static constexpr std::size_t start = 1280;

  /// An entry with 8 bytes of content; position 0: the end of this part.
  void add(std::int64_t position, std::int8_t kind) {
    const std::uint32_t bytes = position == 0 ? 0 : 32;
    std::string head(24, '\0');
    std::memcpy(head.data(), &position, sizeof position);
    std::memcpy(head.data() + 16, &bytes, sizeof bytes);
    head[23] = static_cast<char>(kind);
    entries_ += head;
    if (bytes != 0) entries_ += "content.";
  }
  position_t last(position_t at, std::size_t first = start, const std::string& more = "synced: 1\n") {
    std::string text = "Version: 2\nGID: " + to_string(history_) + "\nseqno_max: " + std::to_string(at) +
                       "\noffset: " + std::to_string(first) + "\n" + more;
    text.resize(start, '\0');
    std::ofstream(folder_ / "galera.cache") << text << entries_;
    return galera_cache(folder_.path(), {}).last_transaction({history_, at});
  }

  test::temp_dir folder_;
  uuid history_ = *parse_uuid("5e4a500e-8129-44fa-be7f-46bd86e5d2ab");
  std::string entries_;
};

TEST_F(GaleraCache, finds_the_last_transaction_before_changes_of_membership) {
  for (const int at : {5, 6, 7}) add(at, write_entry);
  add(-1, write_entry);  // given up
  add(9, view_entry);    // not always in order
  add(8, view_entry);
  add(0, 0);
  EXPECT_EQ(last(9), 7U);
}

TEST_F(GaleraCache, goes_on_at_the_beginning_where_the_file_was_full) {
  add(8, view_entry);
  add(9, view_entry);
  add(0, 0);
  const std::size_t first = start + entries_.size();
  add(6, write_entry);
  add(7, write_entry);
  add(0, 0);
  EXPECT_EQ(last(9, first), 7U);
}

TEST_F(GaleraCache, says_nothing_that_it_does_not_know) {
  add(5, write_entry);
  add(7, view_entry);
  add(0, 0);
  EXPECT_EQ(last(7), 7U) << "6 may be a transaction, in a file of its own";
  EXPECT_EQ(last(7, start, "synced: 0\n"), 7U) << "it was not closed in order";
  EXPECT_EQ(last(7, 1U << 30U), 7U);
  entries_.resize(40);
  EXPECT_EQ(last(7), 7U) << "cut off";
  EXPECT_EQ(galera_cache(folder_.path(), {{"gcache.dir", "/nowhere"}}).last_transaction({history_, 7}), 7U);
}

TEST_F(GaleraCache, is_where_the_options_say) {
  EXPECT_FALSE(galera_cache(folder_.path(), {}).exists());
  std::ofstream(folder_ / "other") << "x";
  const galera_cache other("/nowhere", {{"gcache.dir", folder_.path()}, {"gcache.name", "other"}});
  EXPECT_TRUE(other.exists());
}

}  // namespace
}  // namespace hauberk::wsrep
