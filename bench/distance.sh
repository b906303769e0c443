#!/usr/bin/env bash
# Clusters whose members are far apart: the library, and MariaDB beside Galera. Needs root.
#   bench/distance.sh [--help] [options…]
set -euo pipefail
cd "$(dirname "$0")/.."
tests/mariadb/install.sh mariadb-server galera-4 galera-arbitrator-4 rsync socat sysbench nftables
targets=()
[[ " $*" == *" --programs"* ]] || targets+=(group_bench delay_line)
[[ " $*" == *" --provider"* || " $*" == *" --only library"* ]] || targets+=(hauberk_wsrep hauberk_tool)
[ ${#targets[@]} -eq 0 ] || cmake/build.sh release -- "${targets[@]}"
PYTHONPATH=bench:bench/databases:tests/mariadb exec python3 -B -m distance "$@"
