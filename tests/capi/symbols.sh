#!/usr/bin/env bash
# The shared library exports the functions of hauberk.h, the C++ face, each in its version, and nothing else.
#   tests/capi/symbols.sh LIBRARY HEADER…
set -euo pipefail

library=$1
declared=$(grep -h -A1 '^HAUBERK_C_API' "${@:2}" | grep -o 'hauberk_[a-z_]*(' | tr -d '(' | LC_ALL=C sort -u)
exported=$(nm -D --defined-only --with-symbol-versions "$library" | awk '$2 != "A" {print $3}' | LC_ALL=C sort)
in_c=$(sed -n 's/@@HAUBERK_[0-9.]*$//p' <<<"$exported")
others=$(grep -v '@@HAUBERK_[0-9.]*$' <<<"$exported" || true)
strange=$(sed -n '/@@HAUBERK_CXX_[0-9.]*$/!p' <<<"$others")
failed=0
fail() { echo "symbols: $*"; failed=1; }

[ "$(wc -l <<<"$declared")" -ge 25 ] || fail "hauberk.h declares only: $declared"
difference=$(diff <(echo "$declared") <(echo "$in_c")) ||
  fail "hauberk.h (<) and the library (>) differ; is cmake/exports.map.in complete?"$'\n'"$difference"
[ -z "$strange" ] || fail "exported, but neither C nor C++ face:"$'\n'"$strange"
rooms=$(cd "$(dirname "$0")/../../src" && printf '%s|' */ | tr -d /)
inside=$(sed 's/@@.*//' <<<"$others" | c++filt | grep -E "::impl::|^hauberk::(${rooms}options)::" || true)
[ -z "$inside" ] || fail "of the inside:"$'\n'"$inside"
grep -q 'group4joinE' <<<"$others" || fail "the C++ face is not exported"
readelf -d "$library" | grep -q 'SONAME.*\[libhauberk.so.1\]' || fail "its name is not libhauberk.so.1"
readelf -d "$library" | grep -q NODELETE || fail "dlclose would take it away below its threads"
[ $failed -ne 0 ] || echo "symbols: $(wc -l <<<"$in_c") of the C face, $(wc -l <<<"$others") of the C++ face"
exit $failed
