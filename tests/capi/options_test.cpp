// Options, log and interruption through the C face.
#include <gmock/gmock.h>

#include <csignal>
#include <cstdint>
#include <future>

#include "capi/cluster.hpp"

namespace hauberk::test {
namespace {

using testing::AllOf;
using testing::HasSubstr;

class COptions : public CGroupTest {
 protected:
  std::string value(hauberk_group* of, const char* key) {
    const char* text = nullptr;
    if (hauberk_get_option_now(of, key, &text, &why_) != HAUBERK_OK) return why_.text;
    std::string copy = text;
    EXPECT_EQ(hauberk_free(text), HAUBERK_OK);
    return copy;
  }
};

TEST_F(COptions, SeveralChangeTogetherOrNotAtAll) {
  hauberk_group* group = c_start("db1");
  EXPECT_EQ(hauberk_set_options(group, "pc.weight=2; gcs.fc_limit=junk", 10000, &why_), HAUBERK_BAD_OPTION);
  EXPECT_EQ(value(group, "pc.weight"), "1");
  ASSERT_EQ(hauberk_set_options(group, "pc.weight=2; gcs.fc_limit=8M", 10000, &why_), HAUBERK_OK)
      << why_.text;
  EXPECT_EQ(value(group, "pc.weight") + " " + value(group, "gcs.fc_limit"), "2 8M");
}

TEST_F(COptions, AreReadAsTheyAreNow) {
  hauberk_group* group = c_start("db1");
  ASSERT_EQ(hauberk_set_option(group, "evs.inactive_timeout", "PT20S", 10000, &why_), HAUBERK_OK)
      << why_.text;
  EXPECT_EQ(value(group, "evs.inactive_timeout"), "PT20S");
  EXPECT_THAT(value(group, "evs.inactive_timeot"), HasSubstr("did you mean"));
  const char* all = nullptr;
  ASSERT_EQ(hauberk_get_options_now(group, &all, &why_), HAUBERK_OK) << why_.text;
  EXPECT_THAT(all, HasSubstr("evs.inactive_timeout = PT20S; "));
  EXPECT_EQ(hauberk_free(all), HAUBERK_OK);
}

TEST_F(COptions, ASuccessReplacesAnEarlierErrorAndAnErrorClearsTheResult) {
  std::uint64_t generation = 7;
  EXPECT_EQ(hauberk_noted_generation(nullptr, &generation, &why_), HAUBERK_MISUSE);
  EXPECT_EQ(why_.code, HAUBERK_MISUSE);
  EXPECT_EQ(generation, 0U);
  EXPECT_EQ(hauberk_noted_generation("no-such.state", &generation, &why_), HAUBERK_OK);
  EXPECT_EQ(why_.code, HAUBERK_OK);
  EXPECT_STREQ(why_.text, "");

  std::uint16_t port = 7;
  EXPECT_EQ(hauberk_get_port(nullptr, &port, &why_), HAUBERK_MISUSE);
  EXPECT_EQ(port, 0U);
}

TEST_F(COptions, ASignalHandlerCutsAGroupOff) {
  static hauberk_group* cut = nullptr;
  hauberk_group* first = c_start("db1");
  cut = c_start("db2");
  wait_voters(first, 2);
  const auto before = std::signal(SIGUSR1, [](int) { (void)hauberk_isolate(cut); });
  ::raise(SIGUSR1);
  std::signal(SIGUSR1, before);
  EXPECT_EQ(value(cut, "gmcast.isolate"), "1");
  while (next(cut, HAUBERK_EVENT_VIEW)->view->is_primary != 0) continue;
  EXPECT_EQ(hauberk_isolate(nullptr), HAUBERK_MISUSE);
  open_ = {first};
  EXPECT_EQ(hauberk_close(cut), HAUBERK_OK);
  EXPECT_EQ(hauberk_isolate(cut), HAUBERK_MISUSE);
}

TEST_F(COptions, AJoinThatWaitsIsInterruptedByItsContext) {
  int mine = 0, other = 0;
  hauberk_host host{};
  host.struct_size = sizeof host;
  host.context = &mine;
  peers_ = "127.0.0.1:1";
  const std::string text = options("db1");
  auto answer = std::async(std::launch::async, [&] {
    hauberk_group* none = nullptr;
    return hauberk_join(text.c_str(), nullptr, &host, &none, &why_);
  });
  EXPECT_EQ(hauberk_interrupt(&other), HAUBERK_OK);
  EXPECT_EQ(answer.wait_for(500ms), std::future_status::timeout);
  EXPECT_EQ(hauberk_interrupt(&mine), HAUBERK_OK);
  EXPECT_EQ(answer.wait_for(10s), std::future_status::ready);
  EXPECT_EQ(answer.get(), HAUBERK_INTERRUPTED) << why_.text;
}

TEST_F(COptions, InterruptionIsForGoodOfWhatHadBegunThen) {
  int mine = 0;
  hauberk_host host{};
  host.struct_size = sizeof host;
  host.context = &mine;
  hauberk_group* first = c_start("db1", &host);
  EXPECT_EQ(hauberk_interrupt(&mine), HAUBERK_OK);
  hauberk_group* later = c_start("db2", &host);  // expects that it joins
  wait_voters(first, 2);
  open_ = {first};
  EXPECT_EQ(hauberk_close(later), HAUBERK_OK);
  // Nobody makes a quorum with it now, and it has yet to find out: this would wait.
  EXPECT_EQ(hauberk_set_weight(first, "db1", 2, 30000, &why_), HAUBERK_INTERRUPTED) << why_.text;
}

TEST_F(COptions, TheLogHasFields) {
  struct seen {
    std::mutex mutex;
    std::string lines;
  } all;
  hauberk_host host{};
  host.struct_size = sizeof host;
  host.context = &all;
  host.write = [](void* context, const hauberk_log_line* line) {
    auto& to = *static_cast<seen*>(context);
    const std::lock_guard hold(to.mutex);
    to.lines += std::to_string(line->level) + " " + line->text;
    for (std::size_t i = 0; i < line->fields_count; ++i)
      to.lines += std::string("|") + line->fields[i].key + "=" + line->fields[i].value;
    to.lines += "\n";
  };
  hauberk_group* group = c_start("db1", &host);
  test_ca other("other");
  const auto stranger = other.node("db2");
  const std::string text =
      options("db2", "socket.ssl_cert=" + stranger.cert + "; socket.ssl_key=" + stranger.key +
                         "; socket.ssl_ca=" + stranger.ca + "; pc.wait_prim_timeout=PT1S");
  hauberk_group* none = nullptr;
  EXPECT_NE(hauberk_join(text.c_str(), nullptr, nullptr, &none, &why_), HAUBERK_OK);
  EXPECT_NE(group, nullptr);
  const std::lock_guard hold(all.mutex);
  EXPECT_THAT(all.lines,
              AllOf(HasSubstr("|view=1|members=db1|primary=yes|"), HasSubstr("|address=127.0.0.1:")));
  EXPECT_THAT(all.lines, testing::ContainsRegex("2? ?refused a [^\n]*\\|check=(by_peer|chain)\\|"))
      << all.lines;
}

}  // namespace
}  // namespace hauberk::test
