#!/usr/bin/env bash
# Proves that the tests notice bugs: builds a copy of the sources with bugs made on purpose (tests/mutants), lets
# the simulator's seeds, the directed scenarios and the replica's unit tests look for each, and says who noticed
# it, where, and at what price. Exit 1 if one goes unnoticed.
#   tests/mutants/run.sh [NAME…]        all, or these
#   tests/mutants/run.sh --quick        those that are noticed within seconds, by hand; tests/nightly.sh runs all
#   tests/mutants/run.sh --share K/N    the K-th of N even shares: every N-th mutant, beginning with the K-th
#   tests/mutants/run.sh --tree         only makes the copy, build/mutants: to change the bugs in it, and then
#   tests/mutants/run.sh --save         writes what differs there into tests/mutants/mutants.patch
#   tests/mutants/run.sh --check        whether each bug still has its place in the sources
# HAUBERK_MUTANT_SEEDS (1000) and HAUBERK_MUTANT_SECONDS (300) are what a mutant may survive before it counts as
# unnoticed.
set -euo pipefail
cd "$(dirname "$0")/../.."
exec </dev/null

tree=build/mutants
patch=tests/mutants/mutants.patch
sources() {  # FOLDER: as they are here, what is not committed included; what was built there stays
  mkdir -p "$1"
  find "$1" -mindepth 1 -maxdepth 1 ! -name build -exec rm -r {} +
  git ls-files -z --cached --others --exclude-standard | while IFS= read -r -d '' file; do
    if [ -e "$file" ]; then printf '%s\0' "$file"; fi
  done | tar --create --null --files-from - | tar --extract --directory "$1"
}
make_tree() {
  sources "$tree"
  cp tests/mutants/mutants.hpp "$tree/src/base/"
  cp tests/mutants/unit_replica.cpp "$tree/tests/unit/replica/mutant.cpp"
  cp tests/mutants/unit_replica.cpp "$tree/tests/unit/history/mutant.cpp"
  cp tests/mutants/unit_replica.cpp "$tree/tests/wsrep/parts/mutant.cpp"
  cp tests/mutants/unit_replica.cpp "$tree/tests/loopback/streams/mutant.cpp"
  cp tests/mutants/unit_replica.cpp "$tree/tests/loopback/group_mutant.cpp"
  patch --directory "$tree" --strip 1 --fuzz 0 --no-backup-if-mismatch --silent <"$patch" || {
    echo "mutants: the sources have changed where a bug of $patch stands: see the .rej files in $tree, put each where" \
      "it belongs now (or drop it), then tests/mutants/run.sh --save" >&2
    exit 1
  }
}
case ${1:-} in
  --check)
    patch --directory . --strip 1 --fuzz 0 --dry-run --silent <"$patch" && exit
    echo "mutants: a bug of $patch has lost its place in the sources: run tests/mutants/run.sh --tree" >&2
    exit 1 ;;
  --tree) make_tree; exit ;;
  --save)
    clean=$(mktemp -d)
    trap 'rm -rf "$clean"' EXIT
    sources "$clean/a"
    ln -s "$PWD/$tree" "$clean/b"
    { (cd "$clean" && for part in src tests/simulator; do diff -r -U1 -x "*.md" "a/$part" "b/$part"; done) ||
      [ $? -eq 1 ]; } |
      grep -vE '^(diff|Only in) ' | sed -E 's/^(---|\+\+\+) ([^\t]*)\t.*/\1 \2/' >"$patch"
    exit ;;
esac

is_quick=false share=1 shares=1
while [[ ${1:-} == -* ]]; do
  if [ "$1" = --quick ]; then
    is_quick=true
  elif [[ $1 == --share && ${2:-} =~ ^([1-9][0-9]{0,3})/([1-9][0-9]{0,3})$ ]] && ((BASH_REMATCH[1] <= BASH_REMATCH[2])); then
    share=${BASH_REMATCH[1]} shares=${BASH_REMATCH[2]}
    shift
  else
    echo "usage: tests/mutants/run.sh [--quick] [--share K/N] [NAME…] | --tree | --save | --check; 1 <= K <= N" >&2
    exit 2
  fi
  shift
done
seeds=${HAUBERK_MUTANT_SEEDS:-1000}
seconds=${HAUBERK_MUTANT_SECONDS:-300}
timings=25  # of each directed scenario

make_tree
"$tree"/cmake/build.sh release -DCMAKE_CXX_FLAGS=-DHAUBERK_MUTANTS -DHAUBERK_BENCH=OFF -DHAUBERK_TOOL=OFF -- \
  hauberk_sim hauberk_directed unit_replica unit_history hauberk_node_sim unit_wsrep
sim=$tree/build/release/tests/simulator/hauberk_sim
directed=$tree/build/release/tests/simulator/hauberk_directed
unit=$tree/build/release/tests/unit_replica
files=$tree/build/release/tests/unit_history
provider=$tree/build/release/tests/simulator/hauberk_node_sim
parts=$tree/build/release/tests/wsrep/unit_wsrep
log=$(mktemp)
clock=$(mktemp)
trap 'rm -f "$log" "$clock"' EXIT

late=" $(sed 's/#.*//' tests/mutants/late | tr -s ' \n' ' ') "
scenarios_of() {
  sed -n '/^}  ..  *namespace$/,$ s/^void \([a-z_]*\)(stage& s) {.*/\1/p' "tests/simulator/directed/$1.cpp"
}
mapfile -t durable < <(scenarios_of write_ahead; scenarios_of durable)
mapfile -t segments < <(scenarios_of segments)
mapfile -t read_leases < <(scenarios_of read_leases)
names=("$@")
[ ${#names[@]} -gt 0 ] || mapfile -t names < <("$sim" --mutants | cut -d' ' -f1)
# Neighbours in the list cost about the same, so they go to different shares.
mapfile -t names < <(printf '%s\n' "${names[@]}" | sed -n "$share~${shares}p")
built_at=$SECONDS

# Without a bug nothing may be noticed, or the table below says nothing.
{ "$directed" --seeds 5 && "$unit" && "$files" && "$provider" --seeds 100 && "$parts"; } >"$log" ||
  { cat "$log"; exit 1; }
if [[ " ${names[*]}" == *" start_"* ]]; then
  sound=("$provider" --operator --seeds 100 --jobs 2)
  { "${sound[@]}" && "${sound[@]}" --durable && "${sound[@]}" --service; } >"$log" || { cat "$log"; exit 1; }
fi

# look COMMAND…: runs it until its first violation; leaves who noticed it, and where, in `oracle` and `where`.
look() {
  local code=0 line
  { TIMEFORMAT='%U %S'; time { timeout "$seconds" nice "$@" >"$log" 2>&1 || code=$?; }; } 2>"$clock"
  cpu=$(awk -v was="$cpu" '{ print was + $1 + $2 }' "$clock")
  [ $code -ne 0 ] && [ $code -ne 124 ] || return 1
  line=$(grep -m 1 -E '^[a-z_]+ [0-9]+: ' "$log" ||
    sed -n 's/^\[  FAILED  \] \([^ ,]*\).*/\1: a unit test/p' "$log" | head -n 1)
  if [ -z "$line" ]; then
    cat "$log" >&2
    echo "mutants: $* ends with $code and says nothing that this script understands" >&2
    exit 2
  fi
  where=${line%%:*}
  oracle=${line#*: }
  oracle=${oracle%%:*}
  if [[ $line == *"the process ends with signal"* ]]; then
    oracle="assertion: $(sed -n 's/.*broken invariant at [^ ]* \(.*\) (.*/\1/p' "$log" | head -n 1)"
  fi
}

printf '%-26s %-40s %-36s %6s\n' mutant "noticed by" at "CPU s"
unnoticed=() tried=0
for name in "${names[@]}"; do
  if $is_quick && [[ $late == *" $name "* ]]; then continue; fi
  tried=$((tried + 1))
  oracle=NOBODY where="$seeds seeds, $timings timings each" cpu=0
  if [[ $name == provider_durable_* ]]; then
    look env HAUBERK_MUTANT="$name" "$parts" ||
      look "$provider" --durable --mutant "$name" --from 1 --seeds $((3 * seeds)) --jobs 2 || unnoticed+=("$name")
  elif [[ $name == provider_* ]]; then
    look "$provider" --mutant "$name" --from 1 --seeds 100 --jobs 2 ||
      look env HAUBERK_MUTANT="$name" "$parts" ||
      look "$provider" --mutant "$name" --from 101 --seeds $((10 * seeds)) --jobs 2 || unnoticed+=("$name")
  elif [[ $name == start_* ]]; then
    for round in 1 101; do
      start=(--operator --mutant "$name" --from "$round" --seeds $((round == 1 ? 100 : seeds)) --jobs 2)
      { look "$provider" --service "${start[@]}" || look "$provider" "${start[@]}" ||
        look "$provider" --durable "${start[@]}"; } && break
      # These rules overlap, so few seeds need each alone.
      [[ $name == start_gives_up_* ]] && look env HAUBERK_MUTANT="$name" "$unit" && break
      [ "$round" = 1 ] || unnoticed+=("$name")
    done
  elif [[ $name == service_* ]]; then
    look "$provider" --service --mutant "$name" --from 1 --seeds 100 --jobs 2 ||
      look "$provider" --service --operator --mutant "$name" --from 1 --seeds "$seeds" --jobs 2 || unnoticed+=("$name")
  elif [[ $name == guest_* ]]; then
    "$tree"/cmake/build.sh release -DHAUBERK_BENCH=OFF -DHAUBERK_TOOL=OFF -- loopback_streams >"$log"
    guests=("$tree/build/release/tests/loopback/loopback_streams" '--gtest_filter=DurableGroupState.*')
    "${guests[@]}" >"$log" || { cat "$log"; exit 1; }
    look env HAUBERK_MUTANT="$name" "${guests[@]}" || unnoticed+=("$name")
  elif [[ $name == ahead_* ]]; then
    "$tree"/cmake/build.sh release -DHAUBERK_BENCH=OFF -DHAUBERK_TOOL=OFF -- loopback_group >"$log"
    keepers=("$tree/build/release/tests/loopback/loopback_group" '--gtest_filter=GroupAhead.*')
    "${keepers[@]}" >"$log" || { cat "$log"; exit 1; }
    look env HAUBERK_MUTANT="$name" "${keepers[@]}" || unnoticed+=("$name")
  elif [[ $name == segment_* ]]; then
    look "$sim" --segments --mutant "$name" --from 1 --seeds 30 ||
      look env HAUBERK_MUTANT="$name" "$unit" ||
      look "$directed" --mutant "$name" --seeds 5 "${segments[@]}" || unnoticed+=("$name")
  elif [[ $name == read_lease_* ]]; then
    look "$sim" --leases --mutant "$name" --from 1 --seeds 40 --jobs 2 ||
      look "$sim" --leases --durable --mutant "$name" --from 1 --seeds 100 --jobs 2 ||
      look env HAUBERK_MUTANT="$name" "$unit" ||
      look "$directed" --mutant "$name" --seeds "$timings" "${read_leases[@]}" ||
      look "$sim" --leases --mutant "$name" --from 41 --seeds "$seeds" --jobs 2 || unnoticed+=("$name")
  elif [[ $name == durable_* ]]; then
    look "$sim" --durable --mutant "$name" --from 1 --seeds 200 --jobs 2 ||
      look env HAUBERK_MUTANT="$name" "$unit" || look "$directed" --mutant "$name" --seeds "$timings" "${durable[@]}" ||
      look env HAUBERK_MUTANT="$name" "$files" ||
      look "$sim" --durable --mutant "$name" --from 201 --seeds $((10 * seeds)) --jobs 2 || unnoticed+=("$name")
  else
    look "$sim" --mutant "$name" --from 1 --seeds 10 --jobs 2 ||
      look "$directed" --mutant "$name" --seeds 1 ||
      look env HAUBERK_MUTANT="$name" "$unit" ||
      look "$directed" --mutant "$name" --from 2 --seeds $((timings - 1)) ||
      look "$sim" --mutant "$name" --from 11 --seeds "$seeds" --jobs 2 || unnoticed+=("$name")
  fi
  printf '%-26s %-40.40s %-36s %6.1f\n' "$name" "$oracle" "$where" "$cpu"
done
echo "mutants: $tried tried (share $share/$shares) in $SECONDS s of wall time, $built_at s of it for the build"
[ ${#unnoticed[@]} -eq 0 ] || { echo "mutants: unnoticed: ${unnoticed[*]}"; exit 1; }
