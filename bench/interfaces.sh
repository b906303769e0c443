#!/usr/bin/env bash
# Every interface, small and large, alone and under load, with its cost above the layer below.
#   bench/interfaces.sh [--help] [options…]
set -euo pipefail
cd "$(dirname "$0")/.."
if [[ " $*" != *" --programs"* && " $* " != *" --help "* ]]; then
  cmake/install-deps.sh mariadb-server galera-4 rsync socat
  cmake/build.sh release -- interface_bench provider_bench table_store hauberk_tool hauberk_wsrep >&2
fi
PYTHONPATH=bench:bench/service:tests/mariadb exec python3 -B -m interfaces "$@"
