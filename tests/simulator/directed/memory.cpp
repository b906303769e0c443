// What a member keeps in memory stays within its window. The oracle `bounds` watches that.
#include "simulator/directed/durable_steps.hpp"
#include "simulator/directed/scenarios.hpp"

namespace hauberk::simulator::directed {

// All applications come back with the state that they had many windows ago.
void restart_far_behind_the_files(stage& s) {
  const machine_list all = form_durable(s);
  const recovered_position early = s.at(0).durable();
  constexpr std::size_t rounds = 100, bytes = 12'000;
  for (std::size_t i = 0; i < rounds; ++i) write(s, 0, 2, bytes);
  s.settle();
  cut_power(s, all);
  s.arrive();
  for (const machine_index i : all) s.restart(i, early);
  demand_primary(s, all);
  s.settle();
}

// One member leaves and joins again and again, and nobody sends a message.
void views_leave_the_window(stage& s) {
  s.form(s.count());
  s.arrive();
  constexpr std::size_t restarts = 120;
  for (std::size_t i = 0; i < restarts; ++i) {
    s.crash(2);
    s.restart(2, s.at(2).durable());
    s.expect([&] { return s.status(2).primary && s.weight(2, 0) == 1; });
  }
  s.settle();
}

}  // namespace hauberk::simulator::directed
