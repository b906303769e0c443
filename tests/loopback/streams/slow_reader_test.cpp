// A writer's patience counts only while no byte moves.
#include <future>

#include "loopback/group_cluster.hpp"

namespace hauberk::test {
namespace {

using SlowReader = GroupTest;

TEST_F(SlowReader, GetsItsCopyThoughTheDonorHasLittlePatience) {
  auto donor = join(options("db1", "pc.bootstrap=yes"));
  peers_ = "127.0.0.1:" + std::to_string(donor->port());
  const std::vector<std::byte> state(3U << 20U);
  constexpr auto little = 4s;
  auto given = std::async(std::launch::async, [&]() -> result<void> {
    while (auto one = donor->receive(patience))
      if (auto* asked = std::get_if<state_request>(&*one)) {
        const auto written = asked->to.write(state, little);
        return written ? asked->to.finish(little) : written;
      }
    return error(errc::timed_out, "nobody has asked");
  });
  host hooks = words_.hooks("db2");
  hooks.needs_copy = true;
  std::size_t total = 0;
  hooks.take_state = [&](stream& from, const recovered_position& at) -> result<recovered_position> {
    std::vector<std::byte> piece(1U << 20U);
    for (const auto slow_until = std::chrono::steady_clock::now() + 2 * little;;) {
      const bool is_slow_now = std::chrono::steady_clock::now() < slow_until;
      const auto got = from.read(std::span(piece).first(is_slow_now ? 100 : piece.size()));
      if (!got) return got.error();
      if (*got == 0) return at;
      total += *got;
      if (is_slow_now) std::this_thread::sleep_for(50ms);
    }
  };
  const auto joined = group::join(*config::parse(options("db2")), std::nullopt, hooks);
  const auto end = given.get();
  EXPECT_TRUE(end) << end.error().text;
  EXPECT_TRUE(joined) << joined.error().text;
  EXPECT_EQ(total, state.size());
}

}  // namespace
}  // namespace hauberk::test
