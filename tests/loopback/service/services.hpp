// Members of one service in this process, with real files and TLS.
#pragma once

#include <gmock/gmock.h>

#include <atomic>
#include <filesystem>
#include <map>
#include <sstream>

#include "hauberk/service.hpp"
#include "loopback/group_cluster.hpp"

namespace hauberk::test {

/// What a `word_list` has committed. It outlives the member.
struct word_store {
  std::vector<std::string> words, records;
  std::atomic<bool> fails_to_sync{false};
};

/// A list of words. A command is a word, and anything behind a blank; its result is the length of the list.
struct word_list : disk_state_machine {
  std::string apply(std::string_view command) override {
    if (before_apply) before_apply(command);
    words.emplace_back(command.substr(0, command.find(' ')));
    return std::to_string(words.size());
  }
  void snapshot(std::ostream& to) const override {
    if (before_snapshot) before_snapshot();
    if (has_empty_part) to << std::istringstream().rdbuf();
    for (const std::string& one : words) to << one << '\n';
    ++snapshots;
  }
  void restore(std::istream& from) override {
    if (before_restore) before_restore();
    words.assign(std::istream_iterator<std::string>(from), {});
    ++restores;
  }
  frozen_state freeze() override {
    if (!while_frozen) return {};
    return [this, copy = words](std::ostream& to) {
      while_frozen();
      for (const std::string& one : copy) to << one << '\n';
      ++snapshots;
    };
  }
  std::chrono::milliseconds group_time_step() const override { return time_step; }
  void view_changed(const view& now) override { members = now.primary ? now.members.size() : 0; }
  void leadership_changed(bool is_leader) override { leads += is_leader ? 1 : -1; }
  disk_state_machine* state_on_disk() noexcept override { return store ? this : nullptr; }
  void commit(std::string_view record, bool replaces_all) override {
    if (replaces_all) store->records.clear();
    store->records.emplace_back(record);
    store->words = words;
  }
  bool syncs_beside_commands() const override { return while_syncing != nullptr; }
  void sync() override {
    if (while_syncing) while_syncing();
    if (store->fails_to_sync) throw std::runtime_error("I/O error");
  }
  std::vector<std::string> records() override { return store->records; }

  std::vector<std::string> words;
  std::shared_ptr<word_store> store;
  std::chrono::milliseconds time_step{};
  std::atomic<std::size_t> members{0};
  std::atomic<int> leads{0};
  std::function<void(std::string_view)> before_apply;
  std::function<void()> before_snapshot, before_restore, while_frozen, while_syncing;
  std::atomic<bool> has_empty_part{false};  ///< the stream then drops the words
  mutable std::atomic<int> snapshots{0};
  std::atomic<int> restores{0};
};

class Services : public GroupTest {
 public:
  Services() { durability_.clear(); }
  ~Services() override { members_.clear(); }

 protected:
  struct member {
    std::unique_ptr<word_list> state;
    std::optional<service> handle;
  };

  [[nodiscard]] std::string folder_of(const std::string& name) const { return folder_ / name; }
  [[nodiscard]] std::string snapshot_of(const std::string& name) const {
    return folder_of(name) + "/hauberk.snapshot";
  }

  /// With a new state, as a new process has. The first that is ever started founds the group.
  result<void> try_start(const std::string& name, const std::string& more = {},
                         const std::function<void(word_list&)>& prepare = {},
                         decltype(&service::start) start = service::start) {
    member& made = members_[name];
    made.handle.reset();
    made.state = std::make_unique<word_list>();
    if (prepare) prepare(*made.state);
    std::filesystem::create_directory(folder_of(name));
    const std::string place =
        addresses_.contains(name) ? "gmcast.listen_addr=" + addresses_[name] + "; " : "";
    const auto parsed =
        config::parse(options(name, "node.state_dir=" + folder_of(name) + "; " + place + common_ +
                                        (peers_.empty() ? "pc.bootstrap=yes; " : "") + more));
    if (!parsed) return parsed.error();
    auto started = start(*parsed, *made.state, hooks_of_(name));
    if (!started) return started.error();
    made.handle = std::move(*started);
    if (!place.empty()) return {};
    if (auto caught_up = at(name).read([] {}, patience); !caught_up) return caught_up;
    for (const auto& one : at(name).current_view().value_or(view{}).members)
      if (one.name == name) addresses_[name] = one.address;
    peers_ += (peers_.empty() ? "" : ",") + addresses_.at(name);
    return {};
  }
  void begin(const std::string& name, const std::string& more = {},
             const std::function<void(word_list&)>& prepare = {}) {
    const auto started = try_start(name, more, prepare);
    if (!started) throw std::runtime_error(name + " did not start: " + started.error().text);
  }
  void begin_three() {
    for (const char* name : {"a", "b", "c"}) begin(name);
    await_keepers("a", 3);
  }
  /// With c as the founder. A donor keeps its history for a member that has just taken a copy.
  void begin_three_at_c() {
    for (const char* name : {"c", "a", "b"}) begin(name);
    await_keepers("c", 3);
    begin("c");  // now it knows its peers
    await_keepers("c", 3);
  }
  /// Without their labels.
  std::string metrics_of(const std::string& name) {
    std::string all;
    std::istringstream lines(at(name).prometheus());
    for (std::string line; std::getline(lines, line);)
      all += line.substr(0, line.find('{')) + line.substr(line.rfind(' ')) + '\n';
    return all;
  }
  void await_keepers(const std::string& name, int count) {
    ASSERT_TRUE(eventually([&] {
      const std::string all = metrics_of(name);
      return all.find("\nhauberk_keepers_present " + std::to_string(count) + "\n") != std::string::npos &&
             all.find("\nhauberk_durable_changing 0\n") != std::string::npos;
    }));
  }

  service& at(const std::string& name) { return members_.at(name).handle.value(); }
  word_list& state(const std::string& name) { return *members_.at(name).state; }

  std::string submit(const std::string& name, const std::string& command) {
    const auto told = at(name).submit(command, patience);
    return told ? *told : "error: " + told.error().text;
  }
  std::vector<std::string> read(const std::string& name) {
    std::vector<std::string> all;
    const auto done = at(name).read([&] { all = state(name).words; }, patience);
    EXPECT_TRUE(done) << name << ": " << done.error().text;
    return all;
  }
  /// Writes more than the history files hold.
  void flood(const std::string& name) {
    for (int i = 0; i < 400; ++i)
      ASSERT_THAT(submit(name, "flood " + std::string(60'000, 'x')),
                  testing::Not(testing::StartsWith("error")));
  }

  const temp_dir folder_;
  std::string common_ = "gcache.size=8M; gcache.mem_size=1M; ";
  std::function<host(const std::string&)> hooks_of_ = [this](const auto& name) { return words_.hooks(name); };
  std::map<std::string, member> members_;
  std::map<std::string, std::string> addresses_;
};

}  // namespace hauberk::test
