#!/usr/bin/env bash
# Installs what is missing, builds build/release, and runs the tests of the product.
#   tests/run.sh [--all] [ctest arguments…]    for example  tests/run.sh -L unit   or   tests/run.sh -R replica
# --all is what a change has to pass. It adds most of the simulators, the benchmarks, the fuzzers' corpus, and the
# checks of the code, the manual and the installation.
set -euo pipefail
cd "$(dirname "$0")/.."

all=
for_ctest=()
for word in "$@"; do
  if [ "$word" = --all ]; then all=" --all"; else for_ctest+=("$word"); fi
done

started=$SECONDS
last_line() {
  local code=$?
  if [ $code -eq 0 ]; then
    echo "tests/run.sh$all: all passed in $((SECONDS - started)) s"
  else
    echo "tests/run.sh$all: FAILED (exit $code) after $((SECONDS - started)) s; one test again: tests/run.sh$all -R NAME"
  fi
}
trap last_line EXIT

if [ -n "$all" ]; then
  cmake/build.sh release
else
  cmake/build.sh release -DHAUBERK_BENCH=OFF -DHAUBERK_ALL_TESTS=OFF
  export HAUBERK_SIM_SEEDS=${HAUBERK_SIM_SEEDS:-20}
fi
tests/ctest.sh build/release "${for_ctest[@]}"
