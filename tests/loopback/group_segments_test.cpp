// Groups in two segments: what crosses between them, and where a joiner gets its data.
#include <gmock/gmock.h>

#include "loopback/group_cluster.hpp"

namespace hauberk::test {
namespace {

class GroupSegments : public GroupTest {
 protected:
  static constexpr std::size_t payload_bytes = 20'000;

  /// db1 and db2 are in segment 0, and db3 to db5 in segment 2.
  void start_five() {
    const std::vector<std::string> names{"db1", "db2", "db3", "db4", "db5"};
    for (const std::string& name : names)
      nodes_.push_back(start(name, name < "db3" ? "" : "gmcast.segment=2"));
    for (auto& each : nodes_) ASSERT_TRUE(each->log().wait_members(names) && each->log().wait_settled());
  }
  static std::string payload(std::size_t number) {
    return std::to_string(number) + std::string(payload_bytes, 'x');
  }
  void write(std::size_t count) {
    for (std::size_t i = 0; i < count; ++i) nodes_[0]->send(payload(sent_++));
  }
  double sum_of(const char* metric) {
    double sum = 0;
    for (auto& each : nodes_) sum += (*each)->metric(metric).value();
    return sum;
  }
  /// Members need a few heartbeats to agree on a forwarder, so callers repeat this.
  bool crosses_once() {
    constexpr std::size_t count = 20;
    constexpr double bytes = count * payload_bytes;
    const double crossed = sum_of("hauberk_cross_segment_bytes_total"),
                 forwarded = sum_of("hauberk_forwarded_bytes_total");
    write(count);
    for (auto& each : nodes_) EXPECT_TRUE(each->log().wait_messages(sent_));
    const double copies = (sum_of("hauberk_cross_segment_bytes_total") - crossed) / bytes;
    const double receivers = (sum_of("hauberk_forwarded_bytes_total") - forwarded) / bytes;
    if (copies >= 1 && copies <= 1.1 && receivers >= static_cast<double>(nodes_.size() - 3)) return true;
    std::this_thread::sleep_for(100ms);  // paces the load: nothing is waited for
    return false;
  }

  temp_dir folder_;
  std::vector<std::unique_ptr<node>> nodes_;
  std::size_t sent_ = 0;
};

TEST_F(GroupSegments, APayloadCrossesOnce) {
  start_five();
  EXPECT_TRUE(eventually([&] { return crosses_once(); }));
  EXPECT_EQ((*nodes_[4])->metric("hauberk_segment").value(), 2);
  EXPECT_TRUE(eventually([&] {
    const double seconds = (*nodes_[4])->metric("hauberk_round_trip_max_seconds").value();
    return seconds > 0 && seconds < 1;
  }));
}

TEST_F(GroupSegments, NothingIsLostOrDoubledWhenTheForwarderDies) {
  start_five();
  for (int i = 0; i < 3; ++i) ASSERT_TRUE(eventually([&] { return crosses_once(); }));
  const auto forwarder = std::ranges::max_element(
      nodes_, {}, [](const auto& each) { return (*each)->metric("hauberk_forwarded_bytes_total").value(); });
  (*forwarder)->pause();  // so that it ends at once, with payloads on their way
  write(200);
  nodes_.erase(forwarder);
  write(200);
  EXPECT_TRUE(eventually([&] { return crosses_once(); })) << "another member forwards";
  for (auto& each : nodes_) {
    const auto messages = each->log().messages();
    ASSERT_EQ(messages.size(), sent_);
    for (std::size_t i = 0; i < sent_; ++i) ASSERT_TRUE(messages[i].text == payload(i)) << i;
  }
}

TEST_F(GroupSegments, HistoryFilesComeFromTheOwnSegment) {
  const auto start_in = [&](const std::string& name, const std::string& segment) {
    nodes_.push_back(start(name, "gcache.size=32M; gcache.mem_size=1M; gcache.dir=" + (folder_ / "") +
                                     "; gcache.name=" + name + "; gmcast.segment=" + segment));
  };
  start_in("db1", "1");
  start_in("db2", "2");
  write(200);
  ASSERT_TRUE(nodes_[1]->log().wait_messages(sent_));
  start_in("db3", "2");
  ASSERT_TRUE(nodes_[2]->log().wait_messages(sent_));
  EXPECT_THAT(words_.said(),
              testing::ContainsRegex("db3 . gets what it missed from the history file of db2"));
}

TEST_F(GroupSegments, TheOwnSegmentIsAskedFirstForASnapshot) {
  start_five();
  write(1);
  peers_.resize(peers_.find(','));  // the joiner knows only db1
  std::vector<std::string> order;
  std::stop_source stop;
  host hooks = words_.hooks("db6");
  hooks.stop = stop.get_token();
  hooks.needs_copy = true;
  hooks.take_state = [](stream&, const recovered_position& at) -> result<recovered_position> { return at; };
  hooks.choose_donors = [&](const std::vector<std::string>& members) {
    if (!members.empty() && stop.request_stop()) order = members;
    return std::vector<donor_request>();
  };
  EXPECT_FALSE(group::join(config::parse(options("db6", "gmcast.segment=2")).value(), std::nullopt, hooks));
  EXPECT_THAT(order.at(0), testing::AnyOf("db3", "db4", "db5"));
}

}  // namespace
}  // namespace hauberk::test
