#!/usr/bin/env bash
# Checks the models of this folder with spin: no violation in the true models, a violation for every seeded bug.
# One core; no run may take more than 20 minutes or 7.5 GiB.
#   tests/model/check.sh [PATTERN]     only what has PATTERN in its name
#   HAUBERK_MODEL_DIR   where to build (default: a temporary folder); a trail of what was found stays there
set -euo pipefail
cd "$(dirname "$0")"
pattern=${1:-}
sources=$PWD
model=hauberk.pml prefix=''  # what `holds` and `finds` check, and how the names of these checks begin
folder=${HAUBERK_MODEL_DIR:-}
if [ -z "$folder" ]; then
  folder=$(mktemp -d)
  trap 'rm -rf "$folder"' EXIT
fi
for program in spin gcc; do
  command -v $program >/dev/null || { echo "model: $program is not installed"; exit 1; }
done

failed=0 count=0 began=$SECONDS order=()

# build NAME DEFINES…: makes the checker of one configuration in a folder of its own. Every state is kept as it
# is. Without partial order reduction: all steps are one process, there is nothing to reduce.
build() {
  local name=$1
  shift
  rm -rf "${folder:?}/$name" && mkdir -p "$folder/$name" && cd "$folder/$name"
  cp "$sources/$model" .
  spin -a "$@" "$model" >spin.txt || { cat spin.txt; return 1; }
  gcc -O"${optimize:-2}" -w "${order[@]}" -DSAFETY -DNOREDUCE -DNOFAIR -DVECTORSZ=512 -DMEMLIM=7500 -o pan pan.c
}

number_of() { sed -nE "s/^ *([0-9.e+]+)[[:space:]]+$1.*/\1/p" pan.txt | head -n 1; }

# holds NAME DEFINES…: spin finds nothing, having seen everything.
holds() {
  local name=$prefix$1 verdict=holds
  [[ $name == *"$pattern"* ]] || return 0
  count=$((count + 1))
  build "$name" "${@:2}" || { failed=1; return 0; }
  nice ./pan -E -Q20 -m10000 -w26 >pan.txt 2>&1 || true
  grep -q 'errors: 0' pan.txt || verdict=VIOLATED
  if [ $verdict = holds ] && grep -qE 'not completed|too small|out of memory' pan.txt; then verdict=INCOMPLETE; fi
  [ $verdict = holds ] || failed=1
  printf '%-30s %-10s %11s states %6s MiB %7s s\n' "$name" $verdict "$(number_of 'states, stored')" \
    "$(number_of "total actual" | cut -d. -f1)" "$(grep -oE 'elapsed time [0-9.]+' pan.txt | cut -d' ' -f3)"
  if [ $verdict = VIOLATED ]; then spin -t "${@:2}" "$model" | grep -vE '^[[:space:]]+[a-z_]+(\[[0-9]+\])? = ' || true; fi
}

# finds BUG DEPTH DEFINES…: spin must find a violation.
finds() {
  local bug=$1 name=${prefix}bug-$1 depth=$2 verdict=found what
  [[ $name == *"$pattern"* ]] || return 0
  count=$((count + 1))
  optimize=0 build "$name" "-DBUG_$bug" "${@:3}"
  nice ./pan -E -m"$depth" -w24 >pan.txt 2>&1 || true
  grep -q 'errors: 1' pan.txt || { verdict=MISSED; failed=1; }
  what=$(spin -t "-DBUG_$bug" "${@:3}" "$model" 2>/dev/null | grep -oE '[.]pml:[0-9]+, Error' | grep -oE '[0-9]+' | head -n 1 || true)
  what=$(sed -n "${what:-1}s/^ *//p" "$model")
  [ $verdict = found ] || what=
  [[ $what == EACH* ]] && what="CHECK_PRIMARY, in a step"  # where spin has the line of the loop only
  printf '%-30s %-10s %11s states   %s\n' "$name" $verdict "$(number_of 'states, stored')" "$what"
}

join=(-DFIRST=3 -DJOINER=2)
four=(-DSEATS=4 -DJOINER=3)

holds lease "${four[@]}" -DFIRST=23 -DFIRST_LEADER=2 -DLEASED=0 -DEPOCHS=1 -DBROADCASTS=0 -DCHANGES=3 -DCRASHES=1
holds lease-restart "${join[@]}" -DSUCCEEDS=1 -DLEASED=0 -DEPOCHS=4 -DBROADCASTS=0 -DCHANGES=3 -DCRASHES=2
holds shrink -DEPOCHS=2 -DBROADCASTS=2 -DCHANGES=2 -DCRASHES=1
holds join-remove "${join[@]}" -DEPOCHS=2 -DBROADCASTS=1 -DCHANGES=3 -DCRASHES=1
holds join-crash "${join[@]}" -DEPOCHS=3 -DBROADCASTS=0 -DCHANGES=2 -DCRASHES=1
holds restart "${join[@]}" -DSUCCEEDS=1 -DEPOCHS=4 -DBROADCASTS=1 -DCHANGES=2 -DCRASHES=2
holds removal -DEPOCHS=3 -DBROADCASTS=1 -DCHANGES=1 -DCRASHES=1
holds crash -DEPOCHS=3 -DBROADCASTS=2 -DCHANGES=0 -DCRASHES=1
holds join "${join[@]}" -DEPOCHS=3 -DBROADCASTS=1 -DCHANGES=2 -DCRASHES=0
holds elections -DEPOCHS=4 -DBROADCASTS=1 -DCHANGES=0 -DCRASHES=0
holds lease-removal -DLEASED=0 -DEPOCHS=3 -DBROADCASTS=0 -DCHANGES=1 -DCRASHES=1
holds replace "${four[@]}" -DFIRST=7 -DSUCCEEDS=1 -DEPOCHS=2 -DBROADCASTS=0 -DCHANGES=2 -DCRASHES=1

small=(-DEPOCHS=3 -DBROADCASTS=1 -DCHANGES=1 -DCRASHES=0)
lease=("${four[@]}" -DFIRST=23 -DFIRST_LEADER=2 -DLEASED=0 -DEPOCHS=1 -DBROADCASTS=0 -DCHANGES=2 -DCRASHES=0)
finds HALF 1000 "${small[@]}"
finds TWICE 1000 "${small[@]}"
finds STALE_VOTE 1000 "${small[@]}"
finds UNMATCHED 1000 "${small[@]}"
finds LATE_HOLD 1000 "${small[@]}"
finds ANY_EPOCH 17 -DEPOCHS=4 -DBROADCASTS=1 -DCHANGES=0 -DCRASHES=0
finds NO_BARRIER 1000 "${small[@]}"
finds NEW_VIEW_ONLY 1000 "${small[@]}"
finds OLD_VIEW_ONLY 1000 "${small[@]}"
finds COMMIT_BY_OLD 1000 "${small[@]}"
finds COMMIT_BY_NEW 1000 "${small[@]}"
finds SAME_SEAT 1000 -DEPOCHS=3 -DBROADCASTS=1 -DCHANGES=0 -DCRASHES=1
finds DEATH_ANY_EPOCH 1000 "${join[@]}" -DSUCCEEDS=1 -DEPOCHS=3 -DBROADCASTS=1 -DCHANGES=2 -DCRASHES=1
finds NO_GATE 1000 "${lease[@]}"
finds NO_CONDEMNING 1000 "${lease[@]}"
finds LATER_ECHO 1000 "${lease[@]}"

model=durable.pml prefix=durable- optimize=1
switching_on=(-DSWITCHES=1 -DFIRST=112)  # from no keepers to all three

holds eras -DERAS=4 -DMESSAGES=1
holds unsynced -DERAS=3 -DMESSAGES=1 -DUNSYNCED=1 -DANEW=1
holds anew -DERAS=3 -DMESSAGES=2 -DANEW=7
holds anew-change -DERAS=3 -DMESSAGES=0 -DCHANGES=1 -DNEXT=3 -DANEW=1
holds shrink -DERAS=3 -DMESSAGES=1 -DCHANGES=1 -DNEXT=1
holds two-changes -DERAS=2 -DMESSAGES=1 -DCHANGES=2 -DNEXT=1 -DOTHER=6
holds new-id -DERAS=3 -DMESSAGES=0 -DCHANGES=1 -DNEXT=14 -DRENEWED=0
holds on "${switching_on[@]}" -DERAS=3 -DMESSAGES=1
holds on-change "${switching_on[@]}" -DERAS=2 -DMESSAGES=1 -DCHANGES=1 -DNEXT=1
holds off -DSWITCHES=2 -DERAS=3 -DMESSAGES=0
holds off-message -DSWITCHES=2 -DERAS=2 -DMESSAGES=1

two=(-DERAS=2 -DMESSAGES=1)
three=(-DERAS=3 -DMESSAGES=1)
finds OLD_ENTRIES 10000 -DERAS=4 -DMESSAGES=1
finds COUNT_UNSYNCED 10000 "${two[@]}" -DUNSYNCED=1
finds ONE_VIEW 10000 "${two[@]}" -DCHANGES=1
finds EARLY_FINISH 10000 "${two[@]}" -DCHANGES=1
finds STORED_ELSEWHERE 10000 "${three[@]}" -DCHANGES=1
finds STORE_BY_NEW 10000 "${two[@]}" -DCHANGES=1
finds LONGEST 10000 -DERAS=3 -DMESSAGES=2
finds FOUND_BY_OLD 10000 "${two[@]}" -DCHANGES=1
finds FOUND_BY_NEW 10000 "${two[@]}" -DCHANGES=1
finds QUORUM_OF_MARK 10000 "${switching_on[@]}" -DERAS=2 -DMESSAGES=0 -DCHANGES=1
finds BROKEN_PROMISE 10000 "${three[@]}"
finds PROMISE_TWICE 10000 "${three[@]}"
finds PROMISE_IN_MEMORY 10000 "${two[@]}" -DUNSYNCED=1
finds WRITE_UNPROMISED 10000 "${three[@]}" -DANEW=1
finds NO_COPY 10000 "${three[@]}"
finds CUT_FOR_LOWER 10000 "${three[@]}"
finds EARLY_ANEW 10000 "${three[@]}" -DANEW=1
finds UNMARKED_CLAIM 10000 "${three[@]}" -DANEW=1
finds OLD_MARK 110 -DERAS=3 -DMESSAGES=2 -DANEW=1
finds SAME_ID 10000 "${two[@]}" -DRENEWED=0
finds OFF_CLAIM 10000 "${two[@]}" -DSWITCHES=2
finds ENDING_BY_QUORUM 10000 "${two[@]}" -DSWITCHES=2
order=(-DT_REVERSE)  # the usual order of steps comes to this one only after millions of states
finds KEEPERS_OF_MARK 10000 "${switching_on[@]}" -DERAS=3 -DMESSAGES=0 -DCHANGES=1

model=write_ahead.pml prefix=write-ahead- order=()
two_epochs=(-DEPOCHS=2 -DTERMS=3)
three_epochs=(-DEPOCHS=3 -DTERMS=4)

holds two-epochs "${two_epochs[@]}" -DTAIL=2 -DMESSAGES=2
holds three-epochs "${three_epochs[@]}" -DTAIL=1 -DMESSAGES=1
holds three-eras -DEPOCHS=2 -DTERMS=4 -DTAIL=1 -DMESSAGES=1
for bug in UNCOMMITTED SHORT_PADDING OPEN_PADDING TAIL_DROPPED CUT_FOR_UNCOMMITTED EARLY_DENIAL; do
  finds $bug 10000 "${two_epochs[@]}" -DTAIL=1 -DMESSAGES=2
done
finds NOOPS_AHEAD 10000 "${three_epochs[@]}" -DTAIL=1 -DMESSAGES=1

model=leases.pml prefix=read-lease- order=()
time=(-DTICKS=3 -DENTRIES=1 -DREQUESTS=2)
orders=(-DTICKS=2 -DENTRIES=2 -DREQUESTS=1)

holds time "${time[@]}"
holds orders "${orders[@]}"
holds requests -DTICKS=0 -DENTRIES=2 -DREQUESTS=3
for bug in FOLLOWER_ALONE OLD_ORDER NO_FLOOR SAID_FIRST; do finds $bug 10000 "${orders[@]}"; done
for bug in BEYOND_PLEDGE FROM_ARRIVAL NO_RECALL NO_ABSTAINING FORGOTTEN LATE_GRANT; do finds $bug 10000 "${time[@]}"; done

[ $count -gt 0 ] || { echo "model: nothing is called '$pattern'"; exit 1; }
echo "model: $count checks in $((SECONDS - began)) s"
exit $failed
