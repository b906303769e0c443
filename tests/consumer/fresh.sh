#!/usr/bin/env bash
# A fresh clone without a build, as a new user has it: an example builds what it needs, `cmake --install` builds the
# rest of what it installs, and a project that fetches Hauberk, as docs/programming.md shows, costs little to build.
set -euo pipefail
source=$(cd "$(dirname "$0")/../.." && pwd)
work=$source/build/fresh
fail() { echo "fresh: $*" >&2; exit 1; }
rm -rf "$work"
git clone --quiet "$source" "$work/hauberk"
cd "$work/hauberk"

env -u HAUBERK -u PROGRAM examples/replicated_map.sh >"$work/example.log" 2>&1 ||
  fail "the example does not run: $(tail -n 20 "$work/example.log")"
tail -n 1 "$work/example.log"
[ ! -e build/release/libhauberk_wsrep.so ] || fail "the example built more than it needs"
cmake --install build/release --prefix "$work/installed" >"$work/install.log" 2>&1 ||
  fail "cmake --install fails after a build of a few targets: $(tail -n 20 "$work/install.log")"
[ -e "$work/installed/lib/hauberk/libhauberk_wsrep.so" ] || fail "cmake --install left something out"

CCACHE_DISABLE=1 tests/consumer/pages.py --night build/release >"$work/pages.log" 2>&1 || fail "$(cat "$work/pages.log")"
cat "$work/pages.log"
used=$(sed -n 's/.*, \([0-9]*\) s of CPU time$/\1/p' "$work/pages.log")
[ "$used" -le 200 ] || fail "a project that fetches Hauberk takes $used s of CPU time to build, and should take 200"
