#!/usr/bin/env bash
# Builds like cmake/build.sh, with profile-guided optimisation: the code is compiled, trained on other work than the
# benchmarks', and compiled again. That adds about ten minutes on two cores.
#   cmake/optimised.sh NAME [CMake arguments…] [-- TARGET…]
set -euo pipefail
cd "$(dirname "$0")/.."
name=${1:?usage: cmake/optimised.sh NAME [CMake arguments…] [-- TARGET…]}
shift
arguments=()
while [ $# -gt 0 ] && [ "$1" != -- ]; do arguments+=("$1"); shift; done

cmake/build.sh "$name" "${arguments[@]}" -DHAUBERK_PROFILE=generate -- hauberk_training
find "build/$name" -name '*.gcda' -delete
"build/$name/hauberk_training" "build/$name"
cmake/build.sh "$name" "${arguments[@]}" -DHAUBERK_PROFILE=use "$@"
