#!/usr/bin/env bash
# MariaDB's own test suites for its clusters, with a provider of ours, compared with what Galera's gets on such a machine
# (suites/reference.tsv: test, result, milliseconds).
#   tests/mariadb/suites.sh PROVIDER quick | all | TEST…      for example  … galera.galera_bf_abort
# `quick` is what continuous integration runs: suites/quick.txt. Fails if a test fails that passes with Galera's,
# unless suites/differs.tsv says why it has to.
set -euo pipefail
cd "$(dirname "$0")/../.."
provider=$(realpath "${1:?the provider, a .so}")
shift
suites=$PWD/tests/mariadb/suites
cmake/install-deps.sh mariadb-server mariadb-test mariadb-backup galera-4 rsync socat lsof stunnel4
case ${1:-all} in
  quick) mapfile -t tests < "$suites/quick.txt" ;;
  all) tests=(--suite=galera,galera_sr) ;;
  *) tests=("$@") ;;
esac

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
chmod 755 "$work"
install -m 755 "$provider" "$work/provider.so"  # servers run as another user
account=()
if [ "$(id -u)" -eq 0 ]; then
  chown mysql:mysql "$work"
  account=(runuser -u mysql --)
fi
(cd /usr/share/mysql/mysql-test
 "${account[@]}" env WSREP_PROVIDER="$work/provider.so" HOME="$work" ./mtr --vardir="$work/var" --tmpdir="$work/tmp" \
   --force --retry=0 --max-test-fail=0 --parallel="${MTR_JOBS:-2}" --build-thread="${MTR_THREAD:-620}" \
   --testcase-timeout=4 --suite-timeout=600 "${tests[@]}" </dev/null) >"$work/log" 2>&1 || true
python3 -B "$suites/compare.py" "$suites/reference.tsv" "$suites/differs.tsv" "$work/log" "${tests[@]}"
