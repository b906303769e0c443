#!/usr/bin/env bash
# ctest in a build folder, with as many tests at once as the cores can bear: tests/CMakeLists.txt gives each a weight,
# in quarters of a core.
#   tests/ctest.sh BUILD_FOLDER [ctest arguments…]
set -euo pipefail
export TMPDIR=${TMPDIR:-/var/tmp}  # /tmp may be a RAM disk, which `hauberk status` reports as a problem
folder=$1
shift
settings=(--test-dir "$folder" --output-on-failure --no-tests=error)
# The folder of a preset gets its settings, such as the options of a sanitizer.
[[ $(ctest --list-presets 2>/dev/null) != *"\"${folder#build/}\""* ]] || settings=(--preset "${folder#build/}")
exec ctest "${settings[@]}" --parallel $((4 * $(nproc))) "$@" </dev/null
