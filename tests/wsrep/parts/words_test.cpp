// What servers tell one another: keys, write sets, ballots.
#include <gtest/gtest.h>

#include <fstream>
#include <future>
#include <set>
#include <string>
#include <thread>
#include <vector>

#include "support/certificates.hpp"
#include "wsrep/certify/key_path.hpp"
#include "wsrep/certify/write_set.hpp"
#include "wsrep/options/allow_list.hpp"

namespace hauberk::wsrep {
namespace {

abi::buffer part(std::string_view text) { return {text.data(), text.size()}; }

TEST(KeyPath, each_path_once_in_the_strongest_way) {
  key_paths keys;
  const std::array row{part("db"), part("t"), part("1")}, other{part("db"), part("t"), part("2")};
  keys.add(row, abi::shared);
  keys.add(row, abi::exclusive);
  keys.add(other, abi::update);
  keys.add(std::span(row).first(2), abi::reference);
  int exclusive = 0, update = 0, reference = 0, shared = 0;
  for (const touched& one : keys.merged())
    ++(one.how == abi::exclusive   ? exclusive
       : one.how == abi::update    ? update
       : one.how == abi::reference ? reference
                                   : shared);
  EXPECT_EQ(std::tuple(exclusive, update, reference, shared), std::tuple(1, 1, 2, 0));
}

TEST(KeyPath, where_a_part_ends_counts) {
  const auto path = [](std::string_view a, std::string_view b) {
    return hash_part(hash_part(0, a.data(), a.size()), b.data(), b.size());
  };
  EXPECT_NE(path("ab", "c"), path("a", "bc"));
  EXPECT_NE(path("a", ""), path("", "a"));
  EXPECT_EQ(path("a long name of a table", "x"), path("a long name of a table", "x"));
}

TEST(WriteSet, comes_out_as_it_went_in) {
  write_set set;
  const std::array row{part("db"), part("t"), part("1")};
  set.keys.add(row, abi::exclusive);
  const std::string data(100'000, 'x');
  set.add(data.data(), data.size());
  wire::Message rest;
  rest.set_transaction(5);
  set.seal(rest);
  for (const std::uint64_t seen : {3U, 4U}) {  // it may be sent again
    wire::Message last;
    last.set_seen(seen);
    received_set got;
    ASSERT_TRUE(read(set.payload(last), got));
    EXPECT_EQ(got.data.size(), data.size());
    EXPECT_EQ(got.said.seen(), seen);
    EXPECT_EQ(got.said.transaction(), 5U);
    EXPECT_EQ(got.said.exclusive_size(), 1);
    EXPECT_EQ(got.said.reference_size(), 2);
  }
}

TEST(WriteSet, what_is_cut_off_is_none) {
  write_set set;
  set.add("data", 4);
  wire::Message rest;
  rest.set_transaction(1'000'000);
  set.seal(rest);
  const auto whole = set.payload({});
  received_set got;
  for (std::size_t size = 1; size < 10; ++size) EXPECT_FALSE(read(whole.first(size), got)) << size;
  EXPECT_FALSE(read(whole.first(whole.size() - 1), got));
}

TEST(AllowList, is_for_those_who_come) {
  abi::allow_list list{};
  list.ask = [](void*, int, const abi::buffer* address) {
    return std::string_view(static_cast<const char*>(address->bytes), address->size) == "10.0.0.1"
               ? abi::ok
               : abi::not_allowed;
  };
  use_allow_list(&list);
  peer who;
  who.address = "10.0.0.1:4567";
  EXPECT_EQ(ask_allow_list(who), std::nullopt);
  who.address = "10.0.0.2:4567";
  EXPECT_NE(ask_allow_list(who), std::nullopt);
  who.is_called = true;
  EXPECT_EQ(ask_allow_list(who), std::nullopt) << "this server has called it";
  use_allow_list(nullptr);
}

TEST(AllowList, answers_peers_that_come_at_once) {
  static std::promise<void> first_is_asked;
  first_is_asked = {};
  abi::allow_list list{};
  list.ask = [](void*, int, const abi::buffer* address) {
    if (std::string_view(static_cast<const char*>(address->bytes), address->size) != "10.0.0.1")
      return abi::ok;
    first_is_asked.set_value();
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
    return abi::ok;
  };
  use_allow_list(&list);
  const auto ask = [](const char* address) {
    peer who;
    who.address = address;
    return ask_allow_list(who);
  };
  const auto is_asked = first_is_asked.get_future();
  auto first = std::async(std::launch::async, ask, "10.0.0.1:4567");
  is_asked.wait();
  EXPECT_EQ(ask("10.0.0.2:4567"), std::nullopt);
  EXPECT_EQ(first.get(), std::nullopt);
  use_allow_list(nullptr);
}

}  // namespace
}  // namespace hauberk::wsrep
