#!/usr/bin/env bash
# A durable group beside bare writers and etcd on the same disk, in turns.
#   bench/durable.sh [--help] [options…]
set -euo pipefail
cd "$(dirname "$0")/.."
tests/mariadb/install.sh etcd-server nghttp2-client
[[ " $*" == *" --program"* ]] || cmake/build.sh release -- group_bench interface_bench
exec python3 -B bench/durable/main.py "$@"
