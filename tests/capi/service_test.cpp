// A service through the C face.
#include "hauberk/service.h"

#include <gmock/gmock.h>

#include <atomic>
#include <future>

#include "capi/cluster.hpp"

namespace hauberk::test {
namespace {

class CService : public CGroupTest {
 public:
  CService() { durability_.clear(); }
  ~CService() override { hauberk_service_close(service_); }

  static CService& of(void* context) { return *static_cast<CService*>(context); }

  /// It counts the bytes of its commands, and fails for one that has none.
  hauberk_state_machine counter() {
    hauberk_state_machine made{};
    made.struct_size = sizeof made;
    made.context = this;
    made.apply = [](void* context, const void*, size_t size, hauberk_writer* result) {
      of(context).last_writer_ = result;
      const std::string sum = std::to_string(of(context).sum_ += size);
      return size == 0 ? 5 : hauberk_write(result, sum.data(), sum.size());
    };
    made.snapshot = [](void* context, hauberk_writer* to) { return hauberk_write(to, &of(context).sum_, 8); };
    made.restore = [](void* context, hauberk_reader* from) {
      char more = 0;
      const int code = hauberk_read(from, &of(context).sum_, 8, nullptr);
      EXPECT_EQ(hauberk_read(from, &more, 1, nullptr), HAUBERK_BAD_FILE);
      return code;
    };
    return made;
  }
  int begin(const hauberk_state_machine& state, const char* more) {
    hauberk_service_close(service_);
    sum_ = 0;
    hauberk_host host{};
    host.struct_size = sizeof host;
    host.context = this;
    const std::string text = options("db1", "node.state_dir=" + (folder_ / "") + "; " + more);
    return hauberk_service_start(text.c_str(), &state, &host, &service_, &why_);
  }
  std::string submit(const hauberk_command_id* id, std::string_view command) {
    const hauberk_bytes* told = nullptr;
    if (hauberk_service_submit(service_, id, command.data(), command.size(), 30000, &told, &why_) !=
        HAUBERK_OK)
      return why_.text;
    std::string text = static_cast<const char*>(told->data);
    EXPECT_EQ(hauberk_free(told), HAUBERK_OK);
    return text;
  }

  const temp_dir folder_;
  hauberk_service* service_ = nullptr;
  hauberk_writer* last_writer_ = nullptr;
  std::uint64_t sum_ = 0;
  std::atomic<int> frozen_{0}, thawed_{0};
  std::promise<std::string> told_;
  std::vector<std::string> records_;
  std::uint64_t committed_sum_ = 0;
  std::atomic<int> leads_{0};
  std::atomic<std::size_t> members_{0};
};

TEST_F(CService, SubmitsReadsAndRestarts) {
  hauberk_state_machine state = counter();
  state.freeze = [](void* context) -> void* {
    return ++of(context).frozen_, new std::uint64_t(of(context).sum_);
  };
  state.snapshot_frozen = [](void*, void* frozen, hauberk_writer* to) {
    return hauberk_write(to, frozen, 8);
  };
  state.thaw = [](void* context, void* frozen) {
    ++of(context).thawed_;
    delete static_cast<std::uint64_t*>(frozen);
  };
  ASSERT_EQ(begin(state, "pc.bootstrap=yes"), HAUBERK_OK) << why_.text;
  hauberk_command_id id{0, 1};
  ASSERT_EQ(hauberk_service_open_session(service_, 30000, &id.session, &why_), HAUBERK_OK);
  EXPECT_EQ(submit(&id, "four"), "4");
  const auto tell = [](void* context, const hauberk_bytes* result, const hauberk_error* why) {
    EXPECT_EQ(hauberk_service_close(of(context).service_), HAUBERK_REFUSED);
    of(context).told_.set_value(result != nullptr ? static_cast<const char*>(result->data) : why->text);
  };
  ASSERT_EQ(hauberk_service_submit_async(service_, nullptr, "ab", 2, tell, this, &why_), HAUBERK_OK);
  EXPECT_EQ(told_.get_future().get(), "6");

  ASSERT_EQ(begin(counter(), ""), HAUBERK_OK) << why_.text;
  EXPECT_EQ(thawed_, frozen_);
  EXPECT_GT(frozen_, 0);
  EXPECT_EQ(submit(&id, "four"), "4");
  const auto look = [](void* context) { EXPECT_EQ(of(context).sum_, 6U); };
  EXPECT_EQ(hauberk_service_read(service_, look, this, 30000, &why_), HAUBERK_OK);
  const hauberk_view* now = nullptr;
  ASSERT_EQ(hauberk_service_get_view(service_, &now, &why_), HAUBERK_OK);
  EXPECT_STREQ(now->members[0]->name, "db1");
  hauberk_free(now);
  const char* text = nullptr;
  ASSERT_EQ(hauberk_service_get_prometheus(service_, &text, &why_), HAUBERK_OK);
  EXPECT_THAT(text, testing::HasSubstr("\nhauberk_durable{group=\"test\",node=\"db1\"} 1\n"));
  hauberk_free(text);
  EXPECT_EQ(hauberk_service_set_options(service_, "no.such=1", 1000, &why_), HAUBERK_BAD_OPTION);
  hauberk_interrupt(this);
  EXPECT_EQ(hauberk_service_wait(service_, &why_), HAUBERK_OK);
}

TEST_F(CService, UsesNoSnapshotThatLacksAWriteWhateverItsFunctionReturns) {
  hauberk_state_machine state = counter();
  state.snapshot = [](void* context, hauberk_writer* to) {
    EXPECT_EQ(std::async(std::launch::async, hauberk_write, to, &of(context).sum_, 8).get(), HAUBERK_MISUSE);
    return 0;
  };
  ASSERT_EQ(begin(state, "pc.bootstrap=yes"), HAUBERK_OK) << why_.text;
  EXPECT_EQ(submit(nullptr, "four"), "4");
  EXPECT_EQ(hauberk_service_stop(service_, 30000, &why_), HAUBERK_BAD_FILE);
  EXPECT_THAT(why_.text, testing::HasSubstr("hauberk_write was called on another thread"));

  state.snapshot = [](void*, hauberk_writer* to) { return hauberk_write(to, nullptr, 8), 0; };
  ASSERT_EQ(begin(state, ""), HAUBERK_OK) << why_.text;
  EXPECT_EQ(submit(nullptr, "x"), "5");
  EXPECT_EQ(hauberk_service_stop(service_, 30000, &why_), HAUBERK_BAD_FILE);

  state.snapshot = [](void*, hauberk_writer* to) { return hauberk_write(to, nullptr, 0); };
  ASSERT_EQ(begin(state, ""), HAUBERK_OK) << why_.text;
  EXPECT_EQ(submit(nullptr, "x"), "6");
  EXPECT_EQ(hauberk_service_stop(service_, 30000, &why_), HAUBERK_OK) << "an empty write is no failure";
}

TEST_F(CService, KeepsItsStateItselfAndKnowsTheTime) {
  hauberk_state_machine state = counter();
  state.group_time_step = 50;
  state.view_changed = [](void* context, const hauberk_view* now) {
    of(context).members_ = now->members_count;
  };
  state.leadership_changed = [](void* context, int leads) { of(context).leads_ = leads; };
  state.commit = [](void* context, const void* record, size_t size, int replaces_all) {
    if (replaces_all != 0) of(context).records_.clear();
    of(context).records_.emplace_back(static_cast<const char*>(record), size);
    of(context).committed_sum_ = of(context).sum_;
    return 0;
  };
  EXPECT_EQ(begin(state, "pc.bootstrap=yes"), HAUBERK_MISUSE);
  state.sync = [](void*) { return 0; };
  state.records = [](void* context, hauberk_writer* to) {
    of(context).sum_ = of(context).committed_sum_;
    for (const std::string& one : of(context).records_) hauberk_write(to, one.data(), one.size());
    return 0;
  };
  state.restore = [](void*, hauberk_reader*) { return 1; };
  ASSERT_EQ(begin(state, "pc.bootstrap=yes"), HAUBERK_OK) << why_.text;
  EXPECT_EQ(submit(nullptr, "four"), "4");
  ASSERT_EQ(begin(state, ""), HAUBERK_OK) << why_.text;
  EXPECT_EQ(submit(nullptr, "x"), "5");
  EXPECT_TRUE(eventually([&] { return leads_ == 1 && members_ == 1; }));

  const auto look = [](void*) {
    EXPECT_GT(hauberk_service_get_position(), 0U);
    EXPECT_LT(std::abs(hauberk_service_get_time() / 1000 - std::time(nullptr)), 60);
  };
  const hauberk_read_mode how{1, 1};
  EXPECT_EQ(hauberk_service_read_with(service_, &how, look, this, 30000, &why_), HAUBERK_OK);
  const auto tell = [](void* context, const hauberk_error* why) {
    of(context).told_.set_value(why->code == HAUBERK_OK ? "read" : why->text);
  };
  ASSERT_EQ(hauberk_service_read_async(service_, look, tell, this, &why_), HAUBERK_OK);
  EXPECT_EQ(told_.get_future().get(), "read");
  std::uint64_t position = 0;
  EXPECT_EQ(hauberk_service_back_up(service_, (folder_ / "backup").c_str(), 30000, &position, &why_),
            HAUBERK_OK);
  EXPECT_GT(position, 0U);
}

TEST_F(CService, TakesTheStructOfAnOlderHeader) {
  hauberk_state_machine state = counter();
  state.struct_size = offsetof(hauberk_state_machine, group_time_step);
  state.sync = [](void*) { return 1; };
  ASSERT_EQ(begin(state, "pc.bootstrap=yes"), HAUBERK_OK) << why_.text;
  EXPECT_EQ(submit(nullptr, "x"), "1");
  constexpr int number = HAUBERK_VERSION_NUMBER;
  EXPECT_EQ(hauberk_version(), std::to_string(number / 10000) + "." + std::to_string(number / 100 % 100) +
                                   "." + std::to_string(number % 100));
}

TEST_F(CService, WarnsThatItNeverCallsReplay) {
  const hauberk_state_machine state = counter();
  std::atomic<int> warnings{0};
  hauberk_host host{};
  host.struct_size = sizeof host;
  host.context = &warnings;
  host.replay = [](void*, hauberk_history*) {
    ADD_FAILURE();
    return 0;
  };
  host.log = [](void* context, int /*level*/, const char* line) {
    if (std::string_view(line).find("`replay`") != std::string_view::npos)
      ++*static_cast<std::atomic<int>*>(context);
  };
  const std::string text = options("db1", "node.state_dir=" + (folder_ / "") + "; pc.bootstrap=yes");
  ASSERT_EQ(hauberk_service_start(text.c_str(), &state, &host, &service_, &why_), HAUBERK_OK) << why_.text;
  EXPECT_EQ(hauberk_service_close(service_), HAUBERK_OK);
  EXPECT_EQ(warnings, 1);
}

TEST_F(CService, AnswersMistakesWithCodes) {
  hauberk_state_machine state = counter();
  state.restore = nullptr;
  EXPECT_EQ(begin(state, "pc.bootstrap=yes"), HAUBERK_MISUSE);
  EXPECT_EQ(hauberk_service_stop(service_, 0, &why_), HAUBERK_MISUSE);
  ASSERT_EQ(begin(counter(), "pc.bootstrap=yes"), HAUBERK_OK) << why_.text;
  EXPECT_EQ(hauberk_service_submit(service_, nullptr, nullptr, 1, 0, nullptr, &why_), HAUBERK_MISUSE);
  EXPECT_EQ(submit(nullptr, "x"), "1");
  EXPECT_EQ(hauberk_write(last_writer_, "late", 4), HAUBERK_MISUSE);
  EXPECT_THAT(submit(nullptr, ""), testing::HasSubstr("function has returned 5"));
  EXPECT_EQ(hauberk_service_stop(service_, 0, &why_), HAUBERK_INTERNAL);
  EXPECT_EQ(hauberk_service_close(service_), HAUBERK_OK);
  EXPECT_EQ(hauberk_service_wait(service_, &why_), HAUBERK_CLOSED);
}

TEST_F(CService, LivesOnAnEventLoop) {
  const hauberk_state_machine state = counter();
  const std::string text = options("db1", "node.state_dir=" + (folder_ / "") + "; pc.bootstrap=yes");
  ASSERT_EQ(hauberk_service_launch(text.c_str(), &state, nullptr, &service_, &why_), HAUBERK_OK) << why_.text;
  const auto answer = [&] {
    std::string told = told_.get_future().get();
    told_ = {};
    return told;
  };
  const auto tell_code = [](void* context, const hauberk_error* why) {
    of(context).told_.set_value(std::to_string(why->code));
  };
  ASSERT_EQ(hauberk_service_wait_async(service_, HAUBERK_UNTIL_STARTED, 30000, tell_code, this, &why_),
            HAUBERK_OK);
  EXPECT_EQ(answer(), "0");
  const auto tell_session = [](void* context, uint64_t session, const hauberk_error*) {
    of(context).told_.set_value(std::to_string(session));
  };
  ASSERT_EQ(hauberk_service_open_session_async(service_, 30000, tell_session, this, &why_), HAUBERK_OK);
  const hauberk_command_id id{std::stoull(answer()), 1};
  const auto tell_result = [](void* context, const hauberk_bytes* result, const hauberk_error* why) {
    of(context).told_.set_value(result != nullptr ? static_cast<const char*>(result->data) : why->text);
  };
  ASSERT_EQ(hauberk_service_submit_async_within(service_, &id, "abc", 3, 30000, tell_result, this, &why_),
            HAUBERK_OK);
  EXPECT_EQ(answer(), "3");

  EXPECT_EQ(hauberk_service_transfer_leadership(service_, "db9", 30000, &why_), HAUBERK_BAD_OPTION);
  EXPECT_EQ(hauberk_service_evict(service_, "db1", "why", 30000, &why_), HAUBERK_REFUSED);
  EXPECT_EQ(hauberk_service_allow(service_, "db2", 30000, &why_), HAUBERK_OK) << why_.text;
  EXPECT_EQ(hauberk_service_report_problem(service_, nullptr, &why_), HAUBERK_MISUSE);
  EXPECT_EQ(hauberk_service_report_task(service_, "a task", 0, &why_), HAUBERK_OK);
  EXPECT_EQ(hauberk_service_wait_until(service_, 3, 0, &why_), HAUBERK_MISUSE);
  EXPECT_EQ(hauberk_service_wait_until(service_, HAUBERK_UNTIL_ENDED, 1, &why_), HAUBERK_TIMED_OUT);
  ASSERT_EQ(hauberk_service_begin_stopping(service_, 30000, &why_), HAUBERK_OK);
  EXPECT_EQ(hauberk_service_wait_until(service_, HAUBERK_UNTIL_ENDED, 30000, &why_), HAUBERK_OK);
}

TEST_F(CService, PrepareLogsTheActivityOfTheHost) {
  hauberk_host host{};
  host.struct_size = sizeof host;
  host.context = this;
  host.activity = [](void*, char* into, size_t size) { (void)std::snprintf(into, size, "loads its tables"); };
  host.log = [](void* context, int, const char* line) {
    if (std::string_view(line) == "loads its tables" && of(context).frozen_++ == 0)
      of(context).told_.set_value(line);
  };
  const auto work = [](void* context) {
    EXPECT_EQ(of(context).told_.get_future().wait_for(std::chrono::seconds(30)), std::future_status::ready);
  };
  const std::string text = options("db1", "node.state_dir=" + (folder_ / ""));
  EXPECT_EQ(hauberk_prepare(text.c_str(), &host, work, this, &why_), HAUBERK_OK) << why_.text;
}

}  // namespace
}  // namespace hauberk::test
