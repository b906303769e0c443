#!/usr/bin/env bash
# Hauberk for arm64, under qemu-user on Debian 12 for x86-64. The emulator keeps the memory order of its host, so this
# finds no missing barrier: ThreadSanitizer does.
#   tests/platforms/arm64.sh build        the portable archive, and the tests
#   tests/platforms/arm64.sh              the unit tests, some seeds, the demo, and groups and files of both architectures
set -euo pipefail
cd "$(dirname "$0")/../.."
exec </dev/null
fail() { echo "FAILED: $*" >&2; exit 1; }
build=$PWD/build/portable-aarch64 native=$PWD/build/release
units=(tests/unit/* wsrep)
units=("${units[@]#tests/unit/}")

cmake/install-deps.sh
cmake/portable.sh aarch64
cmake/build.sh portable-aarch64 -DHAUBERK_BENCH=OFF -DBoost_NO_BOOST_CMAKE=ON -- \
  "${units[@]/#/unit_}" hauberk_sim hauberk_node_sim loopback_wsrep
[ "${1:-}" != build ] || exit 0
cmake/build.sh release -- hauberk_tool

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
printf '#!/bin/sh\nexec "%s" "%s" "$@"\n' "$build/run" "$build/bin/hauberk" >"$work/hauberk"
chmod +x "$work/hauberk"

echo "=== the unit tests, and the provider as a server calls it"
beyond_qemu=(
  # It has no IP_MINTTL, with which the port of an SST holds callers back.
  OwnPort.TakesACallerOfItsAccountThatSendsAndIsGone OwnPort.HoldsAnotherAccountBackForGood
  # The host's kernel cannot run a program for arm64.
  OwnProgram.IsKilledIfItHangsAfterItsLastWords
  # It keeps memory for each address that was ever mapped, and this test maps terabytes in all.
  WriteSetDeathTest.ReturnsToMemoryWhenItsFileIsFull
)
GTEST_FILTER=-$(IFS=:; echo "${beyond_qemu[*]}")
export GTEST_FILTER
find "$build/tests" -type f -executable \( -name 'unit_*' -o -name loopback_wsrep \) -print0 |
  xargs -0 -P "$(nproc)" -I PROGRAM "$build/run" PROGRAM --gtest_brief=1

echo "=== seeds"
for options in "" "--wire --durable --leases" "--wire --segments"; do
  read -ra flags <<<"$options"
  "$build/run" "$build/tests/simulator/hauberk_sim" --from 1 --seeds 20 --jobs "$(nproc)" "${flags[@]}"
done
"$build/run" "$build/tests/simulator/hauberk_node_sim" --durable --from 1 --seeds 20 --jobs "$(nproc)"

echo "=== the demo"
HAUBERK=$work/hauberk examples/three_nodes.sh

echo "=== a group changes its architecture node by node, with its state files and history files, and changes back"
protocol=$(git grep -hoP 'protocol_max = \K[0-9]+' -- 'src/engine/*policy.hpp')
change() {  # FIRST OTHER
  local folder
  folder=$(mktemp -d -p "$work")
  python3 -B tests/upgrade/upgrade.py "$1" "$protocol" "$2" "$protocol" "$folder" pc.durable=yes
  [ "$(cat "$folder"/*.log | grep -c 'hauberk.history has positions 1 to ')" = 6 ] ||
    fail "not each of the six restarts has found its whole history file"
  "$1" log "$folder/n1/hauberk.history" --messages >"$work/messages"
  [ "$(wc -l <"$work/messages")" -gt 1000 ] || fail "the history file has too few messages"
  "$2" log "$folder/n1/hauberk.history" --messages | cmp - "$work/messages"
}
change "$native/bin/hauberk" "$work/hauberk"
change "$work/hauberk" "$native/bin/hauberk"
