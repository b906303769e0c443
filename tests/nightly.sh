#!/usr/bin/env bash
# The long checks, in steps of at most 20 minutes on two cores, once build/release is built.
#   tests/nightly.sh               all steps that have not passed on this commit
#   tests/nightly.sh STEP…         these; `mariadb` stands for all whose names begin with `mariadb-`
#   tests/nightly.sh --status      lists the steps, each with the commit on which it last passed
# A step that fails does not stop the others. The last lines sum up, and the exit code is 1 if any failed.
# HAUBERK_SIM_SEEDS (10000), HAUBERK_CHAOS_MINUTES (15) and HAUBERK_FUZZ_MINUTES (2, each fuzzer) make steps longer.
set -euo pipefail
cd "$(dirname "$0")/.."
exec </dev/null
export HAUBERK_WERROR=ON

passed=${XDG_STATE_HOME:-$HOME/.local/state}/hauberk/nightly  # a file for each step: commit, date, seconds
tool=build/release/bin/hauberk provider=build/release/libhauberk_wsrep.so
clang=(-DCMAKE_C_COMPILER=clang -DCMAKE_CXX_COMPILER=clang++)

# ---- what steps do ----

need() { cmake/install-deps.sh "$@"; }
release() { cmake/build.sh release -- "$@"; }
with_tool() { release hauberk_tool; HAUBERK=$tool "$@"; }
servers() {  # COMMAND [ARGUMENT…]
  release hauberk_wsrep hauberk_tool
  tests/mariadb/run.sh "$1" $provider "${@:2}"
}
share_of() { sed -n "${1/\//\~}p"; }  # K/N: each Nth line, from the Kth on

# Fresh seeds. 10,000 have to reach every sometimes-state.
seeds() {  # PROGRAM [ARGUMENT…]
  release "$1"
  "build/release/tests/simulator/$1" --from $(($(date +%s) * 1000)) --seeds "${HAUBERK_SIM_SEEDS:-10000}" "${@:2}"
}
node_seeds() {  # COUNT [ARGUMENT…]
  HAUBERK_SIM_SEEDS=${HAUBERK_SIM_SEEDS:-$1} seeds hauberk_node_sim --all-moments --jobs "$(nproc)" "${@:2}"
}

# The history file on a disk that tears and loses unsynced sectors.
torn_history() {
  release unit_history
  HAUBERK_RING_SEEDS=5000 build/release/tests/unit_history --gtest_filter='labelled_ring.*'
}

# A thousand reloads, during which links are made anew again and again, 300 changes of the group's policy,
# and members killed and frozen in the middle of forty more, on three nodes under load.
rotation() {
  HAUBERK_ROTATIONS=300 HAUBERK_RELOADS=1000 HAUBERK_BROKEN_ROTATIONS=40 tests/run.sh -R 'GroupReload|Rotat'
}

# Finds a file that compiles only behind another one.
file_by_file() {  # K/N
  local objects
  need clang
  cmake -S . -B build/files -G Ninja "${clang[@]}" -DCMAKE_BUILD_TYPE=None -DHAUBERK_UNITY=OFF -DHAUBERK_WERROR=ON \
    -DCMAKE_DISABLE_PRECOMPILE_HEADERS=ON >/dev/null
  mapfile -t objects < <(ninja -C build/files -t targets all | grep -oP '^[^:]+\.cpp\.o(?=:)' | sort | share_of "$1")
  ninja -C build/files -k 0 "${objects[@]}"
}

style() {
  need clang-format doxygen
  tests/tidy/format.sh
  cmake/reference.sh build/reference
}

under_valgrind() {
  local program programs failed=0
  local how=(--quiet --error-exitcode=9 --leak-check=full --show-leak-kinds=definite --errors-for-leak-kinds=definite)
  need valgrind
  programs=(tests/unit/*)
  programs=("${programs[@]/tests\/unit\//unit_}")
  cmake/build.sh valgrind -DCMAKE_BUILD_TYPE=RelWithDebInfo -DCMAKE_CXX_FLAGS_RELWITHDEBINFO='-O1 -g1' -- \
    "${programs[@]}" capi_programs
  for program in "${programs[@]}"; do
    echo "valgrind $program"
    valgrind "${how[@]}" "build/valgrind/tests/$program" --gtest_brief=1 || failed=1
  done
  valgrind "${how[@]}" --trace-children=yes build/valgrind/tests/capi/capi_programs --gtest_filter='*C99*' || failed=1
  return $failed
}

# Each fuzzer goes on from the corpus kept in tests/fuzz/corpus/NAME; what it finds stays in build/fuzz/found.
fuzz() {
  local fuzzers
  need clang libclang-rt-14-dev
  mapfile -t fuzzers < <(basename --suffix=.cpp tests/fuzz/*_fuzz.cpp)
  cmake/build.sh fuzz -DHAUBERK_FUZZ=ON -DCMAKE_BUILD_TYPE=None -DCMAKE_CXX_FLAGS=-O1 "${clang[@]}" -- "${fuzzers[@]}"
  export -f fuzz_one
  # shellcheck disable=SC2016  # the inner shell's
  printf '%s\n' "${fuzzers[@]%_fuzz}" | xargs -n 1 -P "$(nproc)" bash -c 'fuzz_one "$0"'
}
fuzz_one() {  # NAME
  local found=build/fuzz/found/$1 corpora=("build/fuzz/corpus/$1")
  mkdir -p "$found" "${corpora[0]}"
  [ ! -d "tests/fuzz/corpus/$1" ] || corpora+=("tests/fuzz/corpus/$1")
  "build/fuzz/tests/fuzz/$1_fuzz" -max_total_time=$((60 * ${HAUBERK_FUZZ_MINUTES:-2})) -timeout=20 -rss_limit_mb=2048 \
    -artifact_prefix="$found/" "${corpora[@]}" 2>"$found.log" || { tail -n 40 "$found.log"; return 1; }
  echo "fuzz $1: $(tail -n 1 "$found.log")"
}

# The page of bench/report.sh from a short run, and what a browser makes of it on a screen and on a telephone.
report() {
  need chromium fonts-dejavu-core
  release
  python3 -B bench/report/check.py --programs build/release/bench --overlap
}

# The monitor's alert rules, and its page in a browser while a group suffers.
monitor() { with_tool tests/monitor/run.sh; }

# Servers change from the provider of that commit to this one: in order, after crashes, and amid random faults.
upgrade_servers() {  # COMMIT
  local older name
  older=$(tests/upgrade/older.sh "$1")/libhauberk_wsrep.so
  release hauberk_wsrep hauberk_tool
  for name in mixed older-folders; do tests/mariadb/run.sh fault $name $provider --older "$older"; done
  servers machines --only upgrade --older "$older"
  servers chaos --older "$older" --rounds 12 --cluster-rounds 6
  servers chaos --older "$older" --rounds 12 --cluster-rounds 6 --durable
}

faults() {  # K/N
  local name chosen failed=()
  release hauberk_wsrep hauberk_tool
  chosen=$(python3 -B tests/mariadb/main.py faults | cut -d ' ' -f 1 | grep -vxE 'mixed|older-folders' | share_of "$1")
  for name in $chosen; do
    tests/mariadb/run.sh fault "$name" $provider || failed+=("$name")
  done
  [ ${#failed[@]} -eq 0 ] || { echo "FAILED: ${failed[*]}"; return 1; }
}

suites() { release hauberk_wsrep; tests/mariadb/suites.sh $provider "$@"; }

# Builds the portable archive, and sets `archive` to its path.
make_archive() {
  local one
  cmake/portable.sh
  archive=
  for one in build/portable/hauberk-*."$(uname -m)".tar.gz; do [ "$archive" -nt "$one" ] || archive=$one; done
}
containers() { make_archive; tests/containers/run.sh "$archive"; }
on_11_8() { make_archive; tests/platforms/debian13.sh "$1" "$archive" "${@:2}"; }  # COMMAND [ARGUMENT…]

# The faults that depend most on the server's version: its recovery, its locks, its scripts and its tools.
faults_on_11_8() {  # K/N
  local name failed=()
  local chosen=(client-tls late-start dump long-copy long-backup dumps seeded restore-beside-history no-recovery
    position-file unread-tables alter-crash nonblocking nonblocking-crash nonblocking-kinds table-locks
    nonblocking-children nonblocking-outvoted nonblocking-joiner
    full-tmpdir bulk-insert one-row mixed-work special-tables gtids source-gtids source-settings
    history-as-binlog true-states lag verdict revoke shipped-options shutdown renamed arbitrated behind-history large-transaction keys)
  make_archive
  for name in $(printf '%s\n' "${chosen[@]}" | share_of "$1"); do
    tests/platforms/debian13.sh fault "$archive" "$name" || failed+=("$name")
  done
  [ ${#failed[@]} -eq 0 ] || { echo "FAILED: ${failed[*]}"; return 1; }
}

# ---- the steps ----

names=()
declare -A command_of
step() { names+=("$1"); command_of[$1]=$2; }  # NAME COMMAND
shares() {  # NAME N COMMAND: N steps, whose commands get 1/N, 2/N and so on
  local k
  for k in $(seq "$2"); do step "$1-$k" "$3 $k/$2"; done
}

step simulator-memory "seeds hauberk_sim --wire --jobs $(nproc)"
step simulator-durable "seeds hauberk_sim --wire --jobs $(nproc) --durable"
step simulator-segments "seeds hauberk_sim --wire --jobs $(nproc) --segments"
step simulator-leases "seeds hauberk_sim --wire --jobs $(nproc) --leases"
step simulator-durable-leases "seeds hauberk_sim --wire --jobs $(nproc) --leases --durable"
step simulator-still-clocks "seeds hauberk_sim --wire --jobs $(nproc) --leases --still-clocks"
step simulator-provider "node_seeds 3000; node_seeds 3000 --durable"
step simulator-service "node_seeds 3000 --service"
step simulator-operator-memory "node_seeds 1500 --operator"
step simulator-operator-durable "node_seeds 1500 --operator --durable"
step simulator-operator-service "node_seeds 1500 --operator --service"
step simulator-coverage tests/simulator/nodes/coverage.sh
shares mutants 4 "tests/mutants/run.sh --share"
step model "need spin; tests/model/check.sh"
step history torn_history
step service "need iproute2 nftables e2fsprogs; release hauberk_tool replicated_map; tests/examples/map_faults.py build/release --rounds 100"
step rotation rotation
step largest "HAUBERK_LARGEST_PAYLOAD=1 tests/run.sh -R TheLargestPayload"  # 2 GiB - 1, in 10 GiB of memory
step sanitizers-address "tests/sanitized.sh address -L '^(unit|scenario|loopback)$'"
step sanitizers-simulators "HAUBERK_SIM_SEEDS=100 tests/sanitized.sh address -L simulator"
step sanitizers-thread "tests/sanitized.sh thread -L '^(unit|loopback)$'"  # the simulators have one thread
step fuzz fuzz
step valgrind under_valgrind
shares files 2 file_by_file
step style style
step embed "need; tests/consumer/embed.sh"
for part in g++ clang++ mariadb keys; do step debian13-$part "tests/platforms/debian13.sh $part"; done
step portable "cmake/portable.sh; tests/platforms/portable.sh"
step containers containers
step arm64-build "tests/platforms/arm64.sh build"
step arm64-tests "tests/platforms/arm64.sh"
step scan "need testssl.sh; release shared_folder; with_tool tests/security/scan.sh"
step report report
step prometheus "with_tool tests/monitor/prometheus.sh"
step monitor monitor
while read -r commit; do
  step "upgrade-$commit-nodes" "with_tool tests/upgrade/run.sh $commit"
  step "upgrade-$commit-servers" "upgrade_servers $commit"
done < <(grep -v '^#' tests/upgrade/released)
shares mariadb-faults 8 faults
for part in cuts durable machines switch tools options; do step mariadb-$part "servers $part"; done
shares mariadb-suites-all 2 "suites all"
for part in three single; do step mariadb-suites-$part "suites $part"; done
shares mariadb-suites-big 2 "suites big"
for debian in 12 13; do step booted-$debian "tests/mariadb/run.sh booted $debian"; done
minutes="--minutes ${HAUBERK_CHAOS_MINUTES:-15}"
step chaos "servers chaos $minutes"
step segments "servers chaos $minutes --layout segments"
step power-cuts "servers chaos --cuts 100 --durable --cluster-rounds 10 --without ddl"
step power-ddl "servers chaos --cuts 60 --durable --cluster-rounds 10"
step power-replicas "servers chaos --rounds 100 --durable --cluster-rounds 10 --replication --log-bin yes"
step power-all-faults "servers chaos $minutes --durable --cluster-rounds 10 --faults all"
long_alters="$minutes --cluster-rounds 10 --nonblocking-ddl"
step alters-memory "servers chaos $long_alters"
step alters-durable "servers chaos $long_alters --durable --faults all"
# Debian 13's MariaDB, with the archive.
shares 11.8-faults 3 faults_on_11_8
step 11.8-machines "on_11_8 machines --only loopback nat ipv6-only one-name sst-tls namesakes no-group"
step 11.8-chaos "on_11_8 chaos $minutes"
as_installed="--durable --layout three --flush 2 --log-bin no --method rsync"
step 11.8-power-all-faults "on_11_8 chaos $minutes --cluster-rounds 8 $as_installed --faults all"
step 11.8-alters "on_11_8 chaos $long_alters --durable --faults all"

# ---- running them ----

# With a + if a file differs from it: such a run says nothing about the commit.
commit_here() { echo "$(git rev-parse --short=8 HEAD)$([ -z "$(git status --porcelain)" ] || echo +)"; }

show_status() {
  local name commit date seconds
  for name in "${names[@]}"; do
    if [ -e "$passed/$name" ]; then
      read -r commit date seconds <"$passed/$name"
      printf '%-26s passed on %-9s at %s in %4s s, %s commits ago\n' "$name" "$commit" "$date" "$seconds" \
        "$(git rev-list --count "${commit%+}..HEAD" 2>/dev/null || echo '?')"
    else
      printf '%-26s never passed here\n' "$name"
    fi
    [ ! -e "$passed/$name.failed" ] || printf '%-26s and its last run FAILED, on %s\n' "" "$(cat "$passed/$name.failed")"
  done
}

results=()
run() {  # STEP
  local began=$SECONDS commit code seconds verdict=FAILED
  commit=$(commit_here)
  echo "=== $1"
  mkdir -p "$passed"
  set +e
  (set -e; eval "${command_of[$1]}")  # not in a condition, where bash would ignore -e
  code=$? seconds=$((SECONDS - began))
  set -e
  if [ $code = 0 ]; then
    verdict=passed
    [ "$(commit_here)" = "$commit" ] || commit=${commit%+}+
    echo "$commit $(date +%FT%R) $seconds" >"$passed/$1"
    rm -f "$passed/$1.failed"
  else
    echo "$commit" >"$passed/$1.failed"
  fi
  results+=("$1: $verdict in $seconds s$([ $seconds -le 1200 ] || echo ', which is over 20 minutes')")
}

[ "$*" != --status ] || { show_status; exit; }
chosen=()
for wanted in "$@"; do
  count=${#chosen[@]}
  for name in "${names[@]}"; do [[ $name- != "$wanted"-* ]] || chosen+=("$name"); done
  [ ${#chosen[@]} -gt "$count" ] || { echo "nightly: no step '$wanted'; --status lists them" >&2; exit 2; }
done
if [ $# -eq 0 ]; then
  here=$(commit_here)
  for name in "${names[@]}"; do
    [[ $here != *+ && ! -e $passed/$name.failed ]] && grep -qs "^$here " "$passed/$name" || chosen+=("$name")
  done
fi
for name in "${chosen[@]}"; do run "$name"; done

echo "=== nightly"
printf '%s\n' "${results[@]:-all steps have passed on this commit}"
[[ "${results[*]}" != *FAILED* ]]
