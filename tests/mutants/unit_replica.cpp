// With HAUBERK_MUTANT=NAME in its environment the program tests that mutant instead (tests/mutants/run.sh).
#include <cstdio>
#include <cstdlib>

#include "base/mutants.hpp"

namespace hauberk::base {
namespace {

mutant chosen() {
  const char* const name = std::getenv("HAUBERK_MUTANT");
  if (name == nullptr) return mutant::none;
  for (const mutant_words& one : all_mutants)
    if (one.name == name) return one.which;
  std::fprintf(stderr, "there is no mutant called %s\n", name);
  std::exit(2);
}

[[maybe_unused]] const mutant in_force = chosen_mutant = chosen();

}  // namespace
}  // namespace hauberk::base
