#!/usr/bin/env bash
# The long checks. Each step goes on when another failed; the last lines sum up, exit 1 if any failed.
#   tests/nightly.sh [STEP…]     steps: simulator mutants model history rotation largest sanitizers embed debian13 clang lint valgrind fuzz scan report prometheus monitor upgrade mariadb booted chaos segments power (default: all)
# HAUBERK_SIM_MINUTES (60), HAUBERK_CHAOS_MINUTES (60) and HAUBERK_FUZZ_MINUTES (5, each fuzzer) say for how long.
set -euo pipefail
cd "$(dirname "$0")/.."
exec </dev/null
export HAUBERK_WERROR=ON

cores=$(nproc)
results=()

# Fresh seeds until the time is up, every frame through the codec. In runs of 10,000, which take a quarter of an hour
# on two cores: so many have to reach every sometimes-state. A violation is printed with its seed by hauberk_sim.
step_simulator() {
  local program from until log
  cmake/build.sh release
  program=$(find build/release -name hauberk_sim -type f -perm -u+x | head -n 1)
  [ -n "$program" ] || { echo "no hauberk_sim was built"; return 1; }
  log=$(mktemp)
  from=$(($(date +%s) * 1000))
  until=$((SECONDS + 60 * ${HAUBERK_SIM_MINUTES:-60}))
  while [ $SECONDS -lt $until ]; do
    "$program" --from "$from" --seeds 10000 --jobs "$cores" --wire >"$log" || { cat "$log"; return 1; }
    tail -n 1 "$log"
    "$program" --durable --from "$from" --seeds 10000 --jobs "$cores" --wire >"$log" || { cat "$log"; return 1; }
    tail -n 1 "$log"
    "$program" --segments --from "$from" --seeds 10000 --jobs "$cores" --wire >"$log" || { cat "$log"; return 1; }
    tail -n 1 "$log"
    "${program%_sim}_provider_sim" --from "$from" --seeds 10000 >"$log" || { cat "$log"; return 1; }
    tail -n 1 "$log"
    "${program%_sim}_provider_sim" --durable --from "$from" --seeds 10000 >"$log" || { cat "$log"; return 1; }
    tail -n 1 "$log"
    from=$((from + 10000))
  done
  rm "$log"
}

# Every bug made on purpose, until something notices it.
step_mutants() { tests/mutants.sh; }

# The protocol's core and its durable layer as models, in every order of their steps; seeded bugs that must be found.
step_model() { tests/model/check.sh; }

# The history file on a disk that tears and loses unsynced sectors, with more seeds than CI.
step_history() {
  cmake/build.sh release -- unit_history
  HAUBERK_RING_SEEDS=5000 build/release/tests/unit_history --gtest_filter='labelled_ring.*'
}

# A thousand reloads, during which links are made anew again and again, 300 changes of the group's policy,
# and members killed and frozen in the middle of forty more, on three nodes under load.
step_rotation() {
  cmake/build.sh release
  HAUBERK_ROTATIONS=300 HAUBERK_RELOADS=1000 HAUBERK_BROKEN_ROTATIONS=40 ctest --test-dir build/release \
    --output-on-failure --no-tests=error -R 'GroupReload|Rotat'
}

# One payload of 2 GiB - 1 through three nodes: 10 GiB of memory.
step_largest() {
  cmake/build.sh release
  HAUBERK_LARGEST_PAYLOAD=1 ctest --test-dir build/release --output-on-failure --no-tests=error -R TheLargestPayload
}

# Whole, with more seeds than CI; ThreadSanitizer only here.
step_sanitizers() {
  HAUBERK_SIM_SEEDS=100 tests/sanitized.sh address
  tests/sanitized.sh thread
}

# Hauberk as a subfolder of another project, with the newest Boost of Debian 12.
step_embed() { tests/consumer/embed.sh && tests/consumer/fresh.sh; }

# Newer compilers, OpenSSL, Boost, CLI11 and MariaDB.
step_debian13() { tests/debian13.sh; }

# The other compiler, and its opinion of every test.
step_clang() {
  cmake/build.sh clang -DCMAKE_C_COMPILER=clang -DCMAKE_CXX_COMPILER=clang++ -DHAUBERK_UNITY=OFF
  ctest --test-dir build/clang --output-on-failure --no-tests=error --parallel "$cores"
}

step_lint() {
  cmake/build.sh clang -DCMAKE_C_COMPILER=clang -DCMAKE_CXX_COMPILER=clang++
  tests/tidy/format.sh
  cmake/reference.sh build/reference
  tests/tidy/lint.py --all
}

step_valgrind() {
  local program failed=0 how=(--quiet --error-exitcode=9 --leak-check=full --show-leak-kinds=definite --errors-for-leak-kinds=definite)
  cmake/build.sh valgrind -DCMAKE_BUILD_TYPE=RelWithDebInfo -DHAUBERK_BENCH=OFF
  while read -r program; do
    echo "valgrind $program"
    valgrind "${how[@]}" "$program" --gtest_brief=1 || failed=1
  done < <(find build/valgrind/tests -maxdepth 1 -name 'unit_*' -type f -perm -u+x | sort)
  valgrind "${how[@]}" --trace-children=yes build/valgrind/tests/capi/capi_programs --gtest_filter='*C99*' || failed=1
  return $failed
}

# Each fuzzer goes on from the corpus kept in tests/fuzz/corpus/NAME; what it finds stays in build/fuzz/found.
step_fuzz() {
  local program name seconds=$((60 * ${HAUBERK_FUZZ_MINUTES:-5})) failed=0 count=0
  cmake/build.sh fuzz -DHAUBERK_FUZZ=ON -DHAUBERK_BENCH=OFF -DCMAKE_C_COMPILER=clang -DCMAKE_CXX_COMPILER=clang++
  while read -r program; do
    name=$(basename "$program" _fuzz)
    count=$((count + 1))
    mkdir -p "build/fuzz/corpus/$name" "build/fuzz/found/$name"
    echo "fuzz $name for $seconds s"
    "$program" -max_total_time="$seconds" -timeout=20 -rss_limit_mb=2048 -print_final_stats=1 \
      -artifact_prefix="build/fuzz/found/$name/" "build/fuzz/corpus/$name" \
      $([ -d "tests/fuzz/corpus/$name" ] && echo "tests/fuzz/corpus/$name") 2>&1 | tail -n 25 || failed=1
  done < <(find build/fuzz/tests -name '*_fuzz' -type f -perm -u+x | sort)
  [ $count -gt 0 ] || { echo "no fuzzer was built"; return 1; }
  return $failed
}

# What testssl and sslscan find at a running node, and what a capture shows.
step_scan() {
  cmake/build.sh release
  HAUBERK=build/release/bin/hauberk tests/scan.sh
}

# The page of bench/report.sh from a short run, and what a browser makes of it on a screen and on a telephone.
step_report() {
  cmake/build.sh release
  python3 -B bench/report/check.py --programs build/release/bench --overlap
}

# A real Prometheus server scrapes three nodes.
step_prometheus() {
  cmake/build.sh release -- hauberk_tool
  HAUBERK=build/release/bin/hauberk tests/prometheus.sh
}

# The monitor's alert rules, and its page in a browser while a group suffers. One group runs an older commit.
step_monitor() {
  local tool=build/release/bin/hauberk old=build/older-tool
  cmake/build.sh release -- hauberk_tool
  rm -rf $old && mkdir -p $old && git archive 1f13ede | tar -x -C $old
  $old/cmake/build.sh release -DHAUBERK_TESTS=OFF -DHAUBERK_BENCH=OFF -- hauberk_tool
  HAUBERK=$tool HAUBERK_OLDER=$PWD/$old/$tool tests/monitor/run.sh
}

# The version before this protocol's and this one in one group, up and down again under load.
step_upgrade() {
  cmake/build.sh release -- hauberk_tool
  HAUBERK=build/release/bin/hauberk tests/upgrade.sh
}

# With our provider: each fault with three servers, the change from Galera's and back, tools, options, and MariaDB's own
# suites. The mixed clusters get the provider of an older commit. Each command runs even if another one failed.
step_mariadb() {
  local provider=build/release/libhauberk_wsrep.so commit=1f13ede old=build/older-provider older=() failed=()
  try() { echo "--- $*"; "$@" || failed+=("$*"); }
  build_older() {
    rm -rf $old && mkdir -p $old && git archive $commit | tar -x -C $old &&
      $old/cmake/build.sh release -DHAUBERK_TESTS=OFF -DHAUBERK_BENCH=OFF -- hauberk_wsrep && older=(--older "$old/$provider")
  }
  cmake/build.sh release -- hauberk_wsrep hauberk_tool
  try build_older
  try tests/mariadb/run.sh fault all $provider "${older[@]}"
  try tests/mariadb/run.sh chaos $provider --rounds 24 --cluster-rounds 6 "${older[@]}"
  try tests/mariadb/run.sh cuts $provider
  try tests/mariadb/run.sh durable $provider "${older[@]}"
  try tests/mariadb/run.sh machines $provider "${older[@]}"
  try tests/mariadb/run.sh switch $provider
  try tests/mariadb/run.sh tools $provider
  try tests/mariadb/run.sh options $provider
  for suites in all three big; do try tests/mariadb/suites.sh $provider $suites; done
  [ ${#failed[@]} -eq 0 ] || { printf 'FAILED: %s\n' "${failed[@]}"; return 1; }
}

# The packages, installed as the manual says on machines that run systemd.
step_booted() {
  local failed=0
  for debian in 12 13; do tests/mariadb/run.sh booted $debian || failed=1; done
  return $failed
}

# Random faults on real servers, with a fresh seed.
step_chaos() {
  cmake/build.sh release -- hauberk_wsrep hauberk_tool
  tests/mariadb/run.sh chaos build/release/libhauberk_wsrep.so --minutes "${HAUBERK_CHAOS_MINUTES:-60}"
}

# The same on six servers in two segments, with faults of the line and of the forwarders.
step_segments() {
  cmake/build.sh release -- hauberk_wsrep
  tests/mariadb/run.sh chaos build/release/libhauberk_wsrep.so --layout segments --minutes 20
}

# Durable clusters of real servers: 300 power cuts, 60 more amid DDL, and then all other faults.
step_power() {
  local failed=0 chaos=(tests/mariadb/run.sh chaos build/release/libhauberk_wsrep.so --durable --cluster-rounds 10)
  cmake/build.sh release -- hauberk_wsrep hauberk_tool
  "${chaos[@]}" --cuts 300 --without ddl || failed=1
  "${chaos[@]}" --cuts 60 || failed=1
  "${chaos[@]}" --minutes 10 --faults all || failed=1
  return $failed
}

run() {  # STEP: in a shell of its own, so that `set -e` ends the step and not the night
  local began=$SECONDS verdict=passed
  echo "=== $1"
  bash -c "$(declare -p cores); $(declare -f "step_$1"); set -euo pipefail; step_$1" || verdict=FAILED
  results+=("$1: $verdict in $((SECONDS - began)) s")
}

steps=("$@")
[ ${#steps[@]} -gt 0 ] || steps=(simulator mutants model history rotation largest sanitizers embed debian13 clang lint valgrind fuzz scan report prometheus monitor upgrade mariadb booted chaos segments power)
for step in "${steps[@]}"; do
  declare -F "step_$step" >/dev/null || { echo "nightly: no step '$step'" >&2; exit 2; }
done
cmake/install-deps.sh clang clang-tidy clang-format doxygen libclang-rt-14-dev valgrind spin testssl.sh chromium fonts-dejavu-core
for step in "${steps[@]}"; do run "$step"; done

echo "=== nightly"
printf '%s\n' "${results[@]}"
[[ "${results[*]}" != *FAILED* ]]
