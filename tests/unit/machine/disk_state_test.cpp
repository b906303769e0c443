#include "machine/disk_state.hpp"

#include <gmock/gmock.h>

#include <random>

#include "base/format.hpp"

namespace hauberk::machine {
namespace {

struct kept_records : testing::Test, disk_state_machine {
  std::string apply(std::string_view command) override { return std::string(command); }
  void snapshot(std::ostream& /*to*/) const override {}
  void restore(std::istream& /*from*/) override {}
  void commit(std::string_view record, bool replaces_all) override {
    if (replaces_all) list.clear();
    list.emplace_back(record);
  }
  void sync() override {}
  std::vector<std::string> records() override { return list; }

  void run(const envelope& head, std::string_view command = {}) {
    const verdict told = books.known.apply(head, command, *this);
    books.results.add(++books.at.position, told.result);
    disk.note_command(head, told.is_new ? command : "");
  }
  void commit_three() {
    books.time.take({note::kind::lone_clock, "a", 1000});
    for (std::uint64_t number = 0; number < 3; ++number) {
      run({7, number}, "42");
      disk.commit();
    }
  }
  bool loads_as_it_is() {
    bookkeeping read;
    return disk_state(*this, read).load() && read.at == books.at && read.results == books.results &&
           read.time == books.time && read.known.encode() == books.known.encode();
  }

  std::vector<std::string> list;
  bookkeeping books;
  disk_state disk{*this, books};
};

TEST_F(kept_records, give_back_the_sessions_and_stay_few) {
  std::mt19937_64 dice(1);
  const std::string filling(sessions::result_bytes_max + 1, 'x');
  for (std::uint64_t step = 1; step < 3000; ++step) {
    const std::uint64_t number = dice() % 10 == 0 ? 0 : step - dice() % std::min<std::uint64_t>(step, 20);
    run({1 + dice() % 20, number, dice() % 9 == 0 ? step : 0, number},
        std::string_view(filling).substr(0, dice() % 300 == 0 ? filling.size() : dice() % 2000));
    if (dice() % 5 != 0) continue;
    disk.commit();
    ASSERT_TRUE(loads_as_it_is()) << step;
    ASSERT_LT(list.size(), 150U);
  }
}

TEST_F(kept_records, one_that_is_changed_cut_left_out_or_moved_is_refused) {
  commit_three();
  const std::vector<std::string> whole = list;
  for (const auto& wrong :
       {std::vector{whole[1], whole[2]}, {whole[0], whole[2]}, {whole[2], whole[1], whole[0]}}) {
    list = wrong;
    EXPECT_THROW(loads_as_it_is(), std::runtime_error);
  }
  for (std::size_t record = 0; record < whole.size(); ++record)
    for (std::size_t i = 0; i < whole[record].size(); ++i) {
      list = whole;
      list[record][i] ^= 1;
      EXPECT_THROW(loads_as_it_is(), std::runtime_error);
      list[record].resize(i);
      EXPECT_THROW(loads_as_it_is(), std::runtime_error);
    }
}

TEST_F(kept_records, format_1_stays) {
  commit_three();
  EXPECT_TRUE(loads_as_it_is());
  const std::string both = list[0] + list[1];
  EXPECT_EQ(base::hex(std::as_bytes(std::span(both))),
            "01770000000000000000000000000000000001000000000000004900000000000000000000000000000009228976"
            "84214ee200000000000000000000000000000000e803000000000000e80300000000000000000000000000000000"
            "00000000000001000000000000006107000000000000000000000000000000000000000000000053f16159000000"
            "00016300000000000000000000000000000000020000000000000049000000000000000000000000000000e24184"
            "4aee9a440000000000000000000000000000000000e803000000000000e803000000000000000000000000000000"
            "00000000000000010000000000000061070000000000000001000000000000000000000000000000000000000000"
            "00000200000000000000343249c07d9600000000");
}

TEST_F(kept_records, a_snapshot_has_the_time_and_the_results) {
  books.time.take({note::kind::lone_clock, "a", 1000});
  for (const bool has_results : {false, true}) {
    if (has_results) commit_three();
    bookkeeping read;
    read.restore(books.head_of_snapshot());
    EXPECT_TRUE(read.time == books.time && read.results == books.results);
    EXPECT_EQ(read.known.encode(), books.known.encode());
  }
}

}  // namespace
}  // namespace hauberk::machine
