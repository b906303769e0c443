#!/usr/bin/env bash
# Hauberk for arm64, under qemu-user on Debian 12 for x86-64. The emulator keeps the memory order of its host, so this
# finds no missing barrier: ThreadSanitizer does.
#   tests/arm64.sh build        the portable archive, and the tests
#   tests/arm64.sh              the unit tests, some seeds, the demo, and groups and files of both architectures
set -euo pipefail
cd "$(dirname "$0")/.."
exec </dev/null
fail() { echo "FAILED: $*" >&2; exit 1; }
build=$PWD/build/portable-aarch64 native=$PWD/build/release
units=(tests/unit/* wsrep)
units=("${units[@]#tests/unit/}")
simulators=(hauberk_sim hauberk_provider_sim)

cmake/install-deps.sh
cmake/portable.sh aarch64
cmake/build.sh portable-aarch64 -DHAUBERK_BENCH=OFF -DBoost_NO_BOOST_CMAKE=ON -- \
  "${units[@]/#/unit_}" "${simulators[@]}" loopback_wsrep
[ "${1:-}" != build ] || exit 0
cmake/build.sh release -- hauberk_tool "${simulators[@]}"

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
printf '#!/bin/sh\nexec "%s" "%s" "$@"\n' "$build/run" "$build/bin/hauberk" >"$work/hauberk"
chmod +x "$work/hauberk"

echo "=== the unit tests, and the provider as a server calls it"
printf '%s\n' "$build"/tests/unit_* "$build"/tests/wsrep/{unit,loopback}_wsrep | grep -v '\.cmake$' |
  xargs -d '\n' -P "$(nproc)" -I PROGRAM "$build/run" PROGRAM --gtest_brief=1

echo "=== seeds"
for options in "" "--wire --durable --leases" "--wire --segments"; do
  read -ra flags <<<"$options"
  "$build/run" "$build/tests/simulator/hauberk_sim" --from 1 --seeds 20 --jobs "$(nproc)" "${flags[@]}"
done
"$build/run" "$build/tests/simulator/hauberk_provider_sim" --durable --from 1 --seeds 20 --jobs "$(nproc)"

echo "=== the demo"
HAUBERK=$work/hauberk examples/three_nodes.sh

echo "=== a group changes its architecture node by node, with its state files and history files, and changes back"
protocol=$(git grep -hoP 'protocol_max = \K[0-9]+' -- 'src/engine/*policy.hpp')
python3 -B tests/upgrade.py "$native/bin/hauberk" "$protocol" "$work/hauberk" "$protocol" "$work" pc.durable=yes
