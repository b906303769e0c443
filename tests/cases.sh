#!/usr/bin/env bash
# Runs a collection of cases that lies outside the repository: scripts that bring a user's situation, and end with 0
# if it comes out right. Those in tests/wrong_cases have to be wrong, and all others right.
#   tests/cases.sh BUILD_FOLDER tool | programs | servers | machines [K/N]      K/N: each Nth case, from the Kth on
# HAUBERK_CASES (../shared/cases) is the folder. Without it the exit code is 77.
set -euo pipefail
cd "$(dirname "$0")/.."
build=$(realpath "${1:?the build folder}") kind=${2:?the kind of cases} share=${3:-1/1}
cases=${HAUBERK_CASES:-../shared/cases}
[ -d "$cases" ] || { echo "cases: there is no folder $cases"; exit 77; }
cases=$(realpath "$cases")
tests/mariadb/install.sh mariadb-server mariadb-backup galera-4 galera-arbitrator-4 rsync socat pv nftables iproute2 \
  e2fsprogs faketime mydumper python3-pymysql

folder=$cases/$kind programs=("$build/bin/hauberk")
[ "$kind" != tool ] || folder=$cases
[[ $kind != @(servers|machines) ]] || programs+=("$build/libhauberk_wsrep.so")
mapfile -t scripts < <(printf '%s\n' "$folder"/*.sh | grep -vE '/(run|lib|[^/]*-lib)\.sh$' | sed -n "${share/\//\~}p")
[ ${#scripts[@]} -gt 0 ] || { echo "cases: share $share of $folder has no case" >&2; exit 2; }

# programs/unequal-size-limit lets a group stand still for 20 s by default, and its fault may end sooner.
export WAIT=3

surprises=()
for script in "${scripts[@]}"; do
  name=${script#"$cases/"} expected=right
  ! grep -qxF "${name%.sh}" tests/wrong_cases || expected=WRONG
  said=$(HAUBERK_LIB=$build "$cases/run.sh" "${programs[@]}" "$script") || true
  head -n 1 <<<"$said"
  [[ $said == "$expected "* ]] || surprises+=("${name%.sh} should be ${expected,,}")
done
[ ${#surprises[@]} -eq 0 ] || { printf 'cases: %s\n' "${surprises[@]}"; exit 1; }
echo "cases: all ${#scripts[@]} came out as tests/wrong_cases says"
