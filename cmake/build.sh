#!/usr/bin/env bash
# Installs the packages that the targets need, then configures and builds build/NAME, incrementally and without a
# question. Without a target it builds everything.
#   cmake/build.sh [NAME [CMake arguments…] [-- TARGET…]]
# NAME is a preset of CMakePresets.json, `release` by default. Any other name gets the settings of `release`.
set -euo pipefail
cd "$(dirname "$0")/.."
exec </dev/null
# shellcheck source=cmake/packages.sh
. cmake/packages.sh

name=${1:-release}
[ $# -eq 0 ] || shift
arguments=()
while [ $# -gt 0 ] && [ "$1" != -- ]; do arguments+=("$1"); shift; done
[ $# -eq 0 ] || shift  # what is left are targets

parts=()
for target in "${@:-all}"; do
  case $target in
    hauberk_static | hauberk_shared | hauberk_training) parts+=(library) ;;
    hauberk_tool | replicated_map | shared_folder) parts+=(tool) ;;
    table_store) parts+=(tool libsqlite3-dev) ;;
    hauberk_wsrep) parts+=(provider) ;;
    link_bench | micro_bench | group_bench | provider_bench | delay_line) parts+=(bench) ;;
    interface_bench) parts+=(bench libsqlite3-dev) ;;
    *) parts+=(tests) ;;
  esac
done
[ "$name" != dev ] || parts+=(mold)
cmake/install-deps.sh --only "${parts[@]}"

# A part whose packages are missing is left out of this build. The preset turns it on again in a later one.
settings=("-DHAUBERK_WERROR=${HAUBERK_WERROR:-OFF}")  # ON in .ci/run and tests/nightly.sh
settings+=(-DHAUBERK_PROFILE=)  # one of cmake/optimised.sh fits only the sources that it was made from
for part in tool bench tests; do
  [ -z "$(missing_packages $part)" ] || settings+=("-DHAUBERK_${part^^}=OFF")
done
if command -v ccache >/dev/null; then
  # Builds in different folders share what they can. A folder that began without ccache stays so, since it would
  # compile everything again.
  export CCACHE_BASEDIR=$PWD CCACHE_NOHASHDIR=1 CCACHE_SLOPPINESS=pch_defines,time_macros
  [ -e "build/$name/CMakeCache.txt" ] || settings+=(-DCMAKE_{C,CXX}_COMPILER_LAUNCHER=ccache)
fi
preset=release
[[ $(cmake --list-presets) != *"\"$name\""* ]] || preset=$name

log=$(mktemp)
trap 'rm -f "$log"' EXIT
cmake --preset "$preset" -B "build/$name" "${settings[@]}" "${arguments[@]}" >"$log" 2>&1 || { cat "$log" >&2; exit 1; }
cmake --build "build/$name" --parallel "$(nproc)" ${1:+--target "$@"}
