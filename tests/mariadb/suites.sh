#!/usr/bin/env bash
# MariaDB's own test suites for its clusters, with a provider of ours, compared with what Galera's gets on such a machine
# (suites/reference.tsv: test, result, milliseconds).
#   tests/mariadb/suites.sh PROVIDER quick | all [K/N] | three | single | big [K/N] | TEST…      for example  … galera.galera_bf_abort
# `all`: those with two servers; `three`: with three or more; `single`: the suites wsrep and wsrep_info;
# `big`: the long ones (suites/big.tsv).
# K/N takes each Nth of the tests in the table, from the Kth on.
# `quick` is what continuous integration runs: suites/quick.txt. Fails if a test fails that passes with Galera's,
# unless suites/differs.tsv says why it has to.
# The table is that of MariaDB 10.11. For another version set REFERENCE to Galera's provider: the tests then run with that one first.
set -euo pipefail
cd "$(dirname "$0")/../.."
provider=$(realpath "${1:?the provider, a .so}")
shift
suites=$PWD/tests/mariadb/suites
cmake/install-deps.sh mariadb-server mariadb-test mariadb-backup galera-4 rsync socat lsof stunnel4
reference=$suites/reference.tsv
case ${1:-all} in
  quick) mapfile -t tests < "$suites/quick.txt" ;;
  all) tests=(--suite=galera,galera_sr) ;;
  three) tests=("--suite=galera_3nodes,galera_3nodes_sr") ;;
  single) tests=("--suite=wsrep,wsrep_info") ;;
  big)
    reference=$suites/big.tsv
    mapfile -t tests < <(echo --big-test; cut -f 1 "$reference" | cut -d @ -f 1 | sort -u) ;;
  *) tests=("$@") ;;
esac
if [[ ${2:-} == */* ]]; then
  [[ $1 == @(all|big) && $2 =~ ^[1-9]/[1-9]$ ]] || { echo "suites: only all and big take a share, such as 1/2" >&2; exit 2; }
  [ "$1" = big ] && flags=(--big-test) pattern=. || flags=() pattern='^galera(_sr)?\.'
  mapfile -t tests < <(grep -E "$pattern" "$reference" | cut -f 1 | cut -d @ -f 1 | sort -u | sed -n "${2/\//\~}p")
  tests=("${flags[@]}" "${tests[@]}")
fi

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
chmod 755 "$work"
account=()
if [ "$(id -u)" -eq 0 ]; then
  chown mysql:mysql "$work"
  account=(runuser -u mysql --)
fi
folder=/usr/share/mariadb/mariadb-test
[ -d $folder ] || folder=/usr/share/mysql/mysql-test  # MariaDB 10.11

run() {  # PROVIDER LOG
  install -m 755 "$1" "$work/provider.so"  # servers run as another user
  (cd $folder
   "${account[@]}" env WSREP_PROVIDER="$work/provider.so" HOME="$work" ./mtr --vardir="$work/var" --tmpdir="$work/tmp" \
     --force --retry=0 --max-test-fail=0 --parallel="${MTR_JOBS:-2}" --build-thread="${MTR_THREAD:-620}" \
     --testcase-timeout=4 --suite-timeout=600 "${tests[@]}" </dev/null) >"$2" 2>&1 || true
}
if [ -n "${REFERENCE:-}" ]; then
  reference=$work/reference.log
  run "$REFERENCE" "$reference"
fi
run "$provider" "$work/log"
python3 -B "$suites/compare.py" "$reference" "$suites/differs.tsv" "$work/log" "${tests[@]}"
