#!/usr/bin/env bash
# How many of the lines that decide a start, or handle the history file and the state file, the simulator of whole
# nodes reaches. Exit 1 below 90%. build/coverage/lines.txt names those that it has missed.
#   tests/simulator/nodes/coverage.sh [SEEDS]    of each kind of run; 200 by default
set -euo pipefail
cd "$(dirname "$0")/../../.."
seeds=${1:-200}
folder=build/coverage

cmake/install-deps.sh gcovr
cmake/build.sh coverage -DCMAKE_BUILD_TYPE=None "-DCMAKE_CXX_FLAGS=-Og --coverage" -DHAUBERK_BENCH=OFF \
  -DHAUBERK_TOOL=OFF -- hauberk_node_sim
find $folder -name '*.gcda' -delete
for kind in "" --durable --service; do
  for operator in "" --operator; do
    $folder/tests/simulator/hauberk_node_sim ${kind:+"$kind"} ${operator:+"$operator"} --from 1 --seeds "$seeds" \
      --jobs "$(nproc)" | tail -n 1
  done
done

measured='startup/|history/|engine/(history_file/|state_file/|start\.|founding\.)|api/entering\.'
measured+='|machine/(runner|snapshot)|wsrep/(folder/|core/stays\.)'
trap 'tail -n 2 $folder/lines.txt' EXIT
gcovr --root . --filter ".*/($measured)" --exclude '.*tests/' --exclude-throw-branches --txt $folder/lines.txt \
  --fail-under-line 90 $folder
