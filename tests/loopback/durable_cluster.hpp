// A durable group with real files.
#pragma once

#include <gmock/gmock.h>

#include <algorithm>
#include <filesystem>
#include <map>

#include "loopback/group_cluster.hpp"

namespace hauberk::test {

class GroupDurable : public GroupTest {
 public:
  ~GroupDurable() override {
    nodes_.clear();
    std::filesystem::remove_all(folder_);
  }

 protected:
  GroupDurable() {
    std::string name = testing::TempDir() + "hauberk-durable-XXXXXX";
    folder_ = mkdtemp(name.data());
    durability_.clear();
  }

  [[nodiscard]] std::string file_of(const std::string& name) const {
    return folder_ + "/" + name + "/hauberk.history";
  }
  [[nodiscard]] std::string options_of(const std::string& name) const {
    std::filesystem::create_directory(folder_ + "/" + name);
    return "node.state_dir=" + folder_ + "/" + name + (name == "arbiter" ? "; pc.arbitrator=yes; " : "; ") +
           common_;
  }
  node& at(const std::string& name) { return *nodes_.at(name); }
  std::uint64_t metric(const std::string& name, std::string_view which) {
    return static_cast<std::uint64_t>(*at(name)->metric(which));
  }
  [[nodiscard]] bool has_keepers(std::uint64_t count) {
    return eventually([&] {
      return std::ranges::all_of(nodes_, [&](const auto& one) {
        const auto now = at(one.first)->current_view();
        return now && std::ranges::none_of(now->members, &member::catching_up) &&
               metric(one.first, "hauberk_durable") == 1 &&
               metric(one.first, "hauberk_durable_changing") == 0 &&
               metric(one.first, "hauberk_keepers") == count &&
               metric(one.first, "hauberk_keepers_present") == nodes_.size();
      });
    });
  }
  void form(const std::vector<std::string>& names) {
    for (const std::string& name : names) nodes_[name] = start(name, options_of(name));
    for (const std::string& name : names)
      ASSERT_TRUE(at(name).log().wait_members(names) && at(name).log().wait_settled());
  }
  /// Returns all messages that this node has got.
  std::vector<seen_message> write(const std::string& name, std::size_t count, std::size_t bytes = 100) {
    const std::size_t before = at(name).log().messages().size();
    for (std::size_t i = 0; i < count; ++i) at(name).send(std::to_string(i) + std::string(bytes, 'x'));
    EXPECT_TRUE(at(name).log().wait_messages(before + count));
    return at(name).log().messages();
  }
  void crash_all() {
    for (auto& [name, one] : nodes_) (*one)->isolate();
    nodes_.clear();
    peers_.clear();
  }
  void restart(const std::string& name, const std::string& more = {},
               std::optional<recovered_position> from = {}) {
    auto made = join(options(name, options_of(name) + "; pc.wait_prim=no; " + more), from);
    ASSERT_TRUE(made) << made.error().text;
    peers_ += (peers_.empty() ? "" : ",") + ("127.0.0.1:" + std::to_string(made->port()));
    nodes_[name] = std::make_unique<node>(std::move(*made));
  }
  void expect_messages(const std::string& name, const std::vector<seen_message>& all) {
    ASSERT_TRUE(at(name).log().wait_messages(all.size())) << name;
    EXPECT_TRUE(at(name).log().messages() == all) << name;
  }
  [[nodiscard]] bool has_said(const std::string& part) {
    return eventually([&] { return words_.said().find(part) != std::string::npos; });
  }

  std::string folder_, common_;
  std::map<std::string, std::unique_ptr<node>> nodes_;
};

}  // namespace hauberk::test
