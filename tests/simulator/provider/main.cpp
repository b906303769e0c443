// The provider's decisions on simulated replicas, under random faults.
//   hauberk_provider_sim --from N --seeds K [--mutant NAME]
//   hauberk_provider_sim --seed N --trace
// With --no-replay no server recovers from its history file. With --durable the group has pc.durable=yes.
// With --meets SITUATION it names the seeds that meet that situation (site.hpp), and fails if none does.
#include <unistd.h>

#include <algorithm>
#include <charconv>
#include <csignal>
#include <iostream>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "simulator/mutants.hpp"
#include "simulator/provider/trial.hpp"

namespace {

namespace provider = hauberk::simulator::provider;
using hauberk::simulator::choose_mutant;
using hauberk::simulator::has_mutant;
using hauberk::simulator::world;

/// So many seeds reach every moment.
constexpr std::uint64_t seeds_for_moments = 2000;

struct command {
  std::uint64_t from = 1, seeds = 1;
  bool is_traced = false;
  provider::trial_kind kind = provider::trial_kind::usual;
  std::string_view flag;  ///< that has chosen it
  std::optional<provider::situation> wanted;
};

std::optional<command> parse(const std::vector<std::string_view>& words) {
  command made;
  for (auto word = words.begin(); word != words.end(); ++word) {
    const std::string_view key = *word;
    if (key == "--trace") {
      made.is_traced = true;
    } else if (key == "--no-replay" || key == "--durable") {
      made.kind = key == "--durable" ? provider::trial_kind::durable : provider::trial_kind::no_replay;
      made.flag = key;
    } else if (++word == words.end()) {
      return std::nullopt;
    } else if (key == "--mutant") {
      if (!choose_mutant(*word)) return std::nullopt;
    } else if (key == "--meets") {
      const auto* const name = std::ranges::find(provider::situation_names, *word);
      if (name == provider::situation_names.end()) return std::nullopt;
      made.wanted = static_cast<provider::situation>(name - provider::situation_names.begin());
    } else {
      if (key != "--seed" && key != "--from" && key != "--seeds") return std::nullopt;
      const auto read =
          std::from_chars(word->begin(), word->end(), key == "--seeds" ? made.seeds : made.from);
      if (read.ec != std::errc() || read.ptr != word->end()) return std::nullopt;
    }
  }
  return made;
}

bool is_one_missed(const provider::moment_counts& reached, provider::trial_kind kind) {
  const auto* const durable = reached.begin() + static_cast<std::size_t>(provider::moment::started_in_change);
  if (kind == provider::trial_kind::durable) return std::count(durable, reached.end(), 0U) != 0;
  return kind == provider::trial_kind::usual && std::count(reached.begin(), durable, 0U) != 0;
}

/// What is said if an assertion ends the process.
std::string& last_words() {
  static std::string words;
  return words;
}

extern "C" void say_last_words(int /*signal*/) {
  const ssize_t written = ::write(STDOUT_FILENO, last_words().data(), last_words().size());
  ::_exit(written < 0 ? 2 : 1);
}

}  // namespace

int main(int count, char** words) {
  const auto how = parse({words + 1, words + count});
  if (!how) {
    std::cerr << "usage: hauberk_provider_sim --from N --seeds K [--mutant NAME] | --seed N --trace; "
                 "[--no-replay | --durable] [--meets SITUATION]\n";
    return 2;
  }
  std::cout << std::unitbuf;
  static_cast<void>(std::signal(SIGABRT, say_last_words));
  const world::listener trace = [](const std::string& line) { std::cout << line + '\n'; };
  provider::moment_counts reached{};
  std::uint64_t violations = 0;
  bool is_unmet = how->wanted.has_value();
  for (std::uint64_t seed = how->from; seed < how->from + how->seeds; ++seed) {
    last_words() = "seed " + std::to_string(seed) + ": the process ends with signal 6\n";
    const provider::trial_result result =
        provider::run_trial(seed, how->kind, how->is_traced ? trace : nullptr);
    std::ranges::transform(reached, result.reached, reached.begin(), std::plus());
    if (seed == how->from && provider::run_trial(seed, how->kind).hash != result.hash) {
      std::cout << "seed " << seed << ": determinism: the same seed runs in another way\n";
      return 1;
    }
    if (how->wanted && result.met.contains(*how->wanted)) {
      is_unmet = false;
      std::cout << "seed " << seed << " meets the situation\n";
    }
    if (result.violation.empty()) continue;
    ++violations;
    std::cout << "seed " << seed << ": " << result.violation << "\n  replay: hauberk_provider_sim --seed "
              << seed << " --trace " << how->flag << "\n";
    if (has_mutant()) return 1;
  }
  for (std::size_t i = 0; i < reached.size(); ++i)
    std::cout << "  " << provider::moment_names.at(i) << ' ' << reached.at(i) << '\n';
  std::cout << how->seeds << " seeds, " << violations << " violations\n";
  const bool has_missed =
      !has_mutant() && how->seeds >= seeds_for_moments && is_one_missed(reached, how->kind);
  if (has_missed) std::cout << "a moment was never reached: look for what is not tested any more\n";
  if (is_unmet) std::cout << "the situation was not met: look for another seed with more --seeds\n";
  return violations != 0 || has_missed || is_unmet ? 1 : 0;
}
