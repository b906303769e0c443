// `hauberk rotate` against running processes: asked by somebody who is no member, decided by all.
#include <filesystem>
#include <sstream>

#include "tool/running_group.hpp"

namespace hauberk::test {
namespace {

using nlohmann::json;
using testing::AllOf;
using testing::HasSubstr;

class Rotate : public RunningGroup {
 protected:
  Rotate() {
    more_ = "socket.ssl=no\n";
    for (std::size_t i = 0; i < 3; ++i) write_config(i);
  }
  static std::vector<json> events(const process& of, const std::string& kind) {
    return story(of).events(kind);
  }
};

TEST_F(Rotate, FromPlaintextToTlsAndFurtherByAnyMember) {
  start_all();
  const std::string away = files_[2].key + ".away";
  std::filesystem::rename(files_[2].key, away);
  said answer = rotate(0, {"--dry-run", "socket.ssl=yes"});
  EXPECT_EQ(answer.code, 5) << answer.err;
  EXPECT_THAT(answer.out,
              AllOf(HasSubstr("nothing has changed: n3 cannot: socket.ssl_key"), HasSubstr("cannot open")));
  std::filesystem::rename(away, files_[2].key);
  answer = rotate(1, {"--dry-run", "socket.ssl=yes"});
  EXPECT_EQ(answer.code, 0) << answer.out << answer.err;
  EXPECT_EQ(answer.out, "possible: all 3 members can\n");
  const std::size_t views = events(*nodes_[0], "view").size();
  answer = rotate(2, {"socket.ssl=yes"});
  EXPECT_EQ(answer.code, 0) << answer.out << answer.err;
  EXPECT_THAT(answer.out, HasSubstr("done: policy number 2 is in force at all 3 members"));
  for (const auto& one : nodes_)
    EXPECT_TRUE(eventually([&] {
      const auto steps = events(*one, "policy");
      return !steps.empty() && steps.back()["step"] == "activated" && steps.back()["number"] == 2;
    })) << one->err();

  answer = rotate(0, {"--options", "node.state_dir=", "socket.ssl_compression=zstd"});
  EXPECT_EQ(answer.code, 5);
  EXPECT_THAT(answer.err, HasSubstr("if it speaks TLS by now")) << "the option file still says plaintext";
  answer = rotate(0, {"--json", "socket.ssl_compression=zstd"});
  EXPECT_EQ(answer.code, 0) << "the state file knows better: " << answer.err;
  const json told = json::parse(answer.out);
  EXPECT_EQ(told["event"], "rotate");
  EXPECT_EQ(told["ok"], true);
  EXPECT_EQ(told["reason"], "ok");
  EXPECT_THAT(told["text"].get<std::string>(), HasSubstr("policy number 3"));
  answer = rotate(1, {"--options", "socket.ssl=yes", "--peer", "127.0.0.1:" + std::to_string(ports_[0]),
                      "socket.ssl=no"});
  EXPECT_EQ(answer.code, 5);
  EXPECT_THAT(answer.out, HasSubstr("there is no way back"));
  answer = rotate(1, {"--options", "socket.ssl=yes", "socket.ssl_profile=lax"});
  EXPECT_EQ(answer.code, 2);
  EXPECT_THAT(answer.out, HasSubstr("socket.ssl_profile=lax is not allowed"));
  EXPECT_EQ(events(*nodes_[0], "view").size(), views) << "no view has changed";
}

TEST_F(Rotate, TheOptionFileNamesOtherFilesAtAHangup) {
  start_all();
  ASSERT_EQ(rotate(0, {"socket.ssl=yes"}).code, 0);
  test_ca next("next-ca");
  std::ofstream(dir_ / "both.pem") << content_of(ca_.files().cert) << content_of(next.files().cert);
  const auto read_again = [&](std::size_t i) {
    files_[i].ca = dir_ / "both.pem";
    write_config(i);
    nodes_[i]->send_signal(SIGHUP);
    return eventually([&] {
      return nodes_[i]->err().find("than the group: this node proposes them") != std::string::npos;
    });
  };
  // Each proposes what it has, and the first two learn that the third one lacks it.
  for (const std::size_t i : {1U, 2U, 0U}) ASSERT_TRUE(read_again(i)) << nodes_[i]->err();
  for (const auto& one : nodes_)
    EXPECT_TRUE(eventually([&] {
      const auto steps = events(*one, "policy");
      return std::any_of(steps.begin(), steps.end(),
                         [](const json& each) { return each["step"] == "activated" && each["number"] == 3; });
    })) << one->err();
  // Only now: a change of the policy ends the link of a visitor.
  const said answer = rotate(1, {"--options", "socket.ssl=yes", "--ca"});
  EXPECT_EQ(answer.code, 0) << answer.out << answer.err;
}

// A new authority's certificates for all, by the runbook of docs/certificates.md and one word to any member a
// step.
TEST_F(Rotate, AllMembersTakeUpNewLeavesWhenEachOfThemCan) {
  test_ca next("next-ca");
  const std::string old_anchor = content_of(ca_.files().cert), new_anchor = content_of(next.files().cert);
  const auto bundle = [&](std::size_t i) { return dir_ / (name(i) + "-ca.pem"); };
  const auto write_bundles = [&](const std::string& anchors) {
    for (std::size_t i = 0; i < 3; ++i) std::ofstream(bundle(i)) << anchors;
  };
  write_bundles(old_anchor);
  for (std::size_t i = 0; i < 3; ++i) files_[i].ca = bundle(i);
  more_ = "socket.ssl=yes\n";
  start_all();
  const std::vector<std::string> tls = {"--options", "socket.ssl=yes"};
  const auto say = [&](std::size_t i, std::vector<std::string> more) {
    more.insert(more.begin(), tls.begin(), tls.end());
    return rotate(i, more);
  };
  const std::size_t views = events(*nodes_[0], "view").size();
  said answer = say(0, {"--leaves", "--dry-run"});
  EXPECT_EQ(answer.code, 0) << answer.out << answer.err;
  EXPECT_THAT(
      answer.out,
      AllOf(HasSubstr("n1 would show certificate CN=n1"), HasSubstr("n3 would show certificate CN=n3"),
            HasSubstr("it is the same as before"), HasSubstr("possible: all 3 members can")));

  write_bundles(old_anchor + new_anchor);
  ASSERT_EQ((answer = say(1, {"--ca"})).code, 0) << answer.out << answer.err;
  const auto take = [&](std::size_t i, const node_files& from) {
    std::filesystem::copy_file(from.cert, files_[i].cert, std::filesystem::copy_options::overwrite_existing);
    std::filesystem::copy_file(from.key, files_[i].key, std::filesystem::copy_options::overwrite_existing);
  };
  for (const std::size_t i : {0U, 1U}) take(i, next.node(name(i)));
  std::filesystem::remove(files_[2].key);
  answer = say(0, {"--leaves"});
  EXPECT_EQ(answer.code, 3) << answer.out << answer.err;
  EXPECT_THAT(answer.out, AllOf(HasSubstr("n3 cannot: socket.ssl_key: "), HasSubstr("nothing has changed"),
                                testing::Not(HasSubstr("n1 shows"))));
  EXPECT_EQ(nodes_[0]->err().find("certificates were loaded again, as number"), std::string::npos);

  take(2, next.node(name(2)));
  answer = say(1, {"--leaves", "--json", "--peer", "127.0.0.1:" + std::to_string(ports_[2])});
  EXPECT_EQ(answer.code, 0) << answer.out << answer.err;
  std::istringstream lines(answer.out);
  std::vector<std::string> seen;
  for (std::string line; std::getline(lines, line);) {
    const json one = json::parse(line);
    EXPECT_EQ(one["ok"], true) << line;
    EXPECT_EQ(one["text"].get<std::string>().find("the same as before"), std::string::npos) << line;
    seen.push_back(one["member"]);
  }
  std::sort(seen.begin(), seen.end());
  EXPECT_EQ(seen, (std::vector<std::string>{"n1", "n2", "n3"}));

  // Whoever still showed an old certificate would be named, and this be refused.
  write_bundles(new_anchor);
  ASSERT_EQ((answer = say(2, {"--ca"})).code, 0) << answer.out << answer.err;
  EXPECT_EQ(events(*nodes_[0], "view").size(), views) << "no view has changed";
}

TEST_F(Rotate, TakesALineOfOptionsAsBenchPrintsIt) {
  start_all();
  const said answer = rotate(0, {"socket.ssl_compression=lz4; gcs.fc_policy=demote"});
  EXPECT_EQ(answer.code, 0) << answer.out << answer.err;
  EXPECT_TRUE(eventually([&] { return !events(*nodes_[0], "policy").empty(); }));
  EXPECT_THAT(events(*nodes_[0], "policy").at(0)["text"].get<std::string>(),
              AllOf(HasSubstr("lz4"), HasSubstr("demote")));
}

TEST_F(Rotate, TheLinkMatrixShowsTheCutOver) {
  start_all();
  const auto links = [&](std::size_t i, std::vector<std::string> more) {
    more.insert(more.begin(), {"links", "--config", config(i)});
    process one(more);
    const int code = one.wait_exit(std::chrono::seconds(60));
    return said{code, one.out(), one.err()};
  };
  said answer;
  EXPECT_TRUE(eventually([&] { return (answer = links(0, {})).code == 0; })) << answer.out << answer.err;
  EXPECT_THAT(answer.out,
              AllOf(HasSubstr("view "), HasSubstr(", as n1 knows it"),
                    HasSubstr("n2: no certificate is known of it"), HasSubstr("n1 - n2: plaintext, policy "),
                    HasSubstr("3 links of 3 members, all plaintext; both ends")));
  ASSERT_EQ(rotate(2, {"socket.ssl=yes"}).code, 0);
  const std::string peer = "127.0.0.1:" + std::to_string(ports_[1]);
  EXPECT_TRUE(eventually([&] {
    answer = links(0, {"--options", "socket.ssl=yes", "--peer", peer});
    return answer.code == 0 && answer.out.find("all TLSv1.3") != std::string::npos;
  })) << answer.out
      << answer.err;
  EXPECT_THAT(answer.out,
              AllOf(HasSubstr("policy number 2, as n2 knows it"), HasSubstr("n1: CN=n1, names n1, until "),
                    HasSubstr("3 links of 3 members, all ")));
  answer = links(1, {"--options", "socket.ssl=yes", "--json"});
  EXPECT_EQ(answer.code, 0) << answer.err;
  std::istringstream lines(answer.out);
  std::size_t agreed = 0;
  json last;
  for (std::string line; std::getline(lines, line);) {
    last = json::parse(line);
    if (last["event"] == "link" && last["word"] == "agreed" && last["encrypted"] == true) ++agreed;
  }
  EXPECT_EQ(agreed, 6U);
  EXPECT_EQ(last["whole"], true);
  EXPECT_EQ(last["encrypted"], 3);
  EXPECT_EQ(links(1, {}).code, 0) << "its state file knows that the group is encrypted by now";
  answer = links(1, {"--options", "node.state_dir="});
  EXPECT_EQ(answer.code, 5) << "its option file says plaintext";
  EXPECT_THAT(answer.err, HasSubstr("if it speaks TLS by now"));
}

TEST_F(Rotate, WhatIsWrongIsSaidAtOnce) {
  said answer = rotate(0, {"socket.ssl=yes"});
  EXPECT_EQ(answer.code, 5) << "nobody listens";
  EXPECT_THAT(answer.err, HasSubstr("127.0.0.1:" + std::to_string(ports_[0])));
  answer = rotate(0, {"nonsense"});
  EXPECT_EQ(answer.code, 2);
  EXPECT_THAT(answer.err, HasSubstr("'nonsense': expected KEY=VALUE"));
  answer = rotate(0, {});
  EXPECT_EQ(answer.code, 2);
  EXPECT_THAT(answer.err, HasSubstr("nothing to change"));
  answer = rotate(0, {"--leaves", "--ca"});
  EXPECT_EQ(answer.code, 2);
  EXPECT_THAT(answer.err, HasSubstr("--leaves cannot be combined"));
  answer = rotate(0, {"--leaves"});
  EXPECT_EQ(answer.code, 5) << "nobody listens";
  EXPECT_THAT(answer.err, HasSubstr("127.0.0.1:" + std::to_string(ports_[0])));
}

}  // namespace
}  // namespace hauberk::test
