#!/usr/bin/env bash
# Three nodes under load go from a released commit to this one and back, one node after the other: no message is lost
# or doubled, no view is missing, none is ever without a quorum, and all digests are equal. If that commit has
# durable groups, one of these does the same, and so do a service and a group that becomes durable on the way.
#   HAUBERK=build/release/bin/hauberk tests/upgrade/run.sh [COMMIT…]      default: all of tests/upgrade/released
set -euo pipefail
cd "$(dirname "$0")/../.."
hauberk=$(realpath "${HAUBERK:-build/release/bin/hauberk}")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

protocol_of() { git grep -hoP '(protocol_max = |own_protocols\{\d+, )\K\d+' "$@" -- src/engine/policy src/replica/view.hpp; }  # [COMMIT]

build_counter() {  # SOURCE BUILD PROGRAM
  c++ -std=c++20 -I"$1/include" "$1/examples/counter.cpp" "$2/libhauberk.a" -o "$3" -pthread \
    -lssl -lcrypto -lprotobuf-lite -llz4 -lzstd -lisal
}

commits=("$@")
[ $# -gt 0 ] || mapfile -t commits < <(grep -v '^#' tests/upgrade/released)
for commit in "${commits[@]}"; do
  built=$(tests/upgrade/older.sh "$commit")
  older=$built/bin/hauberk
  for options in pc.durable=no pc.durable=yes ""; do
    echo "upgrade: from $commit${options:+, with $options}"
    python3 -B tests/upgrade/upgrade.py "$older" "$(protocol_of "$commit")" "$hauberk" "$(protocol_of)" \
      "$(mktemp -d -p "$work")" "$options"
  done
  build_counter "$built/source" "$built" "$work/older"
  build_counter . "${hauberk%/bin/*}" "$work/newer"
  python3 -B tests/examples/counter_upgrade.py "$hauberk" "$work/older" "$work/newer"
done
