#!/usr/bin/env bash
# Clients at three nodes move money between the same few accounts at the same time. The third node comes later and
# copies the rows, from the node it likes best. What is missing is built first.   examples/provider_skeleton.sh
source "$(dirname "${BASH_SOURCE[0]}")/nodes.sh"
prepare provider_skeleton

join() { start "$1" "$(options "$1" "pc.durable=no; gcache.size=384K; ${2:-}")" "${3:-}"; }  # NAME [MORE OPTIONS [DONORS]]
join one pc.bootstrap=yes
until_true says one '^view'
join two
for name in one two; do until_true says "$name" '^its share is done'; done  # more than the history windows hold
join three '' two,one
for name in "${names[@]}"; do until_true says "$name" "^$name: at position"; done
for name in "${names[@]}"; do
  sed "/^view/d; s/^$name: //; s/^/  $(printf '%-7s' "$name:")/" "$work/$name.out"
  kill -TERM "${pid_of[$name]}"
  wait "${pid_of[$name]}" || fail "$name did not leave in order"
done

says three '^rows of position .* from two' || fail "three did not get its rows from two"
for name in "${names[@]}"; do sed -n "s/^$name: at //p" "$work/$name.out"; done | sort -u >"$work/ends"
[ "$(wc -l <"$work/ends")" = 1 ] || fail "the tables differ"
grep -q ' 2000 in 40 accounts' "$work/ends" || fail "money was made or lost"
for name in "${names[@]}"; do says "$name" ' 0 debts seen' || fail "money was taken twice"; done
echo "the three tables are equal: $(sed 's/.* sum //' "$work/ends")"
