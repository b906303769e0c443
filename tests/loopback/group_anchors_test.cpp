// A CA changes the way every cluster's manual says: files at each node, and a restart or a reload each. The
// group is primary throughout, messages flow, and nobody calls a command of ours.
#include <gmock/gmock.h>

#include "loopback/group_load.hpp"

namespace hauberk::test {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

struct how {
  const char* name;
  std::array<std::size_t, 3> order;
  bool has_state;
};

/// Nodes start and stop all the time, beside each other in one process: that is no silence.
constexpr const char* patient = "evs.suspect_timeout=PT5S; evs.inactive_timeout=PT15S";

class GroupAnchors : public GroupTest, public testing::WithParamInterface<how> {
 public:
  ~GroupAnchors() override { end_load(); }

 protected:
  void begin(const std::function<node_files(const std::string&)>& made) {
    for (std::size_t i = 0; i < 3; ++i) {
      files_.emplace_back(dir_, name_of(i));
      files_[i].install(made(name_of(i)));
      nodes_.emplace_back();
      ASSERT_EQ(bring_up(i, i == 0 ? "; pc.bootstrap=yes" : ""), "");
    }
    ASSERT_TRUE(all_are_in()) << words_.said();
    loading_ = std::thread([this] {
      for (std::size_t i = 0; !is_done_; ++i) {
        const std::lock_guard hold(loading_mutex_);
        if (nodes_[i % 3] != nullptr) nodes_[i % 3]->send("message " + std::to_string(i));
        std::this_thread::sleep_for(1ms);  // paces the load: nothing is waited for
      }
    });
    for (auto& one : nodes_) ASSERT_TRUE(one->log().wait_messages(300));
  }
  void end_load() {
    is_done_ = true;
    if (loading_.joinable()) loading_.join();
  }

  static std::string name_of(std::size_t i) { return "db" + std::to_string(i + 1); }
  std::string text_of(const std::string& name, const node_files& with, bool has_state) {
    std::string text =
        "group.name=test; node.name=" + name + "; gmcast.listen_addr=127.0.0.1:0; gmcast.peers=" + peers_ +
        "; socket.ssl_cert=" + with.cert + "; socket.ssl_key=" + with.key + "; socket.ssl_ca=" + with.ca +
        "; pc.durable=no; pc.wait_prim_timeout=PT30S; " + patient;
    if (!has_state) return text;
    std::filesystem::create_directories(dir_ / ("state-" + name));
    return text + "; node.state_dir=" + (dir_ / ("state-" + name));
  }
  /// Nothing, or why it did not come in.
  std::string bring_up(std::size_t i, const std::string& more = {}) {
    auto made = join(text_of(name_of(i), files_[i].now, GetParam().has_state) + more);
    if (!made) return made.error().text + "\n" + words_.said();
    peers_ += (peers_.empty() ? "" : ",") + ("127.0.0.1:" + std::to_string(made->port()));
    auto fresh = std::make_unique<node>(std::move(*made));
    if (!fresh->log().wait_settled()) return "it is not up to date\n" + words_.said();
    const std::lock_guard hold(loading_mutex_);
    nodes_[i] = std::move(fresh);
    return {};
  }
  void take_down(std::size_t i) {
    std::unique_ptr<node> gone;
    {
      const std::lock_guard hold(loading_mutex_);
      gone = std::move(nodes_[i]);
    }
    const auto left = (*gone)->leave();
    EXPECT_TRUE(left) << left.error().text;
    EXPECT_TRUE(gone->log().wait_farewell());
    expect_primary(*gone);
  }
  /// One after the other, as a runbook has it: messages flow at all of them before the next one goes.
  void restart(std::size_t i) {
    take_down(i);
    ASSERT_EQ(bring_up(i), "");
    ASSERT_TRUE(all_are_in()) << words_.said();
    for (auto& one : nodes_) ASSERT_TRUE(one->log().wait_messages(one->log().messages().size() + 300));
  }
  void reload(std::size_t i) { (void)(*nodes_[i])->set_option("socket.ssl_reload", "1"); }

  bool all_are_in() {
    return std::ranges::all_of(nodes_, [](auto& one) {
      return one->log().wait_members({"db1", "db2", "db3"}) && one->log().wait_settled();
    });
  }
  static void expect_primary(node& one) {
    for (const view& each : one.log().views()) EXPECT_TRUE(each.primary) << each.number;
  }
  /// No view was without a quorum, and a message of each reaches all.
  void expect_whole() {
    end_load();
    for (auto& one : nodes_) expect_primary(*one);
    for (std::size_t i = 0; i < 3; ++i) nodes_[i]->send("last of " + name_of(i));
    for (auto& one : nodes_)
      EXPECT_TRUE(eventually([&] {
        const auto all = one->log().messages();
        return std::ranges::count_if(all,
                                     [](const auto& each) { return each.text.starts_with("last of"); }) == 3;
      })) << words_.said();
  }
  /// All members go by exactly these anchors.
  void expect_anchors(const std::vector<std::string>& certificates) {
    std::set<std::string> prints;
    for (const std::string& one : certificates) prints.insert(print_of(one));
    std::string line = "socket.ssl_anchors=";
    for (const std::string& one : prints) line += (line.ends_with('=') ? "" : ",") + one;
    for (auto& one : nodes_)
      EXPECT_TRUE(eventually([&] {
        return (*one)->current_view()->policy.find(line + "\n") != std::string::npos;
      })) << "expected "
          << line << ", got " << (*one)->current_view()->policy << words_.said();
  }
  static std::string print_of(const std::string& certificate) {
    std::string hex;
    const std::string print = run("openssl x509 -noout -fingerprint -sha256 -in " + certificate).text;
    for (const char c : print.substr(print.find('=') + 1))
      if (std::isxdigit(static_cast<unsigned char>(c)) != 0)
        hex += static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
    return hex;
  }
  std::string both() {
    std::string path = dir_ / "both.pem";
    EXPECT_EQ(run("cat " + ca_.files().cert + " " + next_.files().cert + " > " + path).status, 0);
    return path;
  }
  void install_leaf(std::size_t i, const test_ca& of, const std::string& anchors) {
    node_files made = const_cast<test_ca&>(of).node(name_of(i));
    made.ca = anchors;
    files_[i].install(made);
  }

  temp_dir dir_;
  test_ca next_{"next-ca"};
  std::vector<files> files_;
  std::vector<std::unique_ptr<node>> nodes_;
  std::mutex loading_mutex_;
  std::atomic<bool> is_done_{false};
  std::thread loading_;
};

TEST_P(GroupAnchors, ACertificateRenewedWithItsKeyAtAllNodes) {
  begin([&](const std::string& name) { return ca_.node(name); });
  const std::string fresh = dir_ / "renewed.pem";
  ASSERT_EQ(
      run("openssl req -x509 -key " + ca_.files().key + " -days 3000 -subj /CN=test-ca -out " + fresh).status,
      0);
  for (const files& one : files_) files::copy(fresh, one.now.ca);
  for (const std::size_t i : GetParam().order) restart(i);
  expect_anchors({fresh});
  expect_whole();
}

TEST_P(GroupAnchors, ACertificateRenewedWithItsKeyAtOneAfterTheOther) {
  begin([&](const std::string& name) { return ca_.node(name); });
  const std::string fresh = dir_ / "renewed.pem";
  ASSERT_EQ(
      run("openssl req -x509 -key " + ca_.files().key + " -days 3000 -subj /CN=test-ca -out " + fresh).status,
      0);
  for (const std::size_t i : GetParam().order) {
    files::copy(fresh, files_[i].now.ca);
    restart(i);
  }
  expect_anchors({fresh});
  expect_whole();
}

TEST_P(GroupAnchors, BothThenNewCertificatesThenTheNewOneAlone) {
  begin([&](const std::string& name) { return ca_.node(name); });
  for (const std::size_t i : GetParam().order) {
    files::copy(both(), files_[i].now.ca);
    restart(i);
  }
  for (const std::size_t i : GetParam().order) {
    install_leaf(i, next_, both());
    restart(i);
  }
  expect_anchors({ca_.files().cert, next_.files().cert});
  for (const std::size_t i : GetParam().order) {
    files::copy(next_.files().cert, files_[i].now.ca);
    restart(i);
  }
  const auto late = join(text_of("db4", ca_.node("db4"), false) + "; pc.wait_prim_timeout=PT2S");
  EXPECT_FALSE(late) << "nobody trusts the old authority any more";
  expect_whole();
}

TEST_P(GroupAnchors, PushedToAllNodesAtOnce) {
  begin([&](const std::string& name) { return ca_.node(name); });
  for (std::size_t i = 0; i < 3; ++i) install_leaf(i, next_, next_.files().cert);
  restart(GetParam().order[0]);
  reload(GetParam().order[1]);
  restart(GetParam().order[2]);
  expect_anchors({next_.files().cert});
  expect_whole();
}

TEST_P(GroupAnchors, ANewNodeWithOneMore) {
  begin([&](const std::string& name) { return ca_.node(name); });
  const std::string before = (*nodes_[0])->current_view()->policy;
  node_files wide = ca_.node("db4");
  wide.ca = both();
  auto more = join(text_of("db4", wide, false));
  ASSERT_TRUE(more) << more.error().text << words_.said();
  node fourth(std::move(*more));
  EXPECT_TRUE(fourth.log().wait_members({"db1", "db2", "db3", "db4"})) << words_.said();
  EXPECT_EQ(fourth->current_view()->policy, before) << "nobody else has it";
  const auto stranger = join(text_of("db5", next_.node("db5"), false) + "; pc.wait_prim_timeout=PT2S");
  EXPECT_FALSE(stranger);
  EXPECT_EQ((*nodes_[0])->current_view()->policy, before);
  for (const std::size_t i : GetParam().order) {
    files::copy(both(), files_[i].now.ca);
    reload(i);
  }
  expect_anchors({ca_.files().cert, next_.files().cert});
  EXPECT_TRUE(fourth->leave());
  ASSERT_TRUE(all_are_in()) << words_.said();
  expect_whole();
}

INSTANTIATE_TEST_SUITE_P(Orders, GroupAnchors,
                         testing::Values(how{"LastFirst", {2, 1, 0}, true},
                                         how{"FirstFirst", {0, 1, 2}, true},
                                         how{"WithoutStateFiles", {1, 2, 0}, false}),
                         [](const auto& about) { return std::string(about.param.name); });

}  // namespace
}  // namespace hauberk::test
