#!/usr/bin/env bash
# Three nodes under load go from the version before this protocol's to this one and back, one node after the other:
# no message is lost or doubled, no view is missing, none is ever without a quorum, and all digests are equal.
#   HAUBERK=build/release/bin/hauberk tests/upgrade.sh
# Builds the older program from the history first, unless HAUBERK_BEFORE names it.
set -euo pipefail
cd "$(dirname "$0")/.."
hauberk=$(realpath "${HAUBERK:-build/release/bin/hauberk}")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

if [ -z "${HAUBERK_BEFORE:-}" ]; then
  cmake/install-deps.sh
  newest=$(grep -o 'protocol_max = [0-9]*' src/engine/policy/policy.hpp)
  raised=$(git log --format=%H -S"$newest" -- 'src/engine/*policy.hpp' | tail -n 1)
  git cat-file -e "$raised^" 2>/dev/null || { echo "upgrade: the history does not reach back to before '$newest'" >&2; exit 1; }
  old=build/upgrade
  rm -rf $old/source
  mkdir -p $old/source
  git archive "$raised^" | tar -x -C $old/source
  echo "upgrade: builds $(git log -1 --format='%h of %as' "$raised^"), the last one before '$newest'"
  CCACHE_BASEDIR=$PWD/$old/source CCACHE_NOHASHDIR=1 $old/source/cmake/build.sh release -DHAUBERK_TESTS=OFF \
    -DHAUBERK_BENCH=OFF -DHAUBERK_SHARED=OFF -- hauberk_tool >"$work/build.log" 2>&1 || { tail -n 50 "$work/build.log" >&2; exit 1; }
  HAUBERK_BEFORE=$old/source/build/release/bin/hauberk
fi
python3 -B tests/upgrade.py "$(realpath "$HAUBERK_BEFORE")" "$hauberk" "$work"
