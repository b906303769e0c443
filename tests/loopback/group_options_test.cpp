// Options of nodes that run: read, changed for one and for all, and refused in words; a node that is cut off;
// and a program that wants to end while it waits.
#include <gmock/gmock.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <future>

#include "loopback/group_cluster.hpp"

namespace hauberk::test {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

class GroupOptions : public GroupTest {
 protected:
  static std::string value(node& of, const std::string& key) {
    const auto found = of->get_option(key);
    return found ? *found : found.error().text;
  }
  static error refusal(node& of, const std::string& key, const std::string& wanted) {
    const auto done = of->set_option(key, wanted);
    return done ? error(errc::ok, key + "=" + wanted + " was accepted") : done.error();
  }
};

TEST_F(GroupOptions, AreToldAsTextThatMakesTheSameOnes) {
  const auto one = start("db1", "gmcast.allowed=127.0.0.1, db2; pc.weight=3");
  const std::string text = (*one)->options();
  EXPECT_THAT(text, AllOf(HasSubstr("group.name = test; "), HasSubstr("gmcast.allowed = 127.0.0.1, db2; "),
                          HasSubstr("gcs.fc_policy = throttle; "), HasSubstr("socket.ssl_reload = no; "),
                          HasSubstr("pc.bootstrap = no; "), HasSubstr("pc.weight = 3; ")));
  const auto again = config::parse(text);
  ASSERT_TRUE(again) << again.error().text << "\n" << text;
  EXPECT_EQ(again->get("socket.ssl_ca").value(), value(*one, "socket.ssl_ca"));
  EXPECT_EQ(value(*one, "wsrep_node_name"), "db1") << "other names will do";
  EXPECT_THAT(value(*one, "evs.suspect_timeot"), HasSubstr("did you mean 'evs.suspect_timeout'"));
}

TEST_F(GroupOptions, SeveralChangeTogetherOrNotAtAll) {
  const auto all = start_three();
  node& db1 = *all[0];
  const std::string before = db1->options();
  const std::string good =
      "pc.weight=2; gcs.fc_limit=32M; gcs.fc_policy=demote; socket.ssl_compression=lz4; gcs.fc_factor=0.5; ";
  for (const auto& [wrong, why] : {std::pair{"evs.suspect_timeout=junk", "evs.suspect_timeout=junk"},
                                   {"gcs.max_packet_size=junk", "gcs.max_packet_size=junk"},
                                   {"evs.inactive_timeout=PT0.1S", "at least evs.suspect_timeout"},
                                   {"gcs.fc_mimit=5", "did you mean 'gcs.fc_limit'"},
                                   {"node.name=db9", "cannot be changed while the node runs"},
                                   {"socket.ssl_reload=perhaps", "socket.ssl_reload=perhaps"},
                                   {"socket.ssl_cert=/nowhere.pem", "/nowhere.pem"},
                                   {"socket.ssl_identity=list:db1,db2", "db3"}}) {
    const auto done = db1->set_options(good + wrong);
    ASSERT_FALSE(done) << wrong;
    EXPECT_THAT(done.error().text, HasSubstr(why));
    EXPECT_EQ(db1->options(), before) << wrong;
  }
  const std::uint64_t number = db1->current_view()->policy_number;
  const auto done = db1->set_options(before + good);  // as tools do, which write back all that they have read
  ASSERT_TRUE(done) << done.error().text;
  EXPECT_EQ(value(db1, "pc.weight"), "2");
  EXPECT_EQ(value(db1, "gcs.fc_limit"), "32M");
  EXPECT_TRUE(eventually([&] { return value(*all[2], "gcs.fc_policy") == "demote"; }));
  EXPECT_EQ(value(*all[2], "socket.ssl_compression"), "lz4");
  EXPECT_TRUE(eventually([&] { return db1->current_view()->policy_number == number + 1; })) << "in one step";
  EXPECT_TRUE(db1->set_options(""));
}

TEST_F(GroupOptions, SeveralAreReadAsAtTheStartAndCheckedByWhatIsInForce) {
  const auto one = start("db1", "evs.suspect_timeout=PT30S; evs.inactive_timeout=PT60S");
  const auto set = [&](const char* line) {
    const auto done = (*one)->set_options(line);
    return done ? "" : done.error().text;
  };
  EXPECT_EQ(set("wsrep_provider_options='pc.weight=2;gcs.fc_factor=0.5'\nwsrep_provider_gcs_fc_limit=8M"),
            "");
  EXPECT_EQ(value(*one, "pc.weight") + " " + value(*one, "gcs.fc_limit"), "2 8M");
  EXPECT_EQ(set("evs.suspect_timeout=PT5S; evs.inactive_timeout=PT15S"), "");
  EXPECT_EQ(set("evs.inactive_timeout=PT6S"), "");
  const std::string before = (*one)->options();
  EXPECT_THAT(set("evs.suspect_timeout=PT20S; evs.inactive_timeout=PT7S"), HasSubstr("at least evs.suspect"));
  EXPECT_THAT(set("gcs.fc_limit=9M; socket.ssl_cert=/typo.pem; socket.ssl_reload=1"), HasSubstr("/typo.pem"));
  EXPECT_EQ((*one)->options(), before);
}

TEST_F(GroupOptions, ThoseOfTlsAreRefusedInAPlaintextGroup) {
  is_plain_ = true;
  const auto one = start("db1");
  const std::string before = (*one)->options();
  for (const std::string of_tls : {"socket.ssl_identity=ca", "socket.ssl_watch=yes", "socket.ssl_reload=1"}) {
    const auto done = (*one)->set_options("gcs.fc_policy=evict; " + of_tls);
    ASSERT_FALSE(done) << of_tls;
    EXPECT_THAT(done.error().text, HasSubstr("plaintext"));
    EXPECT_EQ((*one)->options(), before) << of_tls;
  }
}

TEST_F(GroupOptions, OfANodeChangeAtOnceAndForItAlone) {
  const auto all = start_three();
  node& db1 = *all[0];
  for (const auto& [key, wanted] : {std::pair{"evs.inactive_timeout", "PT20S"},
                                    {"gmcast.peer_timeout", "PT4S"},
                                    {"gmcast.time_wait", "PT0.5S"},
                                    {"gcs.batch_delay", "5ms"},
                                    {"gcs.fc_limit", "32M"},
                                    {"gcs.max_packet_size", "64K"},
                                    {"evs.send_window", "128K"},
                                    {"repl.max_ws_size", "200000"},
                                    {"handshake.pending_max", "32"},
                                    {"gmcast.allowed", "127.0.0.0/8"},
                                    {"gmcast.peers", "127.0.0.1:1"}}) {
    const auto done = db1->set_option(key, wanted);
    EXPECT_TRUE(done) << done.error().text;
    EXPECT_EQ(value(db1, key), wanted);
    EXPECT_NE(value(*all[1], key), wanted) << "is the other's own";
  }
  EXPECT_EQ(db1->broadcast(bytes_of(std::string(200'001, 'x'))).error().code, errc::payload_too_large);
  EXPECT_EQ(db1->broadcast(std::array{bytes_of(std::string(70'000, 'x')), bytes_of(std::string(70'000, 'x'))})
                .error()
                .code,
            errc::payload_too_large)
      << "they never fit the window";
  // In pieces now, beside what goes whole.
  for (int i = 0; i < 5; ++i) db1.send(std::string(199'999, static_cast<char>('a' + i)));
  ASSERT_TRUE(db1->set_option("gcs.max_packet_size", "1M"));
  for (int i = 0; i < 5; ++i) db1.send(std::string(199'999, static_cast<char>('f' + i)));
  for (const auto& each : all) ASSERT_TRUE(each->log().wait_messages(10)) << words_.said();
  EXPECT_EQ(all[2]->log().messages(), db1.log().messages());
  EXPECT_EQ(db1.log().messages().back().text, std::string(199'999, 'j'));
}

TEST_F(GroupOptions, OfTheGroupChangeAtAllMembersAndAreToldByAll) {
  const auto all = start_three();
  const auto views = all[0]->log().views().size();
  ASSERT_TRUE((*all[1])->set_option("evs.suspect_timeout", "PT4S")) << words_.said();
  ASSERT_TRUE((*all[2])->set_option("gcs.fc_policy", "demote", std::chrono::milliseconds::max()))
      << words_.said();
  ASSERT_TRUE((*all[0])->set_option("pc.weight", "2")) << words_.said();
  for (const auto& each : all) {
    EXPECT_TRUE(eventually([&] { return value(*each, "gcs.fc_policy") == "demote"; }));
    EXPECT_EQ(value(*each, "evs.suspect_timeout"), "PT4S");
  }
  EXPECT_TRUE(eventually([&] { return value(*all[0], "pc.weight") == "2"; }));
  EXPECT_EQ(value(*all[1], "pc.weight"), "1");
  EXPECT_TRUE(eventually([&] { return all[0]->log().views().size() == views + 1; }))
      << "for the weight alone";
  const error why = refusal(*all[0], "evs.keepalive_period", "PT2S");
  EXPECT_EQ(why.code, errc::bad_option);
  EXPECT_THAT(why.text, HasSubstr("at least three times evs.keepalive_period=PT2S"));
  // Whoever comes with another one would judge silence differently: it is no member.
  const auto other = join(options("db4", "evs.suspect_timeout=PT3S; pc.wait_prim_timeout=PT2S"));
  ASSERT_FALSE(other);
  EXPECT_THAT(other.error().text, HasSubstr("evs.suspect_timeout is"));
}

TEST_F(GroupOptions, ThatStayAsTheyAreSayWhy) {
  const auto one = start("db1");
  for (const auto& [key, wanted, part] :
       {std::tuple{"gcache.size", "64M", "cannot be changed while the node runs"},
        {"gmcast.segment", "1", "cannot be changed while the node runs"},
        {"gcache.sise", "1", "did you mean 'gcache.size'"},
        {"evs.inactive_timeout", "soon", "a duration"},
        {"evs.inactive_timeout", "1ms", "at least evs.suspect_timeout"},
        {"evs.send_window", "1G", "at most gcache.size"},
        {"gmcast.isolate", "2", "expected 0 or 1"},
        {"pc.weight", "256", "expected 0 to 255"}}) {
    const error why = refusal(*one, key, wanted);
    EXPECT_EQ(why.code, errc::bad_option) << key;
    EXPECT_THAT(why.text, HasSubstr(part));
  }
  EXPECT_EQ(refusal(*one, "pc.bootstrap", "yes").code, errc::refused) << "it is primary already";
  EXPECT_TRUE((*one)->set_option("pc.bootstrap", "no"));
}

TEST_F(GroupOptions, ANodeThatIsCutOffIsMissedAndComesBack) {
  const auto all = start_three();
  ASSERT_TRUE((*all[2])->set_option("gmcast.isolate", "1"));
  EXPECT_EQ(value(*all[2], "gmcast.isolate"), "1");
  ASSERT_TRUE(all[2]->log().wait_not_primary()) << words_.said();
  ASSERT_TRUE(all[0]->log().wait_members({"db1", "db2"})) << words_.said();
  all[0]->send("without it");
  EXPECT_EQ((*all[2])->metrics().links_up, 0U);
  ASSERT_TRUE((*all[2])->set_option("gmcast.isolate", "0"));
  for (const auto& each : all) ASSERT_TRUE(each->log().wait_members({"db1", "db2", "db3"})) << words_.said();
  ASSERT_TRUE(all[2]->log().wait_messages(1));
  const auto late = start("db4");  // dials the ports again, too
  ASSERT_TRUE(late->log().wait_members({"db1", "db2", "db3", "db4"})) << words_.said();
}

// A process that crashes may live on for minutes, while the system writes its memory to the disk: here it
// only waits in its handler.
TEST_F(GroupOptions, ACrashHandlerCutsItsNodeOff) {
  static group* crashing = nullptr;
  std::array<int, 2> ports{}, go{};
  ASSERT_EQ(::pipe(ports.data()), 0);
  ASSERT_EQ(::pipe(go.data()), 0);
  const std::string text = options("db1", "pc.bootstrap=yes");
  const pid_t child = ::fork();
  if (child == 0) {
    auto seat = join(text);
    if (!seat) ::_exit(1);
    crashing = &*seat;
    std::signal(SIGSEGV, [](int) {
      crashing->isolate();
      for (;;) ::pause();
    });
    const std::uint16_t port = seat->port();
    if (::write(ports[1], &port, sizeof port) != sizeof port) ::_exit(1);
    char word = 0;
    std::thread([&] {
      while (seat->receive()) continue;
    }).detach();
    if (::read(go[0], &word, 1) != 1) ::_exit(1);
    ::raise(SIGSEGV);
  }
  std::uint16_t port = 0;
  ASSERT_EQ(::read(ports[0], &port, sizeof port), static_cast<ssize_t>(sizeof port));
  peers_ = "127.0.0.1:" + std::to_string(port);
  const auto db2 = start("db2"), db3 = start("db3");
  // Two of two are a quorum until the third counts: before that, nobody may go.
  for (const auto* one : {&db2, &db3})
    ASSERT_TRUE((*one)->log().wait_members({"db1", "db2", "db3"}) && (*one)->log().wait_settled())
        << words_.said();
  const auto began = std::chrono::steady_clock::now();
  EXPECT_EQ(::write(go[1], "!", 1), 1);
  EXPECT_TRUE(db2->log().wait_members({"db2", "db3"})) << words_.said();
  EXPECT_TRUE(db3->log().wait_members({"db2", "db3"})) << words_.said();
  EXPECT_LT(std::chrono::steady_clock::now() - began, is_slow ? 15s : 5s) << "its port refuses: no long wait";
  db2->send("goes on");
  EXPECT_TRUE(db3->log().wait_messages(1));
  EXPECT_EQ(::waitpid(child, nullptr, WNOHANG), 0) << "it is in its handler still";
  ::kill(child, SIGKILL);
  ::waitpid(child, nullptr, 0);
  for (const int each : {ports[0], ports[1], go[0], go[1]}) ::close(each);
}

class Interrupted : public GroupOptions {
 protected:
  result<group> join_stoppable(const std::string& text) {
    host hooks = words_.hooks("stoppable");
    hooks.stop = stop_.get_token();
    return group::join(*config::parse(text), std::nullopt, std::move(hooks));
  }
  /// What `wait` ends with when the program is told to stop in the middle of it.
  template <typename Wait, typename Condition>
  error stopped(Wait wait, Condition has_begun) {
    auto answer = std::async(std::launch::async, wait);
    EXPECT_TRUE(eventually(has_begun)) << words_.said();
    const auto began = std::chrono::steady_clock::now();
    stop_.request_stop();
    const auto end = answer.get();
    EXPECT_LT(std::chrono::steady_clock::now() - began, 5s);
    return end ? error(errc::ok, "it ended well") : end.error();
  }

  std::stop_source stop_;
};

TEST_F(Interrupted, JoinThatWaitsForAPrimary) {
  peers_ = "127.0.0.1:1";
  const error why =
      stopped([&] { return join_stoppable(options("db1")); },
              [&] { return words_.said().find("no link to 127.0.0.1:1") != std::string::npos; });
  EXPECT_EQ(why.code, errc::interrupted) << why.text;
  EXPECT_THAT(why.text, AllOf(HasSubstr("no primary view of group test yet"), HasSubstr("127.0.0.1:1")));
  EXPECT_EQ(join_stoppable(options("db1")).error().code, errc::interrupted) << "it stays so";
}

TEST_F(Interrupted, WaitsOfAMember) {
  const auto db1 = start("db1");  // whose application takes no stream, and refuses none
  auto made = join_stoppable(options("db2"));
  ASSERT_TRUE(made) << made.error().text;
  node db2(std::move(*made));
  ASSERT_TRUE(db2.log().wait_members({"db1", "db2"}));
  std::optional<stream> offered;
  const error why = stopped([&] { return db2->open_stream("db1", "copy", patience); },
                            [&] { return (offered = db1->log().take_stream()).has_value(); });
  EXPECT_EQ(why.code, errc::interrupted) << why.text;
  EXPECT_EQ(db2->open_stream("db1", "copy", patience).error().code, errc::interrupted) << "it stays so";
  const auto left = db2->leave(patience);
  EXPECT_TRUE(left) << "that is how it stops, and has its time: " << left.error().text;
}

TEST_F(Interrupted, LeaveUnderWay) {
  auto db1 = start("db1");
  auto made = join_stoppable(options("db2"));
  ASSERT_TRUE(made) << made.error().text;
  node db2(std::move(*made));
  ASSERT_TRUE(db2.log().wait_members({"db1", "db2"}));
  db1.reset();  // without whom nobody can let it go
  const error why = stopped([&] { return db2->leave(patience); },
                            [&] {
                              const auto sent = db2->broadcast("still here");
                              return !sent && sent.error().code == errc::closed;
                            });
  EXPECT_EQ(why.code, errc::interrupted) << why.text;
  EXPECT_TRUE(db2.log().wait_farewell());
}

}  // namespace
}  // namespace hauberk::test
