#!/usr/bin/env bash
# ctest in a build folder. Up to three tests of real sockets, processes and timeouts that failed run once more, alone: a
# busy machine may have kept one waiting. Who passes then is named at the end, for it lost a race that somebody should
# look at. Who fails again has failed, and so has who crashed, was reported by a sanitizer, or uses no clock.
#   tests/ctest.sh BUILD_FOLDER [ctest arguments…]
set -euo pipefail
folder=$1
shift
first=$folder/first-try.log failed=$folder/Testing/Temporary/LastTestsFailed.log
settings=(--test-dir "$folder" --output-on-failure --no-tests=error)
# The folder of a preset gets its settings, such as the options of a sanitizer.
[[ $(ctest --list-presets 2>/dev/null) != *"\"${folder#build/}\""* ]] || settings=(--preset "${folder#build/}")
run() { ctest "${settings[@]}" "$@" </dev/null; }

run --parallel "$(nproc)" "$@" 2>&1 | tee "$first" && exit 0
code=$?
[ -s "$failed" ] && [ "$(wc -l <"$failed")" -le 3 ] || exit "$code"
names=$(cut -d: -f2- "$failed" | tr '\n' ' ')
timed='^(loopback_|capi_|tool_|examples_|replicated_map|shared_folder|outage|own_name|scan|demo|bench)'
! cut -d: -f2- "$failed" | grep -qvE "$timed" || exit "$code"
! grep -qE '\*\*\*Exception|Sanitizer|runtime error:|terminate called' "$first" || exit "$code"
echo "=== once more, alone: $names"
run --rerun-failed
echo "tests/ctest.sh: passed at the second try only: $names"
