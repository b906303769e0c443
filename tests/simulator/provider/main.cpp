// The provider on simulated machines, under random faults.
//   hauberk_provider_sim --from N --seeds K [--jobs J] [--mutant NAME]
//   hauberk_provider_sim --seed N --trace
// With --no-replay no server recovers from its history file. With --durable the group has pc.durable=yes.
// --sound-disks is --durable without damage to history files.
//
// A server that crashes frees nothing. So the seeds run in child processes, a few in each.
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <charconv>
#include <iostream>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/assert.hpp"
#include "simulator/mutants.hpp"
#include "simulator/provider/trial.hpp"

namespace {

namespace provider = hauberk::simulator::provider;
using hauberk::simulator::choose_mutant;
using hauberk::simulator::has_mutant;
using hauberk::simulator::world;

/// So many seeds reach every moment.
constexpr std::uint64_t seeds_for_moments = 3000, seeds_for_durable_moments = 1200;
constexpr std::uint64_t seeds_per_child = 100, jobs_max = 256;

struct command {
  std::uint64_t from = 1, seeds = 1, jobs = 1;
  bool is_traced = false;
  provider::trial_kind kind = provider::trial_kind::usual;
  std::string_view flag;  ///< that has chosen it
};

std::optional<command> parse(const std::vector<std::string_view>& words) {
  command made;
  const std::map<std::string_view, std::uint64_t*> numbers{
      {"--seed", &made.from}, {"--from", &made.from}, {"--seeds", &made.seeds}, {"--jobs", &made.jobs}};
  const std::map<std::string_view, provider::trial_kind> kinds{
      {"--no-replay", provider::trial_kind::no_replay},
      {"--durable", provider::trial_kind::durable},
      {"--sound-disks", provider::trial_kind::sound_disks}};
  for (auto word = words.begin(); word != words.end(); ++word) {
    const std::string_view key = *word;
    if (key == "--trace") {
      made.is_traced = true;
    } else if (kinds.contains(key)) {
      made.kind = kinds.at(key);
      made.flag = key;
    } else if (++word == words.end()) {
      return std::nullopt;
    } else if (key == "--mutant") {
      if (!choose_mutant(*word)) return std::nullopt;
    } else {
      if (!numbers.contains(key)) return std::nullopt;
      const auto read = std::from_chars(word->begin(), word->end(), *numbers.at(key));
      if (read.ec != std::errc() || read.ptr != word->end()) return std::nullopt;
    }
  }
  return made.jobs == 0 || made.jobs > jobs_max ? std::nullopt : std::optional(made);
}

/// In memory that all processes share.
struct progress {
  std::atomic<std::uint64_t> taken{0}, violations{0};
  std::array<std::atomic<std::uint64_t>, provider::moment_names.size()> reached{};
  std::array<std::atomic<std::uint64_t>, jobs_max> seed_of_job{};

  [[nodiscard]] bool is_cut_short() const { return has_mutant() && violations != 0; }
};

void report(const command& how, progress& all, std::uint64_t seed, const std::string& violation) {
  ++all.violations;
  const std::string number = std::to_string(seed);
  std::cout << "seed " + number + ": " + violation + "\n  replay: hauberk_provider_sim --seed " + number +
                   " --trace " + std::string(how.flag) + "\n";
}

void run_seeds(const command& how, progress& all, std::size_t job) {
  const world::listener trace = [](const std::string& line) { std::cout << line + '\n'; };
  for (std::uint64_t count = 0; count < seeds_per_child && !all.is_cut_short(); ++count) {
    const std::uint64_t number = all.taken++, seed = how.from + number;
    if (number >= how.seeds) return;
    all.seed_of_job.at(job) = seed;
    provider::trial_result result = provider::run_trial(seed, how.kind, how.is_traced ? trace : nullptr);
    for (std::size_t i = 0; i < result.reached.size(); ++i) all.reached.at(i) += result.reached.at(i);
    if (number == 0 && provider::run_trial(seed, how.kind).hash != result.hash)
      result.violation = "determinism: the same seed runs in another way";
    if (!result.violation.empty()) report(how, all, seed, result.violation);
  }
}

/// True in a child, which has done its part.
bool run_children(const command& how, progress& all) {
  std::vector<pid_t> children(how.jobs);  // 0: none
  for (;;) {
    const auto free = std::ranges::find(children, 0);
    if (free != children.end() && all.taken < how.seeds && !all.is_cut_short()) {
      *free = ::fork();
      HAUBERK_ASSERT(*free >= 0, "no process can be started");
      if (*free != 0) continue;
      run_seeds(how, all, static_cast<std::size_t>(free - children.begin()));
      return true;
    }
    int status = 0;
    const auto ended = std::ranges::find(children, ::wait(&status));
    if (ended == children.end()) return false;
    *ended = 0;
    if (status != 0)
      report(how, all, all.seed_of_job.at(static_cast<std::size_t>(ended - children.begin())),
             "the process ends with " + (WIFSIGNALED(status)
                                             ? "signal " + std::to_string(WTERMSIG(status))
                                             : "exit code " + std::to_string(WEXITSTATUS(status))));
  }
}

bool is_one_missed(const progress& all, const command& how) {
  const auto* const durable =
      all.reached.begin() + static_cast<std::size_t>(provider::moment::started_in_change);
  if (how.kind == provider::trial_kind::durable)
    return how.seeds >= seeds_for_durable_moments && std::count(durable, all.reached.end(), 0U) != 0;
  return how.kind == provider::trial_kind::usual && how.seeds >= seeds_for_moments &&
         std::count(all.reached.begin(), durable, 0U) != 0;
}

}  // namespace

int main(int count, char** words) {
  const auto how = parse({words + 1, words + count});
  if (!how) {
    std::cerr
        << "usage: hauberk_provider_sim --from N --seeds K [--jobs J] [--mutant NAME] | --seed N --trace; "
           "[--no-replay | --durable | --sound-disks]\n";
    return 2;
  }
  std::cout << std::unitbuf;
  void* const shared =
      ::mmap(nullptr, sizeof(progress), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  HAUBERK_ASSERT(shared != MAP_FAILED, "no memory");
  progress& all = *std::construct_at(static_cast<progress*>(shared));
  if (run_children(*how, all)) return 0;
  if (all.is_cut_short()) return 1;
  for (std::size_t i = 0; i < all.reached.size(); ++i)
    std::cout << "  " << provider::moment_names.at(i) << ' ' << all.reached.at(i) << '\n';
  std::cout << how->seeds << " seeds, " << all.violations << " violations\n";
  const bool has_missed = !has_mutant() && is_one_missed(all, *how);
  if (has_missed) std::cout << "a moment was never reached: look for what is not tested any more\n";
  return all.violations != 0 || has_missed ? 1 : 0;
}
