#!/usr/bin/env bash
# Runs a collection of cases that lies outside the repository: scripts that bring a user's situation, and end with 0
# if it comes out right. Those in tests/wrong_cases have to be wrong, and all others right.
#   tests/cases.sh BUILD_FOLDER tool | programs | servers | machines [K/N | NAME…]      K/N: each Nth case, from the Kth on
# HAUBERK_CASES (../shared/cases) is the folder. Without it the exit code is 77.
set -euo pipefail
cd "$(dirname "$0")/.."
build=$(realpath "${1:?the build folder}") kind=${2:?the kind of cases} share=${3:-1/1}
cases=${HAUBERK_CASES:-../shared/cases}
[ -d "$cases" ] || { echo "cases: there is no folder $cases"; exit 77; }
cases=$(realpath "$cases")
tests/mariadb/install.sh mariadb-server mariadb-backup galera-4 galera-arbitrator-4 rsync socat pv nftables iproute2 \
  e2fsprogs faketime python3-pymysql
only_backups=  # a pattern for the commands of servers/backups-under-writes
if grep -qx VERSION_CODENAME=trixie /etc/os-release; then
  echo "cases: Debian 13 has no mydumper, so servers/backups-under-writes leaves it out"
  only_backups='@(dump |backup)'
else
  tests/mariadb/install.sh mydumper
fi

folder=$cases/$kind programs=("$build/bin/hauberk")
[ "$kind" != tool ] || folder=$cases
[[ $kind != @(servers|machines) ]] || programs+=("$build/libhauberk_wsrep.so")
if [[ $share == */* ]]; then
  mapfile -t scripts < <(printf '%s\n' "$folder"/*.sh | grep -vE '/(run|lib|[^/]*-lib)\.sh$' | sed -n "${share/\//\~}p")
else
  scripts=()
  for name in "${@:3}"; do scripts+=("$(realpath -es "$folder/$name.sh")"); done
fi
[ ${#scripts[@]} -gt 0 ] || { echo "cases: share $share of $folder has no case" >&2; exit 2; }

# programs/unequal-size-limit lets a group stand still for 20 s by default, and its fault may end sooner.
export WAIT=3

surprises=()
for script in "${scripts[@]}"; do
  name=${script#"$cases/"} expected=right
  ! grep -qxF "${name%.sh}" tests/wrong_cases || expected=WRONG
  settings=("HAUBERK_LIB=$build") began=$SECONDS
  case $name in
    servers/hot-row.sh) settings+=(EXTRA=innodb_snapshot_isolation=OFF) ;;  # ON from MariaDB 11.6.2: error 1020
    servers/backups-under-writes.sh) settings+=("ONLY=$only_backups") ;;
  esac
  said=$(env "${settings[@]}" "$cases/run.sh" "${programs[@]}" "$script") || true
  echo "$(head -n 1 <<<"$said") ($((SECONDS - began)) s)"
  [[ $said == "$expected "* ]] || surprises+=("${name%.sh} should be ${expected,,}")
done
[ ${#surprises[@]} -eq 0 ] || { printf 'cases: %s\n' "${surprises[@]}"; exit 1; }
echo "cases: all ${#scripts[@]} came out as tests/wrong_cases says"
