// A group that is attacked, and what every attack has to leave as it was: the members, their one order, and
// no descriptor more than before.
#pragma once

#include <filesystem>

#include "engine/policy/policy.hpp"
#include "inspection/digest.hpp"
#include "link/greeting.hpp"
#include "loopback/group_cluster.hpp"
#include "wire/codec.hpp"

namespace hauberk::test {

inline std::size_t open_descriptors() {
  std::size_t count = 0;
  for ([[maybe_unused]] const auto& each : std::filesystem::directory_iterator("/proc/self/fd")) ++count;
  return count;
}

inline std::size_t open_sockets() {
  std::size_t count = 0;
  for (const auto& each : std::filesystem::directory_iterator("/proc/self/fd")) {
    std::error_code is_gone;
    if (std::filesystem::read_symlink(each, is_gone).string().starts_with("socket:")) ++count;
  }
  return count;
}

class HostileTest : public GroupTest {
 protected:
  void begin(const std::string& more = {}) {
    constexpr std::size_t listeners = 3, ends_of_links = 6;
    const std::size_t before = open_sockets();
    nodes_ = start_three(more);
    // A second link between the same two may have to end yet.
    ASSERT_TRUE(eventually([&] { return open_sockets() == before + listeners + ends_of_links; }))
        << open_sockets() << " sockets, before it were " << before;
    descriptors_ = open_descriptors();
    views_ = (*nodes_[0])->metrics().view_number;
    target_port_ = (*nodes_[0])->port();
  }
  /// The group goes on as if nothing had been.
  void expect_undisturbed() {
    for (auto& one : nodes_) one->send("still here");
    sent_ += nodes_.size();
    for (auto& one : nodes_) ASSERT_TRUE(one->log().wait_messages(sent_)) << words_.said();
    for (auto& one : nodes_) {
      EXPECT_TRUE(one->log().messages() == nodes_[0]->log().messages());
      EXPECT_EQ((*one)->metrics().view_number, views_) << words_.said();
      EXPECT_EQ((*one)->metrics().links_up, 2U);
      EXPECT_TRUE((*one)->metrics().primary);
    }
    EXPECT_TRUE(eventually([&] { return open_descriptors() == descriptors_; }))
        << open_descriptors() << " descriptors, before it were " << descriptors_;
  }
  [[nodiscard]] refusals refused() { return (*nodes_[0])->metrics().refused; }
  /// How often the target's log has this.
  [[nodiscard]] std::size_t count_said(const std::string& part) const {
    std::size_t count = 0;
    const std::string all = words_.said();
    for (auto at = all.find(part); at != std::string::npos; at = all.find(part, at + 1)) ++count;
    return count;
  }
  /// What a member called `name` would say first.
  [[nodiscard]] mesh::hello hello_of(const std::string& name, const node_files& files) const {
    mesh::hello made;
    made.protocol_min = made.protocol_max = replica::own_protocols.max;
    made.group = "test";
    made.name = name;
    made.process.bytes.fill(7);
    made.address = ":4567";
    std::optional<tls::context> security;
    if (auto loaded = tls::context::load(files.settings(), std::time(nullptr), {})) security = *loaded;
    engine::common_settings common;
    if (is_slow) common.timing.suspect_timeout = 5s;  // see `timing`
    made.policy_text = engine::policy_of(common, security);
    made.policy_digest = tls::sha256_hex(made.policy_text);
    return made;
  }

  std::vector<std::unique_ptr<node>> nodes_;
  std::uint16_t target_port_ = 0;
  std::uint64_t views_ = 0;
  std::size_t descriptors_ = 0, sent_ = 0;
};

}  // namespace hauberk::test
