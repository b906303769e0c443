// Functions of a program that throw, wait for the group, or destroy it.
#include <gmock/gmock.h>

#include <future>

#include "loopback/group_cluster.hpp"

namespace hauberk::test {
namespace {

using testing::AllOf;
using testing::HasSubstr;

const auto throws = [](const auto&... /*any*/) { throw std::runtime_error("my\nbug"); };

class Callbacks : public GroupTest {
 protected:
  result<group> join_with(const std::string& name, const host& hooks, const std::string& more = {}) {
    auto made =
        group::join(*config::parse(options(name, peers_.empty() ? "pc.bootstrap=yes; " + more : more)),
                    std::nullopt, hooks);
    if (made && peers_.empty()) peers_ = "127.0.0.1:" + std::to_string(made->port());
    return made;
  }
  group alone() {
    peers_.clear();
    auto made = join_with("db1", words_.hooks("db1"));
    while (made->receive(0ms)) continue;
    return std::move(*made);
  }
  /// Why the node is out.
  static std::string end_of(result<group> made) {
    if (!made) return made.error().text;
    while (auto one = made->receive(patience))
      if (const auto* last = std::get_if<farewell>(&*one))
        return last->reason == errc::internal ? last->text : "another reason";
    return "no farewell";
  }
  /// Runs `work` in a callback on a thread of that group.
  static void within(group& of, const std::function<void()>& work) {
    std::promise<void> done;
    ASSERT_TRUE(of.broadcast(bytes_of("x"), [&](const outcome& /*end*/) {
      work();
      done.set_value();
    }));
    done.get_future().get();
  }
};

TEST_F(Callbacks, AnExceptionInAnAnswerEndsTheStayAndIsNamed) {
  const std::vector<std::pair<std::string, std::function<void(group&)>>> calls = {
      {"the end of a broadcast", [](group& in) { (void)in.broadcast(bytes_of("x"), throws); }},
      {"a fence", [](group& in) { in.fence(throws); }},
      {"open_stream", [](group& in) { in.open_stream("nobody", "none", 1s, throws); }},
      {"call_when_primary", [](group& in) { in.call_when_primary(throws); }},
      {"call_when_writable", [](group& in) { in.call_when_writable(1, throws); }},
      {"call_when_receivable",
       [](group& in) {
         in.call_when_receivable(throws);
         (void)in.broadcast("x");
       }},
      {"watch_progress",
       [](group& in) {
         (void)in.watch_progress([]() -> application_progress { throw std::runtime_error("my bug"); });
       }},
  };
  for (const auto& [name, call] : calls) {
    group in = alone();
    call(in);
    const group closed = std::move(in);
    call(in);  // NOLINT(bugprone-use-after-move): a closed handle calls the function, too
    const std::string line = name + " has thrown: my bug";
    EXPECT_TRUE(eventually([&] { return words_.said().find(line) != std::string::npos; })) << name;
  }
  group in = alone();
  in.fence([](const result<position_t>& /*at*/) { throw 7; });
  EXPECT_THAT(end_of(std::move(in)), HasSubstr("a fence has thrown: an exception of an unknown type"));
}

TEST_F(Callbacks, AnExceptionInAFunctionOfTheHostIsNamed) {
  const auto end_with = [&](const std::function<void(host&)>& set) {
    peers_.clear();
    host hooks = words_.hooks("db1");
    set(hooks);
    return end_of(join_with("db1", hooks));
  };
  EXPECT_EQ(end_with([](host& in) { in.thread_begins = throws; }), "host::thread_begins has thrown: my bug");
  EXPECT_EQ(end_with([](host& in) { in.execute = throws; }), "host::execute has thrown: my bug");
  EXPECT_EQ(end_with([](host& in) { in.waits = throws; }), "host::waits has thrown: my bug");
  EXPECT_THAT(end_with([](host& in) { in.execute = [](const auto& work) { work(); }; }),
              HasSubstr("the host's execute has run the work on the calling thread"));
  peers_.clear();
  host hooks = words_.hooks("db1");
  hooks.thread_ends = throws;
  EXPECT_TRUE(join_with("db1", hooks));
  EXPECT_THAT(words_.said(), HasSubstr("host::thread_ends has thrown: my bug"));
}

TEST_F(Callbacks, AnExceptionDuringACopyEndsTheJoin) {
  group donor = alone();
  const std::jthread gives([&donor](const std::stop_token& end) {
    while (!end.stop_requested())
      if (auto one = donor.receive(20ms))
        if (auto* asked = std::get_if<state_request>(&*one)) (void)asked->to.finish();
  });
  host hooks = words_.hooks("db2");
  hooks.needs_copy = true;
  hooks.take_state = [](stream& /*from*/, const recovered_position& /*at*/) -> result<recovered_position> {
    throw 7;
  };
  EXPECT_THAT(end_of(join_with("db2", hooks)), HasSubstr("host::take_state has thrown"));
  hooks.before_copy = throws;
  EXPECT_EQ(end_of(join_with("db3", hooks)), "host::before_copy has thrown: my bug");
  hooks.choose_donors = [](const auto& /*members*/) -> std::vector<donor_request> { throw 7; };
  EXPECT_THAT(end_of(join_with("db4", hooks)), HasSubstr("host::choose_donors has thrown"));
}

TEST_F(Callbacks, ASourceThatThrowsVoidsItsPayload) {
  node one(alone());
  bool is_first = true;
  const auto sent = one->broadcast_from([&](std::span<std::byte> into) -> result<std::size_t> {
    if (!std::exchange(is_first, false)) throw 7;
    return into.size();
  });
  EXPECT_THAT(sent.error().text, HasSubstr("the source of broadcast_from has thrown"));
  EXPECT_TRUE(eventually([&] {
    const auto all = one.log().messages();
    return !all.empty() && all.back().part && all.back().part->is_cancelled;
  }));
}

TEST_F(Callbacks, ACallThatWouldWaitForItsCallerIsRefused) {
  node one(alone());
  group& in = *one;
  std::vector<std::pair<std::string, error>> answers;
  within(in, [&] {
    const auto note = [&](const char* name, const auto& end) {
      answers.emplace_back(name, end ? error(errc::ok, {}) : end.error());
    };
    note("fence", in.fence());
    note("leave", in.leave());
    note("set_option", in.set_option("gcs.fc_limit", "1M"));
    note("set_options", in.set_options("gcs.fc_limit=1M"));
    note("set_option", in.reload());
    note("change_policy", in.change_policy("socket.ssl_compression=lz4"));
    note("set_weight", in.set_weight("db1", 2));
    note("transfer_leadership", in.transfer_leadership("db1"));
    note("evict", in.evict("db1", ""));
    note("allow", in.allow("db1"));
    note("force_primary", in.force_primary());
    note("force_half", in.force_half());
    note("open_stream", in.open_stream("db1", ""));
    note("broadcast_from", in.broadcast_from({}));
    EXPECT_TRUE(in.wait_primary(patience) && in.wait_writable(1, patience) && in.broadcast("goes on"));
  });
  for (const auto& [name, why] : answers) {
    EXPECT_EQ(why.code, errc::refused) << name;
    EXPECT_THAT(why.text, HasSubstr("may not wait in " + name + ": that would deadlock"));
  }
  EXPECT_TRUE(one.log().wait_messages(2));
  one.pause();
  within(in, [&] {
    while (in.receive()) continue;
  });
  EXPECT_THAT(end_of(std::move(in)), HasSubstr("may not wait in receive"));
}

TEST_F(Callbacks, TheLogMayLookAtTheGroupWhileOptionsChange) {
  std::atomic<group*> known{nullptr};
  std::atomic<int> lines{0};
  host hooks;
  hooks.log = [&](log_level /*level*/, std::string_view /*line*/) {
    const group* const in = known;
    if (in == nullptr) return;
    EXPECT_FALSE(in->options().empty() || in->prometheus().empty());
    (void)in->current_view();
    (void)in->links();
    ++lines;
  };
  auto made = join_with("db1", hooks);
  node one(std::move(*made));
  known = &*one;
  const auto other = start("db2");
  for (const char* change : {"gcs.fc_limit=3M; gcs.max_lag=PT9S", "socket.ssl_compression=lz4",
                             "socket.ssl_reload=1", "socket.ssl_watch=yes", "gmcast.allowed=127.0.0.1"})
    EXPECT_TRUE(one->set_options(change)) << change;
  EXPECT_GT(lines, 3);
  known = nullptr;
  EXPECT_TRUE(one->fence());  // no line is being written any more
}

TEST_F(Callbacks, OneMayHoldTheLastReferenceToItsGroup) {
  const auto alive = std::make_shared<int>();
  host hooks;
  hooks.log = [alive](log_level /*level*/, std::string_view /*line*/) {};
  auto made = join_with("db1", std::exchange(hooks, {}));
  auto in = std::make_shared<group>(std::move(*made));
  std::promise<void> let_go;
  ASSERT_TRUE(in->broadcast(
      bytes_of("x"), [in, gone = let_go.get_future().share()](const outcome& /*end*/) { gone.wait(); }));
  in.reset();
  let_go.set_value();
  EXPECT_TRUE(eventually([&] { return alive.use_count() == 1; }));
}

TEST_F(Callbacks, OneOfAStreamEndsThatStreamOnly) {
  const auto one = start("db1"), other = start("db2");
  auto taken = std::async(std::launch::async, [&] {
    std::optional<stream> got = other->log().take_stream();
    (void)got->write_some({});
    return got;
  });
  auto to = (*one)->open_stream("db2", "test");
  std::optional<stream> from = taken.get();
  std::array<std::byte, 1> byte{};
  within(**one, [&] { EXPECT_THAT(to->read(byte).error().text, HasSubstr("may not wait in stream::read")); });
  from->call_when(stream::wait::read, throws);
  EXPECT_TRUE(to->write_some(byte));
  EXPECT_THAT(to->read(byte).error().text, AllOf(HasSubstr("call_when has thrown"), HasSubstr("my bug")));
  EXPECT_TRUE((*other)->fence());
}

TEST_F(Callbacks, OneOfAStreamThatHasEndedIsLogged) {
  auto one = start("db1");
  const auto other = start("db2");
  auto taken = std::async(std::launch::async, [&] {
    std::optional<stream> got = other->log().take_stream();
    (void)got->write_some({});
    return got;
  });
  auto to = (*one)->open_stream("db2", "test");
  const std::optional<stream> from = taken.get();
  ASSERT_TRUE(to && from);
  to->close("done");
  to->call_when(stream::wait::read, throws);
  EXPECT_THAT(words_.said(), HasSubstr("db1 0 the function for call_when has thrown: my bug"));

  one.reset();
  testing::internal::CaptureStderr();
  to->call_when(stream::wait::read, throws);
  EXPECT_THAT(testing::internal::GetCapturedStderr(), HasSubstr("call_when has thrown: my bug"));
}

}  // namespace
}  // namespace hauberk::test
