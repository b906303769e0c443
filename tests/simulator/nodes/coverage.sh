#!/usr/bin/env bash
# How many of the lines that decide a start, or handle the history file and the state file, the simulator of whole
# nodes reaches. Exit 1 below 90%.
#   tests/simulator/nodes/coverage.sh [SEEDS]    of each kind of run; 200 by default
set -euo pipefail
cd "$(dirname "$0")/../../.."
seeds=${1:-200}
folder=build/coverage

cmake/build.sh coverage -DCMAKE_BUILD_TYPE=None "-DCMAKE_CXX_FLAGS=-Og --coverage" -DHAUBERK_BENCH=OFF \
  -DHAUBERK_TOOL=OFF -DCMAKE_EXE_LINKER_FLAGS=-Wl,-u,__gcov_dump -- hauberk_node_sim  # each seed calls that
find $folder -name '*.gcda' -delete
for kind in "" --durable --service; do
  for operator in "" --operator; do
    $folder/tests/simulator/hauberk_node_sim ${kind:+"$kind"} ${operator:+"$operator"} --from 1 --seeds "$seeds" \
      --jobs "$(nproc)" | tail -n 1
  done
done

find $folder -name '*.gcda' -not -path '*/tests/*' -exec gcov --json-format --stdout {} + |
  python3 -B tests/simulator/nodes/coverage.py
