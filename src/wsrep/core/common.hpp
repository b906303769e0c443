// What all parts of the core share: the server's state, and the effects of the input that is being handled.
#pragma once

#include <functional>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

#include "wsrep/core/effects.hpp"
#include "wsrep/core/server_life.hpp"

namespace hauberk::wsrep {

class common {
 public:
  [[nodiscard]] const server_life& life() const noexcept { return life_; }

  /// The only way to change it: calls that member, and returns its answer.
  template <typename Input, typename... Arguments>
  auto change(Input input, Arguments... arguments) {
    const server_life before = life_;
    if constexpr (std::is_void_v<std::invoke_result_t<Input, server_life&, Arguments...>>) {
      std::invoke(input, life_, arguments...);
      follow(before);
    } else {
      const auto answer = std::invoke(input, life_, arguments...);
      follow(before);
      return answer;
    }
  }

  void add(effect::any one) { effects_.push_back(std::move(one)); }
  void say(log_level level, std::string text) { add(effect::say{level, std::move(text)}); }
  [[nodiscard]] std::vector<effect::any> take_effects() noexcept { return std::exchange(effects_, {}); }

 private:
  void follow(const server_life& before) {
    life_.check();
    if (before.state() != life_.state()) add(effect::shift{before.state(), life_.state()});
    if (before.holders() != life_.holders()) add(effect::order::tell_holders);
    if (before.is_holding() && !life_.is_holding()) add(effect::order::release_tasks);
  }

  server_life life_;
  std::vector<effect::any> effects_;
};

}  // namespace hauberk::wsrep
