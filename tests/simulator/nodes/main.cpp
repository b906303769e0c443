// Whole nodes on simulated machines, under random faults: tests/README.md has the flags.
//
// A node that crashes frees nothing. So each seed runs in a child process, and in a folder of its own.
#include <malloc.h>
#include <sys/mman.h>
#include <sys/single_threaded.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <charconv>
#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/assert.hpp"
#include "simulator/mutants.hpp"
#include "simulator/nodes/trial.hpp"

// Null unless the build measures coverage.
extern "C" [[gnu::weak]] void
__gcov_dump();  // NOLINT(bugprone-reserved-identifier,readability-identifier-naming)

namespace {

namespace fs = std::filesystem;
namespace nodes = hauberk::simulator::nodes;
using hauberk::simulator::choose_mutant;
using hauberk::simulator::has_mutant;
using nodes::moment;

constexpr std::uint64_t jobs_max = 256;

struct command {
  std::uint64_t from = 1, seeds = 1, jobs = 1;
  bool is_traced = false, is_service = false, is_durable = false, has_operator = false, needs_moments = false;
  std::string flags;  ///< that choose the kind of run
};

std::optional<command> parse(const std::vector<std::string_view>& words) {
  command made;
  const std::map<std::string_view, std::uint64_t*> numbers{
      {"--seed", &made.from}, {"--from", &made.from}, {"--seeds", &made.seeds}, {"--jobs", &made.jobs}};
  const std::map<std::string_view, bool*> kinds{
      {"--service", &made.is_service}, {"--durable", &made.is_durable}, {"--operator", &made.has_operator}};
  for (auto word = words.begin(); word != words.end(); ++word) {
    const std::string_view key = *word;
    if (key == "--trace") {
      made.is_traced = true;
    } else if (key == "--all-moments") {
      made.needs_moments = true;
    } else if (kinds.contains(key)) {
      *kinds.at(key) = true;
      made.flags.append(" ").append(key);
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

/// In memory that a child shares with its parent.
struct job {
  pid_t child = 0;  ///< 0: none
  std::uint64_t seed = 0, hash = 0;
  bool is_repetition = false;
  nodes::moment_counts reached{};
  std::array<char, 4096> violation{};
};

[[noreturn]] void run_seed(const command& how, job& mine) {
  hauberk::simulator::world time(mine.seed);
  if (how.is_traced) time.listen([](const std::string& line) { std::cout << line + '\n'; });
  try {
    (how.is_service ? nodes::run_service : nodes::run_mariadb)(
        time, {mine.seed, how.is_durable, how.has_operator}, mine.reached);
  } catch (const hauberk::simulator::violation& broken) {
    std::string_view(broken.what()).copy(mine.violation.data(), mine.violation.size() - 1);
  }
  mine.hash = time.hash();
  if (__gcov_dump != nullptr) __gcov_dump();
  std::_Exit(0);  // the library's functions for `exit` would look for threads that are gone
}

class runs {
 public:
  explicit runs(const command& how) : how_(how) {
    void* const shared =
        ::mmap(nullptr, how.jobs * sizeof(job), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    HAUBERK_ASSERT(shared != MAP_FAILED, "no memory");
    jobs_ = {static_cast<job*>(shared), how.jobs};
  }

  /// The first seed runs twice, unless it is traced.
  void run_all() {
    for (std::uint64_t i = 0; i < how_.seeds && !is_cut_short(); ++i) begin(how_.from + i, false);
    if (!how_.is_traced && !is_cut_short()) begin(how_.from, true);
    while (finish_one()) continue;
    if (hashes_.size() == 2 && hashes_.front() != hashes_.back())
      report(how_.from, "determinism: the same seed runs in another way");
  }

  [[nodiscard]] bool is_cut_short() const { return has_mutant() && violations != 0; }

  std::uint64_t violations = 0;
  nodes::moment_counts reached{};

 private:
  [[nodiscard]] static fs::path folder_of(pid_t child) {
    const bool has_memory =
        ::access("/dev/shm", W_OK) == 0 && fs::space("/dev/shm").available > (256U << 20U);
    static const fs::path parent = has_memory ? "/dev/shm" : fs::temp_directory_path();
    return parent / ("hauberk-sim-" + std::to_string(child));
  }

  void begin(std::uint64_t seed, bool is_repetition) {
    if (std::ranges::count(jobs_, 0, &job::child) == 0) finish_one();
    job& free = *std::ranges::find(jobs_, 0, &job::child);
    free = {.seed = seed, .is_repetition = is_repetition};
    static_cast<void>(folder_of(0));  // all children have the same parent folder
    const pid_t child = ::fork();
    HAUBERK_ASSERT(child >= 0, "no process can be started");
    if (child != 0) return void(free.child = child);
    const fs::path folder = folder_of(::getpid());
    fs::remove_all(folder);
    fs::create_directory(folder);
    fs::current_path(folder);
    run_seed(how_, free);
  }

  bool finish_one() {
    int status = 0;
    const auto ended = std::ranges::find(jobs_, ::wait(&status), &job::child);
    if (ended == jobs_.end()) return false;
    fs::remove_all(folder_of(std::exchange(ended->child, 0)));
    if (ended->seed == how_.from) hashes_.push_back(ended->hash);
    if (ended->is_repetition) return true;
    for (std::size_t i = 0; i < reached.size(); ++i) reached.at(i) += ended->reached.at(i);
    if (WIFSIGNALED(status))
      report(ended->seed, "the process ends with signal " + std::to_string(WTERMSIG(status)));
    else if (status != 0)
      report(ended->seed, "the process ends with exit code " + std::to_string(WEXITSTATUS(status)));
    else if (ended->violation.front() != '\0')
      report(ended->seed, ended->violation.data());
    return true;
  }

  void report(std::uint64_t seed, const std::string& violation) {
    ++violations;
    const std::string number = std::to_string(seed);
    std::cout << "seed " + number + ": " + violation + "\n  replay: hauberk_node_sim --seed " + number +
                     " --trace" + how_.flags + "\n";
  }

  const command& how_;
  std::span<job> jobs_;
  std::vector<std::uint64_t> hashes_;  // of the first seed
};

/// Those that a large run of this kind has to reach: from the first, and up to before the second.
std::pair<std::size_t, std::size_t> moments_of(const command& how) {
  const auto durable = static_cast<std::size_t>(moment::started_in_change);
  const auto of_operator = static_cast<std::size_t>(moment::first_start_cut);
  if (how.has_operator) return {of_operator, static_cast<std::size_t>(moment::recovery_failed)};
  if (how.is_service) return {};
  return how.is_durable ? std::pair(durable, of_operator) : std::pair(std::size_t{0}, durable);
}

}  // namespace

int main(int count, char** words) {
  const auto how = parse({words + 1, words + count});
  if (!how) {
    std::cerr << "usage: hauberk_node_sim [--service] [--durable] [--operator] "
                 "--from N --seeds K [--jobs J] [--all-moments] [--mutant NAME] | --seed N --trace\n";
    return 2;
  }
  __libc_single_threaded = 0;             // or libstdc++ would leave out what threads need
  ::mallopt(M_MMAP_THRESHOLD, 16 << 20);  // buffers for whole files come and go at each start of a node
  ::mallopt(M_TRIM_THRESHOLD, 256 << 20);
  std::cout << std::unitbuf;
  runs all(*how);
  all.run_all();
  if (all.is_cut_short()) return 1;
  bool has_missed = false;
  const auto [first, end] = moments_of(*how);
  for (std::size_t i = 0; i < all.reached.size(); ++i) {
    const bool is_missed = all.reached.at(i) == 0 && i >= first && i < end;
    if (all.reached.at(i) != 0 || (is_missed && how->needs_moments))
      std::cout << "  " << nodes::moment_names.at(i) << ' ' << all.reached.at(i) << '\n';
    has_missed = has_missed || (is_missed && how->needs_moments);
  }
  std::cout << how->seeds << " seeds, " << all.violations << " violations\n";
  if (has_missed) std::cout << "a moment was never reached: look for what is not tested any more\n";
  return all.violations != 0 || has_missed ? 1 : 0;
}
