#!/usr/bin/env bash
# The fast rings with a sanitizer in a build of their own, by clang: GCC takes three times as long for it.
# CMakePresets.json has the settings.
#   tests/sanitized.sh address | thread [ctest arguments…]
set -euo pipefail
cd "$(dirname "$0")/.."

wrapper=()
case ${1:-} in
  address) ;;
  thread)
    # Where the kernel spreads addresses widely, ThreadSanitizer finds no room for its shadow.
    if setarch -R true 2>/dev/null; then wrapper=(setarch -R); fi
    ;;
  *) echo "usage: tests/sanitized.sh address|thread [ctest arguments…]" >&2; exit 2 ;;
esac
name=sanitized-$1
shift
[[ " $* " == *" -"[LR]" "* ]] || set -- -L '^(unit|scenario|loopback|simulator)$' "$@"

cmake/install-deps.sh clang libclang-rt-14-dev
cmake/build.sh "$name"
HAUBERK_SIM_SEEDS=${HAUBERK_SIM_SEEDS:-30} HAUBERK_SIM_TIMINGS=${HAUBERK_SIM_TIMINGS:-1} "${wrapper[@]}" \
  tests/ctest.sh "build/$name" "$@"
