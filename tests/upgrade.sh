#!/usr/bin/env bash
# Three nodes under load go from a released commit to this one and back, one node after the other: no message is lost
# or doubled, no view is missing, none is ever without a quorum, and all digests are equal. If that commit has
# durable groups, one of these does the same.
#   HAUBERK=build/release/bin/hauberk tests/upgrade.sh [COMMIT…]      default: all of tests/released
set -euo pipefail
cd "$(dirname "$0")/.."
hauberk=$(realpath "${HAUBERK:-build/release/bin/hauberk}")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

protocol_of() { git grep -hoP 'protocol_max = \K[0-9]+' "$@" -- 'src/engine/*policy.hpp'; }  # [COMMIT]

commits=("$@")
[ $# -gt 0 ] || mapfile -t commits < <(grep -v '^#' tests/released)
for commit in "${commits[@]}"; do
  older=$(tests/older.sh "$commit")/bin/hauberk
  kinds=("")
  [[ $("$older" options) != *pc.durable* ]] || kinds+=(pc.durable=yes)
  for options in "${kinds[@]}"; do
    echo "upgrade: from $commit${options:+, with $options}"
    python3 -B tests/upgrade.py "$older" "$(protocol_of "$commit")" "$hauberk" "$(protocol_of)" \
      "$(mktemp -d -p "$work")" "$options"
  done
done
