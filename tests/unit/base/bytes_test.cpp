// Blocks of the usual size come from memory that is used again, and given back when there is much of it.
#include "base/bytes.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstring>
#include <fstream>
#include <string>
#include <thread>
#include <vector>

#include "base/pages.hpp"

namespace hauberk::base {
namespace {

std::size_t resident_mib() {
  std::ifstream in("/proc/self/statm");
  std::size_t all = 0, resident = 0;
  in >> all >> resident;
  return resident * 4096 >> 20U;
}

buffer filled(char with) {
  block* owner = block::allocate(block::usual_bytes);
  std::memset(owner->data(), with, owner->size());
  return buffer::adopt(owner, {owner->data(), owner->size()});
}

bool is_all(const buffer& of, char what) {
  return of.text().find_first_not_of(what) == std::string_view::npos;
}

TEST(Blocks, NoneLiesInAnother) {
  std::vector<buffer> all;
  for (int i = 0; i < 100; ++i) all.push_back(filled(static_cast<char>('!' + i % 90)));
  for (int i = 0; i < 100; i += 3) all[static_cast<std::size_t>(i)] = buffer();
  for (int i = 0; i < 100; i += 3) all[static_cast<std::size_t>(i)] = filled('~');
  for (int i = 0; i < 100; ++i)
    EXPECT_TRUE(is_all(all[static_cast<std::size_t>(i)], i % 3 == 0 ? '~' : static_cast<char>('!' + i % 90)));
}

TEST(Blocks, WhatWasMuchIsGivenBack) {
#if defined(HAUBERK_SANITIZED)
  GTEST_SKIP() << "a sanitizer keeps what is freed for a while";
#endif
  const std::size_t before = resident_mib();
  {
    std::vector<buffer> all;
    for (int i = 0; i < 1000; ++i) all.push_back(filled('x'));
    EXPECT_GT(resident_mib(), before + 200);
  }
  EXPECT_LT(resident_mib(), before + 50);  // eight slabs stay, to be used again
}

TEST(Blocks, ManyThreadsTakeAndGiveBack) {
  std::vector<std::thread> threads;
  for (int t = 0; t < 4; ++t) {
    threads.emplace_back([t] {
      std::vector<buffer> mine(20);
      for (std::size_t i = 0; i < 2000; ++i) {
        buffer& place = mine[i * 7 % mine.size()];
        ASSERT_TRUE(place.empty() || is_all(place.slice(0, 64), static_cast<char>('a' + t)));
        place = filled(static_cast<char>('a' + t));
      }
    });
  }
  for (std::thread& each : threads) each.join();
}

TEST(Blocks, ManyThreadsMakeSlabsComeAndGo) {
  std::vector<std::thread> threads;
  for (int t = 0; t < 4; ++t) {
    threads.emplace_back([t] {
      for (int round = 0; round < 5; ++round) {
        std::vector<buffer> mine;
        for (int i = 0; i < 100; ++i) mine.push_back(filled(static_cast<char>('a' + t)));
        for (const buffer& one : mine)
          ASSERT_TRUE(is_all(one.slice(one.size() - 64, 64), static_cast<char>('a' + t)));
      }
    });
  }
  for (std::thread& each : threads) each.join();
}

TEST(Sharer, LeavesExactlyTheReferencesOfItsBuffers) {
  block* const owner = block::allocate(10);
  const buffer whole = buffer::adopt(owner, {owner->data(), 10}), other = buffer::copy("other");
  std::vector<buffer> parts;
  sharer shares;
  for (int i = 0; i < 3000; ++i)
    parts.push_back(i % 1500 == 7 ? shares.copy(other) : shares.slice(whole, 2, 3));
  EXPECT_EQ(parts[0].data(), whole.data() + 2);
  EXPECT_EQ(parts[7].text(), "other");
  EXPECT_TRUE(shares.copy(buffer()).empty());
  for (std::size_t i = 1; i < parts.size(); ++i)
    i % 2 == 0 ? shares.drop(std::move(parts[i])) : void(parts[i] = {});
  shares.settle();
  EXPECT_FALSE(owner->is_unique());
  parts.clear();
  EXPECT_TRUE(owner->is_unique());
}

TEST(Buffers, OnlyNeighboursInOneBlockBecomeOne) {
  const buffer whole = buffer::copy("abcdef");
  buffer part = whole.slice(0, 2);
  EXPECT_FALSE(part.extend(whole.slice(3, 1)));
  EXPECT_FALSE(part.extend(buffer::copy("cd")));
  EXPECT_TRUE(part.extend(whole.slice(2, 3)));
  EXPECT_EQ(part.text(), "abcde");
}

TEST(Buffer, FinishedStretchesAreWholePagesAndLeaveNoGap) {
  constexpr std::size_t size = pages::mapped_bytes + 1000, step = 3'000'001;
  block* const own = block::allocate(size);
  const buffer whole = buffer::adopt(own, {own->data(), size});
  const std::byte* next = own->data() - sizeof(block) + pages::stretch_bytes;
  for (std::size_t filled = 0; filled < size; filled += step) {
    const std::size_t end = std::min(size, filled + step);
    const buffer done = whole.finished_stretches(filled, end);
    if (done.empty()) continue;
    EXPECT_EQ(done.data(), next);
    EXPECT_EQ(done.size() % pages::stretch_bytes, 0U);
    next += done.size();
    EXPECT_LE(next, whole.data() + end);
  }
  EXPECT_EQ(next, own->data() - sizeof(block) + pages::mapped_bytes);
  EXPECT_TRUE(whole.slice(0, pages::mapped_bytes - 1).finished_stretches(0, pages::mapped_bytes - 1).empty());
}

}  // namespace
}  // namespace hauberk::base
