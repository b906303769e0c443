#!/usr/bin/env bash
# cmake/commit.cmake names our commit and never that of a project around ours, and a new commit builds little.
#   BUILD_NAME_FILE=BUILD/generated/build_name.cpp build_name.sh [FILE…]      each FILE names a commit if that does
set -euo pipefail
root=$(cd "$(dirname "$0")/../.." && pwd)
fail() { echo "build_name: $*" >&2; exit 1; }
command -v git >/dev/null || exit 77

for file in "$@"; do
  name=$(sed -n 's/.*return "\(.*\)".*/\1/p' "$BUILD_NAME_FILE")
  # Perhaps an earlier one, since targets can be built one by one.
  [[ $name != *+* ]] || grep -qE "${name%+*}\+[0-9a-f]{7}" "$file" || fail "$file names no commit"
done

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
unset "${!GIT_@}"
export GIT_CONFIG_GLOBAL=/dev/null GIT_CONFIG_NOSYSTEM=1
host=$work/host ours="$work/host/our copy"
mkdir -p "$ours"
cp "$root/cmake/commit.cmake" "$ours"
cat >"$host/CMakeLists.txt" <<'END'
cmake_minimum_required(VERSION 3.25)
project(host VERSION 9.9.9 LANGUAGES CXX)
add_subdirectory("our copy" ours)
END
cat >"$ours/CMakeLists.txt" <<'END'
project(hauberk VERSION 1.2.3 LANGUAGES CXX)
add_library(hauberk_paths INTERFACE)
include(commit.cmake)
add_executable(tool tool.cpp)
target_link_libraries(tool PRIVATE hauberk_commit)
END
cat >"$ours/tool.cpp" <<'END'
#include <cstdio>
namespace hauberk { const char* build_name(); }
int main() { std::puts(hauberk::build_name()); }
END

commit() { git -C "$1" -c user.name=test -c user.email=test@example.org commit --quiet --allow-empty --message "$2"; }
head_of() { git -C "$1" rev-parse HEAD | cut -c 1-7; }
expect() {  # CASE NAME FILES_COMPILED
  cmake --build "$work/build" >"$work/log" 2>&1 || fail "$1: $(cat "$work/log")"
  [ "$("$work/build/ours/tool")" = "$2" ] || fail "$1: the name is $("$work/build/ours/tool"), not $2"
  [ "$(grep -c 'Building CXX' "$work/log")" = "$3" ] || fail "$1: not $3 files were compiled: $(cat "$work/log")"
}

git init --quiet "$host"
commit "$host" host
cmake -S "$host" -B "$work/build" -G Ninja >"$work/log" 2>&1 || fail "$(cat "$work/log")"
expect "a copy in another project's clone" 1.2.3 2
git init --quiet "$ours"
expect "a repository without a commit" 1.2.3 0
commit "$ours" first
expect "a clone" "1.2.3+$(head_of "$ours")" 1
commit "$host" "host again"
expect "a commit of the other project" "1.2.3+$(head_of "$ours")" 0
! grep -q Linking "$work/log" || fail "the tool was linked without a change"
git init --quiet --separate-git-dir "$work/elsewhere" "$ours"
commit "$ours" second
expect "a .git that is a file, as in a submodule" "1.2.3+$(head_of "$ours")" 1

cmake=$(command -v cmake)
PATH=/nowhere "$cmake" -DSOURCE="$ours" -DVERSION=1.2.3 -DFILE="$work/name.cpp" -P "$ours/commit.cmake"
grep -qF '"1.2.3"' "$work/name.cpp" || fail "without git: $(cat "$work/name.cpp")"
echo "build_name: all as it should be"
