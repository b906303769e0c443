// The outbox's runs of bytes: whole frames in order, and without a copy.
#include "link/outbox.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace hauberk::link {
namespace {

outbox::frame_ptr bulk(std::string_view head, std::vector<base::buffer> payload) {
  auto made = std::make_shared<wire::encoded>();
  made->head = base::buffer::copy(head);
  made->bytes = head.size();
  for (const base::buffer& piece : payload) made->bytes += piece.size();
  made->payload = std::move(payload);
  made->is_bulk = true;
  return made;
}

/// Everything in `from`, taken `step` bytes at a time, one string for each run.
std::vector<std::string> runs_of(outbox& from, std::size_t step) {
  std::vector<std::string> runs;
  const std::byte* end = nullptr;
  for (auto run = from.front(); !run.empty(); run = from.front()) {
    const auto part = run.first(std::min(step, run.size()));
    if (part.data() != end) runs.emplace_back();
    runs.back().append(reinterpret_cast<const char*>(part.data()), part.size());
    end = part.data() + part.size();
    from.take(part.size());
  }
  return runs;
}

TEST(Outbox, SendsPayloadsFromWhereTheyLie) {
  const auto page = base::buffer::copy(std::string_view("onetwothree"));
  const auto other = base::buffer::copy(std::string_view("four"));
  for (const std::size_t step : {1U, 4U, 100U}) {
    outbox waiting;
    waiting.push(bulk("H", {page.slice(0, 3), page.slice(3, 3), page.slice(6, 5), other}), 0);
    EXPECT_EQ(runs_of(waiting, step), (std::vector<std::string>{"H", "onetwothree", "four"})) << step;
    EXPECT_TRUE(waiting.empty());
    EXPECT_EQ(waiting.finished_bulk_bytes(), 16U);
  }
}

TEST(Outbox, PassesOverEmptyPayloads) {
  const auto page = base::buffer::copy(std::string_view("abcd"));
  outbox waiting;
  waiting.push(bulk("H", {{}, page.slice(2, 2), {}, page.slice(0, 2), page.slice(4, 0), {}}), 0);
  waiting.push(bulk("I", {{}}), 0);
  EXPECT_EQ(runs_of(waiting, 100), (std::vector<std::string>{"H", "cd", "ab", "I"}));
  EXPECT_TRUE(waiting.empty());
  EXPECT_EQ(waiting.finished_bulk_bytes(), 6U);
}

TEST(Outbox, EndsABegunFrameWhenTheRestIsDropped) {
  const auto page = base::buffer::copy(std::string_view("abcdef"));
  outbox waiting;
  waiting.push(bulk("H", {page.slice(0, 2), page.slice(2, 2), base::buffer::copy(std::string_view("xy"))}),
               0);
  waiting.push(bulk("I", {page}), 0);
  waiting.take(waiting.front().size());
  waiting.take(1);
  waiting.drop_queued();
  EXPECT_EQ(waiting.queued_bytes(), 5U);
  EXPECT_EQ(runs_of(waiting, 100), (std::vector<std::string>{"bcd", "xy"}));
  EXPECT_TRUE(waiting.empty());
}

}  // namespace
}  // namespace hauberk::link
