// `hauberk status` at real groups: what it says of them, and how it ends.
#include <fcntl.h>
#include <gmock/gmock.h>
#include <unistd.h>

#include <atomic>
#include <future>

#include "hauberk/group.hpp"
#include "hauberk/service.hpp"
#include "tool/running_group.hpp"

namespace hauberk::test {
namespace {

using nlohmann::json;
using testing::AllOf;
using testing::HasSubstr;

class Status : public RunningGroup {
 protected:
  [[nodiscard]] said status(std::size_t i, const std::vector<std::string>& more = {}) const {
    std::vector<std::string> arguments = {"status", "--config", config(i)};
    arguments.insert(arguments.end(), more.begin(), more.end());
    return tool(arguments);
  }
  /// Until it ends with this code.
  said status_once(std::size_t i, int code, const std::vector<std::string>& more = {}) {
    said answer;
    EXPECT_TRUE(eventually([&] { return (answer = status(i, more)).code == code; }))
        << answer.code << '\n'
        << answer.out << answer.err;
    return answer;
  }
  void kill(std::size_t i) {
    nodes_[i]->send_signal(SIGKILL);
    EXPECT_EQ(nodes_[i]->wait_exit(), 128 + SIGKILL);
  }
};

TEST_F(Status, ShowsTheProblemOfAProgramUntilThatTakesItBack) {
  more_ = "pc.bootstrap=yes\n";
  write_config(0);
  const auto options = hauberk::config::load(config(0));
  ASSERT_TRUE(options) << options.error().text;
  auto program = group::join(*options);
  ASSERT_TRUE(program) << program.error().text;
  ASSERT_TRUE(program->report_problem("its disk\x1b is full"));
  const auto is_shown = [&] { return status(0).out.find("  its disk? is full") != std::string::npos; };
  EXPECT_TRUE(eventually(is_shown));
  ASSERT_TRUE(program->report_problem(""));
  EXPECT_TRUE(eventually([&] { return !is_shown(); }));
}

TEST_F(Status, ShowsTheTaskOfAProgramAsPlainTextAndStaysWell) {
  more_ = "pc.bootstrap=yes\n";
  write_config(0);
  const auto options = hauberk::config::load(config(0));
  ASSERT_TRUE(options) << options.error().text;
  auto program = group::join(*options);
  ASSERT_TRUE(program) << program.error().text;
  const auto shows = [&](const std::string& text, const std::vector<std::string>& more = {}) {
    return eventually([&] { return status(0, more).out.find(text) != std::string::npos; });
  };

  // An escape, a line feed, U+009B, a byte that is no UTF-8, and U+00A7, which is harmless.
  ASSERT_TRUE(program->report_task("ALTER\x1b[2J\n\xC2\x9B \xFF \xC2\xA7 \"t\""));
  EXPECT_TRUE(shows("\nALTER?[2J?? \uFFFD \u00A7 \"t\": running at n1\n"));
  EXPECT_TRUE(shows("\"task\":\"ALTER?[2J?? \uFFFD \u00A7 \\\"t\\\"\",\"task_finished\":false", {"--json"}));
  EXPECT_THAT(status_once(0, 0, {"--members", "1"}).out, HasSubstr("\nall well\n"));

  ASSERT_TRUE(program->report_task(std::string(100'000, 'x'), true));
  EXPECT_TRUE(shows('\n' + std::string(1024, 'x') + ": finished at n1\n"));

  ASSERT_TRUE(program->report_task("", true));
  EXPECT_TRUE(shows(R"("task":null,"task_finished":null)", {"--json"}));
  EXPECT_THAT(status(0).out, testing::Not(HasSubstr("finished at")));
}

/// Its snapshot has 3 MiB. `restore` stops in the middle while `is_slow`.
struct slow_state : state_machine {
  std::string apply(std::string_view /*command*/) override { return {}; }
  void snapshot(std::ostream& to) const override { to << std::string(3U << 20U, 'x'); }
  void restore(std::istream& from) override {
    from.ignore(1U << 20U);
    is_slow.wait(true);
  }
  std::atomic<bool> is_slow{true};
};

TEST_F(Status, ShowsTheProgressOfACopyAtBothEnds) {
  more_ = "pc.bootstrap=yes\n";
  write_config(0);
  more_.clear();
  write_config(1);
  auto donor = group::join(hauberk::config::load(config(0)).value());
  ASSERT_TRUE(donor) << donor.error().text;
  host hooks{.needs_copy = true};
  hooks.take_state = [](stream& from, const recovered_position& at) -> result<recovered_position> {
    std::vector<std::byte> piece(1U << 20U);
    while (from.read(piece).value() != 0) continue;
    return at;
  };
  auto joiner = std::async(std::launch::async, [&] {
    return group::join(hauberk::config::load(config(1)).value(), std::nullopt, hooks);
  });
  std::optional<event> next;
  do next = donor->receive();
  while (!std::holds_alternative<state_request>(next.value()));
  stream& to = std::get<state_request>(*next).to;
  ASSERT_TRUE(to.write(std::vector<std::byte>(2U << 20U)));
  for (const char* line : {"\nn1 gives a copy of its state to n2: 2.0 MiB in ",
                           "n2 is getting its data, and joins afterwards\n"
                           "  n2 takes a copy of the state from n1: 2.0 MiB in "})
    EXPECT_TRUE(eventually([&] { return status(0).out.find(line) != std::string::npos; })) << status(0).out;
  EXPECT_TRUE(to.finish());
  EXPECT_TRUE(joiner.get());
  EXPECT_TRUE(eventually([&] { return status(0).out.find(" copy ") == std::string::npos; }));
}

TEST_F(Status, ShowsARestoreAtTheStartAndThenWhatTheServiceReports) {
  const temp_dir state_dir;
  more_ = "pc.bootstrap=yes\nnode.state_dir=" + (state_dir / "") + "\n";
  write_config(0);
  const auto options = hauberk::config::load(config(0)).value();
  slow_state state;
  ASSERT_TRUE(service::start(options, state).value().stop());
  service again = service::launch(options, state).value();
  ASSERT_TRUE(again.report_problem("its cache is cold"));
  ASSERT_TRUE(again.report_task("warming up"));
  const auto shows = [&](const std::string& text) {
    return eventually([&] { return status(0).out.find(text) != std::string::npos; });
  };
  EXPECT_TRUE(shows("n1 restores a snapshot of 3.0 MiB: 1.")) << status(0).out;
  state.is_slow = false;
  state.is_slow.notify_all();
  EXPECT_TRUE(shows("  its cache is cold."));
  EXPECT_TRUE(shows("\nwarming up: running at n1\n"));
}

TEST_F(Status, AllIsWell) {
  start_all();
  nodes_[0]->write("one\ntwo\nthree\n");
  ASSERT_TRUE(eventually([&] { return stories_[2]->messages().size() == 3; }));
  const said plain = status_once(1, 0, {"--members", "3"});
  EXPECT_THAT(plain.out,
              AllOf(HasSubstr("g: primary, as n2 knows it at 20"), HasSubstr("\nmember  position  "),
                    HasSubstr("leads\n"), HasSubstr("\nall well\n")));

  // Every one of them is asked, and all tell the same.
  for (const std::size_t asked : {0U, 1U, 2U}) {
    const said answer = status_once(0, 0, {"--json", "--peer", address(asked)});
    std::istringstream lines(answer.out);
    std::vector<json> all;
    for (std::string line; std::getline(lines, line);) all.push_back(json::parse(line));
    ASSERT_EQ(all.size(), 4U) << answer.out;
    int leaders = 0;
    for (std::size_t i = 0; i < 3; ++i) {
      EXPECT_EQ(all[i]["name"], name(i));
      EXPECT_EQ(all[i]["weight"], 1);
      EXPECT_GE(all[i]["position"], 6);
      EXPECT_EQ(all[i]["behind"], 0);
      EXPECT_GT(all[i]["not_after"], all[3]["time"]);
      leaders += all[i]["leader"] == true ? 1 : 0;
    }
    EXPECT_EQ(leaders, 1);
    const json& view = stories_[0]->events("view").back();
    EXPECT_EQ(all[3]["asked"], name(asked));
    EXPECT_EQ(all[3]["primary"], true);
    EXPECT_EQ(all[3]["view"], view["number"]);
    EXPECT_EQ(all[3]["history"], view["history"]);
    EXPECT_EQ(all[3]["well"], true);
  }
}

TEST_F(Status, WhoIsMissingAndWhoHasNoQuorum) {
  start_all();
  const said more = status(0, {"--members", "4"});
  EXPECT_EQ(more.code, 8);
  EXPECT_THAT(more.out, HasSubstr("\nthe group has 3 of 4 members\n"));
  kill(2);
  EXPECT_THAT(status_once(0, 8, {"--members", "3"}).out, HasSubstr("n1"));
  // Two of three are a group.
  const std::string lacks = "\nthe members are well, but n3 is missing\n";
  EXPECT_THAT(status_once(0, 0).out, HasSubstr(lacks));
  EXPECT_THAT(status_once(0, 0, {"--peer", address(1)}).out, HasSubstr(lacks));
  EXPECT_THAT(status_once(0, 0, {"--json"}).out, HasSubstr(R"("absent_peers":[")" + address(2) + "\"]"));
  EXPECT_THAT(status_once(0, 8, {"--members", "3"}).out,
              AllOf(testing::ContainsRegex("\nn3 .* missing\n"), testing::EndsWith("\nn3 is missing\n")));
  EXPECT_THAT(status_once(0, 0, {"--members", "2"}).out, HasSubstr("\nall well\n"));
  const said dead = status(2);
  EXPECT_EQ(dead.code, 5);
  EXPECT_THAT(dead.err, HasSubstr(address(2) + ": cannot be reached: Connection refused"));
  kill(1);
  said alone;
  EXPECT_TRUE(eventually([&] {
    alone = status(0);
    return alone.out.starts_with("g: not primary");
  })) << alone.out;
  EXPECT_EQ(alone.code, 8);
  EXPECT_THAT(alone.out,
              AllOf(HasSubstr("\nno quorum among the members that answer: their writes are stopped\n"),
                    testing::ContainsRegex("\nn2 .*does not answer")));
  // Both would fail without a quorum.
  EXPECT_THAT(alone.out, testing::Not(testing::ContainsRegex("member evict|[Aa]dd (an)?other")));
}

TEST_F(Status, AGoodFirstStartLogsAFewLines) {
  more_ = "pc.durable=yes\ngcache.size=16M\npc.bootstrap_expect=n1,n2,n3\n";
  for (std::size_t i = 0; i < 3; ++i) {
    write_config(i);
    start(i);
  }
  ASSERT_TRUE(eventually([&] { return status(0, {"--members", "3"}).code == 0; }));
  for (const auto& node : nodes_) {
    const std::string log = node->err();
    EXPECT_LE(std::ranges::count(log, '\n'), 8) << log;
    EXPECT_THAT(log, AllOf(HasSubstr("view "), testing::Not(HasSubstr("firewall"))));
  }
}

TEST_F(Status, ARestartedKeeperNamesThoseThatItNeeds) {
  more_ = "pc.durable=yes\ngcache.size=16M\n";
  start_all();
  ASSERT_TRUE(eventually([&] { return status(0, {"--members", "3"}).code == 0; }));
  for (const auto& node : nodes_) node->send_signal(SIGSTOP);
  for (const std::size_t i : {0U, 1U, 2U}) kill(i);
  start(1);
  said alone;
  EXPECT_TRUE(eventually([&] { return (alone = status(1)).out.find("it needs") != std::string::npos; }));
  EXPECT_THAT(alone.out, AllOf(HasSubstr("n1"), HasSubstr("are then lost")));
  EXPECT_THAT(alone.out, testing::Not(testing::ContainsRegex("member evict|[Aa]dd (an)?other")));
  EXPECT_EQ(alone.code, 8);
}

TEST_F(Status, ANodeThatIsInNoGroupYet) {
  write_config(1);
  start(1);
  EXPECT_THAT(status_once(1, 8).out,
              AllOf(HasSubstr("g: not primary"), HasSubstr("in no view of the group yet")));
  const said answer = status(1, {"--json"});
  EXPECT_EQ(answer.code, 8);
  const json told = json::parse(answer.out);
  EXPECT_EQ(told["primary"], false);
  EXPECT_EQ(told["members"], 0);
  const said bare = tool({"status"});
  EXPECT_EQ(bare.code, 2);
  EXPECT_THAT(bare.err, HasSubstr("see hauberk status --help"));
  EXPECT_EQ(tool({"status", "--config", config(1), "--watch", "0"}).code, 2);
}

TEST_F(Status, GoesOnUntilItIsEndedOrNobodyReads) {
  start_all();
  process watching({"status", "--config", config(0), "--watch"});
  const auto answers = [&] {
    const auto lines = watching.lines();
    return std::count(lines.begin(), lines.end(), "all well");
  };
  EXPECT_TRUE(eventually([&] { return answers() >= 2; })) << watching.out() << watching.err();
  watching.send_signal(SIGINT);
  EXPECT_EQ(watching.wait_exit(), 0);
  EXPECT_TRUE(watching.out().ends_with("\nall well\n")) << watching.out();

  std::array<int, 2> ends{};
  ASSERT_EQ(::pipe2(ends.data(), O_CLOEXEC), 0);
  process unread({"status", "--config", config(0), "--watch", "3600"}, ends[1]);
  ::close(ends[1]);
  char first = 0;
  EXPECT_EQ(::read(ends[0], &first, 1), 1);
  ::close(ends[0]);
  EXPECT_EQ(unread.wait_exit(), 0) << "it does not wait for the next answer: " << unread.err();
}

}  // namespace
}  // namespace hauberk::test
