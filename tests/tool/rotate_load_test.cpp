// The group's policy changes by the tool alone while somebody broadcasts all the time; then members are
// killed and frozen in the middle of it. Whatever happens, the new policy is in force everywhere or nowhere,
// and the stream is the same at all.
#include <filesystem>

#include "tool/running_group.hpp"

namespace hauberk::test {
namespace {

using nlohmann::json;
using testing::HasSubstr;
using clock = std::chrono::steady_clock;

class RotateUnderLoad : public RunningGroup {
 protected:
  /// Of the policy that is in force at this member.
  std::uint64_t policy_number(std::size_t i) {
    std::uint64_t number = 0;
    for (const json& one : stories_[i]->events("view"))
      number = std::max<std::uint64_t>(number, one["policy"]);
    for (const json& one : stories_[i]->events("policy"))
      if (one["step"] == "activated") number = std::max<std::uint64_t>(number, one["number"]);
    return number;
  }
  void expect_rotated(const said& answer) {
    ASSERT_EQ(answer.code, 0) << answer.out << answer.err << nodes_[0]->err() << nodes_[1]->err();
  }
};

TEST_F(RotateUnderLoad, AllHaveTheSameStreamInTheSameViews) {
  more_ = "socket.ssl=no\n";
  start_all();
  const std::size_t views = stories_[0]->events("view").size();
  begin_load({0, 1, 2});
  expect_load_goes_on();
  bool is_plain = true;
  for (const char* change : {"socket.ssl=yes", "socket.ssl_profile=strict", "socket.ssl_compression=lz4"}) {
    const said answer =
        rotate(1, {"--options", is_plain ? "socket.ssl=no" : "socket.ssl=yes", "--json", change});
    expect_rotated(answer);
    EXPECT_LT(json::parse(answer.out)["seconds"].get<double>(), 10.0);
    is_plain = false;
  }
  expect_load_goes_on();
  expect_same_stream();
  EXPECT_EQ(stories_[0]->events("view").size(), views);
  for (std::size_t i = 0; i < 3; ++i) EXPECT_EQ(policy_number(i), 4U);
}

// As the runbook in docs/certificates.md has it: `hauberk certs` makes the files, they are copied to the
// nodes, and `hauberk rotate --ca` asks the group.
TEST_F(RotateUnderLoad, AnotherAuthorityByTheToolsAlone) {
  const std::string authority = dir_ / "authority";
  const auto certs = [&](std::vector<std::string> arguments) {
    arguments.insert(arguments.begin(), "certs");
    arguments.insert(arguments.end(), {"--dir", authority});
    const said done = tool(arguments);
    ASSERT_EQ(done.code, 0) << done.out << done.err;
  };
  const auto install = [](const std::string& from, const std::string& to) {
    std::filesystem::copy_file(from, to + ".new", std::filesystem::copy_options::overwrite_existing);
    std::filesystem::rename(to + ".new", to);
  };
  const auto install_leaf = [&](std::size_t i) {
    install(authority + "/" + name(i) + ".pem", files_[i].cert);
    install(authority + "/" + name(i) + "-key.pem", files_[i].key);
  };
  const auto install_anchors = [&](const std::string& bundle) {
    for (const node_files& one : files_) install(authority + "/" + bundle, one.ca);
  };
  certs({"--ca", "--node", "n1", "n2", "n3"});
  for (std::size_t i = 0; i < 3; ++i) {
    files_[i] = {dir_ / (name(i) + ".pem"), dir_ / (name(i) + ".key"), dir_ / (name(i) + ".ca")};
    install_leaf(i);
  }
  install_anchors("ca.pem");
  start_all();
  const std::size_t views = stories_[0]->events("view").size();
  begin_load({0, 1, 2});
  expect_load_goes_on();

  const auto began = clock::now();
  certs({"rotate-ca", "begin"});
  install_anchors("ca-bundle.pem");
  expect_rotated(rotate(0, {"--ca"}));
  certs({"rotate-ca", "switch"});
  certs({"renew", "--all"});
  for (std::size_t i = 0; i < 3; ++i) install_leaf(i);
  expect_rotated(rotate(1, {"--leaves"}));
  certs({"rotate-ca", "end"});
  install_anchors("ca-bundle.pem");
  expect_rotated(rotate(2, {"--ca"}));
  const std::chrono::duration<double> took = clock::now() - began;
  std::printf("CA rotation by the tools alone: %.3f s\n", took.count());
  EXPECT_LT(took.count(), 10.0);

  expect_load_goes_on();
  expect_same_stream();
  EXPECT_EQ(stories_[0]->events("view").size(), views);
  for (std::size_t i = 0; i < 3; ++i) EXPECT_EQ(policy_number(i), 3U);
  const said links = tool({"links", "--config", config(1)});
  EXPECT_EQ(links.code, 0) << links.out << links.err;
  EXPECT_THAT(links.out, HasSubstr("3 links of 3 members, all TLSv1.3"));
}

// The first two are killed or frozen in turns, each time a little later after the new policy was prepared:
// how that ends depends on how far it had come. The third sees it all. Nightly with more rounds:
// HAUBERK_BROKEN_ROTATIONS.
class BrokenRotation : public RotateUnderLoad, public testing::WithParamInterface<int> {
 protected:
  /// How often the member has told this step.
  std::size_t steps(std::size_t i, const std::string& step) {
    return static_cast<std::size_t>(std::ranges::count_if(
        stories_[i]->events("policy"), [&](const json& one) { return one["step"] == step; }));
  }
  /// Changes the cipher while this happens to `victim`; whether it is in force then.
  bool change(const std::string& cipher, std::size_t victim, std::chrono::milliseconds later) {
    const std::size_t prepared = steps(victim, "prepared"), activated = steps(2, "activated");
    process asking({"rotate", "--config", config(2), "--json", "socket.ssl_cipher=" + cipher});
    asking.end_input();
    EXPECT_TRUE(eventually([&] { return steps(victim, "prepared") > prepared; })) << nodes_[victim]->err();
    std::this_thread::sleep_for(later);  // chooses the moment: nothing is waited for
    nodes_[victim]->send_signal(GetParam());
    const int code = asking.wait_exit(std::chrono::seconds(60));
    EXPECT_TRUE(code == 0 || code == 5) << code << asking.out() << asking.err();
    const bool is_in_force = eventually([&] { return steps(2, "activated") > activated; },
                                        code == 0 ? patience : std::chrono::seconds(0));  // n3 says so itself
    EXPECT_EQ(is_in_force, code == 0) << asking.out();
    std::printf("%s %lld ms after it was prepared: %s", name(victim).c_str(),
                static_cast<long long>(later.count()), asking.out().c_str());
    return is_in_force;
  }
  /// Ends what `change` did to it.
  void bring_back(std::size_t victim) {
    if (GetParam() == SIGSTOP) return nodes_[victim]->send_signal(SIGCONT);
    EXPECT_EQ(nodes_[victim]->wait_exit(), 128 + SIGKILL);
    start(victim);
  }
};

TEST_P(BrokenRotation, IsInForceEverywhereOrNowhere) {
  const char* wanted = std::getenv("HAUBERK_BROKEN_ROTATIONS");
  const int rounds = wanted == nullptr ? 3 : std::atoi(wanted);
  more_ = "evs.inactive_timeout=PT2S\n";
  start_all();
  begin_load({2}, 500);
  std::uint64_t number = 1;
  for (int i = 0; i < rounds; ++i) {
    const std::size_t victim = static_cast<std::size_t>(i) % 2;
    const auto later = std::chrono::milliseconds(i * 211 % 600);
    const char* another = number % 2 == 1 ? "TLS_AES_256_GCM_SHA384" : "TLS_CHACHA20_POLY1305_SHA256";
    if (change(another, victim, later)) {
      ++number;
    } else {
      // The refusal comes before the view without the victim. Until then an old view would pass for its
      // return.
      ASSERT_TRUE(eventually([&] { return !is_whole(2); })) << nodes_[2]->err();
    }
    bring_back(victim);
    expect_all_count();
    for (std::size_t at = 0; at < 3; ++at)
      ASSERT_TRUE(eventually([&] { return policy_number(at) == number; }))
          << name(at) << " has number " << policy_number(at) << ", not " << number << nodes_[at]->err();
  }
  expect_rotated(rotate(2, {"socket.ssl_cipher=TLS_AES_128_GCM_SHA256"}));
  if (GetParam() == SIGSTOP) return expect_same_stream();
  expect_same_stream({2});
  const std::vector<std::string>& all = stories_[2]->messages();
  for (const std::size_t i : {0U, 1U}) {  // all since they were started again
    const auto is_same = [&] {
      const std::vector<std::string>& part = stories_[i]->messages();
      return !part.empty() && part.size() <= all.size() &&
             std::equal(part.rbegin(), part.rend(), all.rbegin());
    };
    EXPECT_TRUE(eventually(is_same)) << nodes_[i]->err();
  }
}

INSTANTIATE_TEST_SUITE_P(By, BrokenRotation, testing::Values(SIGKILL, SIGSTOP),
                         [](const auto& of) { return of.param == SIGKILL ? "Death" : "Freeze"; });

}  // namespace
}  // namespace hauberk::test
