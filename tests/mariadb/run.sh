#!/usr/bin/env bash
# Three MariaDB servers with a wsrep provider, ours or another one: README.md has the commands.
#   tests/mariadb/run.sh story PROVIDER
set -euo pipefail
packages=(mariadb-server mariadb-backup rsync socat iproute2 pv)
[[ " $* " != *" tools "* ]] || "$(dirname "$0")/install.sh" "${packages[@]}" prometheus-mysqld-exporter resource-agents
"$(dirname "$0")/../../cmake/install-deps.sh" "${packages[@]}"
exec python3 -B "$(dirname "$0")/main.py" "$@"
