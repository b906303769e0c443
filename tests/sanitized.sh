#!/usr/bin/env bash
# The fast rings with a sanitizer in a build of their own, by clang: GCC takes three times as long for it.
#   tests/sanitized.sh address | thread [ctest arguments…]
set -euo pipefail
cd "$(dirname "$0")/.."

wrapper=()
case ${1:-} in
  address)
    sanitizers=address,undefined
    export ASAN_OPTIONS=detect_leaks=1:strict_string_checks=1
    export UBSAN_OPTIONS=print_stacktrace=1
    ;;
  thread)
    sanitizers=thread
    export TSAN_OPTIONS=second_deadlock_stack=1
    # Where the kernel spreads addresses widely, ThreadSanitizer finds no room for its shadow.
    if setarch -R true 2>/dev/null; then wrapper=(setarch -R); fi
    ;;
  *) echo "usage: tests/sanitized.sh address|thread [ctest arguments…]" >&2; exit 2 ;;
esac
name=sanitized-$1
shift
[[ " $* " == *" -"[LR]" "* ]] || set -- -L '^(unit|scenario|loopback|simulator)$' "$@"

cmake/install-deps.sh clang libclang-rt-14-dev
cmake/build.sh "$name" -DCMAKE_C_COMPILER=clang -DCMAKE_CXX_COMPILER=clang++ -DHAUBERK_SANITIZE="$sanitizers" \
  -DHAUBERK_BENCH=OFF -DHAUBERK_TOOL=OFF
HAUBERK_SIM_SEEDS=${HAUBERK_SIM_SEEDS:-30} HAUBERK_SIM_TIMINGS=${HAUBERK_SIM_TIMINGS:-1} "${wrapper[@]}" \
  tests/ctest.sh "build/$name" "$@"
