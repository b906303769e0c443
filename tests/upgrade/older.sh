#!/usr/bin/env bash
# Builds the tool of an older commit, and its provider if it has one, and prints the build folder. That is kept for
# the next time. Nothing is optimised, since the tests that use it ask what it does and not how fast.
#   tests/upgrade/older.sh COMMIT
set -euo pipefail
cd "$(dirname "$0")/../.."
commit=${1:?usage: tests/upgrade/older.sh COMMIT}
folder=$PWD/build/older/$commit

build() {
  cmake/install-deps.sh --only tool provider
  if [ ! -d "$folder/source" ]; then
    mkdir -p "$folder/unpacked"
    git archive "$commit" | tar --extract --directory "$folder/unpacked"
    mv "$folder/unpacked" "$folder/source"
  fi
  # It may need a package that today's code does without.
  [ ! -e "$folder/source/cmake/packages.sh" ] || "$folder/source/cmake/install-deps.sh" --only tool provider
  local targets=(hauberk_tool hauberk_static)
  [ ! -d "$folder/source/src/wsrep" ] || targets+=(hauberk_wsrep)
  cmake -S "$folder/source" -B "$folder" -G Ninja -DCMAKE_BUILD_TYPE=None -DHAUBERK_{TESTS,BENCH,SHARED}=OFF
  cmake --build "$folder" --parallel "$(nproc)" --target "${targets[@]}"
}

mkdir -p "$folder"
trap '[ $? = 0 ] || tail -n 50 "$folder/log" >&3' EXIT
exec 3>&2
build >"$folder/log" 2>&1
echo "$folder"
