// Payloads of several parts, cookies that come back with them, and payloads that are held beyond their event.
#include <array>
#include <map>

#include "loopback/group_cluster.hpp"

namespace hauberk::test {
namespace {

class GroupPayloads : public GroupTest {
 protected:
  /// Of a node that is paused.
  static message next_message(node& of) {
    while (const auto one = of->receive(patience))
      if (const auto* text = std::get_if<message>(&*one)) return *text;
    ADD_FAILURE() << "no message came";
    return {};
  }
  static result<ticket_t> send(node& from, const std::vector<std::string>& parts, cookie_t cookie = 0) {
    std::vector<std::span<const std::byte>> all;
    all.reserve(parts.size());
    for (const std::string& one : parts) all.push_back(bytes_of(one));
    return from->broadcast_gathered(all, cookie);
  }
};

TEST_F(GroupPayloads, PartsComeAsOneMessage) {
  const auto all = start_three("repl.max_ws_size=1000000");
  // What marks a fragment (proto/README.md), across three parts: it is the program's own here.
  const std::vector<std::string> marked{"\x8b\x1e\xf3", "\x5c\xa9\x47\xd0\x62\x3d\xb6\x91\x0f\xe8\x74",
                                        "\x2a\xc5\x01 and more than a head has"};
  const std::vector<std::vector<std::string>> sent{
      {"one", "", " two"}, {}, {"head", std::string(900'000, 'x'), "tail"}, marked};
  for (const auto& parts : sent) ASSERT_TRUE(send(*all[0], parts));
  ASSERT_TRUE(all[1]->log().wait_messages(sent.size()));
  const auto got = all[1]->log().messages();
  for (std::size_t i = 0; i < sent.size(); ++i) {
    std::string whole;
    for (const std::string& one : sent[i]) whole += one;
    EXPECT_TRUE(got[i].text == whole) << i;
    EXPECT_FALSE(got[i].part) << i;
  }
  const std::string half(500'001, 'x');
  EXPECT_EQ(send(*all[0], {half, half}).error().code, errc::payload_too_large);
}

TEST_F(GroupPayloads, ACookieComesBackWithItsMessageAndOnlyAtItsSender) {
  const auto all = start_three();
  all[0]->pause();
  all[1]->pause();
  constexpr cookie_t count = 2000;
  // The receiver often has the message before the sender has its ticket.
  std::jthread sender([&] {
    for (cookie_t i = 1; i <= count; ++i) {
      const std::string text = std::to_string(i);
      EXPECT_TRUE(i % 3 == 0 ? (*all[0])->broadcast(text) : (*all[0])->broadcast(bytes_of(text), i));
    }
  });
  for (cookie_t i = 1; i <= count; ++i) {
    const message mine = next_message(*all[0]);
    ASSERT_EQ(mine.text(), std::to_string(i));
    ASSERT_EQ(mine.cookie, i % 3 == 0 ? 0 : i);
    ASSERT_EQ(next_message(*all[1]).cookie, 0U);
  }
}

TEST_F(GroupPayloads, ACookieComesBackWithAnOutcome) {
  const auto all = start_three();
  group& apart = **all[0];
  const std::string text(1'000'000, 'x');
  std::map<ticket_t, cookie_t> sent;
  for (cookie_t cookie = 100; cookie < 112; ++cookie) {
    if (cookie == 108) apart.isolate();  // with some on their way
    if (const auto ticket = apart.broadcast(bytes_of(text), cookie)) sent[*ticket] = cookie;
  }
  ASSERT_TRUE(apart.begin_leaving(0ms));
  ASSERT_TRUE(all[0]->log().wait_farewell());
  const auto ends = all[0]->log().outcomes();
  EXPECT_FALSE(ends.empty());
  for (const auto& one : ends) EXPECT_EQ(one.cookie, sent.at(one.ticket));
}

TEST_F(GroupPayloads, AHeldPayloadOutlivesItsEventTheHistoryAndTheGroup) {
  auto all = start_three("gcache.size=1M");
  node& reader = *all[1];
  reader.pause();
  const std::string first(100'000, 'a'), other(100'000, 'b');
  all[0]->send(first);
  const std::string_view text = next_message(reader).text();
  const auto held = reader->hold();
  ASSERT_NE(held, nullptr);
  for (int i = 0; i < 200; ++i) {  // memory that is free is used again
    all[0]->send(other);
    ASSERT_TRUE(next_message(reader).text() == other);
  }
  ASSERT_TRUE(reader->leave());
  while (reader->receive(patience)) continue;
  EXPECT_EQ(reader->hold(), nullptr) << "a farewell has no payload";
  all.clear();
  EXPECT_TRUE(text == first);
}

}  // namespace
}  // namespace hauberk::test
