// A node that no history window can bring up to date takes a copy of another application's state, under load.
// The state is a sum over all messages in their order: it is the same as everybody's only without a gap and
// without a duplicate, whoever dies meanwhile.
#include <gmock/gmock.h>

#include <cstring>
#include <filesystem>
#include <future>

#include "loopback/group_cluster.hpp"

namespace hauberk::test {
namespace {

using testing::HasSubstr;

/// What the applications of this test keep. The rest of it only makes the copy take a while.
struct ledger {
  std::uint64_t sum = 0;
  recovered_position at;
};
constexpr std::size_t ballast_bytes = 6'000'000;

class accountant {
 public:
  explicit accountant(ledger from = {}) : kept_(from) {}
  accountant(const accountant&) = delete;
  accountant& operator=(const accountant&) = delete;
  ~accountant() { stop(); }

  void start(group with) {
    group_.emplace(std::move(with));
    receiver_ = std::thread([this] {
      while (!is_stopping_) {
        if (is_paused) {
          is_resting = true;
          std::this_thread::sleep_for(10ms);  // a slow application: nothing is waited for
        } else if (auto one = group_->receive(20ms)) {
          take(*one);
        }
      }
    });
  }
  /// To the others this is a crash.
  void stop() {
    is_stopping_ = true;
    if (receiver_.joinable()) receiver_.join();
    group_.reset();
    for (auto& one : copies_) one.wait();
  }

  group& operator*() { return *group_; }
  ledger kept() {
    const std::lock_guard hold(mutex_);
    return kept_;
  }
  /// What the last joiner said that it has.
  std::optional<recovered_position> joiner_has() {
    const std::lock_guard hold(mutex_);
    return joiner_has_;
  }
  std::atomic<bool> gives_state{true}, is_paused{false}, is_resting{false};
  std::atomic<int> asked{0};
  std::atomic<std::size_t> messages{0};  ///< taken since it began
  std::atomic<std::size_t> outcomes{0};  ///< own broadcasts that a loss of the quorum has ended

 private:
  void take(event& one) {
    const std::lock_guard hold(mutex_);
    if (const auto* what = std::get_if<view>(&one)) kept_.at.history = what->history;
    if (const auto* what = std::get_if<message>(&one)) {
      EXPECT_GT(what->position, kept_.at.position);
      kept_.at.position = what->position;
      for (const std::byte part : what->payload)
        kept_.sum = kept_.sum * 1099511628211U + std::to_integer<std::uint64_t>(part) + 1;
      kept_.sum += what->position;
      ++messages;
    }
    if (std::holds_alternative<outcome>(one)) ++outcomes;
    auto* request = std::get_if<state_request>(&one);
    if (request == nullptr) return;
    ++asked;
    joiner_has_ = request->has;
    EXPECT_GE(request->at.position, kept_.at.position) << "this is what the copy is of";
    EXPECT_EQ(request->at.history, kept_.at.history);
    EXPECT_EQ(request->at, group_->applied());
    if (!gives_state) return;
    copies_.push_back(std::async(std::launch::async, [to = std::move(request->to), copy = kept_]() mutable {
      std::vector<std::byte> bytes(sizeof copy.sum + ballast_bytes);
      std::memcpy(bytes.data(), &copy.sum, sizeof copy.sum);
      if (to.write(bytes, patience)) (void)to.finish(patience);
    }));
  }

  std::mutex mutex_;
  ledger kept_;
  std::optional<recovered_position> joiner_has_;
  std::optional<group> group_;
  std::vector<std::future<void>> copies_;
  std::atomic<bool> is_stopping_{false};
  std::thread receiver_;
};

class GroupState : public GroupTest {
 protected:
  ~GroupState() override { end_load(); }

  /// `count` members that go on writing; at first so much that the window does not hold it, if `is_long`.
  void begin(std::size_t count, bool is_long = true) {
    for (std::size_t i = 1; i <= count; ++i) {
      const std::string name = "db" + std::to_string(i);
      auto joined = join(options(name, small_ + (i == 1 ? "; pc.bootstrap=yes" : "")));
      ASSERT_TRUE(joined) << joined.error().text;
      peers_ += (peers_.empty() ? "" : ",") + ("127.0.0.1:" + std::to_string(joined->port()));
      all_.push_back(std::make_unique<accountant>());
      all_.back()->start(std::move(*joined));
    }
    writer_ = all_.front().get();
    ASSERT_TRUE(eventually([&] { return all_vote(); })) << words_.said();
    // The group does not wait for a member that stalls, which could fall out of the window in one long burst.
    for (std::size_t wanted = is_long ? 300 : 3; writer_->messages < wanted;) {
      for (int i = 0; i < (is_long ? 50 : 3); ++i) send(std::string(20'000, 'a'));
      for (const auto& one : all_) ASSERT_TRUE(eventually([&] { return has_all(*one); })) << words_.said();
    }
    loading_ = std::thread([this] {
      for (int i = 0; !is_done_; ++i) {
        send("message " + std::to_string(i) + std::string(300, 'x'));
        std::this_thread::sleep_for(2ms);  // paces the load: nothing is waited for
      }
    });
  }
  /// A member without its vote gives no copy.
  bool all_vote() {
    return std::ranges::all_of(all_, [&](const auto& one) {
      const std::optional<view> now = (**one).current_view();
      return now && now->primary && now->members.size() == all_.size() &&
             std::ranges::none_of(now->members, &member::catching_up);
    });
  }
  /// Without load. A stall of the machine can cost the writer its quorum, and some of its broadcasts.
  [[nodiscard]] bool has_all(const accountant& one) const {
    return writer_->messages + writer_->outcomes == sent_ && one.messages == writer_->messages;
  }
  void end_load() {
    is_done_ = true;
    if (loading_.joinable()) loading_.join();
  }
  void send(const std::string& text) {
    for (;;) {
      const auto ticket = (**writer_).broadcast(bytes_of(text));
      if (ticket) {
        ++sent_;
        return;
      }
      if (!(**writer_).wait_writable(text.size(), patience)) return;
    }
  }
  /// Takes over what comes; `meanwhile` is called when a part of it is here.
  static host::state_taker taker(ledger& into,
                                 const std::function<void(const std::string&)>& meanwhile = {}) {
    return [&into, meanwhile](stream& from, const recovered_position& at) -> result<recovered_position> {
      std::vector<std::byte> bytes, part(100'000);
      for (bool is_told = false;;) {
        const auto got = from.read(part, patience);
        if (!got) return got.error();
        if (*got == 0) break;
        bytes.insert(bytes.end(), part.begin(), part.begin() + static_cast<std::ptrdiff_t>(*got));
        if (meanwhile && bytes.size() > ballast_bytes / 4 && !std::exchange(is_told, true))
          meanwhile(from.peer());
      }
      EXPECT_EQ(bytes.size(), sizeof into.sum + ballast_bytes);
      std::memcpy(&into.sum, bytes.data(), sizeof into.sum);
      into.at = at;
      return at;
    };
  }
  result<group> join_with(const std::string& name, host::state_taker take,
                          std::vector<std::string> donors = {}, const std::string& more = {},
                          bool needs_copy = false) {
    std::unique_lock one_at_a_time(making_);
    const config parsed = config::parse(options(name, small_ + "; " + more)).value();
    one_at_a_time.unlock();
    host hooks = words_.hooks(name);
    hooks.take_state = std::move(take);
    hooks.donors = std::move(donors);
    hooks.needs_copy = needs_copy;
    return group::join(parsed, std::nullopt, std::move(hooks));
  }
  /// After the load all have the same, also those who came late.
  void expect_equal() {
    end_load();
    ASSERT_TRUE(eventually([&] { return has_all(*writer_); })) << words_.said();
    const ledger wanted = writer_->kept();
    for (auto& one : all_) {
      if (one == nullptr) continue;
      // A copy may be of a later position that is no message.
      EXPECT_TRUE(eventually([&] { return one->kept().at.position >= wanted.at.position; })) << words_.said();
      EXPECT_EQ(one->kept().sum, wanted.sum) << words_.said();
    }
  }

  /// A stall of the machine is not to cost a donor its quorum.
  const std::string small_ = "gcache.size=4M; evs.suspect_timeout=PT5S; evs.inactive_timeout=PT15S";
  std::vector<std::unique_ptr<accountant>> all_;
  accountant* writer_ = nullptr;  // the first of them: others are added while it writes
  std::mutex making_;             // of certificates
  std::atomic<bool> is_done_{false};
  std::atomic<std::size_t> sent_{0};
  std::thread loading_;
};

TEST_F(GroupState, AJoinerGoesOnWhereTheCopyEnds) {
  begin(3);
  const auto without = join(options("db4", small_));
  ASSERT_FALSE(without) << "nobody has the beginning any more";
  EXPECT_EQ(without.error().code, errc::state_transfer_needed);

  ledger taken;
  auto joined = join_with("db4", taker(taken), {"db2"});
  ASSERT_TRUE(joined) << joined.error().text << words_.said();
  EXPECT_EQ(all_[1]->asked, 1) << "it is preferred";
  EXPECT_EQ(joined->applied(), taken.at);
  all_.push_back(std::make_unique<accountant>(taken));
  all_.back()->start(std::move(*joined));
  expect_equal();
}

TEST_F(GroupState, AProgramChoosesWhomItAsksAndWaitsForThem) {
  begin(3);
  all_[2]->gives_state = false;
  ledger taken;
  std::string giver;
  int rounds = 0;
  host hooks = words_.hooks("db4");
  hooks.take_state = [&](stream& from, const recovered_position& at) {
    giver = from.peer() + ": " + from.purpose();
    return taker(taken)(from, at);
  };
  hooks.choose_donors = [&](const std::vector<std::string>& members) -> std::vector<donor_request> {
    if (members.size() < 3) return {};
    if (++rounds == 2) all_[2]->gives_state = true;
    return {{"db1", "notice", true}, {"db3", "a condition"}};
  };
  auto joined = group::join(config::parse(options("db4", small_)).value(), std::nullopt, hooks);
  ASSERT_TRUE(joined) << joined.error().text << words_.said();
  EXPECT_EQ(giver, "db3: a condition");
  EXPECT_EQ(all_[0]->asked, 2) << "its offers are not taken";
  EXPECT_EQ(all_[1]->asked, 0);
  all_.push_back(std::make_unique<accountant>(taken));
  all_.back()->start(std::move(*joined));
  expect_equal();
}

TEST_F(GroupState, WhoseApplicationIsBehindIsNotAskedFirst) {
  begin(3);
  end_load();  // under which any of them may be the furthest behind for a moment
  all_[1]->is_paused = true;
  ASSERT_TRUE(eventually([&] { return all_[1]->is_resting.load(); }));
  while ((**all_[1]).metrics().backlog_bytes < 100'000) {
    for (int i = 0; i < 1000; ++i) send("x");
    ASSERT_TRUE(eventually([&] { return has_all(*all_[2]); })) << "only db2 is behind";
  }
  ledger taken;
  std::vector<std::string> order;
  host hooks = words_.hooks("db1b");
  hooks.take_state = taker(taken);
  // By itself a joiner gives its links a second, and goes on to the next member if one cannot give now.
  hooks.choose_donors = [&](const std::vector<std::string>& members) -> std::vector<donor_request> {
    if (members.size() < 3) return {};
    order = members;
    return {{members.front()}};
  };
  auto joined = group::join(config::parse(options("db1b", small_)).value(), std::nullopt, hooks);
  ASSERT_TRUE(joined) << joined.error().text << words_.said();
  EXPECT_THAT(order, testing::ElementsAre("db3", "db1", "db2")) << "by the names alone db2 is the first";
  all_[1]->is_paused = false;
  all_.push_back(std::make_unique<accountant>(taken));
  all_.back()->start(std::move(*joined));
  expect_equal();
  EXPECT_EQ(all_[1]->asked, 0);
}

TEST_F(GroupState, AnotherTakesOverFromADonorThatDies) {
  begin(3);
  ledger taken;
  std::vector<std::string> givers;
  auto joined = join_with("db4",
                          taker(taken,
                                [&](const std::string& from) {
                                  givers.push_back(from);
                                  if (givers.size() == 1) all_[2].reset();
                                }),
                          {"db3", "db2"});
  ASSERT_TRUE(joined) << joined.error().text << words_.said();
  EXPECT_EQ(givers, (std::vector<std::string>{"db3", "db2"}));
  all_.push_back(std::make_unique<accountant>(taken));
  all_.back()->start(std::move(*joined));
  expect_equal();
}

// It gives the links a second. A busy machine may need that, so one quick try is enough.
TEST_F(GroupState, AJoinerThatIsAmongItsOwnPeersDoesNotWaitForItself) {
  begin(1);
  const std::string own = "127.0.0.2:" + std::to_string((**all_[0]).port());
  EXPECT_TRUE(eventually([&] {
    const auto began = std::chrono::steady_clock::now();
    bool is_quick = false;
    const auto take = [&](stream&, const recovered_position&) -> result<recovered_position> {
      is_quick = std::chrono::steady_clock::now() < began + 1s;
      return error(errc::bad_file, "enough");
    };
    (void)join_with("db2", take, {}, "gmcast.listen_addr=" + own + "; gmcast.peers=" + peers_ + "," + own,
                    true);
    return is_quick;
  }));
}

TEST_F(GroupState, ThePreferredDonorHasItsSecondAlsoIfTheFirstLinkComesLate) {
  using clock = std::chrono::steady_clock;
  begin(1);
  std::atomic<bool> admits{false};
  clock::time_point alone_at;
  clock::duration waited{};
  ledger taken;
  host hooks = words_.hooks("db3");
  hooks.needs_copy = true;
  hooks.take_state = taker(taken);
  hooks.donors = {"db2"};
  hooks.admit = [&](const peer&) { return admits ? std::nullopt : std::optional<std::string>("not yet"); };
  hooks.choose_donors = [&](const std::vector<std::string>& members) -> std::vector<donor_request> {
    if (members.empty()) {
      admits = true;
      alone_at = clock::now();
      return {};
    }
    if (waited == clock::duration::zero()) waited = clock::now() - alone_at;
    return {{members.front()}};
  };
  const auto joined = group::join(config::parse(options("db3", small_)).value(), std::nullopt, hooks);
  ASSERT_TRUE(joined) << joined.error().text;
  EXPECT_GE(waited, 1s);
}

TEST_F(GroupState, AJoinerThatGivesUpLeavesTheDonorFree) {
  begin(3);
  const auto broken = join_with("db4",
                                [](stream& from, const recovered_position&) -> result<recovered_position> {
                                  std::vector<std::byte> part(100'000);
                                  (void)from.read(part, patience);
                                  return error(errc::bad_file, "the disk is full");
                                },
                                {"db2"});
  ASSERT_FALSE(broken);
  EXPECT_EQ(broken.error().text, "the disk is full");
  ledger taken;
  all_[0]->gives_state = all_[2]->gives_state = false;
  auto joined = join_with("db4", taker(taken));
  ASSERT_TRUE(joined) << joined.error().text << words_.said();
  EXPECT_EQ(all_[1]->asked, 2);
  all_.push_back(std::make_unique<accountant>(taken));
  all_.back()->start(std::move(*joined));
  expect_equal();
}

TEST_F(GroupState, TwoAtOnceTakeItFromTwoMembers) {
  begin(3);
  ledger fourth, fifth;
  std::mutex mutex;
  std::vector<std::string> givers;
  const auto note = [&](const std::string& from) {
    const std::lock_guard hold(mutex);
    givers.push_back(from);
  };
  auto other = std::async(std::launch::async, [&] {
    return join_with("db5", taker(fifth, note), {"db2", "db3"});
  });
  auto one = join_with("db4", taker(fourth, note), {"db2", "db3"});
  auto two = other.get();
  ASSERT_TRUE(one) << one.error().text << words_.said();
  ASSERT_TRUE(two) << two.error().text << words_.said();
  EXPECT_EQ(givers.size(), 2U);
  for (auto* joined : {&one, &two}) {
    all_.push_back(std::make_unique<accountant>(joined == &one ? fourth : fifth));
    all_.back()->start(std::move(**joined));
  }
  expect_equal();
}

TEST_F(GroupState, NobodyGivesItIsSaidInWords) {
  begin(2);
  for (auto& one : all_) one->gives_state = false;
  ledger taken;
  const auto joined = join_with("db4", taker(taken), {}, "pc.wait_prim_timeout=PT3S");
  ASSERT_FALSE(joined);
  EXPECT_EQ(joined.error().code, errc::timed_out);
  EXPECT_THAT(joined.error().text, HasSubstr("no member gives its state; "));
  EXPECT_THAT(joined.error().text, HasSubstr("does not take the stream 'state'"));
  expect_equal();
}

TEST_F(GroupState, WhoseStateDidNotBeginWithNothingTakesACopyThoughTheWindowReachesBack) {
  begin(2, false);
  ledger replayed, taken, founded;
  auto one = join_with("db3", taker(replayed));
  ASSERT_TRUE(one) << one.error().text << words_.said();
  EXPECT_EQ(replayed.at.position, 0U) << "the messages alone make the state";
  auto two = join_with("db4", taker(taken), {"db2"}, {}, true);
  ASSERT_TRUE(two) << two.error().text << words_.said();
  EXPECT_GT(taken.at.position, 0U);
  EXPECT_EQ(all_[1]->asked, 1);
  // Told to found a group, it finds this one.
  auto three = join_with("db5", taker(founded), {"db2"}, "pc.bootstrap=yes", true);
  ASSERT_TRUE(three) << three.error().text << words_.said();
  EXPECT_GT(founded.at.position, 0U);
  for (auto* joined : {&one, &two, &three}) {
    all_.push_back(std::make_unique<accountant>(joined == &one   ? replayed
                                                : joined == &two ? taken
                                                                 : founded));
    all_.back()->start(std::move(**joined));
  }
  expect_equal();
}

TEST_F(GroupState, WhoNeedsACopyAndGetsNoneDoesNotJoin) {
  host hooks = words_.hooks("db1");
  hooks.needs_copy = true;
  auto founder =
      group::join(config::parse(options("db1", small_ + "; pc.bootstrap=yes")).value(), std::nullopt, hooks);
  ASSERT_TRUE(founder) << founder.error().text;
  peers_ = "127.0.0.1:" + std::to_string(founder->port());
  all_.push_back(std::make_unique<accountant>());
  all_.back()->start(std::move(*founder));

  const auto untaken = join_with("db2", {}, {}, {}, true);
  ASSERT_FALSE(untaken);
  EXPECT_EQ(untaken.error().code, errc::state_transfer_needed);
  EXPECT_THAT(untaken.error().text, HasSubstr("its state did not begin with this group's history"));
  all_[0]->gives_state = false;
  ledger taken;
  const auto ungiven = join_with("db2", taker(taken), {}, "pc.wait_prim_timeout=PT2S", true);
  ASSERT_FALSE(ungiven);
  EXPECT_EQ(ungiven.error().code, errc::timed_out);
  EXPECT_THAT(ungiven.error().text, HasSubstr("no member gives its state; "));
}

TEST_F(GroupState, BothEndsKnowOfEachOtherBeforeTheCopy) {
  begin(2);
  const recovered_position old{all_[0]->kept().at.history, 1};
  const auto id_of = [](const view& in, const std::string& name) {
    const auto found = std::ranges::find(in.members, name, &member::name);
    return found == in.members.end() ? "none" : found->id;
  };
  ASSERT_TRUE(eventually([&] { return id_of(*(**all_[0]).current_view(), "db2") != "none"; }));
  for (const std::string name : {"db3", "db4"}) {
    const auto has = name == "db3" ? std::optional(old) : std::nullopt;
    const view before = (**all_[0]).current_view().value();
    ledger copy;
    view told;
    std::string own_id;
    host hooks = words_.hooks(name);
    hooks.donors = {"db1"};
    hooks.before_copy = [&](const view& group, const std::string& id) {
      told = group;
      own_id = id;
    };
    hooks.take_state = taker(copy, [&](const std::string&) { EXPECT_FALSE(own_id.empty()); });
    auto joined = group::join(config::parse(options(name, small_)).value(), has, hooks);
    ASSERT_TRUE(joined) << joined.error().text;
    EXPECT_EQ(all_[0]->joiner_has(), has);
    EXPECT_EQ(told.history, before.history);
    EXPECT_GE(told.number, before.number);
    EXPECT_EQ(told.members.size(), before.members.size());
    EXPECT_EQ(id_of(told, "db2"), id_of(before, "db2"));
    all_.push_back(std::make_unique<accountant>(copy));
    all_.back()->start(std::move(*joined));
    EXPECT_TRUE(eventually([&] { return id_of(*(**all_[0]).current_view(), name) == own_id; }));
  }
  expect_equal();
}

// Two of three keepers are back, and one of them needs a copy.
class DurableGroupState : public GroupState {
 public:
  ~DurableGroupState() override { all_.clear(); }

 protected:
  /// With that state, or with a copy.
  void enter(const std::string& name, ledger has, const std::string& more = {}) {
    std::filesystem::create_directory(folder_ + "/" + name);
    const config parsed = config::parse(options(name,
                                                "pc.durable=yes; gcache.size=5M; gcache.mem_size=1M; "
                                                "pc.wait_prim_timeout=PT120S; node.state_dir=" +
                                                    folder_ + "/" + name + "; " + more))
                              .value();
    host hooks = words_.hooks(name);
    hooks.take_state = taker(has);
    hooks.needs_copy = true;
    auto joined = group::join(parsed, has.at.history.is_nil() ? std::nullopt : std::optional(has.at), hooks);
    ASSERT_TRUE(joined) << joined.error().text;
    peers_ += (peers_.empty() ? "" : ",") + ("127.0.0.1:" + std::to_string(joined->port()));
    all_.push_back(std::make_unique<accountant>(has));
    all_.back()->start(std::move(*joined));
  }
  /// One that has come back is present before it has caught up, and no other may fail until then.
  [[nodiscard]] bool has_keepers(double present) {
    return eventually([&] {
      const auto now = (**all_[0]).current_view();
      return now->members.size() >= all_.size() && std::ranges::none_of(now->members, &member::catching_up) &&
             *(**all_[0]).metric("hauberk_keepers_present") == present &&
             *(**all_[0]).metric("hauberk_keepers") == 3 &&
             *(**all_[0]).metric("hauberk_durable_changing") == 0;
    });
  }
  /// At all members: any may have been a donor, and keeps its file until it sees the joiner caught up.
  [[nodiscard]] bool overwrite_file_behind(position_t position) {
    return eventually([&] {
      for (int i = 0; i < 20; ++i) send(std::string(20'000, 'a'));
      return std::ranges::all_of(
          all_, [&](const auto& one) { return (**one).metrics().history_file_start > position; });
    });
  }
  ledger crash_last() {
    all_.back()->stop();
    const ledger had = all_.back()->kept();
    all_.pop_back();
    return had;
  }

  temp_dir dir_;
  const std::string folder_ = dir_.path();
};

TEST_F(DurableGroupState, AKeeperThatNeedsACopyMakesTheQuorum) {
  enter("db1", {}, "pc.bootstrap=yes");
  writer_ = all_.front().get();
  enter("db2", {});
  enter("db3", {});
  ASSERT_TRUE(has_keepers(3));
  ASSERT_TRUE(overwrite_file_behind((**writer_).metrics().committed));
  const ledger old = crash_last();
  ASSERT_TRUE(overwrite_file_behind((**writer_).metrics().committed + 100));
  ASSERT_TRUE(eventually([&] { return has_all(*writer_); }));
  (void)crash_last();
  ASSERT_TRUE(eventually([&] { return !(**writer_).current_view()->primary; }));

  enter("db3", old);
  ASSERT_EQ(all_.size(), 2U);
  EXPECT_THAT(words_.said(), HasSubstr("acts as an arbitrator"));
  EXPECT_TRUE(has_keepers(2));
  ASSERT_TRUE((**writer_).wait_primary(patience));
  const std::size_t before = writer_->messages;
  send("with the quorum of db1 and db3");
  EXPECT_TRUE(eventually([&] { return writer_->messages == before + 1; }));
  expect_equal();
}

// Only its own file has what follows its state, and does not know that this is stored.
TEST_F(DurableGroupState, AKeeperThatStandsInGoesOnFromItsOwnFileIfItGetsNoCopy) {
  enter("db1", {}, "pc.bootstrap=yes");
  writer_ = all_.front().get();
  enter("db2", {});
  enter("db3", {});
  ASSERT_TRUE(has_keepers(3));
  ASSERT_TRUE(overwrite_file_behind((**writer_).metrics().committed));
  const ledger long_ago = crash_last();
  ASSERT_TRUE(overwrite_file_behind((**writer_).metrics().committed + 100));
  const auto await = [&](accountant& other) {
    return eventually([&] { return has_all(*writer_) && other.kept().sum == writer_->kept().sum; });
  };
  ASSERT_TRUE(await(*all_[1]));
  const ledger of_db2 = all_[1]->kept();
  send("before the file of db3 begins");
  ASSERT_TRUE(await(*all_[1]));
  enter("db3", long_ago);
  ASSERT_TRUE(has_keepers(3));
  ASSERT_TRUE(eventually([&] { return (**all_[2]).metrics().history_file_start > of_db2.at.position + 1; }));
  all_.erase(all_.begin() + 1);
  send("which makes the file of db3 the highest");
  ASSERT_TRUE(await(*all_[1]));
  const ledger of_db3 = crash_last();
  (void)crash_last();

  peers_.clear();
  enter("db3", of_db3, "pc.wait_prim=no");
  all_.front()->gives_state = false;
  enter("db2", of_db2);
  ASSERT_EQ(all_.size(), 2U);
  EXPECT_THAT(words_.said(), HasSubstr("needs no copy any more"));
  EXPECT_TRUE(eventually([&] { return all_[1]->kept().sum == of_db3.sum; }));
}

}  // namespace
}  // namespace hauberk::test
