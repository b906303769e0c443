#!/usr/bin/env bash
# MariaDB with sysbench: three servers on our provider, three on Galera's, and one alone, loaded in turns.
#   bench/databases.sh [--help] [options…]
set -euo pipefail
cd "$(dirname "$0")/.."
cmake/install-deps.sh mariadb-server mariadb-backup galera-4 rsync socat stunnel4 sysbench
targets=()
[[ " $*" == *" --provider"* ]] || targets+=(hauberk_wsrep)
if [[ " $*" == *" --layout"* ]]; then
  tests/mariadb/install.sh galera-arbitrator-4
  targets+=(delay_line hauberk_tool)
fi
[ ${#targets[@]} -eq 0 ] || cmake/build.sh release -- "${targets[@]}"
PYTHONPATH=bench:tests/mariadb exec python3 -B bench/databases/main.py "$@"
